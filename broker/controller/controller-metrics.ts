import type { Clock } from '../base/clock.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { Timer } from '../metrics/histogram.ts'
import { Meter } from '../metrics/meter.ts'
import type { RaftVote } from '../raft/raft.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'

/** Controller metrics. `node/controller-mbeans.ts` exposes them under Kafka's MBean names. */
export class ControllerMetrics {
  startedCommandCount = 0
  expiredSessionCount = 0
  /** The age of the last record when it was applied. */
  appliedLagMs = 0
  readonly queue: Timer
  readonly processing: Timer
  readonly commits: Timer
  readonly appendedRecords: Meter
  readonly fetchedRecords: Meter
  readonly uncleanElections: Meter

  constructor(clock: Clock) {
    this.queue = new Timer(clock)
    this.processing = new Timer(clock)
    this.commits = new Timer(clock)
    this.appendedRecords = new Meter(clock)
    this.fetchedRecords = new Meter(clock)
    this.uncleanElections = new Meter(clock)
  }

  /** Updates the metrics for a command's records. Call it before the records are applied to the image. */
  countRecords(records: readonly MetadataRecord[], image: ClusterImage): void {
    this.appendedRecords.mark(records.length)
    for (const record of records) {
      if (record.type !== 'PartitionChangeRecord' || record.leader < 0) continue
      const before = image.topics.getById(record.topicId)?.partitions[record.partitionId]
      if (before === undefined) continue
      const cleanLeaders = [
        ...before.inSyncReplicas,
        ...before.eligibleLeaderReplicas,
        ...before.addingReplicas,
      ]
      if (!cleanLeaders.includes(record.leader)) this.uncleanElections.mark()
    }
  }
}

/** Metrics of the quorum elections that this voter has seen. */
export class ElectionMetrics {
  votedId: number | null = null
  leaderCount = 0
  readonly timer: Timer
  #endElection: (() => void) | null = null
  #leaderEpoch = -1

  constructor(clock: Clock) {
    this.timer = new Timer(clock)
  }

  onVoteChanged({ epoch, leaderId, votedFor }: RaftVote): void {
    this.votedId = votedFor
    if (leaderId === null) this.#endElection ??= this.timer.start()
    else if (epoch > this.#leaderEpoch) {
      this.#leaderEpoch = epoch
      this.leaderCount += 1
      this.#endElection?.()
      this.#endElection = null
    }
  }
}
