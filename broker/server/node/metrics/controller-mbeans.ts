/** The MBeans of the controller role and of the metadata quorum. */
import type { Clock } from '../../../base/index.ts'
import type { Controller } from '../../controller/controller.ts'
import { NO_LEADER, type PartitionImage } from '../../metadata/topics.ts'
import type { NodeMBeans } from './node-mbeans.ts'

/** Registers the MBeans of a controller. */
export function registerControllerMBeans(mbeans: NodeMBeans, controller: Controller, clock: Clock): void {
  const { registry } = mbeans
  const { image, quorum, metrics } = controller
  const countBrokers = (isFenced: boolean) => () =>
    [...image.brokers.values()].filter((broker) => broker.isFenced === isFenced).length
  const countPartitions = (predicate: (partition: PartitionImage) => boolean) => () =>
    [...image.topics.all()].reduce((sum, { partitions }) => sum + partitions.filter(predicate).length, 0)
  registry.addGauges('kafka.controller:type=KafkaController', {
    ActiveControllerCount: () => Number(controller.isActive),
    ActiveBrokerCount: countBrokers(false),
    FencedBrokerCount: countBrokers(true),
    GlobalTopicCount: () => image.topics.count,
    GlobalPartitionCount: countPartitions(() => true),
    OfflinePartitionsCount: countPartitions(({ leaderId }) => leaderId === NO_LEADER),
    PreferredReplicaImbalanceCount: countPartitions(({ leaderId, replicas }) => leaderId !== replicas[0]),
    MetadataErrorCount: () => 0, // Always 0, because a metadata error stops the node.
    LastAppliedRecordOffset: () => image.lastOffset,
    LastAppliedRecordLagMs: () => metrics.appliedLagMs,
    LastCommittedRecordOffset: () => quorum.highWatermark - 1,
    TimedOutBrokerHeartbeatCount: () => metrics.expiredSessionCount,
    NewActiveControllersCount: () => quorum.electionMetrics.leaderChangeCount,
    EventQueueOperationsStartedCount: () => metrics.startedCommandCount,
    EventQueueOperationsTimedOutCount: () => 0, // Always 0, because queued commands have no deadline.
  })
  registry.add('kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec', () =>
    metrics.uncleanElections.attributes('elections'),
  )
  registry.add('kafka.controller:type=ControllerEventManager,name=EventQueueTimeMs', () =>
    metrics.queueTimer.durations.attributes(),
  )
  registry.add('kafka.controller:type=ControllerEventManager,name=EventQueueProcessingTimeMs', () =>
    metrics.processingTimer.durations.attributes(),
  )
  registry.add('kafka.server:type=raft-metrics', () => ({
    'current-state': quorum.role,
    'current-leader': quorum.leaderId ?? -1,
    'current-vote': quorum.electionMetrics.votedId ?? -1,
    'current-epoch': quorum.epoch,
    'high-watermark': quorum.highWatermark,
    'log-end-offset': quorum.log.logEndOffset,
    ...metrics.commitTimer.durations.averageAndMax('commit-latency'),
    ...quorum.electionMetrics.electionTimer.durations.averageAndMax('election-latency'),
    'fetch-records-rate': metrics.fetchedRecords.rate,
    'append-records-rate': metrics.appendedRecords.rate,
    'poll-idle-ratio-avg': mbeans.idleRatio,
  }))
  registry.addGauges('kafka.server:type=SnapshotEmitter', {
    LatestSnapshotGeneratedBytes: () => quorum.lastSnapshot.sizeBytes,
    LatestSnapshotGeneratedAgeMs: () => Math.round(clock.monotonicMs() - quorum.lastSnapshot.atMs),
  })
}
