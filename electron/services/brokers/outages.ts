/**
 * Measures how long partitions are without a leader. Overlapping failures count as one outage, which ends when all
 * partitions have a leader again.
 */
import type { ClusterEventDetail, Unavailability } from '#contract/types/cluster-map'
import type { ClusterSnapshot } from './compare-snapshots.ts'

type RecoveredPartition = Extract<ClusterEventDetail, { readonly kind: 'available' }>

export class OutageTracker {
  readonly #leaderlessSinceMs = new Map<string, number>()
  #outageStartMs = 0
  #outageEndMs: number | null = null
  #longestDowntimeMs = 0
  #affectedPartitionCount = 0

  /** The current or most recent outage. Null before the first outage. */
  get latestOutage(): Unavailability | null {
    if (this.#affectedPartitionCount === 0) return null
    return {
      sinceMs: this.#outageStartMs,
      untilMs: this.#outageEndMs,
      partitionCount: this.#affectedPartitionCount,
      openCount: this.#leaderlessSinceMs.size,
      longestMs: this.#longestDowntimeMs,
    }
  }

  /**
   * Updates the outage from a snapshot, and returns the partitions that have regained a leader since the previous
   * snapshot.
   */
  update(snapshot: ClusterSnapshot): RecoveredPartition[] {
    const downBrokerIds = new Set(snapshot.brokers.filter(({ isDown }) => isDown).map(({ id }) => id))
    const partitionKeys = new Set<string>()
    const recoveredPartitions: RecoveredPartition[] = []
    for (const { name, partitions } of snapshot.topics) {
      for (const { partition, leaderId } of partitions) {
        const hasLeader = leaderId >= 0 && !downBrokerIds.has(leaderId)
        if (hasLeader && this.#leaderlessSinceMs.size === 0) continue // fast path: there is no outage
        const key = `${name}/${partition}`
        const sinceMs = this.#leaderlessSinceMs.get(key)
        partitionKeys.add(key)
        if (!hasLeader && sinceMs === undefined) this.#markLeaderless(key, snapshot.atMs)
        if (!hasLeader || sinceMs === undefined) continue
        const afterMs = this.#markRecovered(key, { sinceMs, atMs: snapshot.atMs })
        recoveredPartitions.push({ kind: 'available', topic: name, partition, afterMs })
      }
    }
    for (const key of this.#leaderlessSinceMs.keys())
      if (!partitionKeys.has(key)) this.#leaderlessSinceMs.delete(key)
    if (this.#leaderlessSinceMs.size === 0 && this.#affectedPartitionCount > 0)
      this.#outageEndMs ??= snapshot.atMs
    return recoveredPartitions
  }

  #markLeaderless(key: string, atMs: number): void {
    if (this.#leaderlessSinceMs.size === 0) {
      this.#outageStartMs = atMs
      this.#outageEndMs = null
      this.#longestDowntimeMs = 0
      this.#affectedPartitionCount = 0
    }
    this.#leaderlessSinceMs.set(key, atMs)
    this.#affectedPartitionCount += 1
  }

  #markRecovered(key: string, times: { readonly sinceMs: number; readonly atMs: number }): number {
    const downtimeMs = Math.max(0, times.atMs - times.sinceMs)
    this.#leaderlessSinceMs.delete(key)
    this.#longestDowntimeMs = Math.max(this.#longestDowntimeMs, downtimeMs)
    return downtimeMs
  }
}
