import { MINUTE_MS, unreachable } from '../../base/index.ts'
import { isTrue, listItems, parseNumericValue } from './definition.ts'
import { type BrokerConfigSources, resolveBrokerConfig } from './resolve.ts'

/** The parsed configs of a broker. Contains only the configs that Loupe's broker implements. */
export interface BrokerSettings {
  readonly autoCreateTopics: boolean
  readonly waitsForCreatedTopics: boolean
  readonly isDeleteTopicEnabled: boolean
  readonly numPartitions: number
  readonly defaultReplicationFactor: number
  readonly brokerHeartbeatIntervalMs: number
  readonly brokerSessionTimeoutMs: number
  readonly quorumElectionTimeoutMs: number
  /** The value of `metadata.log.max.record.bytes.between.snapshots`. */
  readonly maxMetadataBytesBetweenSnapshots: number
  /** The value of `metadata.log.max.snapshot.interval.ms`; 0 disables this limit. */
  readonly maxMetadataSnapshotIntervalMs: number
  readonly quorumFetchTimeoutMs: number
  readonly isControlledShutdownEnabled: boolean
  readonly isAutoLeaderRebalanceEnabled: boolean
  readonly leaderImbalanceCheckIntervalMs: number
  readonly socketRequestMaxBytes: number
  readonly connectionsMaxIdleMs: number
  readonly maxConnections: number
  readonly maxConnectionsPerSecond: number
  readonly maxConnectionsPerIp: number
  /** Per-IP connection limits. */
  readonly maxConnectionsPerIpOverrides: ReadonlyMap<string, number>
  readonly fetchMaxBytes: number
  readonly remoteFetchMaxWaitMs: number
  readonly remoteLogTaskIntervalMs: number
  readonly fetchSessionCacheSlots: number
  /** Maximum number of partitions in a response to DescribeTopicPartitions. */
  readonly maxDescribedPartitions: number
  readonly telemetryMaxBytes: number
  readonly replicaLagTimeMaxMs: number
  readonly replicaFetchMaxBytes: number
  readonly replicaFetchMinBytes: number
  readonly replicaFetchWaitMaxMs: number
  readonly replicaFetchResponseMaxBytes: number
  readonly replicaFetchBackoffMs: number
  /**
   * Maximum bytes per second for throttled replicas. `leaderThrottledRate` limits the bytes that this broker
   * sends to followers. `followerThrottledRate` limits the bytes that it fetches from leaders.
   */
  readonly leaderThrottledRate: number
  readonly followerThrottledRate: number
  readonly alterLogDirsBytesPerSecond: number
  /** Paths, or `*` for all. */
  readonly cordonedLogDirs: readonly string[]
  /** The sliding window over which rates are measured for client quotas. */
  readonly quotaWindow: { readonly sampleCount: number; readonly sampleMs: number }
  readonly replicationQuotaSampleCount: number
  readonly replicationQuotaSampleMs: number
  /** Whether consumers read from an in-sync replica in the same rack. */
  readonly isReplicaSelectorRackAware: boolean
  readonly offsetsTopicPartitionCount: number
  readonly offsetsTopicReplicationFactor: number
  readonly offsetsTopicSegmentBytes: number
  readonly transactionTopicPartitionCount: number
  readonly transactionTopicReplicationFactor: number
  readonly transactionTopicMinIsr: number
  readonly transactionTopicSegmentBytes: number
  readonly isTransactionVerificationEnabled: boolean
  readonly transactions: BrokerTransactionSettings
  readonly log: BrokerLogSettings
  readonly groups: BrokerGroupSettings
  readonly share: BrokerShareSettings
}

/**
 * Settings of transactions. `TransactionCoordinatorSettings` and `VerifierSettings` in `broker/server/transaction`
 * describe the fields.
 */
export interface BrokerTransactionSettings {
  readonly maxTimeoutMs: number
  readonly expirationMs: number
  readonly abortIntervalMs: number
  readonly expirationIntervalMs: number
  readonly retryBackoffMs: number
  readonly retryBackoffMaxMs: number
}

/** Settings of the partition logs. `LogManagerSettings` in `broker/server/log` describes the fields. */
export interface BrokerLogSettings {
  readonly retentionCheckIntervalMs: number
  readonly checkpointIntervalMs: number
  readonly highWatermarkCheckpointIntervalMs: number
  readonly producerIdExpirationMs: number
  readonly isCleanerEnabled: boolean
  readonly cleanerBackoffMs: number
  readonly cleanerDedupeBufferBytes: number
  readonly cleanerBytesPerSecond: number
}

/** Settings of the share coordinator, the share state topic and share sessions. */
export interface BrokerShareSettings {
  readonly topicPartitionCount: number
  readonly topicReplicationFactor: number
  readonly topicMinIsr: number
  readonly topicSegmentBytes: number
  readonly updatesPerSnapshot: number
  readonly writeTimeoutMs: number
  readonly maxSessions: number
}

/** Limits and timeouts of the group coordinator. */
export interface BrokerGroupSettings {
  readonly minSessionTimeoutMs: number
  readonly maxSessionTimeoutMs: number
  readonly initialRebalanceDelayMs: number
  readonly maxSize: number
  readonly consumer: ConsumerGroupLimits
  readonly share: ShareGroupLimits
  readonly streamsMaxSize: number
  readonly offsetMetadataMaxBytes: number
  readonly offsetsRetentionMs: number
  readonly offsetsRetentionCheckIntervalMs: number
  readonly offsetsCommitTimeoutMs: number
}

/** Limits of groups with the consumer protocol (KIP-848), and the allowed migrations between the protocols. */
export interface ConsumerGroupLimits {
  readonly maxSize: number
  /** The first assignor is the default. */
  readonly assignors: readonly string[]
  readonly migrationPolicy: MigrationPolicy
  readonly regexRefreshIntervalMs: number
}

/** Limits and timeouts of share groups (KIP-932). */
export interface ShareGroupLimits {
  readonly maxSize: number
  readonly initializeRetryMs: number
}

/** The allowed values of `group.consumer.migration.policy`. */
export type MigrationPolicy = 'bidirectional' | 'upgrade' | 'downgrade' | 'disabled'

/** The rack-aware replica selector of Kafka. Without this selector, consumers always fetch from the leader. */
export const RACK_AWARE_SELECTOR = 'org.apache.kafka.common.replica.RackAwareReplicaSelector'

/** Converts the configs of a broker to typed values. The values were validated when they were set. */
export function brokerSettingsFrom(sources: BrokerConfigSources): BrokerSettings {
  const readString = (name: string) =>
    resolveBrokerConfig(name, sources) ?? unreachable('the broker config has a default', { name })
  const readNumber = (name: string) => parseNumericValue(readString(name))
  const readBoolean = (name: string) => isTrue(readString(name))
  return {
    autoCreateTopics: readBoolean('auto.create.topics.enable'),
    waitsForCreatedTopics: readBoolean('loupe.auto.create.topics.wait'),
    isDeleteTopicEnabled: readBoolean('delete.topic.enable'),
    numPartitions: readNumber('num.partitions'),
    defaultReplicationFactor: readNumber('default.replication.factor'),
    brokerHeartbeatIntervalMs: readNumber('broker.heartbeat.interval.ms'),
    brokerSessionTimeoutMs: readNumber('broker.session.timeout.ms'),
    quorumElectionTimeoutMs: readNumber('controller.quorum.election.timeout.ms'),
    maxMetadataBytesBetweenSnapshots: readNumber('metadata.log.max.record.bytes.between.snapshots'),
    maxMetadataSnapshotIntervalMs: readNumber('metadata.log.max.snapshot.interval.ms'),
    quorumFetchTimeoutMs: readNumber('controller.quorum.fetch.timeout.ms'),
    isControlledShutdownEnabled: readBoolean('controlled.shutdown.enable'),
    isAutoLeaderRebalanceEnabled: readBoolean('auto.leader.rebalance.enable'),
    leaderImbalanceCheckIntervalMs: readNumber('leader.imbalance.check.interval.seconds') * 1000,
    socketRequestMaxBytes: readNumber('socket.request.max.bytes'),
    connectionsMaxIdleMs: readNumber('connections.max.idle.ms'),
    maxConnections: readNumber('max.connections'),
    maxConnectionsPerSecond: readNumber('max.connection.creation.rate'),
    maxConnectionsPerIp: readNumber('max.connections.per.ip'),
    maxConnectionsPerIpOverrides: new Map(
      listItems(readString('max.connections.per.ip.overrides')).map(parseConnectionLimit),
    ),
    remoteFetchMaxWaitMs: readNumber('remote.fetch.max.wait.ms'),
    remoteLogTaskIntervalMs: readNumber('remote.log.manager.task.interval.ms'),
    fetchMaxBytes: readNumber('fetch.max.bytes'),
    fetchSessionCacheSlots: readNumber('max.incremental.fetch.session.cache.slots'),
    maxDescribedPartitions: readNumber('max.request.partition.size.limit'),
    telemetryMaxBytes: readNumber('telemetry.max.bytes'),
    replicaLagTimeMaxMs: readNumber('replica.lag.time.max.ms'),
    replicaFetchMaxBytes: readNumber('replica.fetch.max.bytes'),
    replicaFetchMinBytes: readNumber('replica.fetch.min.bytes'),
    replicaFetchWaitMaxMs: readNumber('replica.fetch.wait.max.ms'),
    replicaFetchResponseMaxBytes: readNumber('replica.fetch.response.max.bytes'),
    replicaFetchBackoffMs: readNumber('replica.fetch.backoff.ms'),
    leaderThrottledRate: readNumber('leader.replication.throttled.rate'),
    followerThrottledRate: readNumber('follower.replication.throttled.rate'),
    cordonedLogDirs: listItems(readString('cordoned.log.dirs')),
    alterLogDirsBytesPerSecond: readNumber('replica.alter.log.dirs.io.max.bytes.per.second'),
    quotaWindow: {
      sampleCount: readNumber('quota.window.num'),
      sampleMs: readNumber('quota.window.size.seconds') * 1000,
    },
    replicationQuotaSampleCount: readNumber('replication.quota.window.num'),
    replicationQuotaSampleMs: readNumber('replication.quota.window.size.seconds') * 1000,
    isReplicaSelectorRackAware:
      resolveBrokerConfig('replica.selector.class', sources)?.trim() === RACK_AWARE_SELECTOR,
    offsetsTopicPartitionCount: readNumber('offsets.topic.num.partitions'),
    offsetsTopicReplicationFactor: readNumber('offsets.topic.replication.factor'),
    offsetsTopicSegmentBytes: readNumber('offsets.topic.segment.bytes'),
    transactionTopicPartitionCount: readNumber('transaction.state.log.num.partitions'),
    transactionTopicReplicationFactor: readNumber('transaction.state.log.replication.factor'),
    transactionTopicMinIsr: readNumber('transaction.state.log.min.isr'),
    transactionTopicSegmentBytes: readNumber('transaction.state.log.segment.bytes'),
    isTransactionVerificationEnabled: readBoolean('transaction.partition.verification.enable'),
    transactions: {
      maxTimeoutMs: readNumber('transaction.max.timeout.ms'),
      expirationMs: readNumber('transactional.id.expiration.ms'),
      abortIntervalMs: readNumber('transaction.abort.timed.out.transaction.cleanup.interval.ms'),
      expirationIntervalMs: readNumber('transaction.remove.expired.transaction.cleanup.interval.ms'),
      retryBackoffMs: readNumber('add.partitions.to.txn.retry.backoff.ms'),
      retryBackoffMaxMs: readNumber('add.partitions.to.txn.retry.backoff.max.ms'),
    },
    share: {
      topicPartitionCount: readNumber('share.coordinator.state.topic.num.partitions'),
      topicReplicationFactor: readNumber('share.coordinator.state.topic.replication.factor'),
      topicMinIsr: readNumber('share.coordinator.state.topic.min.isr'),
      topicSegmentBytes: readNumber('share.coordinator.state.topic.segment.bytes'),
      updatesPerSnapshot: readNumber('share.coordinator.snapshot.update.records.per.snapshot'),
      writeTimeoutMs: readNumber('share.coordinator.write.timeout.ms'),
      maxSessions: readNumber('group.share.max.share.sessions'),
    },
    log: {
      retentionCheckIntervalMs: readNumber('log.retention.check.interval.ms'),
      checkpointIntervalMs: readNumber('log.flush.offset.checkpoint.interval.ms'),
      highWatermarkCheckpointIntervalMs: readNumber('replica.high.watermark.checkpoint.interval.ms'),
      producerIdExpirationMs: readNumber('producer.id.expiration.ms'),
      isCleanerEnabled: readBoolean('log.cleaner.enable'),
      cleanerBackoffMs: readNumber('log.cleaner.backoff.ms'),
      cleanerDedupeBufferBytes: readNumber('log.cleaner.dedupe.buffer.size'),
      cleanerBytesPerSecond: readNumber('log.cleaner.io.max.bytes.per.second'),
    },
    groups: {
      minSessionTimeoutMs: readNumber('group.min.session.timeout.ms'),
      maxSessionTimeoutMs: readNumber('group.max.session.timeout.ms'),
      initialRebalanceDelayMs: readNumber('group.initial.rebalance.delay.ms'),
      maxSize: readNumber('group.max.size'),
      consumer: {
        maxSize: readNumber('group.consumer.max.size'),
        assignors: listItems(readString('group.consumer.assignors')),
        migrationPolicy: parseMigrationPolicy(readString('group.consumer.migration.policy')),
        regexRefreshIntervalMs: readNumber('group.consumer.regex.refresh.interval.ms'),
      },
      share: {
        maxSize: readNumber('group.share.max.size'),
        initializeRetryMs: readNumber('group.share.initialize.retry.interval.ms'),
      },
      streamsMaxSize: readNumber('group.streams.max.size'),
      offsetMetadataMaxBytes: readNumber('offset.metadata.max.bytes'),
      offsetsRetentionMs: readNumber('offsets.retention.minutes') * MINUTE_MS,
      offsetsRetentionCheckIntervalMs: readNumber('offsets.retention.check.interval.ms'),
      offsetsCommitTimeoutMs: readNumber('offsets.commit.timeout.ms'),
    },
  }
}

/**
 * Parses `address:limit`. The last colon separates the address from the limit, because an IPv6 address also
 * contains colons.
 */
function parseConnectionLimit(item: string): readonly [address: string, limit: number] {
  const separatorIndex = item.lastIndexOf(':')
  return [item.slice(0, separatorIndex), parseNumericValue(item.slice(separatorIndex + 1))]
}

/** Parses the value of `group.consumer.migration.policy`. As in Kafka, the value is not case-sensitive. */
function parseMigrationPolicy(value: string): MigrationPolicy {
  switch (value.toLowerCase()) {
    case 'upgrade':
      return 'upgrade'
    case 'downgrade':
      return 'downgrade'
    case 'disabled':
      return 'disabled'
    default:
      return 'bidirectional'
  }
}
