/**
 * The checks of a produced batch that need only its header, with Kafka's errors and in Kafka's order. Source:
 * ProduceRequest.validateRecords, UnifiedLog and LogValidator. `broker/server/log/record-checks.ts` checks the records.
 */
import { REJECTION_PHRASES } from '../model/index.ts'
import { compressionIdByName } from './compression/codec.ts'
import { KafkaError } from './kafka-error.ts'
import {
  BATCH_ATTRIBUTES,
  BATCH_FIELD_POSITIONS,
  BATCH_HEADER_BYTES,
  BATCH_LOG_OVERHEAD_BYTES,
  type BatchHeader,
  corruptBatchError,
  isCrcValid,
  MAGIC_V2,
  readBatchHeader,
} from './record-batch.ts'

/** The length of the shortest message of format v0. */
const MIN_BATCH_LENGTH = 14

/** The first version of Produce that allows zstd (KIP-110). */
const FIRST_VERSION_WITH_ZSTD = 7

/**
 * Returns the one batch that a Produce request must have for a partition. As in Kafka, bytes after it are dropped if
 * they are no complete batch.
 * @throws KafkaError INVALID_RECORD, CORRUPT_MESSAGE, UNSUPPORTED_COMPRESSION_TYPE.
 */
export function extractProducedBatch(records: Buffer | null, version: number): Buffer {
  const sizeBytes = records === null ? null : measureBatch(records, 0)
  if (records === null || sizeBytes === null)
    throw invalidBatchError('the request contains no complete record batch for the partition')
  const magic = records.readInt8(BATCH_FIELD_POSITIONS.magic)
  if (magic !== MAGIC_V2)
    throw invalidBatchError(`${REJECTION_PHRASES.oldFormat}${magic} is not supported, only v2`)
  const compressionId =
    records.readInt16BE(BATCH_FIELD_POSITIONS.attributes) & BATCH_ATTRIBUTES.compressionMask
  if (version < FIRST_VERSION_WITH_ZSTD && compressionId === compressionIdByName('zstd'))
    throw new KafkaError('UNSUPPORTED_COMPRESSION_TYPE', `Produce v${version} does not allow zstd`)
  if (sizeBytes === records.length) return records
  if (measureBatch(records, sizeBytes) !== null)
    throw invalidBatchError('the request contains more than one record batch for the partition')
  return records.subarray(0, sizeBytes)
}

/**
 * Validates the header of a batch that `extractProducedBatch` has returned, and returns the header.
 * @throws KafkaError CORRUPT_MESSAGE, INVALID_RECORD, MESSAGE_TOO_LARGE.
 */
export function validateProducedBatch(batch: Buffer, maxMessageBytes: number): BatchHeader {
  // `readBatchHeader` calls this corrupt even with a valid checksum, and clients would repeat the batch.
  if (batch.length >= BATCH_HEADER_BYTES && batch.readInt32BE(BATCH_FIELD_POSITIONS.lastOffsetDelta) < 0) {
    const crc = batch.readUInt32BE(BATCH_FIELD_POSITIONS.crc)
    if (isCrcValid(batch, { position: 0, sizeBytes: batch.length, crc }))
      throw invalidBatchError('the last offset delta is negative')
  }
  const header = readBatchHeader(batch, 0)
  if (header.sizeBytes !== batch.length) throw invalidBatchError('the bytes are not exactly one batch')
  if (header.baseOffset !== 0) throw invalidBatchError(`the base offset is ${header.baseOffset}, expected 0`)
  if (header.sizeBytes > maxMessageBytes) {
    throw new KafkaError(
      'MESSAGE_TOO_LARGE',
      `The batch of ${header.sizeBytes} bytes is larger than max.message.bytes = ${maxMessageBytes}`,
    )
  }
  if (!isCrcValid(batch, header)) throw corruptBatchError('the checksum does not match')
  const { recordCount, lastOffsetDelta, producerId, baseSequence } = header
  if (recordCount <= 0) throw invalidBatchError(`the batch declares ${recordCount} records`)
  if (lastOffsetDelta !== recordCount - 1)
    throw invalidBatchError(`the last offset delta ${lastOffsetDelta} does not match ${recordCount} records`)
  if (header.isControl) throw invalidBatchError('clients must not write control batches')
  if (producerId >= 0 && baseSequence < 0) throw invalidBatchError(`the base sequence is ${baseSequence}`)
  // Kafka stores such a batch. Loupe refuses it, because no marker could ever end its transaction.
  if (producerId < 0 && header.isTransactional)
    throw invalidBatchError('a transactional batch needs a producer id')
  return header
}

/** Returns the size of the batch at `position`, or null if the batch is incomplete. */
function measureBatch(records: Buffer, position: number): number | null {
  const remainingBytes = records.length - position
  if (remainingBytes < BATCH_LOG_OVERHEAD_BYTES) return null
  const length = records.readInt32BE(position + BATCH_FIELD_POSITIONS.batchLength)
  if (length < MIN_BATCH_LENGTH) throw corruptBatchError(`the batch length is ${length}`)
  if (remainingBytes <= BATCH_FIELD_POSITIONS.magic) return null
  const magic = records.readInt8(position + BATCH_FIELD_POSITIONS.magic)
  if (magic < 0 || magic > MAGIC_V2) throw corruptBatchError(`the magic byte is ${magic}`)
  const sizeBytes = length + BATCH_LOG_OVERHEAD_BYTES
  return sizeBytes <= remainingBytes ? sizeBytes : null
}

function invalidBatchError(problem: string): KafkaError {
  return new KafkaError('INVALID_RECORD', `Invalid record batch: ${problem}`)
}
