import type { LogConfig } from '../base/log-config.ts'
import { isTrue, listItems, parseNumericValue } from './definition.ts'
import { type BrokerConfigSources, type ConfigValues, resolveTopicConfig } from './resolve.ts'

/** The typed configs of a topic. */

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
export function topicSettingsFrom(overrides: ConfigValues, broker: BrokerConfigSources): TopicSettings {
  const text = (name: string) => resolveTopicConfig(name, overrides, broker).trim()
  return {
    logConfig: logConfigFrom(text),
    minInSyncReplicas: parseNumericValue(text('min.insync.replicas')),
    isUncleanLeaderElectionEnabled: isTrue(text('unclean.leader.election.enable')),
    leaderThrottledReplicas: throttledReplicasFrom(text('leader.replication.throttled.replicas')),
    followerThrottledReplicas: throttledReplicasFrom(text('follower.replication.throttled.replicas')),
    keyValidationStrategy: isTrue(text('confluent.key.schema.validation'))
      ? strategyFrom(text('confluent.key.subject.name.strategy'))
      : null,
    valueValidationStrategy: isTrue(text('confluent.value.schema.validation'))
      ? strategyFrom(text('confluent.value.subject.name.strategy'))
      : null,
  }
}

function strategyFrom(className: string): SubjectNameStrategy {
  if (className.endsWith('.RecordNameStrategy')) return 'record'
  return className.endsWith('.TopicRecordNameStrategy') ? 'topic and record' : 'topic'
}

function throttledReplicasFrom(value: string): ThrottledReplicas {
  return value === '*' ? 'all' : new Set(listItems(value))
}

/** Returns the settings of a log from the effective configs of its topic. */
export function logConfigFrom(valueOf: (name: string) => string): LogConfig {
  const number = (name: string) => parseNumericValue(valueOf(name))
  const policies = listItems(valueOf('cleanup.policy'))
  return {
    segmentBytes: number('segment.bytes'),
    segmentMs: number('segment.ms'),
    segmentJitterMs: number('segment.jitter.ms'),
    segmentIndexBytes: number('segment.index.bytes'),
    indexIntervalBytes: number('index.interval.bytes'),
    retentionMs: number('retention.ms'),
    retentionBytes: number('retention.bytes'),
    maxMessageBytes: number('max.message.bytes'),
    messageTimestampType: parseTimestampType(valueOf('message.timestamp.type')),
    messageTimestampBeforeMaxMs: number('message.timestamp.before.max.ms'),
    messageTimestampAfterMaxMs: number('message.timestamp.after.max.ms'),
    cleanupPolicy: { isDelete: policies.includes('delete'), isCompact: policies.includes('compact') },
    deleteRetentionMs: number('delete.retention.ms'),
    minCompactionLagMs: number('min.compaction.lag.ms'),
    maxCompactionLagMs: number('max.compaction.lag.ms'),
    minCleanableDirtyRatio: number('min.cleanable.dirty.ratio'),
    compressionType: parseCompressionType(valueOf('compression.type')),
    compressionGzipLevel: number('compression.gzip.level'),
    compressionLz4Level: number('compression.lz4.level'),
    compressionZstdLevel: number('compression.zstd.level'),
    fileDeleteDelayMs: number('file.delete.delay.ms'),
    flushMessages: number('flush.messages'),
    flushMs: number('flush.ms'),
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
