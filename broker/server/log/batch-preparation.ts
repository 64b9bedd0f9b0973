import { assert } from '../../base/index.ts'
import {
  type BatchHeader,
  type CompressionName,
  decodeRecords,
  encodeBatch,
  isCrcValid,
  KafkaError,
  readBatchHeader,
  recompressBatch,
  splitBatches,
  validateProducedBatch,
  writeBaseOffset,
  writeMaxTimestamp,
  writePartitionLeaderEpoch,
} from '../../protocol/index.ts'
import type { LogConfig } from '../config/log-config.ts'
import { type AppendOrigin, type AppendResult, topicCompressionType } from './log-types.ts'
import { type AppendConditions, checkRecords } from './record-checks.ts'

/** Validates and converts batches before the log assigns their offsets. */

/** Encoded batches with their headers. */
export interface PreparedBatches extends Pick<AppendResult, 'temporaryBytes'> {
  readonly bytes: Buffer
  readonly headers: readonly BatchHeader[]
}

/**
 * Validates a client's batch and every record in it, and corrects its max timestamp. Converts all batches to the topic's
 * compression type and timestamp type. May change `records` in place.
 * @throws InvalidRecordsError; KafkaError INVALID_RECORD, CORRUPT_MESSAGE, MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE.
 */
export function prepareForAppend(
  records: Buffer,
  origin: AppendOrigin,
  conditions: AppendConditions,
): PreparedBatches {
  const { config, nowMs } = conditions
  const checked =
    origin === 'coordinator'
      ? { bytes: records, headers: splitBatches(records, 'strict'), temporaryBytes: 0 }
      : checkClientBatch(records, conditions)
  assert(checked.headers.length > 0, 'an append contains at least one batch')
  const converted = recompress(checked, config)
  const { bytes, headers, temporaryBytes } = converted
  if (bytes.length > config.segmentBytes) {
    throw new KafkaError(
      'RECORD_LIST_TOO_LARGE',
      `${bytes.length} bytes do not fit into a segment of ${config.segmentBytes} bytes`,
    )
  }
  if (config.messageTimestampType === 'CreateTime') return converted
  const appendTime = { type: 'LogAppendTime', timestampMs: nowMs } as const
  return {
    bytes,
    temporaryBytes,
    headers: headers.map((header) =>
      header.isControl ? header : writeMaxTimestamp(bytes, header, appendTime),
    ),
  }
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

function checkClientBatch(batch: Buffer, conditions: AppendConditions): PreparedBatches {
  const { config } = conditions
  const declared = validateProducedBatch(batch, config.maxMessageBytes)
  const { maxTimestampMs, hasConsecutiveOffsets, decompressedBytes } = checkRecords(
    batch,
    declared,
    conditions,
  )
  const header = writeMaxTimestamp(batch, declared, { type: 'CreateTime', timestampMs: maxTimestampMs })
  const isConverted = (topicCompressionType(config) ?? header.compression) !== header.compression
  // Kafka ignores the offset deltas of a batch that is and stays uncompressed, and renumbers those that it converts.
  if (hasConsecutiveOffsets || (!isConverted && header.compression === 'none'))
    return { bytes: batch, headers: [header], temporaryBytes: decompressedBytes }
  if (!isConverted) throw new KafkaError('INVALID_RECORD', 'The offset delta of a record is not its index')
  const records = decodeRecords(batch, header).map((record, offset) => ({ ...record, offset }))
  const bytes = encodeBatch({ ...header, records })
  return { bytes, headers: [readBatchHeader(bytes, 0)], temporaryBytes: decompressedBytes + bytes.length }
}

function mustRecompress(header: BatchHeader, topicCompression: CompressionName): boolean {
  return !header.isControl && header.compression !== topicCompression
}

function recompress(original: PreparedBatches, config: LogConfig): PreparedBatches {
  const { bytes, headers, temporaryBytes } = original
  const topicCompression = topicCompressionType(config)
  if (topicCompression === null || !headers.some((header) => mustRecompress(header, topicCompression)))
    return original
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
  return {
    bytes: records,
    headers: splitBatches(records, 'strict'),
    temporaryBytes: temporaryBytes + records.length,
  }
}

function compressionLevelOf(config: LogConfig, topicCompression: CompressionName): { level?: number } {
  if (topicCompression === 'gzip') return { level: config.compressionGzipLevel }
  if (topicCompression === 'zstd') return { level: config.compressionZstdLevel }
  return {}
}
