/**
 * Measures how long partitions are without a leader. Overlapping failures are one outage, which ends when all
 * partitions have a leader again.
 */
import type { ClusterChange, Unavailability } from '#contract/cluster-map'
import type { ClusterSnapshot } from './compare-snapshots.ts'

type RecoveredPartition = Extract<ClusterChange, { readonly kind: 'available' }>

export class Outages {
  readonly #leaderlessSinceMs = new Map<string, number>()
  #sinceMs = 0
  #untilMs: number | null = null
  #longestMs = 0
  #partitionCount = 0

  /** Null before the first outage. */
  get last(): Unavailability | null {
    if (this.#partitionCount === 0) return null
    return {
      sinceMs: this.#sinceMs,
      untilMs: this.#untilMs,
      partitionCount: this.#partitionCount,
      openCount: this.#leaderlessSinceMs.size,
      longestMs: this.#longestMs,
    }
  }

  /** Returns the partitions that have regained a leader since the previous snapshot. */
  record(snapshot: ClusterSnapshot): RecoveredPartition[] {
    const downBrokers = new Set(snapshot.brokers.filter(({ isDown }) => isDown).map(({ id }) => id))
    const partitionKeys = new Set<string>()
    const changes: RecoveredPartition[] = []
    for (const { name, partitions } of snapshot.topics) {
      for (const { partition, leaderId } of partitions) {
        const hasLeader = leaderId >= 0 && !downBrokers.has(leaderId)
        if (hasLeader && this.#leaderlessSinceMs.size === 0) continue // fast path: there is no outage
        const key = `${name}/${partition}`
        const sinceMs = this.#leaderlessSinceMs.get(key)
        partitionKeys.add(key)
        if (!hasLeader && sinceMs === undefined) this.#addPartition(key, snapshot.atMs)
        if (!hasLeader || sinceMs === undefined) continue
        const afterMs = this.#removePartition(key, { sinceMs, atMs: snapshot.atMs })
        changes.push({ kind: 'available', topic: name, partition, afterMs })
      }
    }
    for (const key of this.#leaderlessSinceMs.keys())
      if (!partitionKeys.has(key)) this.#leaderlessSinceMs.delete(key)
    if (this.#leaderlessSinceMs.size === 0 && this.#partitionCount > 0) this.#untilMs ??= snapshot.atMs
    return changes
  }

  #addPartition(key: string, atMs: number): void {
    if (this.#leaderlessSinceMs.size === 0) {
      this.#sinceMs = atMs
      this.#untilMs = null
      this.#longestMs = 0
      this.#partitionCount = 0
    }
    this.#leaderlessSinceMs.set(key, atMs)
    this.#partitionCount += 1
  }

  #removePartition(key: string, times: { readonly sinceMs: number; readonly atMs: number }): number {
    const afterMs = Math.max(0, times.atMs - times.sinceMs)
    this.#leaderlessSinceMs.delete(key)
    this.#longestMs = Math.max(this.#longestMs, afterMs)
    return afterMs
  }
}
