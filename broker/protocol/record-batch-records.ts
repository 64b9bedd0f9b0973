import { assert } from '../base/index.ts'
import {
  type CompressionName,
  compress,
  compressionIdByName,
  decompress,
  MAX_DECOMPRESSED_BATCH_BYTES,
} from './compression/codec.ts'
import {
  corruptRecordError,
  type KafkaRecord,
  type RecordContext,
  RecordCursor,
  type RecordInput,
  RecordView,
  readRecord,
  recordBodySize,
  varintSize,
  writeRecord,
} from './record.ts'
import {
  BATCH_ATTRIBUTES,
  BATCH_FIELD_POSITIONS,
  BATCH_HEADER_BYTES,
  BATCH_LOG_OVERHEAD_BYTES,
  type BatchHeader,
  MAGIC_V2,
  MIN_RECORD_BYTES,
  NO_PRODUCER_ID,
  NO_TIMESTAMP,
  type TimestampType,
  writeBaseOffset,
  writeCrc,
  writePartitionLeaderEpoch,
} from './record-batch.ts'
import { type Int64, maxInt64, subtractInt64, writeInt64 } from './values/int64.ts'

/** Encodes and decodes the records of a batch. */

/**
 * The input of `encodeBatch`. By default, the batch has no producer id, as if a non-idempotent producer had written it.
 */
export interface BatchInput {
  readonly records: readonly RecordInput[]
  readonly baseOffset?: number
  readonly partitionLeaderEpoch?: number
  readonly compression?: CompressionName
  readonly compressionLevel?: number
  readonly timestampType?: TimestampType
  readonly producerId?: Int64
  readonly producerEpoch?: number
  readonly baseSequence?: number
  readonly isTransactional?: boolean
  readonly isControl?: boolean
}

/** Encodes one batch. The records must be in offset order. */
export function encodeBatch(input: BatchInput): Buffer {
  const { records, baseOffset = 0 } = input
  return finishBatch(encodeRecords(records, baseOffset, records[0]?.timestampMs ?? NO_TIMESTAMP), input)
}

/** Compresses encoded records and adds the header. Without compression, it writes into their buffer and returns it. */
export function finishBatch(encodedRecords: EncodedRecords, input: Omit<BatchInput, 'records'>): Buffer {
  const { baseOffset = 0, compression = 'none' } = input
  const payload =
    compression === 'none'
      ? encodedRecords.bytes
      : compress(compression, encodedRecords.bytes.subarray(BATCH_HEADER_BYTES), input.compressionLevel)
  const batch = compression === 'none' ? encodedRecords.bytes : withSpaceForHeader(payload)
  writeBaseOffset(batch, 0, baseOffset)
  batch.writeInt32BE(batch.length - BATCH_LOG_OVERHEAD_BYTES, BATCH_FIELD_POSITIONS.batchLength)
  writePartitionLeaderEpoch(batch, 0, input.partitionLeaderEpoch ?? -1)
  batch.writeInt8(MAGIC_V2, BATCH_FIELD_POSITIONS.magic)
  batch.writeInt16BE(encodeAttributes(input, compression), BATCH_FIELD_POSITIONS.attributes)
  batch.writeInt32BE(encodedRecords.lastOffsetDelta, BATCH_FIELD_POSITIONS.lastOffsetDelta)
  writeInt64(batch, BATCH_FIELD_POSITIONS.baseTimestamp, encodedRecords.baseTimestampMs)
  writeInt64(batch, BATCH_FIELD_POSITIONS.maxTimestamp, encodedRecords.maxTimestampMs)
  writeInt64(batch, BATCH_FIELD_POSITIONS.producerId, input.producerId ?? NO_PRODUCER_ID)
  batch.writeInt16BE(input.producerEpoch ?? -1, BATCH_FIELD_POSITIONS.producerEpoch)
  batch.writeInt32BE(input.baseSequence ?? -1, BATCH_FIELD_POSITIONS.baseSequence)
  batch.writeInt32BE(encodedRecords.recordCount, BATCH_FIELD_POSITIONS.recordCount)
  writeCrc(batch, 0, batch.length)
  return batch
}

/**
 * Returns a copy of a batch, compressed with `target.compression`. Offsets, timestamps, producer fields and the leader
 * epoch do not change.
 * @throws KafkaError CORRUPT_MESSAGE when the records cannot be decompressed.
 */
export function recompressBatch(
  buffer: Buffer,
  header: BatchHeader,
  target: { readonly compression: CompressionName; readonly level?: number },
): Buffer {
  const records = decompressPayload(buffer, header, {})
  const payload = compress(target.compression, records, target.level)
  const batch = withSpaceForHeader(payload)
  buffer.copy(batch, 0, header.position, header.position + BATCH_HEADER_BYTES)
  batch.writeInt32BE(batch.length - BATCH_LOG_OVERHEAD_BYTES, BATCH_FIELD_POSITIONS.batchLength)
  const attributes = header.attributes & ~BATCH_ATTRIBUTES.compressionMask
  batch.writeInt16BE(attributes | compressionIdByName(target.compression), BATCH_FIELD_POSITIONS.attributes)
  writeCrc(batch, 0, batch.length)
  return batch
}

/**
 * Reads the records of one batch without creating an object for each record. The constructor decompresses the
 * batch. `buffer` must contain the whole batch.
 */
export class BatchRecordReader {
  /** The current record. `next` reuses the same object. */
  readonly view = new RecordView()
  readonly #cursor: RecordCursor
  readonly #context: RecordContext
  #remainingRecords: number

  /** @throws KafkaError CORRUPT_MESSAGE for a malformed or oversized batch. */
  constructor(buffer: Buffer, header: BatchHeader, options: ReadOptions = {}) {
    const bytes = options.decompressed ?? decompressPayload(buffer, header, options)
    if (header.recordCount < 0 || header.recordCount * MIN_RECORD_BYTES > bytes.length) {
      throw corruptRecordError(`${bytes.length} bytes are too few for ${header.recordCount} records`)
    }
    this.#cursor = new RecordCursor(bytes, 0, bytes.length)
    this.#context = {
      baseOffset: header.baseOffset,
      baseTimestampMs: header.baseTimestampMs,
      logAppendTimeMs: header.timestampType === 'LogAppendTime' ? header.maxTimestampMs : null,
    }
    this.#remainingRecords = header.recordCount
    this.view.bytes = bytes
  }

  /** Number of records after the current record. */
  get remainingCount(): number {
    return this.#remainingRecords
  }

  /** Moves `view` to the next record. Returns false after the last record. @throws KafkaError CORRUPT_MESSAGE. */
  next(): boolean {
    if (this.#remainingRecords === 0) {
      if (this.#cursor.position !== this.view.bytes.length) {
        throw corruptRecordError('there are extra bytes after the last record of the batch')
      }
      return false
    }
    readRecord(this.#cursor, this.#context, this.view)
    this.#remainingRecords -= 1
    return true
  }
}

/**
 * Calls `visit` with each record of a batch, in order, until `visit` returns false. Every call receives the same
 * `RecordView` object, which is updated for each record.
 * @throws KafkaError CORRUPT_MESSAGE.
 */
export function forEachRecord(
  buffer: Buffer,
  header: BatchHeader,
  visit: (view: RecordView) => boolean | void,
  maxDecompressedBytes = MAX_DECOMPRESSED_BATCH_BYTES,
): void {
  const recordReader = new BatchRecordReader(buffer, header, { maxDecompressedBytes })
  while (recordReader.next()) if (visit(recordReader.view) === false) return
}

/** Returns all records of a batch. @throws KafkaError CORRUPT_MESSAGE. */
export function decodeRecords(
  buffer: Buffer,
  header: BatchHeader,
  maxDecompressedBytes = MAX_DECOMPRESSED_BATCH_BYTES,
): KafkaRecord[] {
  const records: KafkaRecord[] = []
  forEachRecord(buffer, header, (view) => void records.push(view.toRecord()), maxDecompressedBytes)
  return records
}

interface ReadOptions {
  /** The records of the batch, if the caller has decompressed them. */
  readonly decompressed?: Buffer | undefined
  readonly maxDecompressedBytes?: number
  /** If true, the bytes of the records are valid only until the next reader with this option. */
  readonly isTemporary?: boolean
}

function decompressPayload(
  buffer: Buffer,
  header: BatchHeader,
  { maxDecompressedBytes = MAX_DECOMPRESSED_BATCH_BYTES, isTemporary = false }: ReadOptions,
): Buffer {
  const end = header.position + header.sizeBytes
  if (end > buffer.length) throw corruptRecordError('the batch is incomplete')
  const payload = buffer.subarray(header.position + BATCH_HEADER_BYTES, end)
  // Compaction can remove all records of a batch, and some codecs do not accept empty input.
  if (payload.length === 0) return payload
  return decompress(header.compression, payload, maxDecompressedBytes, { isTemporary })
}

/** The records of a batch, and what its header says about them. */
export interface EncodedRecords {
  /** Encoded records. The buffer starts with free space for the batch header. */
  readonly bytes: Buffer
  readonly recordCount: number
  readonly baseTimestampMs: Int64
  readonly maxTimestampMs: Int64
  readonly lastOffsetDelta: number
}

function encodeRecords(
  records: readonly RecordInput[],
  baseOffset: number,
  baseTimestampMs: Int64,
): EncodedRecords {
  let totalBytes = BATCH_HEADER_BYTES
  let maxTimestampMs: Int64 = NO_TIMESTAMP
  let lastOffsetDelta = -1
  const placements = records.map((record, index) => {
    const offsetDelta = record.offset === undefined ? index : record.offset - baseOffset
    assert(offsetDelta > lastOffsetDelta, 'records are in offset order', { offsetDelta, lastOffsetDelta })
    lastOffsetDelta = offsetDelta
    maxTimestampMs = maxInt64(maxTimestampMs, record.timestampMs)
    const timestampDelta = subtractInt64(record.timestampMs, baseTimestampMs)
    const bodySize = recordBodySize(record, timestampDelta, offsetDelta)
    const position = totalBytes
    totalBytes += varintSize(bodySize) + bodySize
    return { position, bodySize, timestampDelta, offsetDelta }
  })
  const bytes = Buffer.allocUnsafe(totalBytes)
  for (const [index, placement] of placements.entries()) {
    const record = records[index] as RecordInput // `placements` has one entry per record
    const end = writeRecord(bytes, record, placement)
    assert(
      end === (placements[index + 1]?.position ?? totalBytes),
      'the encoded record has the calculated size',
    )
  }
  return {
    bytes,
    recordCount: records.length,
    baseTimestampMs,
    maxTimestampMs,
    lastOffsetDelta: Math.max(0, lastOffsetDelta),
  }
}

function withSpaceForHeader(payload: Buffer): Buffer {
  const batch = Buffer.allocUnsafe(BATCH_HEADER_BYTES + payload.length)
  payload.copy(batch, BATCH_HEADER_BYTES)
  return batch
}

function encodeAttributes(input: Omit<BatchInput, 'records'>, compression: CompressionName): number {
  let attributes = compressionIdByName(compression)
  if (input.timestampType === 'LogAppendTime') attributes |= BATCH_ATTRIBUTES.logAppendTime
  if (input.isTransactional) attributes |= BATCH_ATTRIBUTES.transactional
  if (input.isControl) attributes |= BATCH_ATTRIBUTES.control
  return attributes
}
