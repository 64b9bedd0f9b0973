import { assert, KIB } from '../../../base/index.ts'
import type { Disk } from '../../../base/runtime/index.ts'
import {
  allocateUnpooled,
  BATCH_HEADER_BYTES,
  type BatchHeader,
  type Int64,
  KafkaError,
  maxInt64,
  readBatchHeader,
  subtractInt64,
} from '../../../protocol/index.ts'
import type { FileHandles } from '../file-handles.ts'
import { readMaxTimestamp } from '../record-times.ts'
import { findCutOffBatch, scanBatches, walkHeaders } from './batch-walk.ts'
import { OFFSET_INDEX_ENTRY_BYTES, OffsetIndex } from './offset-index.ts'
import { DELETED_SUFFIX, type SegmentFileKind, segmentFileName } from './segment-names.ts'
import { TIME_INDEX_ENTRY_BYTES, TimeIndex } from './time-index.ts'

/**
 * One segment: a log file with two sparse indexes.
 *
 * Invariants: `sizeBytes` includes only complete batches. Bytes after this position are from a failed write
 * and are never read. The indexes in memory are never older than the index files.
 */

/** Maximum difference between an offset and the base offset. Index entries store the difference as int32. */
export const MAX_RELATIVE_OFFSET = 0x7fff_ffff

/** The part of a segment that one call of `readMoreTimes` covers. */
const TIMES_STEP_BYTES = 256 * KIB

/** Options for `Segment`. */
export interface SegmentOptions {
  readonly directory: string
  readonly baseOffset: number
  readonly disk: Disk
  readonly handles: FileHandles
  readonly createdMs: number
  /** Size of an existing file; 0 for a new segment. */
  readonly sizeBytes: number
  /** Suffix of all file names. Set only for a segment that is not part of the log yet. */
  readonly suffix?: string
}

/** A batch and its position in the file. */
export interface LocatedBatch {
  readonly position: number
  readonly header: BatchHeader
}

/** One segment of a log. */
export class Segment {
  readonly baseOffset: number
  readonly createdMs: number
  /** The time of the last append, or else the time at which the broker created or opened the segment. */
  modifiedMs: number
  /** Path of the log file. */
  readonly path: string
  readonly #directory: string
  readonly #suffix: string
  readonly #disk: Disk
  readonly #handles: FileHandles
  #offsetIndex: OffsetIndex
  #timeIndex: TimeIndex
  #sizeBytes: number
  #nextOffset: number
  #maxTimestampMs: Int64 = -1
  #offsetOfMaxTimestamp: number
  #firstTimestampMs: Int64 | null = null
  /** The batches before this position have a max timestamp, or count in `#maxRecordTimestampMs`. */
  #timesKnownBytes = 0
  /** The largest timestamp in batches whose header has none. */
  #maxRecordTimestampMs: Int64 = -1
  #bytesSinceIndexEntry = 0
  /** The first batch of the last append and its position, if known. Most fetches start there. */
  #lastAppend: LocatedBatch | null = null
  /** The batch that a read has most recently cut off, if known. The next fetch of the same consumer starts there. */
  #lastCutOff: LocatedBatch | null = null
  #hasPartialWrite = false
  #isMaxTimestampLoaded: boolean
  #isRetired = false
  #areIndexesSynced = false

  constructor(options: SegmentOptions) {
    assert(options.baseOffset >= 0, 'the base offset must not be negative')
    this.baseOffset = options.baseOffset
    this.createdMs = options.createdMs
    this.modifiedMs = options.createdMs
    this.#directory = options.directory
    this.#suffix = options.suffix ?? ''
    this.#disk = options.disk
    this.#handles = options.handles
    this.path = this.pathOf('log')
    this.#sizeBytes = options.sizeBytes
    this.#nextOffset = options.baseOffset
    this.#offsetOfMaxTimestamp = options.baseOffset
    this.#isMaxTimestampLoaded = options.sizeBytes === 0
    this.#offsetIndex = this.#createOffsetIndex(options.sizeBytes === 0)
    this.#timeIndex = this.#createTimeIndex(options.sizeBytes === 0)
  }

  get sizeBytes(): number {
    return this.#sizeBytes
  }

  /** End offset of the segment. For a segment that recovery did not scan, it comes from `setNextOffset`. */
  get nextOffset(): number {
    return this.#nextOffset
  }

  /** The largest timestamp in the segment, or -1. Reads the time index if necessary. @throws DiskError. */
  get maxTimestampMs(): Int64 {
    this.#loadMaxTimestamp()
    return this.#maxTimestampMs
  }

  /**
   * The time from which retention measures the age of the segment. It can rise until `readMoreTimes` returns false.
   * @throws DiskError.
   */
  get latestTimestampMs(): Int64 {
    const timestampMs = maxInt64(this.maxTimestampMs, this.#maxRecordTimestampMs)
    return timestampMs < 0 ? this.modifiedMs : timestampMs
  }

  /**
   * Looks for batches without a max timestamp in the next part of the segment, and reads their records. Returns false
   * if the whole segment was read before. @throws DiskError.
   */
  readMoreTimes(): boolean {
    const range = { from: this.#timesKnownBytes, to: this.#sizeBytes }
    if (range.from >= range.to) return false
    let end = range.from
    try {
      end = walkHeaders(this.#handles.get(this.path), range, (header, position) => {
        if (header.maxTimestampMs < 0) {
          const batch = this.read({ position, length: header.sizeBytes })
          const timestampMs = readMaxTimestamp(batch, { ...header, position: 0 })
          this.#maxRecordTimestampMs = maxInt64(this.#maxRecordTimestampMs, timestampMs)
        }
        return position < range.from + TIMES_STEP_BYTES
      })
    } catch (error) {
      // A damaged header hides the batches after it, and must not stop retention for good.
      if (!(error instanceof KafkaError)) throw error
    }
    this.#timesKnownBytes = end > range.from ? end : range.to
    return true
  }

  /**
   * Timestamp of the first batch, or null when the segment is empty. `segment.ms` is measured from this timestamp.
   */
  firstTimestampMs(): Int64 | null {
    if (this.#firstTimestampMs === null && this.#sizeBytes > 0) {
      const bytes = this.read({ position: 0, length: BATCH_HEADER_BYTES })
      this.#firstTimestampMs = readBatchHeader(bytes, 0).maxTimestampMs
    }
    return this.#firstTimestampMs
  }

  pathOf(kind: SegmentFileKind): string {
    return this.#disk.join(this.#directory, segmentFileName(this.baseOffset, kind) + this.#suffix)
  }

  /**
   * True after the segment was deleted or replaced. A retired segment must not write to its files, because another
   * segment can reuse its file names.
   */
  get isRetired(): boolean {
    return this.#isRetired
  }

  /** Index files that are not synced yet. They are synced before the recovery point passes this segment. */
  unsyncedIndexPaths(): string[] {
    if (this.#areIndexesSynced || this.#sizeBytes === 0) return []
    return INDEX_KINDS.map((kind) => this.pathOf(kind)).filter((path) => this.#disk.exists(path))
  }

  markIndexesSynced(): void {
    this.#areIndexesSynced = true
  }

  /** Returns true if an index entry can store `lastOffset`. */
  canIndex(lastOffset: number): boolean {
    return lastOffset - this.baseOffset <= MAX_RELATIVE_OFFSET
  }

  /** Returns true if the offset index or the time index has reached its maximum size. */
  isIndexFull(segmentIndexBytes: number): boolean {
    const maxOffsetEntries = Math.max(1, Math.floor(segmentIndexBytes / OFFSET_INDEX_ENTRY_BYTES))
    const maxTimeEntries = Math.max(1, Math.floor(segmentIndexBytes / TIME_INDEX_ENTRY_BYTES))
    return this.#offsetIndex.entryCount >= maxOffsetEntries || this.#timeIndex.entryCount >= maxTimeEntries
  }

  /**
   * Appends batches in a single write. `bytes` must contain exactly the batches that `headers` describes. If the write
   * fails, the segment does not change. Partially written bytes are truncated immediately. If that also fails, the next
   * append truncates them.
   * @throws DiskError.
   */
  append(bytes: Buffer, headers: readonly BatchHeader[], indexIntervalBytes: number): void {
    const file = this.#handles.get(this.path)
    if (this.#hasPartialWrite) this.#truncatePartialWrite()
    this.#areIndexesSynced = false
    const startPosition = this.#sizeBytes
    try {
      file.write([bytes], startPosition)
    } catch (error) {
      this.#hasPartialWrite = true
      try {
        this.#truncatePartialWrite()
      } catch {
        // The bytes of the failed write remain in the file. The next append truncates them first.
      }
      throw error
    }
    for (const header of headers)
      this.#registerBatch(header, startPosition + header.position, indexIntervalBytes)
    this.#lastAppend = headers[0] === undefined ? null : { position: startPosition, header: headers[0] }
    assert(this.#sizeBytes === startPosition + bytes.length, 'the headers must describe all written bytes')
  }

  /** Returns the first batch that ends at or after `offset`, or null. @throws DiskError. */
  locateOffset(offset: number): LocatedBatch | null {
    if (containsOffset(this.#lastAppend, offset)) return this.#lastAppend
    if (containsOffset(this.#lastCutOff, offset)) return this.#lastCutOff
    let batch: LocatedBatch | null = null
    this.walkHeadersFrom({ fromOffset: offset }, (header, position) => {
      if (header.lastOffset < offset) return true
      batch = { position, header }
      return false
    })
    return batch
  }

  /**
   * Calls `visit` with each batch header until it returns false. Starts at the last index entry at or before
   * `fromOffset`.
   * @throws DiskError, KafkaError CORRUPT_MESSAGE.
   */
  walkHeadersFrom(
    options: { readonly fromOffset: number },
    visit: (header: BatchHeader, position: number) => boolean | void,
  ): void {
    if (this.#sizeBytes === 0) return
    const startPosition = this.#offsetIndex.floorPosition(options.fromOffset)
    walkHeaders(this.#handles.get(this.path), { from: startPosition, to: this.#sizeBytes }, visit)
  }

  /** Reads bytes of the file. Returns fewer bytes when the file was truncated. @throws DiskError. */
  read(range: { readonly position: number; readonly length: number }, allocate = allocateUnpooled): Buffer {
    assert(range.position + range.length <= this.#sizeBytes, 'the range must be within the segment', range)
    const buffer = allocate(range.length)
    assert(buffer.length === range.length, 'the allocated buffer must have the requested size')
    const bytesRead = this.#handles.get(this.path).read(buffer, range.position)
    return bytesRead === range.length ? buffer : buffer.subarray(0, bytesRead)
  }

  /**
   * Stores the position of the incomplete last batch of `records`, so that `locateOffset` finds this batch without a
   * disk read. `records` are the bytes of the file from `position`, where a batch begins.
   */
  rememberCutOffBatch(records: Buffer, position: number): void {
    const header = findCutOffBatch(records)
    if (header !== null && position + header.position + header.sizeBytes <= this.#sizeBytes)
      this.#lastCutOff = { position: position + header.position, header }
  }

  /**
   * Returns the first batch that ends at or after `fromOffset` and whose maximum timestamp is at least `timestampMs`,
   * or null.
   */
  locateTimestamp(timestampMs: Int64, fromOffset: number): LocatedBatch | null {
    if (this.maxTimestampMs < timestampMs) return null
    const indexEntry = this.#timeIndex.floorEntry(subtractInt64(timestampMs, 1))
    let batch: LocatedBatch | null = null
    this.walkHeadersFrom(
      { fromOffset: Math.max(fromOffset, indexEntry?.offset ?? 0) },
      (header, position) => {
        if (header.maxTimestampMs < timestampMs || header.lastOffset < fromOffset) return true
        batch = { position, header }
        return false
      },
    )
    return batch
  }

  /**
   * Truncates the segment to `offset`. If `offset` is inside a batch, the whole batch is removed.
   * @throws DiskError.
   */
  truncateTo(offset: number): void {
    this.#areIndexesSynced = false
    const batch = this.locateOffset(offset)
    if (batch === null) {
      this.#rescanTail()
      return
    }
    this.#handles.get(this.path).truncate(batch.position)
    this.#sizeBytes = batch.position
    this.#timesKnownBytes = Math.min(this.#timesKnownBytes, batch.position)
    this.#hasPartialWrite = false
    this.#offsetIndex.truncateToPosition(batch.position)
    this.#timeIndex.truncateToOffset(batch.header.baseOffset)
    this.#rescanTail()
  }

  /** Sets the end offset without scanning the segment. `offset` is the base offset of the next segment. */
  setNextOffset(offset: number): void {
    assert(offset >= this.baseOffset, 'a segment must end at or after its base offset')
    this.#nextOffset = offset
  }

  /**
   * Finds the end offset of the segment by scanning the batches after the last index entry.
   * @returns false when the file and the index do not match. In that case, the caller must call `recover`.
   * @throws DiskError.
   */
  loadTail(): boolean {
    const lastOffsetEntry = this.#offsetIndex.lastEntry()
    if (
      lastOffsetEntry !== null &&
      (lastOffsetEntry.position >= this.#sizeBytes || lastOffsetEntry.offset < this.baseOffset)
    )
      return false
    const lastTimeEntry = this.#timeIndex.lastEntry()
    if (lastTimeEntry !== null && lastTimeEntry.offset < this.baseOffset) return false
    try {
      if (this.#rescanTail() !== this.#sizeBytes) return false
    } catch (error) {
      if (error instanceof KafkaError) return false
      throw error
    }
    return (
      (lastOffsetEntry?.offset ?? -1) < this.#nextOffset && (lastTimeEntry?.offset ?? -1) <= this.#nextOffset
    )
  }

  /**
   * Reads the whole segment, truncates it at the first corrupt batch and rebuilds the indexes.
   * @returns the number of truncated bytes.
   * @throws DiskError.
   */
  recover(options: {
    readonly indexIntervalBytes: number
    /**
     * Called with each valid batch. The batch begins at `header.position` in `bytes`. The buffer is valid only during
     * the call.
     */
    readonly visit: (header: BatchHeader, bytes: Buffer) => void
  }): number {
    const file = this.#handles.get(this.path)
    const fileBytes = file.sizeBytes()
    this.#resetToEmpty()
    const minOffset = this.baseOffset
    scanBatches(file, { from: 0, to: fileBytes, minOffset }, (header, position, bytes) => {
      if (!this.canIndex(header.lastOffset)) return false
      this.#registerBatch(header, position, options.indexIntervalBytes)
      options.visit(header, bytes)
      return true
    })
    if (this.#sizeBytes < fileBytes) file.truncate(this.#sizeBytes)
    return fileBytes - this.#sizeBytes
  }

  /** Adds the last entry of the time index. Called when the segment or the log is closed. */
  finishTimeIndex(): void {
    if (this.#sizeBytes > 0) this.#timeIndex.maybeAppend(this.maxTimestampMs, this.#offsetOfMaxTimestamp)
  }

  /**
   * Writes the index files, and truncates the bytes of a failed write.
   * @throws DiskError.
   */
  persist(): void {
    if (this.#hasPartialWrite) this.#truncatePartialWrite()
    if (this.#sizeBytes === 0) return
    this.#offsetIndex.file.persist()
    this.#timeIndex.file.persist()
  }

  /** Releases the memory of the indexes. */
  unloadIndexes(): void {
    if (this.#sizeBytes === 0) return
    this.#offsetIndex.file.unload()
    this.#timeIndex.file.unload()
  }

  get hasLoadedIndexes(): boolean {
    return this.#offsetIndex.file.isLoaded || this.#timeIndex.file.isLoaded
  }

  closeFiles(): void {
    for (const kind of SEGMENT_FILE_KINDS) this.#handles.close(this.pathOf(kind))
  }

  /** Closes the files permanently, so that another segment can reuse their names. */
  retire(): void {
    this.closeFiles()
    this.#isRetired = true
  }

  /** Adds the `.deleted` suffix to all files of the segment. Returns the new paths. @throws DiskError. */
  renameFilesForDeletion(): string[] {
    this.retire()
    const newPaths: string[] = []
    // Rename the log file first, because recovery ignores the other files if there is no log file.
    for (const kind of ['log', ...INDEX_KINDS, 'snapshot'] as const) {
      const path = this.pathOf(kind)
      if (!this.#disk.exists(path)) continue
      this.#disk.rename(path, path + DELETED_SUFFIX)
      newPaths.push(path + DELETED_SUFFIX)
    }
    return newPaths
  }

  /**
   * Adds the `.deleted` suffix only to the log file. A segment swap uses this for the first old segment, because the
   * cleaned segment overwrites that segment's index files.
   * @throws DiskError.
   */
  renameLogFileForDeletion(): string[] {
    this.retire()
    this.#disk.rename(this.path, this.path + DELETED_SUFFIX)
    return [this.path + DELETED_SUFFIX]
  }

  #registerBatch(header: BatchHeader, position: number, indexIntervalBytes: number): void {
    assert(position === this.#sizeBytes, 'batches must be contiguous', { position })
    this.#updateMaxTimestamp(header)
    if (this.#timesKnownBytes === position && header.maxTimestampMs >= 0)
      this.#timesKnownBytes += header.sizeBytes
    this.#firstTimestampMs ??= header.maxTimestampMs
    if (this.#bytesSinceIndexEntry > indexIntervalBytes) {
      this.#offsetIndex.append(header.lastOffset, position)
      this.#timeIndex.maybeAppend(this.#maxTimestampMs, this.#offsetOfMaxTimestamp)
      this.#bytesSinceIndexEntry = 0
    }
    this.#bytesSinceIndexEntry += header.sizeBytes
    this.#sizeBytes += header.sizeBytes
    this.#nextOffset = header.lastOffset + 1
  }

  /** Reads the batch headers after the last index entry. Returns the position after the last batch. */
  #rescanTail(): number {
    this.#lastAppend = null
    this.#lastCutOff = null
    const lastTimeEntry = this.#timeIndex.lastEntry()
    this.#maxTimestampMs = lastTimeEntry?.timestampMs ?? -1
    this.#offsetOfMaxTimestamp = lastTimeEntry?.offset ?? this.baseOffset
    this.#isMaxTimestampLoaded = true
    this.#nextOffset = this.baseOffset
    this.#firstTimestampMs = null
    if (this.#sizeBytes === 0) return 0
    const startPosition = this.#offsetIndex.lastEntry()?.position ?? 0
    this.#bytesSinceIndexEntry = this.#sizeBytes - startPosition
    const range = { from: startPosition, to: this.#sizeBytes }
    return walkHeaders(this.#handles.get(this.path), range, (header) => {
      this.#nextOffset = header.lastOffset + 1
      this.#updateMaxTimestamp(header)
    })
  }

  #updateMaxTimestamp(header: BatchHeader): void {
    if (header.maxTimestampMs <= this.#maxTimestampMs) return
    this.#maxTimestampMs = header.maxTimestampMs
    this.#offsetOfMaxTimestamp = header.lastOffset
  }

  #loadMaxTimestamp(): void {
    if (this.#isMaxTimestampLoaded) return
    const lastEntry = this.#timeIndex.lastEntry()
    this.#isMaxTimestampLoaded = true // Set only after the read, so that a failed read is retried.
    // Unload the index: retention reads the maximum timestamp of every closed segment, which would keep all their
    // indexes in memory.
    this.#timeIndex.file.unload()
    if (lastEntry === null) return
    this.#maxTimestampMs = lastEntry.timestampMs
    this.#offsetOfMaxTimestamp = lastEntry.offset
  }

  #resetToEmpty(): void {
    for (const kind of ['index', 'timeindex'] as const) this.#handles.close(this.pathOf(kind))
    this.#offsetIndex = this.#createOffsetIndex(true)
    this.#timeIndex = this.#createTimeIndex(true)
    this.#sizeBytes = 0
    this.#timesKnownBytes = 0
    this.#maxRecordTimestampMs = -1
    this.#nextOffset = this.baseOffset
    this.#maxTimestampMs = -1
    this.#offsetOfMaxTimestamp = this.baseOffset
    this.#firstTimestampMs = null
    this.#bytesSinceIndexEntry = 0
    this.#lastAppend = null
    this.#lastCutOff = null
    this.#isMaxTimestampLoaded = true
  }

  #truncatePartialWrite(): void {
    this.#handles.get(this.path).truncate(this.#sizeBytes)
    this.#hasPartialWrite = false
  }

  #createOffsetIndex(startsEmpty: boolean): OffsetIndex {
    return new OffsetIndex({
      path: this.pathOf('index'),
      baseOffset: this.baseOffset,
      handles: this.#handles,
      startsEmpty,
    })
  }

  #createTimeIndex(startsEmpty: boolean): TimeIndex {
    const path = this.pathOf('timeindex')
    return new TimeIndex({ path, baseOffset: this.baseOffset, handles: this.#handles, startsEmpty })
  }
}

function containsOffset(batch: LocatedBatch | null, offset: number): boolean {
  return batch !== null && batch.header.baseOffset <= offset && offset <= batch.header.lastOffset
}

const INDEX_KINDS = ['index', 'timeindex', 'txnindex'] as const
/** The file kinds of a segment: the index files, followed by the log file. */
export const SEGMENT_FILE_KINDS = [...INDEX_KINDS, 'log'] as const
