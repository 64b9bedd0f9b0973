/** Decides how far the windows of a task close (`docs/internals/streams.md`). With its defaults, it follows Kafka Streams. */

const UNLIMITED = Number.POSITIVE_INFINITY
/** A timestamp may be this far ahead of the machine's clock, because no two clocks agree. */
export const CLOCK_TOLERANCE_MS = 1_000
/** A task with more rows of windows and joins than this keeps none that have expired. */
export const MAX_SPARE_ROWS = 5_000

/** The part of a clock that is committed with the offsets. */
export interface ClockState {
  /** The highest timestamp that was ahead of the machine's clock. */
  readonly aheadMs: number
  /** The highest order time, or the time that all partitions have reached. */
  readonly trustedMs: number
  /** Rows are deleted only as far as they had expired at this time. */
  readonly expiryMs: number
}

/** The times of one task. */
export class TaskClock implements ClockState {
  aheadMs = -1
  trustedMs = -1
  expiryMs = UNLIMITED
  /** A later timestamp is ahead of the machine's clock. */
  aheadFromMs = UNLIMITED
  /** The order time of the current record in its own source partition. */
  ownMs = UNLIMITED

  /** True while a record from the future would close windows that other partitions still fill. */
  get isHeld(): boolean {
    return this.aheadMs > this.trustedMs
  }

  /** No window closes beyond this time. */
  get limitMs(): number {
    return this.isHeld ? this.trustedMs : UNLIMITED
  }

  /** For the current record, no window has closed beyond this time. */
  get recordLimitMs(): number {
    return Math.min(this.limitMs, Math.max(this.ownMs, this.expiryMs))
  }

  trust(timeMs: number): void {
    if (timeMs > this.trustedMs) this.trustedMs = timeMs
  }

  restore({ aheadMs, trustedMs, expiryMs }: ClockState): void {
    this.aheadMs = aheadMs
    this.trustedMs = trustedMs
    this.expiryMs = expiryMs
  }
}
