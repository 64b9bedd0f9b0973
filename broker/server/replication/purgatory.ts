/**
 * As in Kafka, the purgatory holds delayed operations: fetch requests that wait for more records, and produce requests
 * that wait for the high watermark. Each operation watches a list of partitions and has a timeout. It completes exactly
 * once. The number of operations is limited.
 */
import { assert, type Clock } from '../../base/index.ts'

/**
 * Maximum number of waiting operations per purgatory. If the limit is reached, new operations complete
 * immediately.
 */
export const MAX_WAITING_OPERATIONS = 50_000

/** A waiting operation. `canComplete` is called whenever one of the watched partitions changes. */
export interface WaitingOperation {
  /** Returns true if the operation can complete. */
  canComplete(): boolean
  /** Completes the operation. Called exactly once. `isTimeout` is true if the operation timed out or was aborted. */
  complete(isTimeout: boolean): void
}

interface WaitingEntry {
  readonly operation: WaitingOperation
  readonly watchLists: readonly WatchList[]
  cleanup: () => void
  isDone: boolean
  isChecking: boolean
  needsCheck: boolean
}

/** The operations that wait for one partition. */
export class WatchList {
  readonly entries = new Set<WaitingEntry>()

  get isEmpty(): boolean {
    return this.entries.size === 0
  }
}

/** The waiting requests of a broker. */
export class Purgatory {
  readonly #clock: Clock
  #waitingCount = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get waitingCount(): number {
    return this.#waitingCount
  }

  /**
   * Adds `operation` to the watch lists for at most `maxWaitMs`. If `signal` aborts, the operation completes as timed
   * out. Returns a function that ends the wait in the same way.
   */
  wait(
    operation: WaitingOperation,
    options: {
      readonly watchLists: readonly WatchList[]
      readonly maxWaitMs: number
      readonly signal?: AbortSignal
    },
  ): () => void {
    if (options.maxWaitMs <= 0 || this.#waitingCount >= MAX_WAITING_OPERATIONS || options.signal?.aborted) {
      operation.complete(true)
      return () => {}
    }
    const entry: WaitingEntry = {
      operation,
      watchLists: options.watchLists,
      cleanup: () => {},
      isDone: false,
      isChecking: false,
      needsCheck: false,
    }
    this.#waitingCount += 1
    for (const list of options.watchLists) list.entries.add(entry)
    const cancelTimeout = this.#clock.after(options.maxWaitMs, () => this.#finish(entry, true))
    const onAbort = () => this.#finish(entry, true)
    options.signal?.addEventListener('abort', onAbort, { once: true })
    entry.cleanup = () => {
      cancelTimeout()
      options.signal?.removeEventListener('abort', onAbort)
    }
    return onAbort
  }

  /** Checks all operations on `list` again, and completes those that are ready. */
  wake(list: WatchList): void {
    if (list.isEmpty) return
    for (const entry of Array.from(list.entries)) this.#check(entry)
  }

  /**
   * A check can wake its own operation, because reading a partition applies its pending metadata change. A nested check
   * could complete a fetch while the outer one still holds buffers, so the second check follows the first.
   */
  #check(entry: WaitingEntry): void {
    entry.needsCheck = true
    if (entry.isChecking) return
    entry.isChecking = true
    try {
      while (entry.needsCheck && !entry.isDone) {
        entry.needsCheck = false
        if (entry.operation.canComplete()) this.#finish(entry, false)
      }
    } finally {
      entry.isChecking = false
    }
  }

  #finish(entry: WaitingEntry, isTimeout: boolean): void {
    if (entry.isDone) return
    entry.isDone = true
    entry.cleanup()
    for (const list of entry.watchLists) list.entries.delete(entry)
    this.#waitingCount -= 1
    assert(this.#waitingCount >= 0, 'the number of waiting operations must not be negative')
    entry.operation.complete(isTimeout)
  }
}
