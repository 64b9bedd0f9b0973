import { unreachable } from '../base/assert.ts'
import { MINUTE_MS } from '../base/units.ts'
import { isTrue, listItems, numericValue } from './definition.ts'
import { type BrokerConfigSources, resolveBrokerConfig } from './resolve.ts'

/** The typed configs of a broker. Contains only configs that have an effect in this cluster. */
export interface BrokerConfigs {
  readonly autoCreateTopics: boolean
  readonly isDeleteTopicEnabled: boolean
  readonly numPartitions: number
  readonly defaultReplicationFactor: number
  readonly brokerHeartbeatIntervalMs: number
  readonly brokerSessionTimeoutMs: number
  readonly quorumElectionTimeoutMs: number
  /** metadata.log.max.record.bytes.between.snapshots */
  readonly maxMetadataBytesBetweenSnapshots: number
  /** metadata.log.max.snapshot.interval.ms; 0 disables this limit. */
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
   * sends to followers, `followerThrottledRate` the bytes that it fetches from leaders.
   */
  readonly leaderThrottledRate: number
  readonly followerThrottledRate: number
  readonly alterLogDirsRate: number
  /** The window for client quotas. */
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
 * Settings of transactions. `TransactionCoordinatorSettings` and `VerifierSettings` in `broker/transaction`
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

/** Settings of the logs. `LogManagerSettings` in `broker/log` describes the fields. */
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

/** Settings of the share coordinator, its topic, and share sessions. */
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

/** Values of group.consumer.migration.policy. */
export type MigrationPolicy = 'bidirectional' | 'upgrade' | 'downgrade' | 'disabled'

/** The rack-aware replica selector of Kafka. Without it, consumers always fetch from the leader. */
export const RACK_AWARE_SELECTOR = 'org.apache.kafka.common.replica.RackAwareReplicaSelector'

/** Converts the configs of a broker to typed values. The values were validated when they were set. */
export function brokerConfigsFrom(sources: BrokerConfigSources): BrokerConfigs {
  const text = (name: string) =>
    resolveBrokerConfig(name, sources) ?? unreachable('the broker config has a default', { name })
  const number = (name: string) => numericValue(text(name))
  const flag = (name: string) => isTrue(text(name))
  return {
    autoCreateTopics: flag('auto.create.topics.enable'),
    isDeleteTopicEnabled: flag('delete.topic.enable'),
    numPartitions: number('num.partitions'),
    defaultReplicationFactor: number('default.replication.factor'),
    brokerHeartbeatIntervalMs: number('broker.heartbeat.interval.ms'),
    brokerSessionTimeoutMs: number('broker.session.timeout.ms'),
    quorumElectionTimeoutMs: number('controller.quorum.election.timeout.ms'),
    maxMetadataBytesBetweenSnapshots: number('metadata.log.max.record.bytes.between.snapshots'),
    maxMetadataSnapshotIntervalMs: number('metadata.log.max.snapshot.interval.ms'),
    quorumFetchTimeoutMs: number('controller.quorum.fetch.timeout.ms'),
    isControlledShutdownEnabled: flag('controlled.shutdown.enable'),
    isAutoLeaderRebalanceEnabled: flag('auto.leader.rebalance.enable'),
    leaderImbalanceCheckIntervalMs: number('leader.imbalance.check.interval.seconds') * 1000,
    socketRequestMaxBytes: number('socket.request.max.bytes'),
    connectionsMaxIdleMs: number('connections.max.idle.ms'),
    maxConnections: number('max.connections'),
    maxConnectionsPerSecond: number('max.connection.creation.rate'),
    maxConnectionsPerIp: number('max.connections.per.ip'),
    maxConnectionsPerIpOverrides: new Map(
      listItems(text('max.connections.per.ip.overrides')).map(connectionLimitOf),
    ),
    fetchMaxBytes: number('fetch.max.bytes'),
    fetchSessionCacheSlots: number('max.incremental.fetch.session.cache.slots'),
    maxDescribedPartitions: number('max.request.partition.size.limit'),
    telemetryMaxBytes: number('telemetry.max.bytes'),
    replicaLagTimeMaxMs: number('replica.lag.time.max.ms'),
    replicaFetchMaxBytes: number('replica.fetch.max.bytes'),
    replicaFetchMinBytes: number('replica.fetch.min.bytes'),
    replicaFetchWaitMaxMs: number('replica.fetch.wait.max.ms'),
    replicaFetchResponseMaxBytes: number('replica.fetch.response.max.bytes'),
    replicaFetchBackoffMs: number('replica.fetch.backoff.ms'),
    leaderThrottledRate: number('leader.replication.throttled.rate'),
    followerThrottledRate: number('follower.replication.throttled.rate'),
    alterLogDirsRate: number('replica.alter.log.dirs.io.max.bytes.per.second'),
    quotaWindow: {
      sampleCount: number('quota.window.num'),
      sampleMs: number('quota.window.size.seconds') * 1000,
    },
    replicationQuotaSampleCount: number('replication.quota.window.num'),
    replicationQuotaSampleMs: number('replication.quota.window.size.seconds') * 1000,
    isReplicaSelectorRackAware:
      resolveBrokerConfig('replica.selector.class', sources)?.trim() === RACK_AWARE_SELECTOR,
    offsetsTopicPartitionCount: number('offsets.topic.num.partitions'),
    offsetsTopicReplicationFactor: number('offsets.topic.replication.factor'),
    offsetsTopicSegmentBytes: number('offsets.topic.segment.bytes'),
    transactionTopicPartitionCount: number('transaction.state.log.num.partitions'),
    transactionTopicReplicationFactor: number('transaction.state.log.replication.factor'),
    transactionTopicMinIsr: number('transaction.state.log.min.isr'),
    transactionTopicSegmentBytes: number('transaction.state.log.segment.bytes'),
    isTransactionVerificationEnabled: flag('transaction.partition.verification.enable'),
    transactions: {
      maxTimeoutMs: number('transaction.max.timeout.ms'),
      expirationMs: number('transactional.id.expiration.ms'),
      abortIntervalMs: number('transaction.abort.timed.out.transaction.cleanup.interval.ms'),
      expirationIntervalMs: number('transaction.remove.expired.transaction.cleanup.interval.ms'),
      retryBackoffMs: number('add.partitions.to.txn.retry.backoff.ms'),
      retryBackoffMaxMs: number('add.partitions.to.txn.retry.backoff.max.ms'),
    },
    share: {
      topicPartitionCount: number('share.coordinator.state.topic.num.partitions'),
      topicReplicationFactor: number('share.coordinator.state.topic.replication.factor'),
      topicMinIsr: number('share.coordinator.state.topic.min.isr'),
      topicSegmentBytes: number('share.coordinator.state.topic.segment.bytes'),
      updatesPerSnapshot: number('share.coordinator.snapshot.update.records.per.snapshot'),
      writeTimeoutMs: number('share.coordinator.write.timeout.ms'),
      maxSessions: number('group.share.max.share.sessions'),
    },
    log: {
      retentionCheckIntervalMs: number('log.retention.check.interval.ms'),
      checkpointIntervalMs: number('log.flush.offset.checkpoint.interval.ms'),
      highWatermarkCheckpointIntervalMs: number('replica.high.watermark.checkpoint.interval.ms'),
      producerIdExpirationMs: number('producer.id.expiration.ms'),
      isCleanerEnabled: flag('log.cleaner.enable'),
      cleanerBackoffMs: number('log.cleaner.backoff.ms'),
      cleanerDedupeBufferBytes: number('log.cleaner.dedupe.buffer.size'),
      cleanerBytesPerSecond: number('log.cleaner.io.max.bytes.per.second'),
    },
    groups: {
      minSessionTimeoutMs: number('group.min.session.timeout.ms'),
      maxSessionTimeoutMs: number('group.max.session.timeout.ms'),
      initialRebalanceDelayMs: number('group.initial.rebalance.delay.ms'),
      maxSize: number('group.max.size'),
      consumer: {
        maxSize: number('group.consumer.max.size'),
        assignors: listItems(text('group.consumer.assignors')),
        migrationPolicy: migrationPolicyOf(text('group.consumer.migration.policy')),
        regexRefreshIntervalMs: number('group.consumer.regex.refresh.interval.ms'),
      },
      share: {
        maxSize: number('group.share.max.size'),
        initializeRetryMs: number('group.share.initialize.retry.interval.ms'),
      },
      offsetMetadataMaxBytes: number('offset.metadata.max.bytes'),
      offsetsRetentionMs: number('offsets.retention.minutes') * MINUTE_MS,
      offsetsRetentionCheckIntervalMs: number('offsets.retention.check.interval.ms'),
      offsetsCommitTimeoutMs: number('offsets.commit.timeout.ms'),
    },
  }
}

/**
 * Parses `address:limit`. The last colon separates the address from the limit, because an IPv6 address also
 * contains colons.
 */
function connectionLimitOf(item: string): readonly [address: string, limit: number] {
  const end = item.lastIndexOf(':')
  return [item.slice(0, end), numericValue(item.slice(end + 1))]
}

/** Parses group.consumer.migration.policy. As in Kafka, the value is not case-sensitive. */
function migrationPolicyOf(value: string): MigrationPolicy {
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
