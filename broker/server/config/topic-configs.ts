import { MIB } from '../../base/index.ts'
import {
  type BrokerSynonym,
  boolean,
  createCatalogue,
  type DefinitionOptions,
  double,
  int,
  list,
  listItems,
  long,
  MAX_ARRAY_BYTES,
  MAX_INT32,
  MAX_LONG,
  string,
} from './definition.ts'

/**
 * All topic configs of Kafka 4.4, with the broker configs that provide their defaults, and Confluent's schema
 * validation configs.
 */

const MINUTES_TO_MS = 60_000
const HOURS_TO_MS = 3_600_000

/**
 * Returns the options of a topic config. `brokerConfigNames` lists the broker configs that provide its default value.
 * Every topic config is dynamic: it can be changed while the cluster runs.
 */
function dynamicOptions(
  brokerConfigNames: string | readonly BrokerSynonym[] | null,
  options: DefinitionOptions = {},
): DefinitionOptions {
  const synonyms =
    typeof brokerConfigNames === 'string' ? [{ name: brokerConfigNames }] : (brokerConfigNames ?? [])
  return { updateMode: 'cluster-wide', synonyms, ...options }
}

const REPLICA_LIST_RULE = {
  validValues: '* or a list of partition:broker',
  findProblem: (value: string) => {
    const items = listItems(value).filter((item) => item !== '')
    if (items.join('') === '*') return null
    return items.every((item) => /^\d+:\d+$/.test(item)) ? null : 'it must be * or a list of partition:broker'
  },
}

/** The values of `compression.gzip.level`. */
export const GZIP_LEVEL_RULE = {
  validValues: '-1, or 1 to 9',
  findProblem: (value: string) =>
    /^(-1|[1-9])$/.test(value.trim()) ? null : 'it must be -1 (default) or 1 to 9',
}

const STRATEGY_PACKAGE = 'io.confluent.kafka.serializers.subject'
const TOPIC_NAME_STRATEGY = `${STRATEGY_PACKAGE}.TopicNameStrategy`
const SUBJECT_NAME_STRATEGIES = [
  TOPIC_NAME_STRATEGY,
  `${STRATEGY_PACKAGE}.RecordNameStrategy`,
  `${STRATEGY_PACKAGE}.TopicRecordNameStrategy`,
]

/** All configs of a topic. */
export const topicConfigs = createCatalogue([
  list(
    'cleanup.policy',
    'delete',
    'How old records are deleted. The "delete" policy removes segments that exceed the retention time or size; the "compact" policy keeps the latest record of each key. Both policies can be combined. Without a policy, all records are kept.',
    dynamicOptions('log.cleanup.policy', {
      oneOf: ['compact', 'delete'],
      canBeEmpty: true,
      firstRelease: '0.8.1',
    }),
  ),
  int(
    'compression.gzip.level',
    -1,
    'Compression level for gzip if the broker compresses batches; -1 means the default of the codec.',
    dynamicOptions('compression.gzip.level', { rule: GZIP_LEVEL_RULE, firstRelease: '3.8' }),
  ),
  int(
    'compression.lz4.level',
    9,
    'Compression level for lz4 if the broker compresses batches.',
    dynamicOptions('compression.lz4.level', { min: 1, max: 17, firstRelease: '3.8' }),
  ),
  string(
    'compression.type',
    'producer',
    'Compression codec of stored batches. The value "producer" keeps the codec of the producer; with any other value, the broker recompresses batches that have a different codec.',
    dynamicOptions('compression.type', {
      oneOf: ['uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer'],
      firstRelease: '0.9',
    }),
  ),
  int(
    'compression.zstd.level',
    3,
    'Compression level for zstd if the broker compresses batches.',
    dynamicOptions('compression.zstd.level', { min: -131072, max: 22, firstRelease: '3.8' }),
  ),
  boolean(
    'confluent.key.schema.validation',
    false,
    'Whether the broker rejects records whose key does not use a schema registered for the topic.',
    dynamicOptions(null, { isLoupeOnly: true }),
  ),
  string(
    'confluent.key.subject.name.strategy',
    TOPIC_NAME_STRATEGY,
    'Subject name strategy for key schemas.',
    dynamicOptions(null, { oneOf: SUBJECT_NAME_STRATEGIES, isLoupeOnly: true }),
  ),
  boolean(
    'confluent.value.schema.validation',
    false,
    'Whether the broker rejects records whose value does not use a schema registered for the topic.',
    dynamicOptions(null, { isLoupeOnly: true }),
  ),
  string(
    'confluent.value.subject.name.strategy',
    TOPIC_NAME_STRATEGY,
    'Subject name strategy for value schemas.',
    dynamicOptions(null, { oneOf: SUBJECT_NAME_STRATEGIES, isLoupeOnly: true }),
  ),
  long(
    'delete.retention.ms',
    86_400_000,
    'Milliseconds that a compacted topic keeps tombstones, so that slow consumers can read them.',
    dynamicOptions('log.cleaner.delete.retention.ms', { min: 0, firstRelease: '0.8.1' }),
  ),
  boolean(
    'errors.deadletterqueue.group.enable',
    false,
    'Whether share groups can use this topic as a dead-letter queue.',
    dynamicOptions(null, { firstRelease: '4.4' }),
  ),
  long(
    'file.delete.delay.ms',
    60_000,
    'Milliseconds between removing a segment from the log and deleting its files.',
    dynamicOptions('log.segment.delete.delay.ms', { min: 0, firstRelease: '0.8.1' }),
  ),
  long(
    'flush.messages',
    MAX_LONG,
    'Number of records after which the log is flushed to disk. By default, the operating system decides when to write, and replication protects the records.',
    dynamicOptions('log.flush.interval.messages', { min: 1, firstRelease: '0.8.1' }),
  ),
  long(
    'flush.ms',
    MAX_LONG,
    'Maximum milliseconds until a new record is flushed to disk.',
    dynamicOptions([{ name: 'log.flush.interval.ms' }, { name: 'log.flush.scheduler.interval.ms' }], {
      min: 0,
      firstRelease: '0.8.1',
    }),
  ),
  list(
    'follower.replication.throttled.replicas',
    '',
    'Throttled follower replicas, as partition:broker pairs, or * for all. Their fetches are limited to follower.replication.throttled.rate.',
    dynamicOptions(null, { rule: REPLICA_LIST_RULE, keepsRepeatedItems: true, firstRelease: '0.10.1' }),
  ),
  int(
    'index.interval.bytes',
    4096,
    'Bytes of records between two entries of the offset index. With a smaller value, the broker finds an offset faster, but the index is larger.',
    dynamicOptions('log.index.interval.bytes', { min: 0, firstRelease: '0.8.1' }),
  ),
  int(
    'internal.segment.bytes',
    null,
    'Replaces segment.bytes without its minimum, for tests.',
    dynamicOptions(null, { listing: 'internal', firstRelease: '4.1' }),
  ),
  list(
    'leader.replication.throttled.replicas',
    '',
    'Throttled leader replicas, as partition:broker pairs, or * for all. Their replication traffic is limited to leader.replication.throttled.rate.',
    dynamicOptions(null, { rule: REPLICA_LIST_RULE, keepsRepeatedItems: true, firstRelease: '0.10.1' }),
  ),
  long(
    'local.retention.bytes',
    -2,
    'Maximum bytes of a partition on the local disk if tiered storage is enabled; -2 means the same as retention.bytes.',
    dynamicOptions('log.local.retention.bytes', { min: -2, firstRelease: '3.6' }),
  ),
  long(
    'local.retention.ms',
    -2,
    'Milliseconds that records are kept on the local disk if tiered storage is enabled; -2 means the same as retention.ms.',
    dynamicOptions('log.local.retention.ms', { min: -2, firstRelease: '3.6' }),
  ),
  boolean(
    'loupe.keep.records',
    false,
    'Turns off retention and background compaction, so that the topics of an exact copy keep their old records. DescribeConfigs returns it only to a request that names it.',
    dynamicOptions(null, { listing: 'hidden', isLoupeOnly: true }),
  ),
  long(
    'max.compaction.lag.ms',
    MAX_LONG,
    'Maximum milliseconds that a record can remain uncompacted.',
    dynamicOptions('log.cleaner.max.compaction.lag.ms', { min: 1, firstRelease: '2.3' }),
  ),
  int(
    'max.decompressed.message.bytes',
    MAX_ARRAY_BYTES,
    'Maximum size in bytes of one record of a compressed batch, after decompression.',
    dynamicOptions('max.decompressed.message.bytes', { min: 1, max: MAX_ARRAY_BYTES, firstRelease: '4.4' }),
  ),
  int(
    'max.message.bytes',
    1_048_588,
    'Maximum size of a record batch in bytes, after compression.',
    dynamicOptions('message.max.bytes', { min: 0, firstRelease: '0.8.1' }),
  ),
  long(
    'message.timestamp.after.max.ms',
    3_600_000,
    'Maximum milliseconds by which a record’s timestamp can be ahead of the broker’s clock. Applies only if the timestamp type is CreateTime.',
    dynamicOptions('log.message.timestamp.after.max.ms', { min: 0, firstRelease: '3.6' }),
  ),
  long(
    'message.timestamp.before.max.ms',
    MAX_LONG,
    'Maximum milliseconds by which a record’s timestamp can be behind the broker’s clock. Applies only if the timestamp type is CreateTime.',
    dynamicOptions('log.message.timestamp.before.max.ms', { min: 0, firstRelease: '3.6' }),
  ),
  string(
    'message.timestamp.type',
    'CreateTime',
    'Source of the record timestamps: the producer (CreateTime) or the broker (LogAppendTime).',
    dynamicOptions('log.message.timestamp.type', {
      oneOf: ['CreateTime', 'LogAppendTime'],
      firstRelease: '0.10',
    }),
  ),
  double(
    'min.cleanable.dirty.ratio',
    0.5,
    'Compaction starts when the ratio of uncompacted bytes to total log size reaches this value.',
    dynamicOptions('log.cleaner.min.cleanable.ratio', { min: 0, max: 1, firstRelease: '0.8.1' }),
  ),
  long(
    'min.compaction.lag.ms',
    0,
    'Minimum milliseconds before a record can be compacted.',
    dynamicOptions('log.cleaner.min.compaction.lag.ms', { min: 0, firstRelease: '0.10.1' }),
  ),
  int(
    'min.insync.replicas',
    1,
    'Minimum number of in-sync replicas. If fewer replicas are in sync, the leader rejects writes with acks=all, and the high watermark does not advance.',
    dynamicOptions('min.insync.replicas', { min: 1, firstRelease: '0.8.2' }),
  ),
  boolean(
    'preallocate',
    false,
    'Whether the disk space of a new segment is allocated in advance.',
    dynamicOptions('log.preallocate', { firstRelease: '0.8.3' }),
  ),
  long(
    'remote.copy.lag.bytes',
    -1,
    'A closed segment is copied to tiered storage when this many newer bytes follow it, or when remote.copy.lag.ms is reached; 0 means at once, and -1 means the same as local.retention.bytes.',
    dynamicOptions('log.remote.copy.lag.bytes', { min: -1, firstRelease: '4.4' }),
  ),
  long(
    'remote.copy.lag.ms',
    0,
    'A closed segment is copied to tiered storage when its newest record has this age in milliseconds, or when remote.copy.lag.bytes is reached; 0 means at once, and -1 means the same as local.retention.ms.',
    dynamicOptions('log.remote.copy.lag.ms', { min: -1, firstRelease: '4.4' }),
  ),
  boolean(
    'remote.log.copy.disable',
    false,
    'Whether the broker stops copying segments to tiered storage.',
    dynamicOptions(null, { firstRelease: '3.9' }),
  ),
  boolean(
    'remote.log.delete.on.disable',
    false,
    'Whether data in tiered storage is deleted when tiered storage is disabled.',
    dynamicOptions(null, { firstRelease: '3.9' }),
  ),
  boolean(
    'remote.storage.enable',
    false,
    'Whether old segments are copied to tiered storage.',
    dynamicOptions(null, { firstRelease: '3.6' }),
  ),
  long(
    'retention.bytes',
    -1,
    'Maximum size of a partition in bytes. When this size is exceeded, old segments are deleted; -1 means no limit.',
    dynamicOptions('log.retention.bytes', { firstRelease: '0.8.1' }),
  ),
  long(
    'retention.ms',
    604_800_000,
    'Milliseconds that records are kept before their segment can be deleted; -1 means no limit.',
    dynamicOptions(
      [
        { name: 'log.retention.ms' },
        { name: 'log.retention.minutes', factor: MINUTES_TO_MS },
        { name: 'log.retention.hours', factor: HOURS_TO_MS },
      ],
      { min: -1, firstRelease: '0.8.1' },
    ),
  ),
  int(
    'segment.bytes',
    1_073_741_824,
    'Maximum size of a segment file in bytes. Retention and compaction always work on whole segments.',
    dynamicOptions('log.segment.bytes', { min: MIB, max: MAX_INT32, firstRelease: '0.8.1' }),
  ),
  int(
    'segment.index.bytes',
    10_485_760,
    'Maximum size of an index file in bytes. When the index is full, a new segment is created.',
    dynamicOptions('log.index.size.max.bytes', { min: 4, firstRelease: '0.8.1' }),
  ),
  long(
    'segment.jitter.ms',
    0,
    'Maximum random jitter in milliseconds that is subtracted from segment.ms. It prevents many partitions from creating new segments at the same time.',
    dynamicOptions([{ name: 'log.roll.jitter.ms' }, { name: 'log.roll.jitter.hours', factor: HOURS_TO_MS }], {
      min: 0,
      firstRelease: '0.8.2',
    }),
  ),
  long(
    'segment.ms',
    604_800_000,
    'Milliseconds after which a new segment is created, even if the current segment is not full.',
    dynamicOptions([{ name: 'log.roll.ms' }, { name: 'log.roll.hours', factor: HOURS_TO_MS }], {
      min: 1,
      firstRelease: '0.8.1',
    }),
  ),
  boolean(
    'unclean.leader.election.enable',
    false,
    'Whether a replica that is not in sync can become the leader if no in-sync replica is available. This can cause the loss of records.',
    dynamicOptions('unclean.leader.election.enable', { firstRelease: '0.9' }),
  ),
])
