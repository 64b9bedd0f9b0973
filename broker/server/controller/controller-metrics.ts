import type { Clock } from '../../base/index.ts'
import type { MetadataRecord } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { Timer } from '../metrics/histogram.ts'
import { Meter } from '../metrics/meter.ts'
import type { ElectionState } from '../raft/raft.ts'

/** Controller metrics. `node/controller-mbeans.ts` exposes them under Kafka's MBean names. */
export class ControllerMetrics {
  startedCommandCount = 0
  expiredSessionCount = 0
  /** Age of the latest metadata record when it was applied, in milliseconds. */
  appliedLagMs = 0
  readonly queueTimer: Timer
  readonly processingTimer: Timer
  readonly commitTimer: Timer
  readonly appendedRecords: Meter
  readonly fetchedRecords: Meter
  readonly uncleanElections: Meter

  constructor(clock: Clock) {
    this.queueTimer = new Timer(clock)
    this.processingTimer = new Timer(clock)
    this.commitTimer = new Timer(clock)
    this.appendedRecords = new Meter(clock)
    this.fetchedRecords = new Meter(clock)
    this.uncleanElections = new Meter(clock)
  }

  /** Updates the metrics for a command's records. Call this method before the records are applied to the image. */
  countRecords(records: readonly MetadataRecord[], image: ClusterImage): void {
    this.appendedRecords.mark(records.length)
    for (const record of records) {
      if (record.type !== 'PartitionChangeRecord' || record.leader < 0) continue
      const partitionBefore = image.topics.getById(record.topicId)?.partitions[record.partitionId]
      if (partitionBefore === undefined) continue
      const cleanLeaderCandidates = [
        ...partitionBefore.inSyncReplicas,
        ...partitionBefore.eligibleLeaderReplicas,
        ...partitionBefore.addingReplicas,
      ]
      if (!cleanLeaderCandidates.includes(record.leader)) this.uncleanElections.mark()
    }
  }
}

/** Metrics of the quorum elections that this voter has seen. */
export class ElectionMetrics {
  votedId: number | null = null
  leaderChangeCount = 0
  readonly electionTimer: Timer
  #stopElectionTimer: (() => void) | null = null
  #latestLeaderEpoch = -1

  constructor(clock: Clock) {
    this.electionTimer = new Timer(clock)
  }

  onVoteChanged({ epoch, leaderId, votedFor }: ElectionState): void {
    this.votedId = votedFor
    if (leaderId === null) this.#stopElectionTimer ??= this.electionTimer.start()
    else if (epoch > this.#latestLeaderEpoch) {
      this.#latestLeaderEpoch = epoch
      this.leaderChangeCount += 1
      this.#stopElectionTimer?.()
      this.#stopElectionTimer = null
    }
  }
}
