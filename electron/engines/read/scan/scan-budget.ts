/**
 * Ends a search when it has spent its bytes or its time. A newest-first scan can resume only between two windows, so
 * the open windows are read to their end. They are kept small, so that the scan passes its budget by little, and each
 * run makes progress also on a slow link.
 */
import { type Clock, MIB } from '#broker/base'
import { SEARCH_BUDGET, type SearchBudget } from '#contract/types/search-plan'
import type { PartitionCursor } from './scan-cursor.ts'

/** The size of the records is unknown at first, and can be a megabyte. */
export const FIRST_BUDGET_WINDOW_OFFSETS = 100

/** The open windows of all partitions take about this part of the budget. */
const WINDOWS_FRACTION = 1 / 16
/** Each window costs a round trip and can fetch a part of a batch in vain, which would outweigh a smaller window. */
const MIN_WINDOW_BYTES = 2 * MIB
/** The same for all windows together, if there are many partitions. They take this long after the budget is spent. */
const MIN_TOTAL_BYTES = 48 * MIB

interface Spending {
  readonly cursors: readonly PartitionCursor[]
  readonly scannedBytes: number
  readonly aheadCounts: { readonly scanned: number }
}

export class ScanBudget {
  isSpent = false
  readonly #limits: SearchBudget | undefined
  readonly #clock: Pick<Clock, 'monotonicMs'>
  #startMs: number

  /** Without limits, it only keeps the windows small, so that a hit does not wait for the end of a large one. */
  constructor(limits: SearchBudget | undefined, clock: Pick<Clock, 'monotonicMs'>) {
    this.#limits = limits
    this.#clock = clock
    this.#startMs = clock.monotonicMs()
  }

  /** Leaves out time in which the scan has waited for its caller, as during a pause. */
  refund(durationMs: number): void {
    this.#startMs += durationMs
  }

  /** Sizes the next windows, or stops the cursors if the budget is spent. */
  enforce({ cursors, scannedBytes, aheadCounts }: Spending): void {
    if (scannedBytes === 0) return
    const { sizeBytes, durationMs } = this.#limits ?? SEARCH_BUDGET
    const elapsedMs = Math.max(1, this.#clock.monotonicMs() - this.#startMs)
    this.isSpent ||= this.#limits !== undefined && (scannedBytes >= sizeBytes || elapsedMs >= durationMs)
    const reachableBytes = Math.min(sizeBytes, (scannedBytes / elapsedMs) * durationMs)
    const minBytes = Math.min(MIN_WINDOW_BYTES, MIN_TOTAL_BYTES / cursors.length)
    const windowBytes = Math.max(minBytes, (reachableBytes * WINDOWS_FRACTION) / cursors.length)
    const recordCount = cursors.reduce((sum, { scannedRecords }) => sum + scannedRecords, aheadCounts.scanned)
    for (const cursor of cursors) {
      if (this.isSpent) cursor.stop()
      else if (recordCount > 0) cursor.maxWindowSize = Math.ceil((windowBytes * recordCount) / scannedBytes)
    }
  }
}
