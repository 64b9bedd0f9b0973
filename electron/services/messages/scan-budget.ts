/**
 * Ends a search when it has spent its bytes or its time. A newest-first scan can resume only between two windows, so
 * the open windows are read to their end. They are kept small, so that the scan passes its budget by little, and each
 * run makes progress also on a slow link.
 */
import type { Clock } from '#broker/base/clock'
import { MIB } from '#broker/base/units'
import type { SearchBudget } from '#contract/messages'
import type { PartitionCursor } from './scan-cursor.ts'

/** The size of the records is unknown at first, and can be a megabyte. */
export const FIRST_BUDGET_WINDOW_OFFSETS = 100

/** The open windows of all partitions take about this part of the budget. */
const WINDOWS_FRACTION = 1 / 16
/** Each window costs a round trip and can fetch a part of a batch in vain, which would outweigh a smaller window. */
const MIN_WINDOW_BYTES = 2 * MIB

export class ScanBudget {
  isSpent = false
  readonly #limits: SearchBudget
  readonly #clock: Pick<Clock, 'monotonicMs'>
  #startMs: number

  constructor(limits: SearchBudget, clock: Pick<Clock, 'monotonicMs'>) {
    this.#limits = limits
    this.#clock = clock
    this.#startMs = clock.monotonicMs()
  }

  /** Leaves out time in which the scan has waited for its caller, as during a pause. */
  refund(durationMs: number): void {
    this.#startMs += durationMs
  }

  /** Sizes the next windows, or stops the cursors if the budget is spent. */
  enforce(cursors: readonly PartitionCursor[], scannedBytes: number): void {
    if (scannedBytes === 0) return
    const { sizeBytes, durationMs } = this.#limits
    const elapsedMs = Math.max(1, this.#clock.monotonicMs() - this.#startMs)
    this.isSpent ||= scannedBytes >= sizeBytes || elapsedMs >= durationMs
    const reachableBytes = Math.min(sizeBytes, (scannedBytes / elapsedMs) * durationMs)
    const windowBytes = Math.max(MIN_WINDOW_BYTES, (reachableBytes * WINDOWS_FRACTION) / cursors.length)
    const recordCount = cursors.reduce((sum, { scannedRecords }) => sum + scannedRecords, 0)
    for (const cursor of cursors) {
      if (this.isSpent) cursor.stop()
      else if (recordCount > 0) cursor.maxWindowSize = Math.ceil((windowBytes * recordCount) / scannedBytes)
    }
  }
}
