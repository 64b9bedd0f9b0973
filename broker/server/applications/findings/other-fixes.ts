/** The fixes of the libraries and frameworks that need only some, and the versions that a fix needs. */
import type { FindingKind } from '../../../model/index.ts'

/** The last two are found by a run of faults. */
export type Problem = FindingKind | 'commits-early' | 'reprocessed'
type ByProblem = Readonly<Partial<Record<Problem, string>>>

/** The advice for a stuck record. */
export const DEAD_LETTERS = 'Limit the retries, and then write the record to a dead letter topic'
/** The advice for idle members. */
export const FEWER_MEMBERS = 'Run fewer consumers, or add partitions'
const each = (problems: readonly Problem[], setting: string): ByProblem =>
  Object.fromEntries(problems.map((problem) => [problem, setting]))
const IDEMPOTENCE = ['duplicates', 'no-idempotence'] as const
const ACKS = ['acks-0', 'acks-1'] as const
const KEYS = ['split-keys', 'spread-keys'] as const
const PRODUCERS = ['producer-per-record', 'producer-per-request', 'unclosed-producers'] as const
const TRANSACTIONS = ['reprocessed', 'open-transaction', 'shared-transactional-id'] as const

/** A missing entry means that the user cannot cause the problem, or cannot fix it there. */
export const OTHER_FIXES = {
  aiokafka: {
    ...each(IDEMPOTENCE, 'AIOKafkaProducer(enable_idempotence=True)'),
    ...each(ACKS, 'AIOKafkaProducer(acks="all")'),
    ...each(KEYS, 'Remove partitioner= and partition='),
    ...each(PRODUCERS, 'Start one AIOKafkaProducer, and share it'),
    'never-commits': 'AIOKafkaConsumer(enable_auto_commit=True)',
    'commit-per-record': 'Call commit() once after each getmany()',
    'commit-off-by-one': 'consumer.commit({tp: message.offset + 1})',
    'stuck-record': DEAD_LETTERS,
    'reset-skipped': 'AIOKafkaConsumer(auto_offset_reset="earliest")',
    'refused-not-resent': 'await producer.send_and_wait(), and handle its error',
    'commits-early': 'await send_and_wait() before consumer.commit(), with enable_auto_commit=False',
    reprocessed: 'transactional_id with send_offsets_to_transaction()',
    'poll-interval': 'Raise max_poll_interval_ms, and do not block the event loop',
    'rebalance-loop': 'Keep the consumer open, or set group_instance_id',
    'mixed-subscriptions': 'AIOKafkaConsumer(group_id="ITS_OWN_GROUP")',
    'idle-members': FEWER_MEMBERS,
    'aborted-reads': 'AIOKafkaConsumer(isolation_level="read_committed")',
    'open-transaction': 'async with producer.transaction():',
    'shared-transactional-id': 'AIOKafkaProducer(transactional_id="NAME-INSTANCE")',
    'topic-typo': 'Correct the name; on the brokers, auto.create.topics.enable=false',
    'record-too-large': 'AIOKafkaProducer(compression_type="zstd")',
  },
  'kafka-go': {
    ...each(
      [...IDEMPOTENCE, 'reprocessed'],
      'Its Writer is not idempotent. Drop repeats by a key, or use franz-go',
    ),
    ...each(ACKS, 'kafka.Writer{RequiredAcks: kafka.RequireAll}'),
    ...each(KEYS, 'kafka.Writer{Balancer: kafka.Murmur2Balancer{}}'),
    ...each(PRODUCERS, 'Share one kafka.Writer'),
    'never-commits': 'Call CommitMessages after FetchMessage',
    'commit-per-record': 'kafka.ReaderConfig{CommitInterval: time.Second}',
    'commit-off-by-one': 'reader.CommitMessages(ctx, message)',
    'stuck-record': DEAD_LETTERS,
    'reset-skipped': 'kafka.ReaderConfig{StartOffset: kafka.FirstOffset}',
    'refused-not-resent': 'Raise MaxAttempts, leave Async off, and check the error of WriteMessages',
    'commits-early': 'FetchMessage, WriteMessages, then CommitMessages; not ReadMessage',
    'poll-interval': 'Raise ReaderConfig.RebalanceTimeout',
    'rebalance-loop': 'Keep the Reader open',
    'mixed-subscriptions': 'kafka.ReaderConfig{GroupID: "ITS_OWN_GROUP"}',
    'idle-members': FEWER_MEMBERS,
    'aborted-reads': 'Its Reader does not skip aborted records. Use franz-go or Sarama for this topic',
    'topic-typo': 'kafka.Writer{AllowAutoTopicCreation: false}',
    'record-too-large': 'kafka.Writer{Compression: kafka.Zstd}',
  },
  'Kafka Streams': {
    ...each(IDEMPOTENCE, 'producer.enable.idempotence=true'),
    ...each(ACKS, 'producer.acks=all'),
    ...each(KEYS, 'Remove the StreamPartitioner'),
    'stuck-record': 'Set deserialization.exception.handler and processing.exception.handler',
    'reset-skipped': 'consumer.auto.offset.reset=earliest',
    'refused-not-resent': 'Let the ProductionExceptionHandler return FAIL',
    'commits-early': 'Forward each result from the processor, not from another thread',
    reprocessed: 'processing.guarantee=exactly_once_v2',
    'poll-interval': 'Lower consumer.max.poll.records, or raise consumer.max.poll.interval.ms',
    'rebalance-loop': 'Fix what ends its threads, or set group.instance.id',
    'mixed-subscriptions': 'application.id=ITS_OWN_ID',
    'idle-members': 'Lower num.stream.threads, or add partitions',
    'aborted-reads': 'consumer.isolation.level=read_committed',
    'open-transaction': 'Lower commit.interval.ms, or raise producer.transaction.timeout.ms',
    'shared-transactional-id': 'Give each instance its own state.dir',
    'record-too-large': 'producer.compression.type=zstd',
  },
  'Kafka Connect': {
    ...each(IDEMPOTENCE, 'producer.override.enable.idempotence=true'),
    ...each(ACKS, 'producer.override.acks=all'),
    ...each(KEYS, 'Remove producer.override.partitioner.class'),
    'never-commits': 'Lower offset.flush.interval.ms of the worker',
    'stuck-record': 'errors.tolerance=all, with errors.deadletterqueue.topic.name',
    'reset-skipped': 'consumer.override.auto.offset.reset=earliest',
    'refused-not-resent': 'errors.tolerance=none',
    reprocessed: 'exactly.once.source.support=enabled on the worker',
    'poll-interval': 'Lower consumer.override.max.poll.records',
    'idle-members': 'Lower tasks.max, or add partitions',
    'aborted-reads': 'consumer.override.isolation.level=read_committed',
    'topic-typo': 'Correct the topic in the config of the connector',
    'record-too-large': 'producer.override.compression.type=zstd',
  },
} as const satisfies Record<string, ByProblem>

/** The first release in which a fix works. */
export const MIN_VERSIONS: Readonly<Record<string, ByProblem>> = {
  Java: {
    ...each([...IDEMPOTENCE, 'aborted-reads'], '0.11'),
    reprocessed: '2.5',
    'record-too-large': '2.1',
    'rebalance-loop': '2.3',
  },
  Spring: { 'stuck-record': '2.8' },
  librdkafka: {
    ...each([...IDEMPOTENCE, 'record-too-large', 'poll-interval'], '1.0'),
    ...each(KEYS, '0.11.4'),
    ...each([...TRANSACTIONS, 'rebalance-loop'], '1.4'),
    'aborted-reads': '1.2',
    'topic-typo': '1.5',
  },
  Sarama: {
    ...each([...IDEMPOTENCE, 'record-too-large'], '1.20'),
    ...each(TRANSACTIONS, '1.37'),
    'aborted-reads': '1.22',
    'topic-typo': '1.30',
    'rebalance-loop': '1.34',
    'split-keys': '1.50',
  },
  kafkajs: {
    ...each([...IDEMPOTENCE, ...TRANSACTIONS], '1.5'),
    ...each(KEYS, '2.0'),
    'poll-interval': '1.16',
  },
  aiokafka: {
    ...each([...IDEMPOTENCE, ...TRANSACTIONS, 'aborted-reads'], '0.5'),
    'poll-interval': '0.5.1',
    'record-too-large': '0.8',
    'rebalance-loop': '0.10',
  },
  'kafka-go': { ...each([...KEYS, ...ACKS, 'record-too-large'], '0.4'), 'topic-typo': '0.4.31' },
  'Kafka Streams': { reprocessed: '3.0', 'stuck-record': '3.9', 'rebalance-loop': '2.3' },
  'Kafka Connect': {
    ...each(
      [...IDEMPOTENCE, ...ACKS, 'reset-skipped', 'poll-interval', 'aborted-reads', 'record-too-large'],
      '2.3',
    ),
    reprocessed: '3.3',
  },
}
