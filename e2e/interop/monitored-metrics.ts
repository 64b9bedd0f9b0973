/**
 * The metrics that Kafka dashboards use, grouped by MBean `type`. Each word in a value is either an MBean `name` or an
 * attribute name.
 */
const METRICS_BY_MBEAN_TYPE = {
  BrokerTopicMetrics: `MessagesInPerSec BytesInPerSec BytesOutPerSec BytesRejectedPerSec ReplicationBytesInPerSec
    ReplicationBytesOutPerSec ReassignmentBytesInPerSec ReassignmentBytesOutPerSec TotalProduceRequestsPerSec
    TotalFetchRequestsPerSec FailedProduceRequestsPerSec FailedFetchRequestsPerSec InvalidMagicNumberRecordsPerSec
    InvalidMessageCrcRecordsPerSec InvalidOffsetOrSequenceRecordsPerSec NoKeyCompactedTopicRecordsPerSec`,
  ReplicaManager: `UnderReplicatedPartitions UnderMinIsrPartitionCount AtMinIsrPartitionCount PartitionCount LeaderCount
    OfflineReplicaCount ReassigningPartitions ProducerIdCount IsrShrinksPerSec IsrExpandsPerSec FailedIsrUpdatesPerSec
    PartitionsWithLateTransactionsCount`,
  ReplicaFetcherManager: 'MaxLag MinFetchRate',
  FetcherLagMetrics: 'ConsumerLag',
  // These words are values of the MBean property `delayedOperation`.
  DelayedOperationPurgatory: 'Produce Fetch Rebalance Heartbeat',
  KafkaRequestHandlerPool: 'RequestHandlerAvgIdlePercent',
  Produce: 'byte-rate throttle-time',
  Fetch: 'byte-rate throttle-time',
  Request: 'request-time throttle-time',
  GroupMetadataManager: `NumOffsets NumGroups NumGroupsPreparingRebalance NumGroupsCompletingRebalance NumGroupsStable
    NumGroupsDead NumGroupsEmpty`,
  'group-coordinator-metrics': `group-count consumer-group-count partition-load-time-avg partition-load-time-max
    offset-commit-rate group-completed-rebalance-rate`,
  'transaction-coordinator-metrics': 'partition-load-time-avg partition-load-time-max',
  AddPartitionsToTxnManager: 'VerificationFailureRate VerificationTimeMs',
  KafkaServer: 'BrokerState ClusterId',
  'app-info': 'Version CommitId StartTimeMs',
  'raft-metrics': `current-state current-leader current-vote current-epoch high-watermark log-end-offset commit-latency-avg
    commit-latency-max election-latency-avg election-latency-max fetch-records-rate append-records-rate poll-idle-ratio-avg`,
  'broker-metadata-metrics': `last-applied-record-offset last-applied-record-timestamp last-applied-record-lag-ms
    metadata-load-error-count metadata-apply-error-count`,
  MetadataLoader: 'CurrentMetadataVersion',
  SnapshotEmitter: 'LatestSnapshotGeneratedBytes LatestSnapshotGeneratedAgeMs',
  KafkaController: `ActiveControllerCount ActiveBrokerCount FencedBrokerCount GlobalTopicCount GlobalPartitionCount
    OfflinePartitionsCount PreferredReplicaImbalanceCount MetadataErrorCount LastAppliedRecordOffset LastAppliedRecordLagMs
    LastCommittedRecordOffset TimedOutBrokerHeartbeatCount NewActiveControllersCount EventQueueOperationsStartedCount
    EventQueueOperationsTimedOutCount`,
  ControllerStats: 'UncleanLeaderElectionsPerSec LeaderElectionRateAndTimeMs',
  ControllerEventManager: 'EventQueueTimeMs EventQueueProcessingTimeMs',
  RequestMetrics: `RequestsPerSec ErrorsPerSec RequestBytes TotalTimeMs RequestQueueTimeMs LocalTimeMs RemoteTimeMs
    ResponseQueueTimeMs ResponseSendTimeMs TemporaryMemoryBytes`,
  RequestChannel: 'RequestQueueSize ResponseQueueSize',
  SocketServer: 'NetworkProcessorAvgIdlePercent ExpiredConnectionsKilledCount',
  'socket-server-metrics':
    'connection-count connection-creation-rate successful-authentication-total failed-authentication-total',
  Log: 'Size NumLogSegments LogStartOffset LogEndOffset',
  LogFlushStats: 'LogFlushRateAndTimeMs',
  LogManager: 'OfflineLogDirectoryCount',
  LogCleaner: 'max-clean-time-secs cleaner-recopy-percent',
  LogCleanerManager: 'uncleanable-partitions-count max-dirty-percent',
  Partition: 'UnderReplicated InSyncReplicasCount ReplicasCount LastStableOffsetLag UnderMinIsr',
  Memory: 'HeapMemoryUsage NonHeapMemoryUsage',
  GarbageCollector: 'CollectionCount CollectionTime',
}

/** The metrics that Kafka dashboards use, each in the form `<type> <name or attribute>`. */
export const MONITORED_METRICS = Object.entries(METRICS_BY_MBEAN_TYPE).flatMap(([type, metricNames]) =>
  metricNames.split(/\s+/).map((metricName) => `${type} ${metricName}`),
)

/** Kafka 4 removed these metrics together with ZooKeeper and the old group coordinator. */
export const REMOVED_METRICS = [
  'DelayedOperationPurgatory Rebalance',
  'DelayedOperationPurgatory Heartbeat',
  'ControllerStats LeaderElectionRateAndTimeMs',
]
