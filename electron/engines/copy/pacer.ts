import type { CopySpeed } from '#contract/kafka/copy'

/** After a delay, a copy with a rate catches up for at most this long. */
const MAX_BURST_MS = 200

/** Decides when each record of a copy is written. */
export class Pacer {
  #speed: CopySpeed
  #nextDueMs: number | null = null
  /** The difference between the clock and the timestamps of the records. */
  #shiftMs: number | null = null

  constructor(speed: CopySpeed) {
    this.#speed = speed
  }

  get isLimited(): boolean {
    return this.#speed.type !== 'full'
  }

  setSpeed(speed: CopySpeed): void {
    this.#speed = speed
    this.#nextDueMs = null
    this.#shiftMs = null
  }

  /** Returns how long a record must wait. If the result is 0, the record counts as written. */
  take(timestampMs: number, nowMs: number): number {
    const speed = this.#speed
    if (speed.type === 'rate') {
      const dueMs = Math.max(this.#nextDueMs ?? nowMs, nowMs - MAX_BURST_MS)
      if (dueMs > nowMs) return dueMs - nowMs
      this.#nextDueMs = dueMs + 1_000 / speed.recordsPerSecond
      return 0
    }
    if (speed.type === 'full' || timestampMs < 0) return 0
    this.#shiftMs ??= nowMs - timestampMs
    return Math.max(0, timestampMs + this.#shiftMs - nowMs)
  }
}
