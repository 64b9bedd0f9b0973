/**
 * A clock whose timeouts count only the time in which the thread could run. After a closed lid, a debugger or a starved
 * process, all peers seem overdue, although they had no chance to be heard. Kafka counts such time. Loupe does not,
 * because a laptop stalls far more often than a server, and all nodes stall together.
 */
import { type CancelTimer, type Clock, SECOND_MS } from '../../base/index.ts'

/** An idle thread looks at the time this often, so that a longer silence means that it did not run. */
const TICK_MS = SECOND_MS

/** A tick that is this late shows a stall. Less is normal on a busy machine. */
const MIN_STALL_MS = 500

/** The part of a stall that counts as running time, so that timeouts still end on a machine that stalls all the time. */
const COUNTED_STALL_MS = 250

/** Older stalls are forgotten. Only an open transaction asks for them, which lasts 15 minutes at most by default. */
const MAX_KEPT_STALLS = 1_000

/** Less is a rounding error of the rest. */
const MIN_TIMER_MS = 0.001

/** How much slower the time of a resting node passes. */
export const REST_FACTOR = 10

/** `monotonicMs` and `after` leave out stalls, and most of a rest. `nowMs` and `every` follow the real time. */
export class RunningClock implements Clock {
  readonly #clock: Clock
  #stalls: { readonly endMs: number; readonly durationMs: number }[] = []
  /** The real monotonic time of the last look, and the time at which the next tick is due. */
  #seenMs: number
  #tickDueMs: number
  /** The real monotonic time that did not count. */
  #skippedMs = 0
  /** Wall-clock time minus real monotonic time. It grows while Linux sleeps, whose monotonic time then stands still. */
  #wallOffsetMs: number
  #totalStalledMs = 0
  /** The real time of one millisecond. */
  #factor = 1
  /** Sets each timer again that was set during the rest. */
  readonly #slowTimers = new Set<() => void>()

  /** Starts a timer that runs until the thread ends. */
  constructor(clock: Clock) {
    this.#clock = clock
    this.#seenMs = clock.monotonicMs()
    this.#tickDueMs = this.#seenMs + TICK_MS
    this.#wallOffsetMs = clock.nowMs() - this.#seenMs
    clock.every(TICK_MS, () => {
      this.#findSleep()
      this.#tickDueMs = this.#seenMs + TICK_MS * this.#factor
    })
  }

  get isResting(): boolean {
    return this.#factor > 1
  }

  /** Slows the time down by `REST_FACTOR`, or ends that. The caller makes the ticks of the underlying clock as slow. */
  setResting(isResting: boolean): void {
    this.monotonicMs()
    this.#factor = isResting ? REST_FACTOR : 1
    this.#tickDueMs = this.#seenMs + TICK_MS * this.#factor
    for (const setAgain of Array.from(this.#slowTimers)) setAgain()
  }

  /** The duration of all stalls so far. */
  get totalStalledMs(): number {
    this.#findSleep()
    return this.#totalStalledMs
  }

  nowMs(): number {
    return this.#clock.nowMs()
  }

  monotonicMs(): number {
    const realMs = this.#clock.monotonicMs()
    if (realMs - Math.max(this.#seenMs, this.#tickDueMs) >= MIN_STALL_MS) {
      // The long silence between the ticks of a rest is no stall.
      const startMs = this.isResting ? Math.max(this.#seenMs, this.#tickDueMs) : this.#seenMs
      const durationMs = realMs - startMs - COUNTED_STALL_MS
      this.#skippedMs += durationMs
      this.#seenMs += durationMs
      this.#addStall(durationMs)
    }
    if (this.isResting) this.#skippedMs += (realMs - this.#seenMs) * (1 - 1 / this.#factor)
    this.#seenMs = realMs
    return realMs - this.#skippedMs
  }

  after(delayMs: number, task: () => void): CancelTimer {
    if (delayMs <= 0) return this.#clock.after(delayMs, task)
    const dueMs = this.monotonicMs() + delayMs
    let skippedMs = this.#skippedMs
    const set = (remainingMs: number): CancelTimer => {
      if (!this.isResting) return this.#clock.after(remainingMs, onTime)
      const setAgain = () => {
        cancel()
        cancel = set(dueMs - this.monotonicMs())
      }
      this.#slowTimers.add(setAgain)
      const cancelSlow = this.#clock.after(remainingMs * this.#factor, () => {
        this.#slowTimers.delete(setAgain)
        onTime()
      })
      return () => {
        this.#slowTimers.delete(setAgain)
        cancelSlow()
      }
    }
    const onTime = (): void => {
      const remainingMs = dueMs - this.monotonicMs()
      if (remainingMs < MIN_TIMER_MS || skippedMs === this.#skippedMs) return task()
      skippedMs = this.#skippedMs
      cancel = set(remainingMs)
    }
    let cancel = set(delayMs)
    return () => cancel()
  }

  every(intervalMs: number, task: () => void): CancelTimer {
    return this.#clock.every(intervalMs, task)
  }

  stalledMsSince(timestampMs: number): number {
    this.#findSleep()
    let sumMs = 0
    for (const { endMs, durationMs } of this.#stalls)
      sumMs += Math.max(0, Math.min(durationMs, endMs - timestampMs))
    return sumMs
  }

  /** Runs a task that blocks the thread on purpose, such as a simulated fault. Its time counts as running time. */
  countAsRunning(block: () => void): void {
    this.monotonicMs()
    block()
    this.#seenMs = this.#clock.monotonicMs()
  }

  #findSleep(): void {
    this.monotonicMs()
    const wallOffsetMs = this.#clock.nowMs() - this.#seenMs
    if (wallOffsetMs - this.#wallOffsetMs >= MIN_STALL_MS) this.#addStall(wallOffsetMs - this.#wallOffsetMs)
    // A wall clock that is set back had jumped, not slept.
    else if (this.#wallOffsetMs - wallOffsetMs >= MIN_STALL_MS)
      this.#stalls = this.#stalls.filter(({ endMs }) => endMs <= this.nowMs())
    this.#wallOffsetMs = wallOffsetMs
  }

  #addStall(durationMs: number): void {
    this.#totalStalledMs += durationMs
    this.#stalls.push({ endMs: this.#clock.nowMs(), durationMs })
    if (this.#stalls.length > MAX_KEPT_STALLS) this.#stalls.shift()
  }
}
