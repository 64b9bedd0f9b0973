/** Fetch requests that wait for a change of the metadata log. */
import type { Clock } from '../../base/index.ts'

interface WaitingFetch {
  readonly isDone: () => boolean
  readonly wake: () => void
}

/** Holds Fetch requests (long polls) until the metadata log changes. */
export class QuorumWaiters {
  readonly #clock: Clock
  readonly #waiters = new Set<WaitingFetch>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Resolves when `isDone` returns true, when `maxWaitMs` has passed or when `signal` aborts. `isDone` is
   * called after each change of the log.
   */
  wait(
    isDone: () => boolean,
    { maxWaitMs, signal }: { readonly maxWaitMs: number; readonly signal: AbortSignal },
  ): Promise<void> {
    if (isDone() || signal.aborted) return Promise.resolve()
    return new Promise((resolve) => {
      const finish = () => {
        cancelTimer()
        signal.removeEventListener('abort', finish)
        this.#waiters.delete(waiter)
        resolve()
      }
      const waiter: WaitingFetch = { isDone, wake: finish }
      const cancelTimer = this.#clock.after(maxWaitMs, finish)
      signal.addEventListener('abort', finish, { once: true })
      this.#waiters.add(waiter)
    })
  }

  /** Completes each waiting request whose `isDone` returns true. Call this method after each change of the log. */
  recheck(): void {
    for (const waiter of Array.from(this.#waiters)) if (waiter.isDone()) waiter.wake()
  }

  /** Completes all waiting requests. Call this method at shutdown. */
  completeAll(): void {
    for (const waiter of Array.from(this.#waiters)) waiter.wake()
  }
}
