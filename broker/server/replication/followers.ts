/**
 * Tracks the followers of a partition during one leader epoch: their fetch offsets, and the time when each follower was
 * last caught up. `Partition` uses this state to decide on ISR and high watermark changes. All times are monotonic
 * milliseconds.
 */
import { assert } from '../../base/index.ts'

/** A fetch request from a follower. */
export interface FollowerFetch {
  readonly brokerId: number
  /** -1 if the request does not contain the broker epoch. */
  readonly brokerEpoch: number
  /** The follower has all records below this offset. */
  readonly fetchOffset: number
  readonly logStartOffset: number
}

interface FollowerProgress {
  brokerEpoch: number
  endOffset: number
  logStartOffset: number
  lastFetchMs: number
  /** The leader's log end offset at the last fetch. */
  lastFetchLeaderEndOffset: number
  lastCaughtUpMs: number
  /** Set while the follower's fetches skip this partition. Returns the time of the last such fetch. */
  onIdleEnd: (() => number) | null
}

/**
 * Each side of a fetch session checks one idle partition per this interval, on average. This finds the changes that
 * nothing announces, such as a log start offset that retention has moved.
 */
export const IDLE_RECHECK_MS = 50

/** The placeholder for the offsets of a follower that has not fetched in this leader epoch. */
export const UNKNOWN_OFFSET = -1

/** The progress of the followers of one partition. */
export class Followers {
  readonly #progress = new Map<number, FollowerProgress>()

  /**
   * Starts a new leader epoch. In-sync followers count as caught up at this time, so they have the full
   * `replica.lag.time.max.ms` to send their first fetch.
   */
  reset(followerIds: readonly number[], isInSync: (brokerId: number) => boolean, nowMs: number): void {
    this.#progress.clear()
    for (const brokerId of followerIds)
      this.#add(brokerId, isInSync(brokerId) ? nowMs : Number.NEGATIVE_INFINITY)
  }

  /** Sets the tracked followers. Keeps the state of existing followers, adds new ones, and removes all others. */
  setFollowers(followerIds: readonly number[]): void {
    for (const brokerId of this.#progress.keys()) {
      if (!followerIds.includes(brokerId)) this.#progress.delete(brokerId)
    }
    for (const brokerId of followerIds) {
      if (!this.#progress.has(brokerId)) this.#add(brokerId, Number.NEGATIVE_INFINITY)
    }
  }

  has(brokerId: number): boolean {
    return this.#progress.has(brokerId)
  }

  /** Updates the progress of a follower from its fetch request. Ignores brokers that are not tracked followers. */
  updateFromFetch(fetch: FollowerFetch, leaderEndOffset: number, nowMs: number): void {
    const progress = this.#progress.get(fetch.brokerId)
    if (progress === undefined) return
    endIdle(progress)
    if (fetch.fetchOffset >= leaderEndOffset) {
      progress.lastCaughtUpMs = nowMs
    } else if (
      fetch.fetchOffset >= progress.lastFetchLeaderEndOffset &&
      progress.lastFetchMs > progress.lastCaughtUpMs
    ) {
      // The follower now has every record that the leader had at the previous fetch, so it counts as caught up at the
      // time of that fetch.
      progress.lastCaughtUpMs = progress.lastFetchMs
    }
    progress.brokerEpoch = fetch.brokerEpoch
    progress.endOffset = fetch.fetchOffset
    progress.logStartOffset = fetch.logStartOffset
    progress.lastFetchMs = nowMs
    progress.lastFetchLeaderEndOffset = leaderEndOffset
  }

  /** Notes that the fetches of a caught-up follower skip this partition. Returns a function that ends this state. */
  beginIdle(brokerId: number, onIdleEnd: () => number): () => void {
    const progress = this.#progress.get(brokerId)
    assert(progress !== undefined, 'only a follower can be idle')
    endIdle(progress)
    progress.onIdleEnd = onIdleEnd
    return () => endIdle(progress)
  }

  /** Makes the fetches of all followers read this partition again. Call this before the partition changes. */
  endAllIdle(): void {
    for (const progress of this.#progress.values()) endIdle(progress)
  }

  /** The log end offset of the follower, or `UNKNOWN_OFFSET`. */
  endOffsetOf(brokerId: number): number {
    return this.#progress.get(brokerId)?.endOffset ?? UNKNOWN_OFFSET
  }

  logStartOffsetOf(brokerId: number): number {
    return this.#progress.get(brokerId)?.logStartOffset ?? UNKNOWN_OFFSET
  }

  /** The broker epoch in the last fetch, or -1. */
  brokerEpochOf(brokerId: number): number {
    return this.#progress.get(brokerId)?.brokerEpoch ?? -1
  }

  /**
   * True if the follower is caught up, or was last caught up at most `lagTimeMs` (`replica.lag.time.max.ms`) ago.
   */
  isCaughtUp(
    brokerId: number,
    state: { readonly leaderEndOffset: number; readonly nowMs: number; readonly lagTimeMs: number },
  ): boolean {
    const progress = this.#progress.get(brokerId)
    if (progress === undefined) return false
    return (
      progress.endOffset === state.leaderEndOffset || state.nowMs - progress.lastCaughtUpMs <= state.lagTimeMs
    )
  }

  #add(brokerId: number, lastCaughtUpMs: number): void {
    this.#progress.set(brokerId, {
      brokerEpoch: -1,
      endOffset: UNKNOWN_OFFSET,
      logStartOffset: UNKNOWN_OFFSET,
      lastFetchMs: Number.NEGATIVE_INFINITY,
      lastFetchLeaderEndOffset: UNKNOWN_OFFSET,
      lastCaughtUpMs,
      onIdleEnd: null,
    })
  }
}

function endIdle(progress: FollowerProgress): void {
  const { onIdleEnd } = progress
  if (onIdleEnd === null) return
  progress.onIdleEnd = null
  // The follower was caught up at each fetch that skipped the partition.
  progress.lastFetchMs = Math.max(progress.lastFetchMs, onIdleEnd())
  progress.lastCaughtUpMs = progress.lastFetchMs
}
