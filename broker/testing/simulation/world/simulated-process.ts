import { type CancelTimer, type Clock, delay } from '../../../base/clock.ts'
import type { Dice } from './dice.ts'
import type { EventOwner, Scheduler } from './scheduler.ts'

/** The wall-clock time at which every run starts. */
const START_MS = 1_800_000_000_000

/** A timer fires up to this much late, so that the seed decides the order of timers that are due together. */
const MAX_TIMER_JITTER_MS = 0.2

/** A machine. It outlives the processes that run on it. */
export interface Machine {
  readonly host: string
  /** How far the wall clock is ahead. As in an operating system, timers and monotonic time do not depend on it. */
  clockOffsetMs: number
}

/** A node or a client, from its start to its death, and its clock. A dead process receives no more events. */
export class SimulatedProcess implements EventOwner, Clock {
  readonly machine: Machine
  readonly dice: Dice
  isAlive = true
  pausedUntilMs = 0
  /** The number of running `every` timers, to detect leaks. */
  intervalCount = 0
  afterEvent: () => void = () => {}
  /** Handles an uncaught error while the process is alive. By default, the run fails. */
  onCrash: (error: unknown) => void = (error) => this.#scheduler.fail(error)
  readonly #scheduler: Scheduler
  readonly #jitter: Dice
  readonly #startedAtMs: number

  constructor(scheduler: Scheduler, machine: Machine, dice: Dice) {
    this.#scheduler = scheduler
    this.#startedAtMs = scheduler.nowMs
    this.machine = machine
    this.#jitter = dice.fork()
    this.dice = dice
  }

  nowMs(): number {
    return Math.floor(START_MS + this.#scheduler.nowMs + this.machine.clockOffsetMs)
  }

  monotonicMs(): number {
    return this.#scheduler.nowMs - this.#startedAtMs
  }

  after(delayMs: number, task: () => void): CancelTimer {
    const waitMs = delayMs > 0 ? delayMs + this.#jitter.next() * MAX_TIMER_JITTER_MS : 0
    return this.#scheduler.at(this.#scheduler.nowMs + waitMs, this, task)
  }

  every(intervalMs: number, task: () => void): CancelTimer {
    const tick = (): void => {
      cancel = this.after(intervalMs, tick)
      task()
    }
    let cancel: CancelTimer | null = this.after(intervalMs, tick)
    this.intervalCount += 1
    return () => {
      if (cancel !== null) this.intervalCount -= 1
      cancel?.()
      cancel = null
    }
  }

  sleep(delayMs: number): Promise<void> {
    return delay(this, delayMs)
  }

  /** Runs `task` in an event of this process. */
  spawn(task: () => Promise<void>): void {
    this.after(0, () => void task().catch((error: unknown) => this.onUncaught(error)))
  }

  /** Delays all events of the process, like a long garbage collection or a blocking write. */
  pause(durationMs: number): void {
    this.pausedUntilMs = Math.max(this.pausedUntilMs, this.#scheduler.nowMs + durationMs)
  }

  onUncaught(error: unknown): void {
    if (this.isAlive) this.onCrash(error)
  }
}
