import { assert, KIB } from '../../../base/index.ts'
import type { Disk } from '../../../base/runtime/index.ts'
import { type BatchHeader, KafkaError, readBatchHeader } from '../../../protocol/index.ts'
import type { FileHandles } from '../file-handles.ts'
import { syncFile } from '../flush-coalescer.ts'
import { SEGMENT_FILE_KINDS, Segment } from '../segments/segment.ts'
import { CLEANED_SUFFIX } from '../segments/segment-names.ts'
import { commitSwap, discardCleanedFiles } from '../segments/segment-swap.ts'
import { type AbortedTransaction, encodeTransactionEntries } from '../segments/transaction-index.ts'

/** Number of bytes that are buffered before they are written to the file. */
const WRITE_BUFFER_BYTES = 512 * KIB
/** Maximum file position that an index entry can store. */
const MAX_FILE_POSITION = 0x7fff_ffff

/**
 * The segment that a compaction pass writes. After it is synced, it replaces the old segments. If the pass is
 * interrupted, this segment is deleted.
 */
export class CleanedSegment {
  readonly baseOffset: number
  readonly createdMs: number
  readonly #disk: Disk
  readonly #handles: FileHandles
  readonly #directory: string
  readonly #indexIntervalBytes: number
  readonly #segment: Segment
  readonly #buffer = Buffer.allocUnsafe(WRITE_BUFFER_BYTES)
  #bufferedHeaders: BatchHeader[] = []
  #bufferedBytes = 0
  #isCommitted = false

  constructor(options: {
    readonly disk: Disk
    readonly handles: FileHandles
    readonly directory: string
    readonly baseOffset: number
    readonly createdMs: number
    readonly indexIntervalBytes: number
  }) {
    const { disk, handles, directory, baseOffset, createdMs } = options
    this.baseOffset = baseOffset
    this.createdMs = createdMs
    this.#disk = disk
    this.#handles = handles
    this.#directory = directory
    this.#indexIntervalBytes = options.indexIntervalBytes
    discardCleanedFiles({ disk, directory, baseOffset })
    const suffix = CLEANED_SUFFIX
    this.#segment = new Segment({ directory, baseOffset, disk, handles, createdMs, sizeBytes: 0, suffix })
  }

  /** The size of the segment, including buffered batches that are not written yet. */
  get sizeBytes(): number {
    return this.#segment.sizeBytes + this.#bufferedBytes
  }

  /**
   * Adds a copy of a batch.
   * @throws DiskError; KafkaError CORRUPT_MESSAGE when the segment would be too large.
   */
  add(batch: Buffer): void {
    if (this.sizeBytes + batch.length > MAX_FILE_POSITION) {
      throw new KafkaError('CORRUPT_MESSAGE', 'A cleaned segment is larger than its index can address')
    }
    if (this.#bufferedBytes + batch.length > this.#buffer.length) this.#flushBuffer()
    if (batch.length > this.#buffer.length) {
      this.#segment.append(batch, [readBatchHeader(batch, 0)], this.#indexIntervalBytes)
      return
    }
    const position = this.#bufferedBytes
    batch.copy(this.#buffer, position)
    this.#bufferedBytes += batch.length
    this.#bufferedHeaders.push(readBatchHeader(this.#buffer, position))
  }

  /**
   * Writes and syncs all files. The caller must await the yielded promises.
   * @param abortedTransactions the aborted transactions, or null when no source segment has a transaction index.
   * @throws DiskError.
   */
  *finish(abortedTransactions: readonly AbortedTransaction[] | null): Generator<Promise<void>, void, void> {
    this.#flushBuffer()
    assert(this.#segment.sizeBytes > 0, 'a cleaned segment must contain at least one batch')
    this.#segment.finishTimeIndex()
    this.#segment.persist()
    if (abortedTransactions !== null) {
      const file = this.#handles.get(this.#segment.pathOf('txnindex'))
      file.write([encodeTransactionEntries(abortedTransactions)], 0)
    }
    this.#segment.closeFiles()
    for (const kind of SEGMENT_FILE_KINDS) {
      const path = this.#segment.pathOf(kind)
      if (this.#disk.exists(path)) yield syncFile(this.#disk, path)
    }
  }

  /**
   * Commits this segment as the replacement for the old segments. After that, its files belong to the log. @throws
   * DiskError if the commit fails.
   */
  commit(): void {
    commitSwap({ disk: this.#disk, directory: this.#directory, baseOffset: this.baseOffset })
    this.#isCommitted = true
  }

  /** Deletes the segment's files, unless the segment has been committed. @throws DiskError. */
  discard(): void {
    if (this.#isCommitted) return
    this.#segment.closeFiles()
    discardCleanedFiles({ disk: this.#disk, directory: this.#directory, baseOffset: this.baseOffset })
  }

  #flushBuffer(): void {
    if (this.#bufferedBytes === 0) return
    const bytes = this.#buffer.subarray(0, this.#bufferedBytes)
    this.#segment.append(bytes, this.#bufferedHeaders, this.#indexIntervalBytes)
    this.#bufferedHeaders = []
    this.#bufferedBytes = 0
  }
}
