/**
 * The partitions of a follower's fetch session that have nothing to replicate. Kafka reads every partition of a session
 * for every fetch. Loupe skips an idle partition until it changes, so that the cost of a fetch depends on the traffic,
 * and not on the number of partitions.
 */
import { IDLE_RECHECK_MS } from '../../replication/followers.ts'
import type { Partition } from '../../replication/partition.ts'

/** Moves the entries of one session out of its set of active entries, and back. */
export class IdlePartitions<Entry> {
  readonly #activeEntries: Set<Entry>
  /** The function that ends the idle state of each entry, longest idle first. */
  readonly #resumeByEntry = new Map<Entry, () => void>()
  #brokerEpoch = -1
  #lastFetchMs = 0
  #recheckedAtMs = 0
  #hasResumed = false
  #onResumed: (() => void) | null = null

  constructor(activeEntries: Set<Entry>) {
    this.#activeEntries = activeEntries
  }

  get isEmpty(): boolean {
    return this.#resumeByEntry.size === 0
  }

  /** Call this for each fetch, after resuming the entries that it names. It confirms the offsets of all others. */
  beginFetch(brokerEpoch: number, nowMs: number): void {
    // A partition needs the follower's current broker epoch for its ISR proposals.
    let dueCount =
      brokerEpoch === this.#brokerEpoch
        ? Math.floor((nowMs - this.#recheckedAtMs) / IDLE_RECHECK_MS)
        : Number.POSITIVE_INFINITY
    if (dueCount > 0) this.#recheckedAtMs = nowMs
    for (const resume of this.#resumeByEntry.values()) {
      if (dueCount <= 0) break
      dueCount -= 1
      resume()
    }
    this.#brokerEpoch = brokerEpoch
    this.#lastFetchMs = nowMs
    this.#hasResumed = false
  }

  /** Skips the entry from the next fetch on, if the follower is in sync and has every record. */
  addIfIdle(entry: Entry, partition: Partition, followerId: number): void {
    if (!this.#activeEntries.has(entry) || !partition.isIdleFor(followerId)) return
    const resume = partition.idleFollowers.beginIdle(followerId, () => {
      this.#resumeByEntry.delete(entry)
      this.#activeEntries.add(entry)
      this.#hasResumed = true
      this.#notify()
      return this.#lastFetchMs
    })
    this.#activeEntries.delete(entry)
    this.#resumeByEntry.set(entry, resume)
  }

  resume(entry: Entry): void {
    this.#resumeByEntry.get(entry)?.()
  }

  /** Calls `listener` once when an idle partition has changed since `beginFetch`. Replaces the previous listener. */
  onResumed(listener: () => void): void {
    this.#onResumed = listener
    if (this.#hasResumed) this.#notify()
  }

  #notify(): void {
    // The partition is in the middle of its change, and the same request may change further partitions.
    if (this.#onResumed !== null) void Promise.resolve().then(this.#onResumed)
    this.#onResumed = null
  }
}
