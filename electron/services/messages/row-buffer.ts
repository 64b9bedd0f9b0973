import type { RecordPreview } from '#contract/messages'

/** Memory estimates: the fixed overhead of a row, and the size of one character. */
const ROW_OVERHEAD_BYTES = 256
const CHARACTER_BYTES = 2

/** A row, and the counts of its partition up to and including its record. Offsets have gaps, so they cannot give these. */
export interface CountedRow {
  readonly row: RecordPreview
  readonly scanned: number
  readonly undecoded: number
  readonly isUndecoded: boolean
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
