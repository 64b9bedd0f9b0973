/**
 * The state of one partition in a scan: the position, and the rows that wait to be merged. An oldest-first scan reads
 * the range once. A newest-first scan starts at the end of the range. It reads one window of offsets after another,
 * each from its first to its last offset. Rows are returned in offset order, or in the reverse order.
 */

import type { PartitionReader, UnreadableBatch } from '#broker'
import { assert } from '#broker/base/assert'
import { type Int64, int64FromJson } from '#broker/base/int64'
import type { RecordPreview, ScanRange, SkippedBatches } from '#contract/messages'
import { RowBuffer } from './row-buffer.ts'
import type { PlannedRange } from './scan-ranges.ts'
import { SkippedBatchList } from './skipped-batches.ts'

export type Direction = 'forward' | 'backward'

/** Maximum number and size of the rows that a partition can buffer while the scan reads other partitions. */
export interface Share {
  readonly rows: number
  readonly bytes: number
}

export interface CursorOptions {
  readonly direction: Direction
  readonly share: Share
  /** Number of offsets in the first window of a newest-first scan. */
  readonly window: number
}

/** If a window has too few matches, the next window is larger by this factor, up to a maximum number of offsets. */
const WINDOW_GROWTH = 4
const MAX_WINDOW = 1_048_576

/** Reading resumes when the buffer falls below this fraction of its limit. */
const REFILL_AT = 0.5

/** Maximum number of skipped batches that wait to be reported. */
const MAX_PENDING_SKIPPED = 1_000

export class PartitionCursor {
  readonly partition: number
  readonly reader: PartitionReader
  /** Rows that are ready for the merge. */
  rows = new RowBuffer()
  /** The current error of the partition. If `hasFailed` is true, the error is permanent. */
  error: string | null = null
  hasFailed = false
  /** True while the schema of the next record is loading. */
  isWaiting = false
  /** Timestamp of the last record that was read, in scan order. Null before the first record. */
  frontierMs: Int64 | null = null
  readonly #direction: Direction
  readonly #share: Share
  #from: number
  readonly #to: number
  readonly #backlogEnd: number
  /** In a newest-first scan, all offsets from this one on were read. */
  #unread: number
  #windowRows = new RowBuffer()
  #window: number
  /** First offset of the window that is being read; null between windows. */
  #windowStart: number | null = null
  #firstMs: Int64 | null = null
  #hasDropped = false
  readonly #skipped = new SkippedBatchList()

  /** `reader` must be at the start of the range. */
  constructor(range: PlannedRange, reader: PartitionReader, options: CursorOptions) {
    assert(range.from <= range.to, 'a range does not end before it begins')
    this.partition = range.partition
    this.reader = reader
    this.#from = range.from
    this.#to = range.to
    this.#backlogEnd = range.backlogEnd ?? range.from
    this.#direction = options.direction
    this.#share = options.share
    this.#window = options.window
    this.#unread = range.to
    this.prepare()
  }

  get from(): number {
    return this.#from
  }

  get to(): number {
    return this.#to
  }

  /** True if the partition can have more rows. */
  get isReading(): boolean {
    if (this.hasFailed) return false
    return this.#direction === 'forward' ? !this.reader.isAtEnd : this.#unread > this.#from
  }

  /** True if a live tail has not read all records that existed at its start. */
  get isReadingBacklog(): boolean {
    return this.isReading && this.error === null && this.reader.offset < this.#backlogEnd
  }

  /** True if the partition can buffer more rows. */
  get isHungry(): boolean {
    if (!this.isReading || this.isWaiting) return false
    if (this.#direction === 'backward') return this.rows.length === 0
    if (this.rows.length > 0 && this.#skipped.pendingCount >= MAX_PENDING_SKIPPED) return false
    return (
      this.rows.length < this.#share.rows * REFILL_AT && this.rows.sizeBytes < this.#share.bytes * REFILL_AT
    )
  }

  /** Number of offsets that were read. */
  get readCount(): number {
    return this.#direction === 'forward' ? this.reader.offset - this.#from : this.#to - this.#unread
  }

  /** The range after the returned rows, where another scan can continue. Null at the end. */
  get rest(): ScanRange | null {
    const { partition } = this
    if (this.#direction === 'forward') {
      const from = this.rows.first?.offset ?? this.reader.offset
      return from < this.#to ? { partition, from, to: this.#to } : null
    }
    const last = this.rows.last
    const to = last === undefined ? this.#unread : last.offset + 1
    return to > this.#from ? { partition, from: this.#from, to } : null
  }

  /** Pauses the reader while the buffer is full. Opens the next window of a newest-first scan. */
  prepare(): void {
    const isHungry = this.isHungry
    this.reader.isPaused = !isHungry
    if (this.#direction === 'forward' || this.#windowStart !== null || !isHungry) return
    this.#windowStart = Math.max(this.#from, this.#unread - this.#window)
    this.#firstMs = null
    this.#hasDropped = false
    this.reader.seek({ offset: this.#windowStart, endOffset: this.#unread })
  }

  /** Stores the timestamp of a record. The record does not have to match. */
  noteTimestamp(timestampMs: Int64): void {
    if (this.#direction === 'forward') this.frontierMs = timestampMs
    else this.#firstMs ??= timestampMs
  }

  /** Adds a row. Returns false if the buffer is full. */
  take(row: RecordPreview): boolean {
    if (this.#direction === 'forward') {
      this.rows.push(row)
      return this.rows.length < this.#share.rows && this.rows.sizeBytes < this.#share.bytes
    }
    this.#windowRows.push(row)
    if (
      this.#windowRows.length >= this.#share.rows * 2 ||
      this.#windowRows.sizeBytes >= this.#share.bytes * 2
    ) {
      // Only the last rows are needed next. The other rows are read again later.
      this.#windowRows.keepLast(this.#share)
      this.#hasDropped = true
    }
    return true
  }

  /** Closes the window if all of its records were read. */
  finishWindow(): void {
    if (this.#direction === 'backward' && this.#windowStart !== null && this.reader.isAtEnd) {
      this.#closeWindow(this.#windowStart)
    }
  }

  /** Stores a batch that cannot be decoded. The reader has already skipped the batch. */
  skip(batch: UnreadableBatch, reason: string): void {
    const end = this.reader.endOffset
    if (batch.offset >= end) return // the records of the range can be read
    const offset = Math.max(batch.offset, this.#from)
    this.#skipped.add({ offset, lastOffset: Math.min(batch.lastOffset, end - 1), reason })
    // The batch can begin before the window. Its other records cannot be decoded either, so the next window ends
    // before the batch.
    if (this.#windowStart !== null) {
      this.#windowStart = Math.max(this.#from, Math.min(this.#windowStart, batch.offset))
    }
  }

  /** Returns the skipped batches that the scan has passed. Batches in `rest` are not included. */
  reportSkipped(): SkippedBatches | null {
    const { rest } = this
    return this.#skipped.report(({ lastOffset }) => {
      if (rest === null) return true
      return this.#direction === 'forward' ? lastOffset < rest.from : lastOffset >= rest.to
    })
  }

  /** Stops reading the partition. */
  fail(reason: string): void {
    this.hasFailed = true
    this.error = reason
    this.reader.isPaused = true
  }

  /** Continues a live tail at the first record of a new topic with the same name. */
  restart(): void {
    this.#from = 0
    this.rows = new RowBuffer()
    this.frontierMs = null
    this.reader.seekInTopic({ offset: 0 })
  }

  #closeWindow(windowStart: number): void {
    const first = this.#windowRows.first
    assert(this.rows.length === 0, 'a window is read after the rows of the previous one were taken')
    this.#unread = this.#hasDropped && first !== undefined ? first.offset : windowStart
    const firstMs = this.#hasDropped && first !== undefined ? int64FromJson(first.timestampMs) : this.#firstMs
    this.frontierMs = firstMs ?? this.frontierMs
    if (this.#hasDropped) this.#window = Math.max(1, Math.floor(this.#window / WINDOW_GROWTH))
    else if (this.#windowRows.length < this.#share.rows / WINDOW_GROWTH / 2) {
      this.#window = Math.min(MAX_WINDOW, this.#window * WINDOW_GROWTH)
    }
    this.#skipped.forgetBefore(this.#unread)
    this.rows = this.#windowRows
    this.#windowRows = new RowBuffer()
    this.#windowStart = null
  }
}
