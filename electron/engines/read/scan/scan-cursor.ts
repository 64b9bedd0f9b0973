/**
 * The state of one partition in a scan: its read position, and the buffered rows that have not been merged yet. An
 * oldest-first scan reads the offset range of the partition from start to end. A newest-first scan starts at the end of
 * the range. Kafka can only fetch forward, so a newest-first scan moves backward in windows of offsets, reads each
 * window forward, and returns its rows in reverse. Both pass over the offsets that were read before their turn.
 */

import { assert } from '#broker/base'
import type { PartitionReader, UnreadableBatch } from '#broker/client'
import { type Int64, int64FromJson } from '#broker/protocol'
import type { PartitionProgress, RecordPreview, ScanRange, SkippedBatches } from '#contract/kafka/messages'
import { OffsetSet } from '#logic/records/offset-set'
import { ArrivalTimes } from '#logic/records/scan-order'
import type { PlannedRange } from '../scan-ranges.ts'
import { type CountedRow, RowBuffer } from './row-buffer.ts'
import { SkippedBatchList } from './skipped-batches.ts'

export type Direction = 'forward' | 'backward'

/** Maximum number and size of the rows that a partition can buffer while the scan reads other partitions. */
export interface BufferLimit {
  readonly rows: number
  readonly bytes: number
}

export interface CursorOptions {
  readonly direction: Direction
  readonly bufferLimit: BufferLimit
  /** Number of offsets in the first window of a newest-first scan. */
  readonly windowSize: number
  /**
   * True to extend a window to the start of its first batch, so that the next window does not fetch that batch again. A scan
   * without a filter would make rows of all these records.
   */
  readonly takesWholeBatches?: boolean
  /** True to fetch also while the buffer of rows is full. */
  readonly fetchesAhead?: boolean
  /** True to fetch only when the merge has taken all rows. */
  readonly fetchesWhenEmpty?: boolean
  /** True to read nothing. */
  readonly isStopped?: boolean
}

/** If a window has too few matches, the next window is larger by this factor, up to `MAX_WINDOW_SIZE` offsets. */
const WINDOW_GROWTH_FACTOR = 4
/** Limits how many rows at the start of a window are read twice to learn whether they are late. */
const MAX_DOUBTFUL_ROWS = 100
const MAX_WINDOW_SIZE = 1_048_576

/** Reading resumes when the buffer falls below this fraction of its limit. */
const REFILL_FRACTION = 0.5

/**
 * An oldest-first scan pauses a partition with buffered rows once this many skipped (undecodable) batches are waiting
 * to be reported.
 */
const MAX_UNREPORTED_SKIPPED_BATCHES = 1_000

/** Numbers of records: all that were scanned, and those among them that could not be decoded. */
interface RecordCounts {
  readonly scanned: number
  readonly undecoded: number
}

const NO_RECORDS: RecordCounts = { scanned: 0, undecoded: 0 }

const subtract = (left: RecordCounts, right: RecordCounts): RecordCounts => ({
  scanned: left.scanned - right.scanned,
  undecoded: left.undecoded - right.undecoded,
})

const countBefore = (row: CountedRow) => subtract(row, { scanned: 1, undecoded: Number(row.isUndecoded) })

export class PartitionCursor {
  readonly partition: number
  readonly reader: PartitionReader
  /** The offsets that an earlier scan has read, or this one before their turn. */
  readonly readAhead: OffsetSet
  /** No row of the partition has a higher timestamp. Undefined if that is unknown. */
  readonly maxTimestampMs: Int64 | undefined
  /** True until the merge needs the partition. */
  isHeld: boolean
  /** True if the merge does not wait for the partition while its fetches fail. */
  isBypassed = false
  /** Set in a live tail whose log was truncated. */
  truncation: PartitionProgress['truncation']
  /** The offsets that a live tail has jumped over. */
  skippedOffsets = 0
  /** Rows that are ready for the merge. */
  rows = new RowBuffer()
  /** The current error of the partition. If `hasFailed` is true, the error is permanent. */
  error: string | null = null
  hasFailed = false
  /** True while the schema of the next record is loading. */
  isWaitingForSchema = false
  /** Timestamp of the last record that was read, in scan order. Null before the first record. */
  lastReadTimestampMs: Int64 | null = null
  /**
   * The number of records that were tested against the filters, and the number that matched. A record that the scan
   * reads twice counts once.
   */
  scannedRecords = 0
  matchedRecords = 0
  undecodedRecords = 0
  /** The base offset of the batch whose bytes were counted last. Reading one batch can take several time slices. */
  countedBatchOffset = -1
  /** Maximum number of offsets in the next windows of a newest-first scan. */
  maxWindowSize = MAX_WINDOW_SIZE
  #isStopped: boolean
  #windowStartCounts = NO_RECORDS
  readonly #direction: Direction
  readonly #bufferLimit: BufferLimit
  readonly #fetchesAhead: boolean
  readonly #fetchesWhenEmpty: boolean
  #fromOffset: number
  readonly #toOffset: number
  #backlogEndOffset: number
  /** Exclusive end of the unread range in a newest-first scan. */
  #unreadEndOffset: number
  #windowRows = new RowBuffer()
  #windowSize: number
  /** First offset of the window that is being read; null between windows. */
  #windowStartOffset: number | null = null
  #windowFirstTimestampMs: Int64 | null = null
  #arrivals = new ArrivalTimes(0)
  /** Of the record that was tracked last. */
  #arrivalMs: number | null = null
  #hasDroppedRows = false
  #takesWholeBatches: boolean
  readonly #skippedBatches = new SkippedBatchList()

  /** `reader` must be positioned at the start of the range. */
  constructor(range: PlannedRange, reader: PartitionReader, options: CursorOptions) {
    assert(range.from <= range.to, 'a range must not end before it begins')
    this.partition = range.partition
    this.reader = reader
    this.#fromOffset = range.from
    this.#toOffset = range.to
    this.#backlogEndOffset = range.backlogEndOffset ?? range.from
    this.#direction = options.direction
    this.#bufferLimit = options.bufferLimit
    this.#windowSize = options.windowSize
    this.#takesWholeBatches = options.takesWholeBatches ?? false
    this.#fetchesAhead = options.fetchesAhead ?? false
    this.#fetchesWhenEmpty = options.fetchesWhenEmpty ?? false
    this.#isStopped = options.isStopped ?? false
    this.readAhead = new OffsetSet(range.gaps)
    this.maxTimestampMs = range.maxTimestampMs
    this.isHeld = range.maxTimestampMs !== undefined
    this.#unreadEndOffset = range.to
    this.prepareNextFetch()
  }

  get from(): number {
    return this.#fromOffset
  }

  get to(): number {
    return this.#toOffset
  }

  /** True until the whole range has been read, or the partition has failed or was stopped. */
  get isReading(): boolean {
    if (this.hasFailed || (this.#isStopped && this.#windowStartOffset === null)) return false
    return this.#direction === 'forward' ? !this.reader.isAtEnd : this.#unreadEndOffset > this.#fromOffset
  }

  /** True if the partition can still have rows that precede those of the others. */
  get isAwaitedByMerge(): boolean {
    return this.isReading && !(this.isBypassed && this.reader.failingSinceMs !== null)
  }

  /** True while a live tail is still reading the records that were written before it started. */
  get isReadingBacklog(): boolean {
    return (
      this.isReading && this.reader.failingSinceMs === null && this.reader.offset < this.#backlogEndOffset
    )
  }

  /** True if the scan should fetch more records from this partition. */
  get needsMoreRows(): boolean {
    if (!this.isReading || this.isWaitingForSchema || this.isHeld) return false
    if (this.#direction === 'backward') return this.rows.length === 0
    if (this.rows.length > 0 && this.#skippedBatches.pendingCount >= MAX_UNREPORTED_SKIPPED_BATCHES)
      return false
    return (
      this.rows.length < this.#bufferLimit.rows * REFILL_FRACTION &&
      this.rows.sizeBytes < this.#bufferLimit.bytes * REFILL_FRACTION
    )
  }

  /** Number of offsets that the scan has passed, including offsets that hold no record. */
  get readOffsetCount(): number {
    return this.#direction === 'forward'
      ? this.reader.offset - this.#fromOffset
      : this.#toOffset - this.#unreadEndOffset
  }

  /**
   * The offset range whose rows have not been returned yet, apart from `readAhead`. A later scan can resume with this range.
   * Null if the range is empty.
   */
  get remainingRange(): ScanRange | null {
    const { partition } = this
    if (this.#direction === 'forward') {
      const from = this.rows.first?.row.offset ?? this.reader.offset
      return from < this.#toOffset ? { partition, from, to: this.#toOffset } : null
    }
    const last = this.rows.last
    const to = last === undefined ? this.#unreadEndOffset : last.row.offset + 1
    return to > this.#fromOffset ? { partition, from: this.#fromOffset, to } : null
  }

  /** The scanned records that lie within `remainingRange`. A resumed scan reads them again. */
  get restCounts(): RecordCounts {
    const { first, last } = this.rows
    if (this.#direction === 'forward')
      return first === undefined ? NO_RECORDS : subtract(this.#counts, countBefore(first))
    if (last !== undefined) return subtract(last, this.#windowStartCounts)
    return this.#windowStartOffset === null ? NO_RECORDS : subtract(this.#counts, this.#windowStartCounts)
  }

  /** The latest known end offset in a live tail. */
  get liveEndOffset(): number {
    return Math.max(this.reader.offset, this.reader.readableEndOffset ?? this.#backlogEndOffset)
  }

  /** Returns the parts of a range that have not been read. */
  listUntouched(range: ScanRange): ScanRange[] {
    if (this.hasFailed) return []
    const { reader } = this
    if (this.#direction === 'forward')
      return this.readAhead.listMissing({ ...range, from: Math.max(range.from, reader.offset) })
    const parts = this.readAhead.listMissing({ ...range, to: Math.min(range.to, this.#unreadEndOffset) })
    if (this.#windowStartOffset === null) return parts
    const inWindow = new OffsetSet([{ from: reader.startOffset, to: reader.offset }])
    return parts.flatMap((part) => inWindow.listMissing(part))
  }

  /** Pauses the reader while the buffer is full. Opens the next window of a newest-first scan. */
  prepareNextFetch(): void {
    const minOffset = this.#passReadAhead()
    const needsMoreRows = this.needsMoreRows
    const hasEnough = this.#fetchesWhenEmpty && (this.rows.length > 0 || this.reader.hasBufferedBatches)
    this.reader.isPaused = this.#fetchesAhead ? !this.isReading : !needsMoreRows || hasEnough
    if (this.#direction === 'forward' || this.#windowStartOffset !== null || !needsMoreRows) return
    this.#windowSize = Math.min(this.#windowSize, this.maxWindowSize)
    this.#windowStartOffset = Math.max(minOffset, this.#unreadEndOffset - this.#windowSize)
    this.#windowStartCounts = this.#counts
    this.#windowFirstTimestampMs = null
    this.#arrivals = new ArrivalTimes(Date.now())
    this.#hasDroppedRows = false
    this.reader.seek({
      offset: this.#windowStartOffset,
      endOffset: this.#unreadEndOffset,
      minOffset: this.#takesWholeBatches ? minOffset : undefined,
    })
  }

  /** Tracks the timestamp of every scanned record, whether or not it matches. */
  trackTimestamp(timestampMs: Int64): void {
    if (this.#direction === 'forward') this.lastReadTimestampMs = timestampMs
    else {
      this.#windowFirstTimestampMs ??= timestampMs
      this.#arrivalMs = this.#arrivals.add(Number(timestampMs))
    }
  }

  /** Adds the row of the record that was counted last. Returns false if the buffer of an oldest-first scan is now full. */
  addRow(row: RecordPreview, { isUndecoded = false } = {}): boolean {
    this.matchedRecords += 1
    const countedRow = {
      row,
      scanned: this.scannedRecords,
      undecoded: this.undecodedRecords,
      isUndecoded,
      arrivalMs: this.#arrivalMs,
    }
    if (this.#direction === 'forward') {
      this.rows.push(countedRow)
      return this.rows.length < this.#bufferLimit.rows && this.rows.sizeBytes < this.#bufferLimit.bytes
    }
    this.#windowRows.push(countedRow)
    if (
      this.#windowRows.length >= this.#bufferLimit.rows * 2 ||
      this.#windowRows.sizeBytes >= this.#bufferLimit.bytes * 2
    ) {
      // The buffer is full. Keep the newest rows, because the scan returns them first. A later window reads the dropped
      // rows again.
      const rowCount = this.#windowRows.length
      this.#windowRows.trimToLimits(this.#bufferLimit)
      this.matchedRecords -= rowCount - this.#windowRows.length
      this.#hasDroppedRows = true
      this.#takesWholeBatches = false // so many records match that the windows must be able to shrink
    }
    return true
  }

  /** Closes the window if all of its records were read. */
  closeWindowIfRead(): void {
    if (this.#windowStartOffset === null) return
    this.#windowStartOffset = Math.min(this.#windowStartOffset, this.reader.startOffset)
    if (this.reader.isAtEnd) this.#closeWindow(this.#windowStartOffset)
  }

  /** Adds an undecodable batch to the list of skipped batches. The reader has already skipped the batch. */
  addSkippedBatch(batch: UnreadableBatch, reason: string): void {
    const end = this.reader.endOffset
    if (batch.offset >= end) return // the unreadable records are outside the range
    const offset = Math.max(batch.offset, this.#fromOffset)
    this.#skippedBatches.add({ offset, lastOffset: Math.min(batch.lastOffset, end - 1), reason })
    // The batch can begin before the window, and those earlier records cannot be decoded either. Extend the window to
    // the start of the batch, so that the next window does not read the batch again.
    if (this.#windowStartOffset !== null) {
      this.#windowStartOffset = Math.max(this.#fromOffset, Math.min(this.#windowStartOffset, batch.offset))
    }
  }

  /** Returns the skipped batches that the scan has passed. Batches in `remainingRange` are not included. */
  reportSkipped(): SkippedBatches | null {
    const { remainingRange } = this
    return this.#skippedBatches.report(({ lastOffset }) => {
      if (remainingRange === null) return true
      return this.#direction === 'forward'
        ? lastOffset < remainingRange.from
        : lastOffset >= remainingRange.to
    })
  }

  /** Reads no more than the open window. The buffered rows are still returned. */
  stop(): void {
    this.#isStopped = true
  }

  /** Stops reading the partition because of an error. */
  fail(reason: string): void {
    this.hasFailed = true
    this.error = reason
    this.reader.isPaused = true
  }

  /** Restarts a live tail at offset 0 after the topic was deleted and recreated. */
  restart(): void {
    this.#fromOffset = 0
    this.#backlogEndOffset = 0
    this.matchedRecords -= this.rows.length
    this.rows = new RowBuffer()
    this.lastReadTimestampMs = null
    this.reader.seekInRecreatedTopic({ offset: 0 })
  }

  /** Continues a live tail at this offset of a log that was truncated, or earlier if rows before it have not been sent. */
  rewind(commonEndOffset: number): void {
    const offset = Math.min(commonEndOffset, this.rows.first?.row.offset ?? this.reader.offset)
    this.truncation = { count: (this.truncation?.count ?? 0) + 1, offset }
    this.#fromOffset = Math.min(this.#fromOffset, offset)
    this.#backlogEndOffset = Math.min(this.#backlogEndOffset, offset)
    this.matchedRecords -= this.rows.length
    this.rows = new RowBuffer()
    this.lastReadTimestampMs = null
    this.reader.seek({ offset })
    this.reader.marks?.forgetLost()
  }

  /** Makes a live tail jump to a later offset. */
  skipTo(offset: number): void {
    this.skippedOffsets += offset - this.reader.offset
    this.reader.seek({ offset })
  }

  /** Moves to the next offset that needs reading. Returns where the unread offsets there begin. */
  #passReadAhead(): number {
    if (this.readAhead.isEmpty || this.#windowStartOffset !== null || this.hasFailed) return this.#fromOffset
    const parts = this.listUntouched({
      partition: this.partition,
      from: this.#fromOffset,
      to: this.#toOffset,
    })
    if (this.#direction === 'forward') {
      const offset = parts[0]?.from ?? this.#toOffset
      if (offset > this.reader.offset) this.reader.seek({ offset, endOffset: this.#toOffset })
      return offset
    }
    this.#unreadEndOffset = parts.at(-1)?.to ?? this.#fromOffset
    return parts.at(-1)?.from ?? this.#fromOffset
  }

  get #counts(): RecordCounts {
    return { scanned: this.scannedRecords, undecoded: this.undecodedRecords }
  }

  /** Rows that are far older than the others can be late. Only the next window can tell, so it reads them again. */
  #dropDoubtfulRows(): void {
    const count = this.#windowRows.countBeforeLeap(MAX_DOUBTFUL_ROWS)
    for (let index = 0; index < count; index += 1) this.#windowRows.takeFirst()
    this.matchedRecords -= count
    this.#hasDroppedRows ||= count > 0
  }

  #closeWindow(windowStart: number): void {
    const wasTooLarge = this.#hasDroppedRows
    const isEachRecordARow = this.#windowRows.length === this.scannedRecords - this.#windowStartCounts.scanned
    if (windowStart > this.#fromOffset && isEachRecordARow) this.#dropDoubtfulRows()
    const first = this.#windowRows.first
    assert(
      this.rows.length === 0,
      'the rows of the previous window must be consumed before the next window is read',
    )
    if (this.#hasDroppedRows && first !== undefined) {
      const before = countBefore(first)
      const droppedCounts = subtract(before, this.#windowStartCounts)
      this.scannedRecords -= droppedCounts.scanned
      this.undecodedRecords -= droppedCounts.undecoded
      this.#windowStartCounts = before
    }
    assert(this.matchedRecords <= this.scannedRecords, 'a match is a scanned record')
    const unreadEndOffset = this.#hasDroppedRows && first !== undefined ? first.row.offset : windowStart
    assert(unreadEndOffset < this.#unreadEndOffset, 'each window moves the scan backward')
    this.#unreadEndOffset = unreadEndOffset
    const firstTimestampMs =
      this.#hasDroppedRows && first !== undefined
        ? int64FromJson(first.row.timestampMs)
        : this.#windowFirstTimestampMs
    this.lastReadTimestampMs = firstTimestampMs ?? this.lastReadTimestampMs
    if (wasTooLarge) this.#windowSize = Math.max(1, Math.floor(this.#windowSize / WINDOW_GROWTH_FACTOR))
    else if (this.#windowRows.length < this.#bufferLimit.rows / WINDOW_GROWTH_FACTOR / 2) {
      this.#windowSize = Math.min(MAX_WINDOW_SIZE, this.#windowSize * WINDOW_GROWTH_FACTOR)
    }
    this.#skippedBatches.removeBefore(this.#unreadEndOffset)
    this.rows = this.#windowRows
    this.#windowRows = new RowBuffer()
    this.#windowStartOffset = null
  }
}
