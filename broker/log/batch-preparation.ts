import { assert } from '../base/assert.ts'
import type { LogConfig } from '../base/log-config.ts'
import type { CompressionName } from '../wire/compression/codec.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import {
  type BatchHeader,
  isCrcValid,
  readBatchHeader,
  splitBatches,
  writeBaseOffset,
  writeLogAppendTime,
  writePartitionLeaderEpoch,
} from '../wire/record-batch.ts'
import { forEachRecord, recompressBatch } from '../wire/record-batch-records.ts'
import { validateProducedBatch } from '../wire/record-batch-validation.ts'
import { type AppendOrigin, type AppendResult, topicCompressionType } from './log-types.ts'

/**
 * Validates and converts produced batches before the log assigns their offsets. Usually, only the batch header is read.
 * The records are read if the topic is compacted (keys are required), if the batch must be recompressed, or if
 * validation is strict.
 */

/** Maximum number of record errors in one response. */
export const MAX_RECORD_ERRORS = 100

/** A rejected record, with its index in the batch. */
export interface RecordError {
  readonly batchIndex: number
  readonly message: string
}

/** An INVALID_RECORD error that lists the rejected records, for Produce responses of version 8 and later. */
export class InvalidRecordsError extends KafkaError {
  readonly recordErrors: readonly RecordError[]

  constructor(message: string, recordErrors: readonly RecordError[]) {
    super('INVALID_RECORD', message)
    this.name = 'InvalidRecordsError'
    this.recordErrors = recordErrors
  }
}

/** Options for validating and converting produced batches. */
export interface PreparationOptions {
  readonly config: LogConfig
  readonly nowMs: number
  /** If true, validates every record of every batch, as Kafka does. */
  readonly isStrict: boolean
}

/**
 * Validates the batches that the leader is about to append, and returns their headers. @throws KafkaError; see
 * `validateProducedBatch`.
 */
export function validateForAppend(
  records: Buffer,
  origin: AppendOrigin,
  options: PreparationOptions,
): BatchHeader[] {
  if (origin === 'coordinator') {
    const headers = splitBatches(records, 'strict')
    assert(headers.length > 0, 'a coordinator must append at least one batch')
    return headers
  }
  const { config, nowMs } = options
  const header = validateProducedBatch(records, {
    maxMessageBytes: config.maxMessageBytes,
    nowMs,
    timestampType: config.messageTimestampType,
    timestampBeforeMaxMs: config.messageTimestampBeforeMaxMs,
    timestampAfterMaxMs: config.messageTimestampAfterMaxMs,
  })
  return [header]
}

/** Encoded batches with their headers. */
export interface PreparedBatches {
  readonly bytes: Buffer
  readonly headers: readonly BatchHeader[]
}

/**
 * Validates the records if the topic requires it. Converts the batches to the topic's compression type and timestamp
 * type.
 * @throws InvalidRecordsError; KafkaError CORRUPT_MESSAGE, MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE.
 */
export function convertForAppend(
  bytes: Buffer,
  headers: readonly BatchHeader[],
  options: PreparationOptions,
): PreparedBatches & Pick<AppendResult, 'temporaryBytes'> {
  const { config } = options
  let temporaryBytes = 0
  for (const header of headers) {
    if (header.isControl) continue
    if (config.cleanupPolicy.isCompact || options.isStrict)
      temporaryBytes += checkRecords(bytes, header, options)
  }
  const topicCompression = topicCompressionType(config)
  const needsRecompression =
    topicCompression !== null && headers.some((header) => mustRecompress(header, topicCompression))
  const convertedBatches = needsRecompression
    ? recompressAll(bytes, headers, config, topicCompression)
    : { bytes, headers }
  if (convertedBatches.bytes.length > config.segmentBytes) {
    throw new KafkaError(
      'RECORD_LIST_TOO_LARGE',
      `${convertedBatches.bytes.length} bytes do not fit into a segment of ${config.segmentBytes} bytes`,
    )
  }
  if (needsRecompression) temporaryBytes += convertedBatches.bytes.length
  const finalBatches =
    config.messageTimestampType === 'CreateTime'
      ? convertedBatches
      : setAppendTimes(convertedBatches, options.nowMs)
  return { bytes: finalBatches.bytes, headers: finalBatches.headers, temporaryBytes }
}

/** Writes consecutive offsets and the leader epoch into the batches. Changes the buffer in place. */
export function assignBatchOffsets(
  bytes: Buffer,
  headers: readonly BatchHeader[],
  start: { readonly baseOffset: number; readonly leaderEpoch: number },
): BatchHeader[] {
  let nextOffset = start.baseOffset
  return headers.map((header) => {
    const baseOffset = nextOffset
    nextOffset += header.lastOffsetDelta + 1
    writeBaseOffset(bytes, header.position, baseOffset)
    writePartitionLeaderEpoch(bytes, header.position, start.leaderEpoch)
    return { ...header, baseOffset, lastOffset: nextOffset - 1, partitionLeaderEpoch: start.leaderEpoch }
  })
}

/**
 * Returns the headers of the complete batches that a follower received from the leader. `logEndOffset` refers to the
 * follower's log.
 * @throws KafkaError CORRUPT_MESSAGE; OFFSET_OUT_OF_RANGE when the batches begin before `logEndOffset`.
 */
export function checkFetchedBatches(records: Buffer, logEndOffset: number): BatchHeader[] {
  const headers = splitBatches(records, 'tolerant')
  let nextOffset = logEndOffset
  for (const header of headers) {
    if (!isCrcValid(records, header))
      throw new KafkaError('CORRUPT_MESSAGE', 'The leader sent a corrupt batch')
    if (header.baseOffset < nextOffset) {
      throw new KafkaError(
        'OFFSET_OUT_OF_RANGE',
        `The leader sent offset ${header.baseOffset}, but the follower expected ${nextOffset} or later`,
      )
    }
    nextOffset = header.lastOffset + 1
  }
  return headers
}

/** Validates each record of the batch. Returns the decompressed size in bytes, or 0 for an uncompressed batch. */
function checkRecords(bytes: Buffer, header: BatchHeader, options: PreparationOptions): number {
  const errors: RecordError[] = []
  const requiresKeys = options.config.cleanupPolicy.isCompact
  let index = 0
  let decompressedBytes = 0
  forEachRecord(bytes, header, (view) => {
    if (header.compression !== 'none') decompressedBytes = view.bytes.length
    const reject = (message: string) => {
      if (errors.length < MAX_RECORD_ERRORS) errors.push({ batchIndex: index, message })
    }
    if (requiresKeys && view.keyStart < 0) reject('A record of a compacted topic needs a key')
    if (options.isStrict && view.offset - header.baseOffset !== index)
      reject('The offset delta of the record is not equal to its index')
    index += 1
  })
  const firstError = errors[0]
  if (firstError === undefined) return decompressedBytes
  throw new InvalidRecordsError(`One or more records were rejected: ${firstError.message}`, errors)
}

function mustRecompress(header: BatchHeader, topicCompression: CompressionName): boolean {
  return !header.isControl && header.compression !== topicCompression
}

function recompressAll(
  bytes: Buffer,
  headers: readonly BatchHeader[],
  config: LogConfig,
  topicCompression: CompressionName,
): PreparedBatches {
  const compressionOptions = {
    compression: topicCompression,
    ...compressionLevelOf(config, topicCompression),
  }
  const batches = headers.map((header) =>
    mustRecompress(header, topicCompression)
      ? recompressBatch(bytes, header, compressionOptions)
      : bytes.subarray(header.position, header.position + header.sizeBytes),
  )
  for (const batch of batches) {
    if (batch.length > config.maxMessageBytes) {
      throw new KafkaError(
        'MESSAGE_TOO_LARGE',
        `With compression ${config.compressionType} the batch has ${batch.length} bytes, more than max.message.bytes`,
      )
    }
  }
  const records = Buffer.concat(batches)
  return { bytes: records, headers: splitBatches(records, 'strict') }
}

function compressionLevelOf(config: LogConfig, topicCompression: CompressionName): { level?: number } {
  if (topicCompression === 'gzip') return { level: config.compressionGzipLevel }
  if (topicCompression === 'zstd') return { level: config.compressionZstdLevel }
  return {}
}

function setAppendTimes(batches: PreparedBatches, nowMs: number): PreparedBatches {
  const headers = batches.headers.map((header) => {
    if (header.isControl) return header
    writeLogAppendTime(batches.bytes, header, nowMs)
    return readBatchHeader(batches.bytes, header.position)
  })
  return { bytes: batches.bytes, headers }
}
