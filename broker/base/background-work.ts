/**
 * Splits long-running tasks into time slices of a few milliseconds, so that the event loop can serve requests in
 * between. All tasks that use the same clock share one time budget per slice, so a request waits for at most one slice.
 */
import type { CancelTimer, Clock } from './clock.ts'

/** Time budget for one slice. A slice can run longer, because a step is never interrupted. */
export const SLICE_MS = 4

/** Runs one step of a task. Returns false when the task is complete. */
export type WorkStep = () => boolean

const schedulerByClock = new WeakMap<Clock, SliceScheduler>()

/**
 * Calls `step` repeatedly until it returns false or the task is cancelled. Starts immediately if no other task
 * is active, so a short task is complete when this function returns.
 */
export function runInSlices(clock: Clock, step: WorkStep): CancelTimer {
  const scheduler = schedulerByClock.get(clock) ?? new SliceScheduler(clock)
  schedulerByClock.set(clock, scheduler)
  return scheduler.add(step)
}

/** Iterates over `items` in slices, and resolves with an array of all items. Rejects with the iterator's error. */
export function collectInSlices<Item>(clock: Clock, items: Iterable<Item>): Promise<Item[]> {
  const iterator = items[Symbol.iterator]()
  const collectedItems: Item[] = []
  return new Promise((resolve, reject) => {
    runInSlices(clock, () => {
      try {
        const next = iterator.next()
        if (next.done !== true) {
          collectedItems.push(next.value)
          return true
        }
        resolve(collectedItems)
      } catch (error) {
        reject(error)
      }
      return false
    })
  })
}

class SliceScheduler {
  readonly #clock: Clock
  readonly #steps = new Set<WorkStep>()
  /** Milliseconds that tasks have used since the event loop last served requests. */
  #usedMs = 0
  /** True while a slice is running or scheduled. */
  #isRunning = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(step: WorkStep): CancelTimer {
    let isCancelled = false
    const guardedStep = () => !isCancelled && step() && !isCancelled
    this.#steps.add(guardedStep)
    if (!this.#isRunning) this.#runSlice()
    return () => {
      isCancelled = true
      this.#steps.delete(guardedStep)
    }
  }

  #runSlice(): void {
    const startedMs = this.#clock.monotonicMs()
    const endMs = startedMs + SLICE_MS - this.#usedMs
    this.#isRunning = true
    try {
      do this.#runNextStep()
      while (this.#steps.size > 0 && this.#clock.monotonicMs() < endMs)
    } finally {
      this.#usedMs += this.#clock.monotonicMs() - startedMs
      // Many short tasks can start in one turn of the event loop, for example when their timers are late. If these
      // tasks have used up the time budget, new tasks must wait for the next slice.
      this.#isRunning = this.#steps.size > 0 || this.#usedMs >= SLICE_MS
      // The event loop serves requests between two slices.
      if (this.#isRunning) this.#clock.after(0, () => this.#startNextSlice())
    }
  }

  #startNextSlice(): void {
    this.#usedMs = 0
    this.#isRunning = false
    if (this.#steps.size > 0) this.#runSlice()
  }

  /** Runs one step of the next task, and moves this task to the end of the queue. */
  #runNextStep(): void {
    const [step] = this.#steps
    if (step === undefined) return
    this.#steps.delete(step)
    if (step()) this.#steps.add(step)
  }
}
