import type { Clock } from '../../base/index.ts'
import type { PartitionImage } from '../metadata/topics.ts'
import { Meter } from '../metrics/meter.ts'
import { TopicMetrics } from '../metrics/topic-metrics.ts'

/** A broker's replica metrics. `node/broker-mbeans.ts` exposes them under Kafka's MBean names. */
export class ReplicaMetrics {
  readonly topics: TopicMetrics
  readonly isrShrinks: Meter
  readonly isrExpands: Meter
  readonly failedIsrUpdates: Meter

  constructor(clock: Clock) {
    this.topics = new TopicMetrics(clock)
    this.isrShrinks = new Meter(clock)
    this.isrExpands = new Meter(clock)
    this.failedIsrUpdates = new Meter(clock)
  }

  /** Counts an ISR change of a partition that this broker leads. */
  countIsrChange(before: PartitionImage, after: PartitionImage): void {
    const isrSizeChange = after.inSyncReplicas.length - before.inSyncReplicas.length
    if (isrSizeChange < 0) this.isrShrinks.mark()
    if (isrSizeChange > 0) this.isrExpands.mark()
  }

  /** Counts replicated bytes. `In` means that this broker is the follower. `Out` means that it is the leader. */
  countReplication(direction: 'In' | 'Out', sizeBytes: number, isReassignment: boolean): void {
    this.topics.meters[direction === 'In' ? 'ReplicationBytesIn' : 'ReplicationBytesOut'].mark(
      null,
      sizeBytes,
    )
    if (isReassignment) this.topics.meters[`ReassignmentBytes${direction}`].mark(null, sizeBytes)
  }
}
