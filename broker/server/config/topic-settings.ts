import { isTrue, listItems, parseNumericValue } from './definition.ts'
import type { LogConfig } from './log-config.ts'
import { type BrokerConfigSources, type ConfigValues, resolveTopicConfig } from './resolve.ts'

/** The typed configs of a topic. */

/** No log is dirtier than 1, so only a request compacts it. */
const KEEP_RECORDS = {
  keepsRecords: true,
  retentionMs: -1,
  retentionBytes: -1,
  minCleanableDirtyRatio: 1,
  maxCompactionLagMs: Number.POSITIVE_INFINITY,
} satisfies Partial<LogConfig>

/** The typed settings that apply to each replica of a topic. */
export interface TopicSettings {
  readonly logConfig: LogConfig
  readonly minInSyncReplicas: number
  readonly isUncleanLeaderElectionEnabled: boolean
  /** Replicas whose replication is throttled. The throttle rates are broker configs. */
  readonly leaderThrottledReplicas: ThrottledReplicas
  readonly followerThrottledReplicas: ThrottledReplicas
  /** The subject name strategy for keys. Null if key schema validation is off. */
  readonly keyValidationStrategy: SubjectNameStrategy | null
  readonly valueValidationStrategy: SubjectNameStrategy | null
}

/**
 * How a schema's subject name is derived: from the topic name, from the name of the schema's record type, or from both.
 */
export type SubjectNameStrategy = 'topic' | 'record' | 'topic and record'

/** All replicas of a topic, or a set of `partition:broker` pairs. */
export type ThrottledReplicas = 'all' | ReadonlySet<string>

/**
 * Returns the settings of a topic from its overrides and the broker configs. Assumes that the values are valid, because
 * they are validated when they are set.
 */
export function topicSettingsFrom(
  overrides: ConfigValues,
  brokerSources: BrokerConfigSources,
): TopicSettings {
  const readString = (name: string) => resolveTopicConfig(name, overrides, brokerSources)
  const testSegmentBytes = parseNumericValue(overrides.get('internal.segment.bytes') ?? '0')
  return {
    logConfig: {
      ...logConfigFrom(readString),
      ...(testSegmentBytes > 0 && { segmentBytes: testSegmentBytes }),
      ...(isTrue(readString('loupe.keep.records')) && KEEP_RECORDS),
    },
    minInSyncReplicas: parseNumericValue(readString('min.insync.replicas')),
    isUncleanLeaderElectionEnabled: isTrue(readString('unclean.leader.election.enable')),
    leaderThrottledReplicas: parseThrottledReplicas(readString('leader.replication.throttled.replicas')),
    followerThrottledReplicas: parseThrottledReplicas(readString('follower.replication.throttled.replicas')),
    keyValidationStrategy: isTrue(readString('confluent.key.schema.validation'))
      ? parseSubjectNameStrategy(readString('confluent.key.subject.name.strategy'))
      : null,
    valueValidationStrategy: isTrue(readString('confluent.value.schema.validation'))
      ? parseSubjectNameStrategy(readString('confluent.value.subject.name.strategy'))
      : null,
  }
}

function parseSubjectNameStrategy(className: string): SubjectNameStrategy {
  if (className.endsWith('.RecordNameStrategy')) return 'record'
  return className.endsWith('.TopicRecordNameStrategy') ? 'topic and record' : 'topic'
}

function parseThrottledReplicas(value: string): ThrottledReplicas {
  const items = listItems(value).filter((item) => item !== '')
  return items.includes('*') ? 'all' : new Set(items)
}

/** Returns the settings of a log from the effective configs of its topic. */
export function logConfigFrom(readConfig: (name: string) => string): LogConfig {
  const readNumber = (name: string) => parseNumericValue(readConfig(name))
  const policies = listItems(readConfig('cleanup.policy'))
  return {
    segmentBytes: readNumber('segment.bytes'),
    segmentMs: readNumber('segment.ms'),
    segmentJitterMs: readNumber('segment.jitter.ms'),
    segmentIndexBytes: readNumber('segment.index.bytes'),
    indexIntervalBytes: readNumber('index.interval.bytes'),
    retentionMs: readNumber('retention.ms'),
    retentionBytes: readNumber('retention.bytes'),
    isRemoteStorageEnabled: isTrue(readConfig('remote.storage.enable')),
    isRemoteCopyDisabled: isTrue(readConfig('remote.log.copy.disable')),
    deletesRemoteLogOnDisable: isTrue(readConfig('remote.log.delete.on.disable')),
    localRetentionMs: readNumber('local.retention.ms'),
    localRetentionBytes: readNumber('local.retention.bytes'),
    remoteCopyLagMs: readNumber('remote.copy.lag.ms'),
    remoteCopyLagBytes: readNumber('remote.copy.lag.bytes'),
    maxMessageBytes: readNumber('max.message.bytes'),
    maxDecompressedMessageBytes: readNumber('max.decompressed.message.bytes'),
    messageTimestampType: parseTimestampType(readConfig('message.timestamp.type')),
    messageTimestampBeforeMaxMs: readNumber('message.timestamp.before.max.ms'),
    messageTimestampAfterMaxMs: readNumber('message.timestamp.after.max.ms'),
    cleanupPolicy: { isDelete: policies.includes('delete'), isCompact: policies.includes('compact') },
    deleteRetentionMs: readNumber('delete.retention.ms'),
    minCompactionLagMs: readNumber('min.compaction.lag.ms'),
    maxCompactionLagMs: readNumber('max.compaction.lag.ms'),
    minCleanableDirtyRatio: readNumber('min.cleanable.dirty.ratio'),
    compressionType: parseCompressionType(readConfig('compression.type')),
    compressionGzipLevel: readNumber('compression.gzip.level'),
    compressionLz4Level: readNumber('compression.lz4.level'),
    compressionZstdLevel: readNumber('compression.zstd.level'),
    fileDeleteDelayMs: readNumber('file.delete.delay.ms'),
    flushMessages: readNumber('flush.messages'),
    flushMs: readNumber('flush.ms'),
  }
}

function parseTimestampType(value: string): LogConfig['messageTimestampType'] {
  return value === 'LogAppendTime' ? 'LogAppendTime' : 'CreateTime'
}

function parseCompressionType(value: string): LogConfig['compressionType'] {
  switch (value) {
    case 'uncompressed':
    case 'gzip':
    case 'snappy':
    case 'lz4':
    case 'zstd':
      return value
    default:
      return 'producer'
  }
}
