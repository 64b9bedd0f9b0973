/** The MBeans of the broker role. Their names match the "Monitoring" section of the Kafka documentation. */
import { SECOND_MS } from '../../../base/index.ts'
import type { BrokerServices } from '../../handlers/services.ts'
import type { LogCleaner } from '../../log/compaction/log-cleaner.ts'
import { featureLevel } from '../../metadata/features.ts'
import type { MBeanRegistry } from '../../metrics/mbean-registry.ts'
import type { Partition } from '../../replication/partition.ts'
import type { MetadataFollower } from '../metadata-follower.ts'
import type { NodeMBeans } from './node-mbeans.ts'

/** Values of Kafka's `BrokerState`. */
export const BROKER_STATE = { starting: 1, running: 3, pendingControlledShutdown: 6 } as const

/**
 * An open transaction counts as late if its producer's last write is older than `transaction.max.timeout.ms` plus this
 * margin (KIP-664).
 */
const LATE_TRANSACTION_MARGIN_MS = 300 * SECOND_MS

/** The APIs whose requests wait in a purgatory. */
const PURGATORIES = ['Produce', 'Fetch', 'DeleteRecords', 'ShareFetch'] as const

/** Registers the MBeans of a broker. */
export function registerBrokerMBeans(
  { registry, requests, tickCallbacks }: NodeMBeans,
  services: BrokerServices,
  { follower, state }: { readonly follower: MetadataFollower; readonly state: () => number },
): void {
  const { replicas, image, telemetry } = services
  replicas.metrics.topics.register(registry)
  tickCallbacks.push((nowMs) => replicas.metrics.topics.tick(nowMs))
  registry.addGauges('kafka.server:type=KafkaServer', {
    BrokerState: state,
    ClusterId: () => services.clusterId,
  })
  for (const api of PURGATORIES) {
    const waitingCount = () => requests.forName(api).waitingCount
    registry.addGauges(`kafka.server:type=DelayedOperationPurgatory,delayedOperation=${api}`, {
      PurgatorySize: waitingCount,
      NumDelayedOperations: waitingCount,
    })
  }
  registry.add('kafka.server:type=broker-metadata-metrics', () => ({
    'last-applied-record-offset': image.lastOffset,
    'last-applied-record-timestamp': follower.lastApplied.timestampMs,
    'last-applied-record-lag-ms': follower.lastApplied.lagMs,
    // A record that cannot be loaded or applied stops the node, so a running node has no such errors.
    'metadata-load-error-count': 0,
    'metadata-apply-error-count': 0,
  }))
  registry.addGauges('kafka.server:type=MetadataLoader', {
    CurrentMetadataVersion: () => featureLevel(image, 'metadata.version'),
  })
  registry.addFamily(
    'loupe:type=ClientTelemetry',
    () => telemetry.latestValues(),
    (values) => Object.fromEntries(values),
  )
  registerQuotaMBeans(registry, services)
  registerReplicaMBeans(registry, services)
  registerPartitionMBeans(registry, services)
  registerLogMBeans(registry, services)
  registerCoordinatorMBeans(registry, services)
}

/** Registers the quota MBeans. As in Kafka, only clients with a quota are measured. */
function registerQuotaMBeans(registry: MBeanRegistry, { quotas }: BrokerServices): void {
  const quotaMetrics = [
    ['Produce', 'producer_byte_rate', 'byte-rate'],
    ['Fetch', 'consumer_byte_rate', 'byte-rate'],
    ['Request', 'request_percentage', 'request-time'],
  ] as const
  for (const [type, quota, attribute] of quotaMetrics) {
    registry.addFamily(
      `kafka.server:type=${type}`,
      () =>
        quotas.usage(quota).map(
          (usage) =>
            [
              {
                ...(usage.user === '' ? {} : { user: usage.user }),
                ...(usage.clientId === '' ? {} : { 'client-id': usage.clientId }),
              },
              usage,
            ] as const,
        ),
      ({ perSecond, throttleMs }) => ({ [attribute]: perSecond, 'throttle-time': throttleMs }),
    )
  }
}

function isUnderReplicated({ isLeader, image }: Partition): boolean {
  return isLeader && image.inSyncReplicas.length < image.replicas.length - image.addingReplicas.length
}

function isUnderMinIsr({ isLeader, image, effectiveMinIsr }: Partition): boolean {
  return isLeader && image.inSyncReplicas.length < effectiveMinIsr
}

function registerReplicaMBeans(
  registry: MBeanRegistry,
  { replicas, runtime, configs }: BrokerServices,
): void {
  const sumOverPartitions = (valueOfPartition: (partition: Partition) => number | boolean) => () => {
    let total = 0
    for (const partition of replicas.partitions()) total += Number(valueOfPartition(partition))
    return total
  }
  const hasLateTransaction = ({ log }: Partition) => {
    if (log.lastStableOffset === log.highWatermark) return false
    const lateCutoffMs =
      runtime.clock.nowMs() - configs.broker.transactions.maxTimeoutMs - LATE_TRANSACTION_MARGIN_MS
    return log
      .producerStates()
      .some((state) => state.currentTransactionStartOffset >= 0 && state.lastTimestampMs < lateCutoffMs)
  }
  const prefix = 'kafka.server:type=ReplicaManager'
  registry.addGauges(prefix, {
    UnderReplicatedPartitions: sumOverPartitions(isUnderReplicated),
    UnderMinIsrPartitionCount: sumOverPartitions(isUnderMinIsr),
    AtMinIsrPartitionCount: sumOverPartitions(
      ({ isLeader, image, effectiveMinIsr }) => isLeader && image.inSyncReplicas.length === effectiveMinIsr,
    ),
    PartitionCount: sumOverPartitions(() => 1),
    LeaderCount: sumOverPartitions(({ isLeader }) => isLeader),
    OfflineReplicaCount: () => replicas.offlineReplicaCount,
    ReassigningPartitions: sumOverPartitions(
      ({ isLeader, image }) => isLeader && image.addingReplicas.length + image.removingReplicas.length > 0,
    ),
    ProducerIdCount: sumOverPartitions(({ log }) => log.producerStates().length),
    PartitionsWithLateTransactionsCount: sumOverPartitions(hasLateTransaction),
  })
  registry.add(`${prefix},name=IsrShrinksPerSec`, () => replicas.metrics.isrShrinks.attributes('shrinks'))
  registry.add(`${prefix},name=IsrExpandsPerSec`, () => replicas.metrics.isrExpands.attributes('expands'))
  registry.add(`${prefix},name=FailedIsrUpdatesPerSec`, () =>
    replicas.metrics.failedIsrUpdates.attributes('failedUpdates'),
  )
  const followerPartitions = () => [...replicas.partitions()].filter(({ isLeader }) => !isLeader)
  registry.addGauges('kafka.server:type=ReplicaFetcherManager,clientId=Replica', {
    MaxLag: () => followerPartitions().reduce((maxLag, { lagRecords }) => Math.max(maxLag, lagRecords), 0),
    MinFetchRate: () => replicas.minFetchRate,
  })
  registry.addFamily(
    'kafka.server:type=FetcherLagMetrics,name=ConsumerLag',
    () =>
      followerPartitions().map(
        (partition) =>
          [
            {
              clientId: `ReplicaFetcherThread-0-${partition.image.leaderId}`,
              ...partitionProperties(partition),
            },
            partition,
          ] as const,
      ),
    ({ lagRecords }) => ({ Value: lagRecords }),
  )
}

function partitionProperties({ topic, partition }: Partition) {
  return { topic, partition: String(partition) }
}

function registerPartitionMBeans(registry: MBeanRegistry, { replicas }: BrokerServices): void {
  const gauges: Readonly<Record<string, (partition: Partition) => number | boolean>> = {
    'kafka.log:type=Log,name=Size': ({ log }) => log.sizeBytes,
    'kafka.log:type=Log,name=NumLogSegments': ({ log }) => log.segmentCount,
    'kafka.log:type=Log,name=LogStartOffset': ({ log }) => log.logStartOffset,
    'kafka.log:type=Log,name=LogEndOffset': ({ log }) => log.logEndOffset,
    'kafka.cluster:type=Partition,name=UnderReplicated': isUnderReplicated,
    'kafka.cluster:type=Partition,name=UnderMinIsr': isUnderMinIsr,
    'kafka.cluster:type=Partition,name=InSyncReplicasCount': ({ isLeader, image }) =>
      isLeader && image.inSyncReplicas.length,
    'kafka.cluster:type=Partition,name=ReplicasCount': ({ isLeader, image }) =>
      isLeader && image.replicas.length,
    'kafka.cluster:type=Partition,name=LastStableOffsetLag': ({ log }) =>
      log.highWatermark - log.lastStableOffset,
  }
  function* partitionsWithProperties() {
    for (const partition of replicas.partitions()) yield [partitionProperties(partition), partition] as const
  }
  for (const [name, read] of Object.entries(gauges))
    registry.addFamily(name, partitionsWithProperties, (partition) => ({ Value: Number(read(partition)) }))
}

function registerLogMBeans(registry: MBeanRegistry, { logs }: BrokerServices): void {
  const maxCleanerStatistic = (name: keyof LogCleaner['statistics']) => () =>
    Math.floor(Math.max(0, ...logs.online.map(({ manager }) => manager.cleaner.statistics[name])))
  registry.add('kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs', () => logs.flushTimer.attributes())
  registry.addGauges('kafka.log:type=LogManager', {
    OfflineLogDirectoryCount: () => logs.failedIds.length,
    CordonedLogDirectoryCount: () => logs.cordonedIds.length,
  })
  registry.addGauges('kafka.log:type=LogCleaner', {
    'max-clean-time-secs': maxCleanerStatistic('cleanSeconds'),
    'cleaner-recopy-percent': maxCleanerStatistic('recopyPercent'),
  })
  registry.addGauges('kafka.log:type=LogCleanerManager', {
    'max-dirty-percent': maxCleanerStatistic('dirtyPercent'),
  })
  registry.addFamily(
    'kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count',
    () =>
      logs.online.map(({ path, manager }) => [{ logDirectory: path }, manager.cleaner.statistics] as const),
    ({ uncleanableCount }) => ({ Value: uncleanableCount }),
  )
}

function registerCoordinatorMBeans(
  registry: MBeanRegistry,
  { groups, transactions, verifier }: BrokerServices,
): void {
  const countGroups = (type: string, state = '') =>
    groups
      .loadedGroups()
      .filter(
        ({ groupType, groupState }) =>
          groupType.toLowerCase() === type && (state === '' || groupState === state),
      ).length
  const metadataManagerPrefix = 'kafka.coordinator.group:type=GroupMetadataManager'
  registry.addGauges(metadataManagerPrefix, { NumOffsets: () => groups.offsetCount })
  for (const state of ['', 'PreparingRebalance', 'CompletingRebalance', 'Stable', 'Dead', 'Empty'])
    registry.addGauges(metadataManagerPrefix, { [`NumGroups${state}`]: () => countGroups('classic', state) })
  const prefix = 'kafka.server:type=group-coordinator-metrics'
  for (const protocol of ['classic', 'consumer', 'share'])
    registry.add(`${prefix},protocol=${protocol}`, () => ({ 'group-count': countGroups(protocol) }))
  for (const state of ['Empty', 'Assigning', 'Reconciling', 'Stable', 'Dead'])
    registry.add(`${prefix},state=${state}`, () => ({
      'consumer-group-count': countGroups('consumer', state),
    }))
  registry.add(prefix, () => ({
    ...groups.loadTimer.durations.averageAndMax('partition-load-time'),
    'offset-commit-rate': groups.commits.rate,
    'offset-commit-count': groups.commits.count,
    'group-completed-rebalance-rate': groups.rebalances.rate,
    'group-completed-rebalance-count': groups.rebalances.count,
  }))
  registry.add('kafka.server:type=transaction-coordinator-metrics', () =>
    transactions.loadTimer.durations.averageAndMax('partition-load-time'),
  )
  registry.add('kafka.server:type=AddPartitionsToTxnManager,name=VerificationFailureRate', () =>
    verifier.failures.attributes('failures'),
  )
  registry.add('kafka.server:type=AddPartitionsToTxnManager,name=VerificationTimeMs', () =>
    verifier.timer.durations.attributes(),
  )
}
