import { KIB } from '../../../base/index.ts'
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  corruptRecordError,
  decompress,
  isCrcValid,
  KafkaError,
  MAX_DECOMPRESSED_BATCH_BYTES,
  MIN_RECORD_BYTES,
  type RecordContext,
  RecordCursor,
  RecordView,
  readBatchHeader,
  readRecord,
} from '../../../protocol/index.ts'
import { MAX_STORED_BATCH_BYTES } from './batch-walk.ts'
import type { Segment } from './segment.ts'

/** Maximum bytes per read. Reads block the event loop, so they must be short. */
const READ_BUFFER_BYTES = 512 * KIB

/**
 * Reads the batches of an inactive segment in order, and validates each batch. The read buffer is reused. The caller
 * pulls one batch at a time, so it can pause between batches.
 */
export class BatchReader {
  readonly #segment: Segment
  #buffer: Buffer
  #bufferStartPosition = 0
  #bufferedByteCount = 0
  #position: number

  constructor(segment: Segment, position = 0) {
    this.#segment = segment
    this.#buffer = Buffer.allocUnsafe(Math.min(READ_BUFFER_BYTES, segment.sizeBytes))
    this.#position = position
  }

  /**
   * Returns the next batch, or null at the end of the segment. The batch begins at `header.position` in `bytes`. The
   * next call can overwrite `bytes`.
   * @throws KafkaError CORRUPT_MESSAGE, DiskError.
   */
  next(): { readonly header: BatchHeader; readonly bytes: Buffer } | null {
    if (this.isAtEnd) return null
    this.#ensureBuffered(BATCH_HEADER_BYTES)
    const { sizeBytes } = readBatchHeader(this.#bufferedBytes, this.#position - this.#bufferStartPosition)
    this.#ensureBuffered(sizeBytes)
    const header = readBatchHeader(this.#bufferedBytes, this.#position - this.#bufferStartPosition)
    if (!isCrcValid(this.#bufferedBytes, header))
      throw this.#corruptionError('the checksum of a batch does not match')
    this.#position += sizeBytes
    return { header, bytes: this.#bufferedBytes }
  }

  /** True once the last batch of the segment has been read. */
  get isAtEnd(): boolean {
    return this.#position >= this.#segment.sizeBytes
  }

  get #bufferedBytes(): Buffer {
    return this.#buffer.subarray(0, this.#bufferedByteCount)
  }

  /** Ensures that the read buffer contains `byteCount` bytes from the current position. */
  #ensureBuffered(byteCount: number): void {
    if (this.#position + byteCount <= this.#bufferStartPosition + this.#bufferedByteCount) return
    const remainingBytes = this.#segment.sizeBytes - this.#position
    if (byteCount > remainingBytes || byteCount > MAX_STORED_BATCH_BYTES)
      throw this.#corruptionError('a batch is incomplete')
    if (byteCount > this.#buffer.length) this.#buffer = Buffer.allocUnsafe(byteCount)
    const length = Math.min(this.#buffer.length, remainingBytes)
    const chunk = this.#segment.read({ position: this.#position, length }, () =>
      this.#buffer.subarray(0, length),
    )
    if (chunk.length < byteCount) throw this.#corruptionError('the file was truncated')
    this.#bufferStartPosition = this.#position
    this.#bufferedByteCount = chunk.length
  }

  #corruptionError(problem: string): KafkaError {
    return new KafkaError('CORRUPT_MESSAGE', `${this.#segment.path} at ${this.#position}: ${problem}`)
  }
}

/** Reads the records of a batch in order, with their positions. The caller pulls one record at a time. */
export class BatchRecordReader {
  /** The decompressed records. */
  readonly payload: Buffer
  /** The current record. */
  readonly view = new RecordView()
  /** Start of the record's length prefix in the payload. The record ends at `view.end`. */
  recordStart = 0
  readonly #cursor: RecordCursor
  readonly #context: RecordContext
  #remainingCount: number

  /** @throws KafkaError CORRUPT_MESSAGE. */
  constructor(bytes: Buffer, header: BatchHeader) {
    const storedRecords = bytes.subarray(
      header.position + BATCH_HEADER_BYTES,
      header.position + header.sizeBytes,
    )
    this.payload =
      storedRecords.length === 0
        ? storedRecords
        : decompress(header.compression, storedRecords, MAX_DECOMPRESSED_BATCH_BYTES)
    if (header.recordCount < 0 || header.recordCount * MIN_RECORD_BYTES > this.payload.length) {
      throw corruptRecordError(`${this.payload.length} bytes cannot hold ${header.recordCount} records`)
    }
    this.#cursor = new RecordCursor(this.payload, 0, this.payload.length)
    this.#remainingCount = header.recordCount
    this.#context = {
      baseOffset: header.baseOffset,
      baseTimestampMs: header.baseTimestampMs,
      logAppendTimeMs: header.timestampType === 'LogAppendTime' ? header.maxTimestampMs : null,
    }
    this.view.bytes = this.payload
  }

  /** Reads the next record into `view`. Returns false after the last record. @throws KafkaError CORRUPT_MESSAGE. */
  next(): boolean {
    if (this.#remainingCount === 0) return false
    this.#remainingCount -= 1
    this.recordStart = this.#cursor.position
    readRecord(this.#cursor, this.#context, this.view)
    return true
  }
}
