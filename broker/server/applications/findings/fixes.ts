/** The fix for each finding, in the terms of each library. */

import type { Fix } from '../../../model/index.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import { DEAD_LETTERS, FEWER_MEMBERS, MIN_VERSIONS, OTHER_FIXES, type Problem } from './other-fixes.ts'

type MainLibrary = 'Java' | 'Spring' | 'librdkafka' | 'Sarama' | 'franz-go' | 'kafkajs'
type Library = MainLibrary | keyof typeof OTHER_FIXES
type Settings = Readonly<Record<MainLibrary, string>>

/** What `listFixes` needs to know about an application. */
export type FixTarget = Pick<ApplicationRecord, 'software' | 'framework' | 'aliases' | 'tallies'>

/** The last three report no software, so only their default client id or their assignor tells. */
const LIBRARIES: readonly (readonly [RegExp, readonly Library[]])[] = [
  [/^apache-kafka-java/, ['Java', 'Spring']],
  [/rdkafka|^confluent-kafka/, ['librdkafka']],
  [/^sarama/, ['Sarama']],
  [/^kgo/, ['franz-go']],
  [/^kafkajs|^RoundRobinAssigner$/, ['kafkajs']],
  [/^aiokafka/, ['aiokafka']],
  [/segmentio\/kafka-go/, ['kafka-go']],
]
const SILENT_LIBRARIES: readonly Library[] = ['Java', 'kafkajs', 'aiokafka', 'kafka-go']

/** If the library is not known, it returns the settings of the likely ones, marked as such. */
export function listFixes(
  problem: Problem,
  { software: [software], framework, aliases, tallies }: FixTarget,
): Fix[] {
  const clues =
    software === undefined
      ? [...aliases, ...tallies.list('setting', 'assignor').map(({ detail }) => detail)]
      : [software]
  const known =
    framework === null
      ? LIBRARIES.find(([pattern]) => clues.some((clue) => pattern.test(clue)))?.[1]
      : [framework]
  return (known ?? (software === undefined ? SILENT_LIBRARIES : (['Java'] as const))).flatMap((library) => {
    const settings: Partial<Record<Library, string>> = FIXES[problem] ?? {}
    const others: Partial<Record<Library, Partial<Record<Problem, string>>>> = OTHER_FIXES
    const setting = settings[library] ?? others[library]?.[problem]
    const minVersion = MIN_VERSIONS[library]?.[problem]
    return setting === undefined
      ? []
      : { library: known ? library : `${library} setting`, setting, ...(minVersion && { minVersion }) }
  })
}

const IDEMPOTENCE: Settings = {
  Java: 'enable.idempotence=true',
  Spring: 'spring.kafka.producer.properties.enable.idempotence=true',
  librdkafka: 'enable.idempotence=true',
  Sarama: 'Producer.Idempotent = true; Producer.RequiredAcks = sarama.WaitForAll; Net.MaxOpenRequests = 1',
  'franz-go': 'Remove kgo.DisableIdempotentWrite()',
  kafkajs: 'producer({ idempotent: true, maxInFlightRequests: 1 })',
}

const ACKS: Settings = {
  Java: 'acks=all',
  Spring: 'spring.kafka.producer.acks=all',
  librdkafka: 'acks=all',
  Sarama: 'Producer.RequiredAcks = sarama.WaitForAll',
  'franz-go': 'kgo.RequiredAcks(kgo.AllISRAcks())',
  kafkajs: 'send({ acks: -1 })',
}

const PARTITIONER: Settings = {
  Java: 'Remove partitioner.class and partitioner.ignore.keys',
  Spring: 'Remove spring.kafka.producer.properties.partitioner.class',
  librdkafka: 'partitioner=murmur2_random',
  Sarama: 'Producer.Partitioner = sarama.NewMurmur2Partitioner',
  'franz-go': 'kgo.RecordPartitioner(kgo.StickyKeyPartitioner(nil))',
  kafkajs: 'producer({ createPartitioner: Partitioners.DefaultPartitioner })',
}

const ONE_PRODUCER: Settings = {
  Java: 'Share one KafkaProducer',
  Spring: 'Inject one KafkaTemplate',
  librdkafka: 'Share one Producer',
  Sarama: 'Share one SyncProducer or AsyncProducer',
  'franz-go': 'Share one kgo.Client',
  kafkajs: 'Call producer.connect() once',
}

const FIXES: Readonly<Partial<Record<Problem, Settings>>> = {
  duplicates: IDEMPOTENCE,
  'no-idempotence': IDEMPOTENCE,
  'acks-0': ACKS,
  'acks-1': ACKS,
  'never-commits': {
    Java: 'enable.auto.commit=true',
    Spring: 'spring.kafka.listener.ack-mode=batch',
    librdkafka: 'enable.auto.commit=true',
    Sarama: 'Consumer.Offsets.AutoCommit.Enable = true, with session.MarkMessage',
    'franz-go': 'Remove kgo.DisableAutoCommit()',
    kafkajs: 'run({ autoCommit: true, autoCommitInterval: 5000 })',
  },
  'commit-per-record': {
    Java: 'Call commitSync() once after each poll()',
    Spring: 'Remove spring.kafka.listener.ack-mode=record or manual_immediate',
    librdkafka: 'enable.auto.commit=true, and no commit() for each record',
    Sarama: 'Call session.MarkMessage without session.Commit',
    'franz-go': 'kgo.AutoCommitMarks(), with MarkCommitRecords',
    kafkajs: 'Remove autoCommitThreshold and commitOffsets()',
  },
  'split-keys': PARTITIONER,
  'producer-per-record': ONE_PRODUCER,
  'producer-per-request': ONE_PRODUCER,
  'unclosed-producers': ONE_PRODUCER,
  'spread-keys': { ...PARTITIONER, Sarama: 'Producer.Partitioner = sarama.NewHashPartitioner' },
  'commit-off-by-one': {
    Java: 'new OffsetAndMetadata(record.offset() + 1)',
    Spring: 'Call acknowledgment.acknowledge() instead of committing offsets',
    librdkafka: 'Commit the message itself, or its offset + 1',
    Sarama: 'session.MarkMessage(message, "")',
    'franz-go': 'client.CommitRecords(ctx, record)',
    kafkajs: 'offset: String(Number(message.offset) + 1)',
  },
  'stuck-record': {
    ...forAll(DEAD_LETTERS),
    Spring: 'new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template))',
  },
  'reset-skipped': {
    Java: 'auto.offset.reset=earliest',
    Spring: 'spring.kafka.consumer.auto-offset-reset=earliest',
    librdkafka: 'auto.offset.reset=earliest',
    Sarama: 'Consumer.Offsets.Initial = sarama.OffsetOldest',
    'franz-go': 'kgo.ConsumeResetOffset(kgo.NewOffset().AtStart())',
    kafkajs: 'subscribe({ fromBeginning: true })',
  },
  'refused-not-resent': {
    Java: 'Remove retries=0, and check the Future or Callback of send()',
    Spring: 'Remove spring.kafka.producer.retries, and check the future of send()',
    librdkafka: 'Remove retries=0, and check each delivery report',
    Sarama: 'Raise Producer.Retry.Max, and read Errors()',
    'franz-go': 'Remove kgo.RecordRetries, and check the error of each promise',
    kafkajs: 'Remove retry: { retries: 0 }, and await send()',
  },
  'commits-early': {
    Java: 'producer.flush() before consumer.commitSync(), with enable.auto.commit=false',
    Spring: 'Wait for the future of send() before the listener acknowledges or returns',
    librdkafka:
      'flush() before commit(); with automatic commits, enable.auto.offset.store=false and store_offsets() in the delivery report',
    Sarama: 'Call session.MarkMessage after SendMessage has returned',
    'franz-go':
      'ProduceSync before CommitRecords; with automatic commits, kgo.AutoCommitMarks() and MarkCommitRecords after ProduceSync',
    kafkajs: 'await producer.send() inside eachMessage, before any commitOffsets()',
  },
  reprocessed: {
    Java: 'transactional.id with sendOffsetsToTransaction()',
    Spring: 'spring.kafka.producer.transaction-id-prefix=NAME-INSTANCE-',
    librdkafka: 'transactional.id with send_offsets_to_transaction()',
    Sarama: 'Producer.Transaction.ID with AddMessageToTxn',
    'franz-go': 'kgo.NewGroupTransactSession',
    kafkajs: 'transactionalId with transaction.sendOffsets()',
  },
  'poll-interval': {
    Java: 'Lower max.poll.records, or raise max.poll.interval.ms',
    Spring: 'Lower spring.kafka.consumer.max-poll-records',
    librdkafka: 'Raise max.poll.interval.ms',
    Sarama: 'Raise Consumer.Group.Rebalance.Timeout',
    'franz-go': 'Raise kgo.RebalanceTimeout, or take fewer with PollRecords',
    kafkajs: 'Call heartbeat() in the handler, or raise sessionTimeout',
  },
  'rebalance-loop': {
    Java: 'Keep the consumer open, or set group.instance.id',
    Spring: 'spring.kafka.consumer.properties.group.instance.id=INSTANCE',
    librdkafka: 'Keep the consumer open, or set group.instance.id',
    Sarama: 'Keep the group open, or set Consumer.Group.InstanceId',
    'franz-go': 'Keep the client open, or set kgo.InstanceID',
    kafkajs: 'Call consumer.run() once, and catch errors in the handler',
  },
  'mixed-subscriptions': {
    Java: 'group.id=ITS_OWN_GROUP',
    Spring: '@KafkaListener(groupId = "ITS_OWN_GROUP")',
    librdkafka: 'group.id=ITS_OWN_GROUP',
    Sarama: 'sarama.NewConsumerGroup(addrs, "ITS_OWN_GROUP", config)',
    'franz-go': 'kgo.ConsumerGroup("ITS_OWN_GROUP")',
    kafkajs: "consumer({ groupId: 'ITS_OWN_GROUP' })",
  },
  'idle-members': { ...forAll(FEWER_MEMBERS), Spring: 'Lower spring.kafka.listener.concurrency' },
  'aborted-reads': {
    Java: 'isolation.level=read_committed',
    Spring: 'spring.kafka.consumer.isolation-level=read_committed',
    librdkafka: 'isolation.level=read_committed',
    Sarama: 'Consumer.IsolationLevel = sarama.ReadCommitted',
    'franz-go': 'kgo.FetchIsolationLevel(kgo.ReadCommitted())',
    kafkajs: 'consumer({ readUncommitted: false })',
  },
  'open-transaction': {
    Java: 'Always call commitTransaction() or abortTransaction()',
    Spring: 'Use KafkaTemplate.executeInTransaction()',
    librdkafka: 'Always call commit_transaction() or abort_transaction()',
    Sarama: 'Always call CommitTxn() or AbortTxn()',
    'franz-go': 'Always call EndTransaction()',
    kafkajs: 'Always call transaction.commit() or transaction.abort()',
  },
  'shared-transactional-id': {
    Java: 'transactional.id=NAME-INSTANCE',
    Spring: 'spring.kafka.producer.transaction-id-prefix=NAME-INSTANCE-',
    librdkafka: 'transactional.id=NAME-INSTANCE',
    Sarama: 'Producer.Transaction.ID = "NAME-INSTANCE"',
    'franz-go': 'kgo.TransactionalID("NAME-INSTANCE")',
    kafkajs: "producer({ transactionalId: 'NAME-INSTANCE' })",
  },
  'topic-typo': {
    Java: 'Correct the name; on the brokers, auto.create.topics.enable=false',
    Spring: 'spring.kafka.consumer.properties.allow.auto.create.topics=false',
    librdkafka: 'allow.auto.create.topics=false',
    Sarama: 'Metadata.AllowAutoTopicCreation = false',
    'franz-go': 'Remove kgo.AllowAutoTopicCreation()',
    kafkajs: 'allowAutoTopicCreation: false',
  },
  'record-too-large': {
    Java: 'compression.type=zstd',
    Spring: 'spring.kafka.producer.compression-type=zstd',
    librdkafka: 'compression.type=zstd',
    Sarama: 'Producer.Compression = sarama.CompressionZSTD',
    'franz-go': 'kgo.ProducerBatchCompression(kgo.ZstdCompression())',
    kafkajs: 'send({ compression: CompressionTypes.GZIP })',
  },
}

function forAll(advice: string): Omit<Settings, 'Spring'> {
  return { Java: advice, librdkafka: advice, Sarama: advice, 'franz-go': advice, kafkajs: advice }
}
