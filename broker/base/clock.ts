import { assert } from './assert.ts'

/** Cancels a timer. Has no effect if the timer is no longer pending. */
export type CancelTimer = () => void

/**
 * The only source of time. `broker/system/runtime/system-clock.ts` provides the real clock; the simulator and unit
 * tests use `ManualClock`.
 */
export interface Clock {
  /** Wall-clock time in milliseconds since 1970, for record timestamps and retention. */
  nowMs(): number
  /** Monotonic time in milliseconds from an arbitrary origin, for timeouts and durations. */
  monotonicMs(): number
  /** Runs `task` once after `delayMs`. */
  after(delayMs: number, task: () => void): CancelTimer
  /** Runs `task` every `intervalMs` until it is cancelled. Two runs never overlap; missed runs are skipped. */
  every(intervalMs: number, task: () => void): CancelTimer
  /** How much of the wall-clock time since `timestampMs` the thread did not run. Only a `RunningClock` knows that. */
  stalledMsSince?(timestampMs: number): number
}

/** Resolves after `delayMs`. If `signal` is aborted first, rejects with the abort reason. */
export function delay(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) {
      reject(signal.reason)
      return
    }
    const onAbort = () => {
      cancelTimer()
      reject(signal?.reason)
    }
    const cancelTimer = clock.after(delayMs, () => {
      signal?.removeEventListener('abort', onAbort)
      resolve()
    })
    signal?.addEventListener('abort', onAbort, { once: true })
  })
}

interface ManualTimer {
  dueMs: number
  readonly sequence: number
  readonly intervalMs: number | null
  readonly task: () => void
}

/**
 * A clock that only moves when a test advances it. Timers with the same due time fire in the order of their
 * creation.
 */
export class ManualClock implements Clock {
  #nowMs: number
  #nextSequence = 0
  readonly #timers = new Set<ManualTimer>()

  constructor(startMs = 1_700_000_000_000) {
    this.#nowMs = startMs
  }

  nowMs(): number {
    return this.#nowMs
  }

  monotonicMs(): number {
    return this.#nowMs
  }

  after(delayMs: number, task: () => void): CancelTimer {
    return this.#addTimer(delayMs, null, task)
  }

  every(intervalMs: number, task: () => void): CancelTimer {
    assert(intervalMs > 0, 'interval is positive')
    return this.#addTimer(intervalMs, intervalMs, task)
  }

  /** Number of pending timers, so that a test can detect leaks. */
  get pendingCount(): number {
    return this.#timers.size
  }

  /** Due time of the next timer, or null if no timer is pending. */
  get nextDueMs(): number | null {
    return this.#earliestTimer()?.dueMs ?? null
  }

  /**
   * Advances the time by `durationMs` and fires the timers that expire. While a timer runs, the clock returns that
   * timer's due time.
   */
  advance(durationMs: number): void {
    assert(durationMs >= 0, 'time moves forward')
    const targetMs = this.#nowMs + durationMs
    for (
      let timer = this.#earliestTimer();
      timer !== null && timer.dueMs <= targetMs;
      timer = this.#earliestTimer()
    ) {
      this.#nowMs = Math.max(this.#nowMs, timer.dueMs)
      if (timer.intervalMs === null) this.#timers.delete(timer)
      else timer.dueMs += timer.intervalMs
      timer.task()
    }
    this.#nowMs = targetMs
  }

  #addTimer(delayMs: number, intervalMs: number | null, task: () => void): CancelTimer {
    const timer: ManualTimer = {
      dueMs: this.#nowMs + Math.max(0, delayMs),
      sequence: this.#nextSequence++,
      intervalMs,
      task,
    }
    this.#timers.add(timer)
    return () => void this.#timers.delete(timer)
  }

  #earliestTimer(): ManualTimer | null {
    let earliestTimer: ManualTimer | null = null
    for (const timer of this.#timers) {
      if (earliestTimer === null || timer.dueMs < earliestTimer.dueMs) earliestTimer = timer
      else if (timer.dueMs === earliestTimer.dueMs && timer.sequence < earliestTimer.sequence)
        earliestTimer = timer
    }
    return earliestTimer
  }
}
