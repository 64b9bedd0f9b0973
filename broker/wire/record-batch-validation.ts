import { subtractInt64 } from '../base/int64.ts'
import { KafkaError } from './kafka-error.ts'
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  isCrcValid,
  MIN_RECORD_BYTES,
  NO_PRODUCER_ID,
  NO_TIMESTAMP,
  splitBatches,
  type TimestampType,
} from './record-batch.ts'

/** Limits for produced batches. */
export interface ProduceLimits {
  readonly maxMessageBytes: number
  readonly nowMs: number
  readonly timestampType: TimestampType
  readonly timestampBeforeMaxMs: number
  readonly timestampAfterMaxMs: number
}

/**
 * Validates the data that a client has produced to one partition. The data must be exactly one batch. Returns the
 * header of that batch. Individual records are not checked here: `broker/log` validates them if the topic requires it.
 *
 * @throws KafkaError CORRUPT_MESSAGE, UNSUPPORTED_FOR_MESSAGE_FORMAT, INVALID_RECORD, INVALID_TIMESTAMP,
 * MESSAGE_TOO_LARGE.
 */
export function validateProducedBatch(records: Buffer, limits: ProduceLimits): BatchHeader {
  const headers = splitBatches(records, 'strict')
  const header = headers[0]
  if (header === undefined) throw invalidBatchError('the request contains no record batch for the partition')
  if (headers.length > 1)
    throw invalidBatchError('the request contains more than one record batch for the partition')
  if (header.sizeBytes > limits.maxMessageBytes) {
    throw new KafkaError(
      'MESSAGE_TOO_LARGE',
      `The batch of ${header.sizeBytes} bytes is larger than max.message.bytes = ${limits.maxMessageBytes}`,
    )
  }
  if (!isCrcValid(records, header)) throw corruptBatchError('the checksum does not match')
  checkCounts(header)
  checkOffsetAndProducer(header)
  checkTimestamps(header, limits)
  return header
}

function checkCounts(header: BatchHeader): void {
  if (header.recordCount <= 0) throw invalidBatchError(`the batch declares ${header.recordCount} records`)
  if (header.lastOffsetDelta !== header.recordCount - 1) {
    throw corruptBatchError(
      `the last offset delta ${header.lastOffsetDelta} does not match ${header.recordCount} records`,
    )
  }
  const recordBytes = header.sizeBytes - BATCH_HEADER_BYTES
  if (header.compression === 'none' && header.recordCount * MIN_RECORD_BYTES > recordBytes) {
    throw corruptBatchError(`${recordBytes} bytes are too few for ${header.recordCount} records`)
  }
}

function checkOffsetAndProducer(header: BatchHeader): void {
  if (header.baseOffset !== 0) throw invalidBatchError(`the base offset is ${header.baseOffset}, expected 0`)
  if (header.isControl) throw invalidBatchError('clients must not write control batches')
  if (header.producerId === NO_PRODUCER_ID) {
    if (header.isTransactional) throw invalidBatchError('a transactional batch needs a producer id')
    return
  }
  if (header.producerId < 0) throw invalidBatchError(`the producer id is ${header.producerId}`)
  if (header.producerEpoch < 0) throw invalidBatchError(`the producer epoch is ${header.producerEpoch}`)
  if (header.baseSequence < 0) throw invalidBatchError(`the base sequence is ${header.baseSequence}`)
}

function checkTimestamps(header: BatchHeader, limits: ProduceLimits): void {
  if (header.timestampType === 'LogAppendTime') {
    throw new KafkaError('INVALID_TIMESTAMP', 'Producers must not set the timestamp type LogAppendTime')
  }
  if (limits.timestampType === 'LogAppendTime') return
  const { baseTimestampMs, maxTimestampMs } = header
  const isTooOld =
    baseTimestampMs !== NO_TIMESTAMP &&
    subtractInt64(limits.nowMs, baseTimestampMs) > limits.timestampBeforeMaxMs
  const isTooNew =
    maxTimestampMs !== NO_TIMESTAMP &&
    subtractInt64(maxTimestampMs, limits.nowMs) > limits.timestampAfterMaxMs
  if (isTooOld || isTooNew) {
    throw new KafkaError(
      'INVALID_TIMESTAMP',
      `Timestamp ${isTooOld ? baseTimestampMs : maxTimestampMs} is out of range. Allowed: ` +
        `${limits.timestampBeforeMaxMs} ms before to ${limits.timestampAfterMaxMs} ms after ${limits.nowMs}`,
    )
  }
  if (maxTimestampMs < NO_TIMESTAMP || baseTimestampMs < NO_TIMESTAMP) {
    throw new KafkaError('INVALID_TIMESTAMP', 'The batch has a negative timestamp')
  }
}

function invalidBatchError(problem: string): KafkaError {
  return new KafkaError('INVALID_RECORD', `Invalid record batch: ${problem}`)
}

function corruptBatchError(problem: string): KafkaError {
  return new KafkaError('CORRUPT_MESSAGE', `Corrupt record batch: ${problem}`)
}
