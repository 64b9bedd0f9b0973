/** Implements `Clock` with `Date.now`, `performance.now` and Node.js timers. */
import type { CancelTimer, Clock } from '../../base/index.ts'

/** Maximum delay of a Node.js timer in milliseconds. A timer with a longer delay would fire immediately. */
const MAX_TIMER_MS = 2_147_483_647

/**
 * If a timer is at least this late, the thread was blocked. The timer's task is then postponed until received data has
 * been processed. If the task ran first, a timeout could fire although the response has already arrived.
 */
const OVERDUE_THRESHOLD_MS = 25

/**
 * Runs the task of a timer. If the timer is late by `OVERDUE_THRESHOLD_MS` or more, received network data is processed
 * first.
 */
class TimerTaskRunner {
  #postponedRun: NodeJS.Immediate | null = null

  run(task: () => void, dueMs: number): void {
    if (performance.now() < dueMs + OVERDUE_THRESHOLD_MS) task()
    else this.#postponedRun = setImmediate(task)
  }

  cancel(): void {
    if (this.#postponedRun !== null) clearImmediate(this.#postponedRun)
  }
}

/** The clock of the operating system. Pending timers keep the process alive, so their owners must cancel them. */
export const systemClock: Clock = {
  nowMs: () => Date.now(),
  monotonicMs: () => performance.now(),
  after(delayMs: number, task: () => void): CancelTimer {
    if (delayMs <= 0) {
      // Runs the task in the next turn of the event loop. A timer would wait for at least one millisecond.
      const immediate = setImmediate(task)
      return () => clearImmediate(immediate)
    }
    const waitMs = Math.min(Math.max(0, delayMs), MAX_TIMER_MS)
    const dueMs = performance.now() + waitMs
    const taskRunner = new TimerTaskRunner()
    const timer = setTimeout(() => taskRunner.run(task, dueMs), waitMs)
    return () => {
      clearTimeout(timer)
      taskRunner.cancel()
    }
  },
  every(intervalMs: number, task: () => void): CancelTimer {
    const waitMs = Math.min(intervalMs, MAX_TIMER_MS)
    let dueMs = performance.now() + waitMs
    const taskRunner = new TimerTaskRunner()
    const timer = setInterval(() => {
      const previousDueMs = dueMs
      dueMs = performance.now() + waitMs
      taskRunner.run(task, previousDueMs)
    }, waitMs)
    return () => {
      clearInterval(timer)
      taskRunner.cancel()
    }
  },
}
