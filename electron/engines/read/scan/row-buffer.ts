import type { RecordPreview } from '#contract/kafka/messages'
import { MIN_LATE_MS } from '#logic/records/scan-order'

/** Memory estimates: the fixed overhead of a row, and the size of one character. */
const ROW_OVERHEAD_BYTES = 256
const CHARACTER_BYTES = 2

/** Fewer rows do not show which leaps are usual. */
const MIN_LATER_ROWS = 8

/** A row, and the counts of its partition up to and including its record. Offsets have gaps, so they cannot give these. */
export interface CountedRow {
  readonly row: RecordPreview
  readonly scanned: number
  readonly undecoded: number
  readonly isUndecoded: boolean
  /** In a newest-first scan: the time by which a late record is merged. */
  readonly arrivalMs: number | null
}

/** A double-ended queue of record rows in offset order that tracks their estimated memory use. */
export class RowBuffer {
  #rows: CountedRow[] = []
  #startIndex = 0
  #sizeBytes = 0

  get length(): number {
    return this.#rows.length - this.#startIndex
  }

  get sizeBytes(): number {
    return this.#sizeBytes
  }

  get first(): CountedRow | undefined {
    return this.#rows[this.#startIndex]
  }

  get last(): CountedRow | undefined {
    return this.length === 0 ? undefined : this.#rows.at(-1)
  }

  push(row: CountedRow): void {
    this.#rows.push(row)
    this.#sizeBytes += estimateSizeBytes(row)
  }

  takeFirst(): CountedRow | undefined {
    const row = this.first
    if (row === undefined) return undefined
    this.#startIndex += 1
    this.#subtractSize(row)
    // Compacts the array when half of its rows have been removed, which takes amortized constant time per row.
    if (this.#startIndex * 2 > this.#rows.length) {
      this.#rows = this.#rows.slice(this.#startIndex)
      this.#startIndex = 0
    }
    return row
  }

  takeLast(): CountedRow | undefined {
    if (this.length === 0) return undefined
    const row = this.#rows.pop()
    if (row !== undefined) this.#subtractSize(row)
    return row
  }

  /** Returns how many of the first rows are followed by a leap in time that is longer than the time of all later rows. */
  countBeforeLeap(maxCount: number): number {
    const timeAt = (index: number) => {
      const { arrivalMs, row } = this.#rows[this.#startIndex + index] ?? {}
      return arrivalMs ?? Number(row?.timestampMs)
    }
    const lastMs = timeAt(this.length - 1)
    for (let count = Math.min(maxCount, this.length - MIN_LATER_ROWS); count > 0; count -= 1)
      if (timeAt(count) - timeAt(count - 1) > Math.max(MIN_LATE_MS, lastMs - timeAt(count))) return count
    return 0
  }

  /** Drops rows from the front until the buffer fits the limits. Keeps at least one row. */
  trimToLimits(limits: { readonly rows: number; readonly bytes: number }): void {
    while (this.length > 1 && (this.length > limits.rows || this.#sizeBytes > limits.bytes)) this.takeFirst()
  }

  #subtractSize(row: CountedRow): void {
    this.#sizeBytes -= estimateSizeBytes(row)
  }
}

function estimateSizeBytes({ row }: CountedRow): number {
  const heldBytes = 'asciiBytes' in row ? row.sizeBytes : 0
  return ROW_OVERHEAD_BYTES + heldBytes + (row.key.text.length + row.value.text.length) * CHARACTER_BYTES
}
