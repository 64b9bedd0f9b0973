import { REJECTION_PHRASES } from '../model/index.ts'
import { type CompressionName, compressionNameById } from './compression/codec.ts'
import { KafkaError } from './kafka-error.ts'
import { crc32c } from './values/crc32c.ts'
import { type Int64, readClampedInt64, readInt64, writeInt64 } from './values/int64.ts'

/**
 * Reads and validates the headers of record batches (format version 2), and writes the header fields that a broker
 * sets. The checksum does not cover the base offset or the leader epoch.
 *
 * `record-batch-records.ts` reads the records. Reading a header creates one small object and copies no bytes.
 * Source: KIP-98.
 */

/** Positions of the fields in a batch header. */
export const BATCH_FIELD_POSITIONS = {
  baseOffset: 0,
  batchLength: 8,
  partitionLeaderEpoch: 12,
  magic: 16,
  crc: 17,
  attributes: 21,
  lastOffsetDelta: 23,
  baseTimestamp: 27,
  maxTimestamp: 35,
  producerId: 43,
  producerEpoch: 51,
  baseSequence: 53,
  recordCount: 57,
} as const

/** Size of the batch header, in bytes. */
export const BATCH_HEADER_BYTES = 61
/**
 * Combined size of the `baseOffset` and `batchLength` fields. The value of `batchLength` does not count these bytes.
 */
export const BATCH_LOG_OVERHEAD_BYTES = 12
/** Position of the first byte that the checksum covers. The checksum covers all bytes up to the end of the batch. */
export const CRC_START_POSITION = 21
/** The only record format that the brokers accept. `legacy-messages.ts` reads the older formats. */
export const MAGIC_V2 = 2
/** Minimum size of a record: seven fields of at least one byte each. */
export const MIN_RECORD_BYTES = 7
/** Placeholder for a missing record timestamp. */
export const NO_TIMESTAMP = -1
/** Producer id of a producer that is not idempotent. */
export const NO_PRODUCER_ID = -1

/** Bits of the attributes field. */
export const BATCH_ATTRIBUTES = {
  compressionMask: 0x07,
  logAppendTime: 0x08,
  transactional: 0x10,
  control: 0x20,
  deleteHorizon: 0x40,
} as const

/** The source of the record timestamps: the producer or the broker. */
export type TimestampType = 'CreateTime' | 'LogAppendTime'

/** A decoded batch header. */
export interface BatchHeader {
  /** Position of the batch in the buffer. */
  readonly position: number
  readonly baseOffset: number
  /** The number of bytes in the batch that follow the length field. */
  readonly batchLength: number
  /** Size of the whole batch. */
  readonly sizeBytes: number
  readonly partitionLeaderEpoch: number
  readonly magic: number
  readonly crc: number
  readonly attributes: number
  readonly compression: CompressionName
  readonly timestampType: TimestampType
  readonly isTransactional: boolean
  readonly isControl: boolean
  readonly hasDeleteHorizon: boolean
  readonly lastOffsetDelta: number
  readonly baseTimestampMs: Int64
  readonly maxTimestampMs: Int64
  readonly producerId: Int64
  readonly producerEpoch: number
  readonly baseSequence: number
  readonly recordCount: number
  readonly lastOffset: number
}

/**
 * Reads the header of the batch at `position`. `buffer` must contain the whole header, but not necessarily the records.
 * @throws KafkaError CORRUPT_MESSAGE for impossible values, UNSUPPORTED_FOR_MESSAGE_FORMAT for magic 0 and 1,
 * INVALID_RECORD for offsets beyond 2^53.
 */
export function readBatchHeader(buffer: Buffer, position: number): BatchHeader {
  if (position + BATCH_HEADER_BYTES > buffer.length) throw corruptBatchError('the batch header is incomplete')
  const magic = buffer.readInt8(position + BATCH_FIELD_POSITIONS.magic)
  checkMagic(magic)
  const batchLength = buffer.readInt32BE(position + BATCH_FIELD_POSITIONS.batchLength)
  if (batchLength < BATCH_HEADER_BYTES - BATCH_LOG_OVERHEAD_BYTES) {
    throw corruptBatchError(`the batch length ${batchLength} is smaller than a header`)
  }
  const attributes = buffer.readInt16BE(position + BATCH_FIELD_POSITIONS.attributes)
  const compression = compressionNameById(attributes & BATCH_ATTRIBUTES.compressionMask)
  if (compression === null) throw corruptBatchError('the compression type is unknown')
  const baseOffset = readClampedInt64(buffer, position + BATCH_FIELD_POSITIONS.baseOffset)
  const lastOffsetDelta = buffer.readInt32BE(position + BATCH_FIELD_POSITIONS.lastOffsetDelta)
  if (lastOffsetDelta < 0) throw corruptBatchError(`the last offset delta is ${lastOffsetDelta}`)
  const lastOffset = baseOffset + lastOffsetDelta
  if (lastOffset >= Number.MAX_SAFE_INTEGER) {
    throw new KafkaError('INVALID_RECORD', 'Invalid record batch: the offsets are too large')
  }
  return {
    position,
    baseOffset,
    batchLength,
    sizeBytes: batchLength + BATCH_LOG_OVERHEAD_BYTES,
    partitionLeaderEpoch: buffer.readInt32BE(position + BATCH_FIELD_POSITIONS.partitionLeaderEpoch),
    magic,
    crc: buffer.readUInt32BE(position + BATCH_FIELD_POSITIONS.crc),
    attributes,
    compression,
    timestampType: (attributes & BATCH_ATTRIBUTES.logAppendTime) === 0 ? 'CreateTime' : 'LogAppendTime',
    isTransactional: (attributes & BATCH_ATTRIBUTES.transactional) !== 0,
    isControl: (attributes & BATCH_ATTRIBUTES.control) !== 0,
    hasDeleteHorizon: (attributes & BATCH_ATTRIBUTES.deleteHorizon) !== 0,
    lastOffsetDelta,
    baseTimestampMs: readInt64(buffer, position + BATCH_FIELD_POSITIONS.baseTimestamp),
    maxTimestampMs: readInt64(buffer, position + BATCH_FIELD_POSITIONS.maxTimestamp),
    producerId: readInt64(buffer, position + BATCH_FIELD_POSITIONS.producerId),
    producerEpoch: buffer.readInt16BE(position + BATCH_FIELD_POSITIONS.producerEpoch),
    baseSequence: buffer.readInt32BE(position + BATCH_FIELD_POSITIONS.baseSequence),
    recordCount: buffer.readInt32BE(position + BATCH_FIELD_POSITIONS.recordCount),
    lastOffset,
  }
}

/** Returns the header of the first batch, or null if the header is invalid. */
export function tryReadBatchHeader(records: Buffer): BatchHeader | null {
  if (records.length < BATCH_HEADER_BYTES) return null
  try {
    return readBatchHeader(records, 0)
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return null
  }
}

/** Sets the base offset of the batch at `position`. The checksum does not change. */
export function writeBaseOffset(buffer: Buffer, position: number, baseOffset: number): void {
  writeInt64(buffer, position + BATCH_FIELD_POSITIONS.baseOffset, baseOffset)
}

/** Sets the leader epoch of the batch. This overwrites the value that the client sent. */
export function writePartitionLeaderEpoch(buffer: Buffer, position: number, leaderEpoch: number): void {
  buffer.writeInt32BE(leaderEpoch, position + BATCH_FIELD_POSITIONS.partitionLeaderEpoch)
}

/** Sets the timestamp type and the max timestamp, and updates the checksum. Returns the resulting header. */
export function writeMaxTimestamp(
  buffer: Buffer,
  header: BatchHeader,
  { type, timestampMs }: { readonly type: TimestampType; readonly timestampMs: Int64 },
): BatchHeader {
  if (header.timestampType === type && header.maxTimestampMs === timestampMs) return header
  const { position, attributes } = header
  const { logAppendTime } = BATCH_ATTRIBUTES
  buffer.writeInt16BE(
    type === 'LogAppendTime' ? attributes | logAppendTime : attributes & ~logAppendTime,
    position + BATCH_FIELD_POSITIONS.attributes,
  )
  writeInt64(buffer, position + BATCH_FIELD_POSITIONS.maxTimestamp, timestampMs)
  writeCrc(buffer, position, header.sizeBytes)
  return readBatchHeader(buffer, position)
}

/** Calculates and sets the checksum of a batch. */
export function writeCrc(buffer: Buffer, position: number, sizeBytes: number): void {
  buffer.writeUInt32BE(
    crc32c(buffer, position + CRC_START_POSITION, position + sizeBytes),
    position + BATCH_FIELD_POSITIONS.crc,
  )
}

/** Returns true if the checksum is correct. Returns false if `buffer` does not contain the whole batch. */
export function isCrcValid(
  buffer: Buffer,
  header: Pick<BatchHeader, 'position' | 'sizeBytes' | 'crc'>,
): boolean {
  const end = header.position + header.sizeBytes
  return end <= buffer.length && crc32c(buffer, header.position + CRC_START_POSITION, end) === header.crc
}

/**
 * Returns the headers of the batches in `buffer`. In `tolerant` mode, an incomplete last batch is ignored, because a
 * fetch response may end with one. In `strict` mode, which is for produce requests, an incomplete batch is an error.
 * @throws KafkaError CORRUPT_MESSAGE, UNSUPPORTED_FOR_MESSAGE_FORMAT.
 */
export function splitBatches(buffer: Buffer, mode: 'strict' | 'tolerant'): BatchHeader[] {
  const headers: BatchHeader[] = []
  let position = 0
  while (position < buffer.length) {
    if (!isBatchComplete(buffer, position)) {
      if (mode === 'tolerant') break
      throw corruptBatchError('the last batch is incomplete')
    }
    const header = readBatchHeader(buffer, position)
    headers.push(header)
    position += header.sizeBytes
  }
  return headers
}

/** Returns true if `buffer` contains the whole batch at `position`, according to its length field. */
export function isBatchComplete(buffer: Buffer, position: number): boolean {
  const remainingBytes = buffer.length - position
  if (remainingBytes <= BATCH_FIELD_POSITIONS.magic) return false
  const batchLength = buffer.readInt32BE(position + BATCH_FIELD_POSITIONS.batchLength)
  // Returns true for an invalid length. The caller then reads the header and reports the error.
  return batchLength < 0 || batchLength + BATCH_LOG_OVERHEAD_BYTES <= remainingBytes
}

function checkMagic(magic: number): void {
  if (magic === MAGIC_V2) return
  if (magic === 0 || magic === 1) {
    throw new KafkaError(
      'UNSUPPORTED_FOR_MESSAGE_FORMAT',
      `${REJECTION_PHRASES.oldFormat}${magic} is not supported, only v2`,
    )
  }
  throw corruptBatchError(`the magic byte is ${magic}`)
}

/** Creates the CORRUPT_MESSAGE error for a malformed batch. */
export function corruptBatchError(problem: string): KafkaError {
  return new KafkaError('CORRUPT_MESSAGE', `Corrupt record batch: ${problem}`)
}
