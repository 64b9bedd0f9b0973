/** Checks every record of a produced batch, also of a compressed one. Source: Kafka's LogValidator. */

import { REJECTION_PHRASES } from '../../model/index.ts'
import {
  type BatchHeader,
  BatchRecordReader,
  type Int64,
  KafkaError,
  NO_TIMESTAMP,
  RecordCursor,
  subtractInt64,
} from '../../protocol/index.ts'
import type { LogConfig } from '../config/log-config.ts'

/** Maximum number of record errors in one response. Kafka lists all; the client fails the other records too. */
export const MAX_RECORD_ERRORS = 10_000

/** A rejected record, with its index in the batch. */
export interface RecordError {
  readonly batchIndex: number
  readonly message: string
}

/** An error that lists the rejected records, for Produce responses of version 8 and later. */
export class InvalidRecordsError extends KafkaError {
  readonly recordErrors: readonly RecordError[]

  constructor(
    message: string,
    recordErrors: readonly RecordError[],
    errorName: 'INVALID_RECORD' | 'INVALID_TIMESTAMP' = 'INVALID_RECORD',
  ) {
    super(errorName, message)
    this.name = 'InvalidRecordsError'
    this.recordErrors = recordErrors
  }
}

/** The topic and the time of an append. */
export interface AppendConditions {
  readonly config: LogConfig
  readonly nowMs: number
}

/** What the records of a valid batch contain, whatever its header declares. */
export interface CheckedRecords {
  /** The largest timestamp that the producer gave a record, and at least -1. */
  readonly maxTimestampMs: Int64
  /** True if the offset delta of each record is its index. */
  readonly hasConsecutiveOffsets: boolean
  /** 0 for an uncompressed batch. */
  readonly decompressedBytes: number
}

/** @throws InvalidRecordsError; KafkaError INVALID_RECORD if the records cannot be read. */
export function checkRecords(
  batch: Buffer,
  header: BatchHeader,
  conditions: AppendConditions,
): CheckedRecords {
  try {
    return readRecords(batch, header, conditions)
  } catch (error) {
    if (!(error instanceof KafkaError) || error.errorName !== 'CORRUPT_MESSAGE') throw error
    // The checksum matches, so the producer wrote these bytes. It would repeat them after CORRUPT_MESSAGE.
    throw new KafkaError('INVALID_RECORD', error.message, { cause: error })
  }
}

function readRecords(batch: Buffer, header: BatchHeader, conditions: AppendConditions): CheckedRecords {
  const { config } = conditions
  const hasAppendTime = header.timestampType === 'LogAppendTime'
  const reader = new BatchRecordReader(
    batch,
    hasAppendTime ? { ...header, timestampType: 'CreateTime' } : header,
    { isTemporary: true },
  )
  const { view } = reader
  const isCompressed = header.compression !== 'none'
  const mayHaveLargeRecord = isCompressed && view.bytes.length > config.maxDecompressedMessageBytes
  const errors: RecordError[] = []
  let hasTimestampError = false
  let hasConsecutiveOffsets = true
  let maxTimestampMs: Int64 = NO_TIMESTAMP
  for (let index = 0, start = 0; reader.next(); index += 1, start = view.end) {
    if (mayHaveLargeRecord)
      checkRecordSize(new RecordCursor(view.bytes, start, view.end).readVarint(), config)
    if (view.headerCount > 0) view.checkHeaders()
    if (view.offset !== index) hasConsecutiveOffsets = false
    if (view.timestampMs > maxTimestampMs) maxTimestampMs = view.timestampMs
    const lacksKey = config.cleanupPolicy.isCompact && view.keyStart < 0
    const message = lacksKey
      ? `A record of a compacted topic ${REJECTION_PHRASES.noKey}`
      : findTimestampProblem(
          hasAppendTime ? header.maxTimestampMs : view.timestampMs,
          hasAppendTime,
          conditions,
        )
    if (message === null) continue
    hasTimestampError ||= !lacksKey
    if (errors.length < MAX_RECORD_ERRORS) errors.push({ batchIndex: index, message })
  }
  if (errors[0] !== undefined) {
    const errorName = hasTimestampError ? 'INVALID_TIMESTAMP' : 'INVALID_RECORD'
    throw new InvalidRecordsError(
      `One or more records were rejected: ${errors[0].message}`,
      errors,
      errorName,
    )
  }
  return { maxTimestampMs, hasConsecutiveOffsets, decompressedBytes: isCompressed ? view.bytes.length : 0 }
}

function checkRecordSize(sizeBytes: number, { maxDecompressedMessageBytes: limit }: LogConfig): void {
  if (sizeBytes <= limit) return
  throw new KafkaError(
    'INVALID_RECORD',
    `A record has ${sizeBytes} bytes after decompression, more than max.decompressed.message.bytes = ${limit}`,
  )
}

function findTimestampProblem(
  timestampMs: Int64,
  hasAppendTime: boolean,
  { config, nowMs }: AppendConditions,
): string | null {
  if (config.messageTimestampType !== 'CreateTime' || timestampMs === NO_TIMESTAMP)
    return hasAppendTime ? 'Producers must not set the timestamp type LogAppendTime' : null
  const { messageTimestampBeforeMaxMs: beforeMaxMs, messageTimestampAfterMaxMs: afterMaxMs } = config
  const ageMs = subtractInt64(nowMs, timestampMs)
  if (ageMs > beforeMaxMs)
    return `Timestamp ${timestampMs} is out of range: more than message.timestamp.before.max.ms = ${beforeMaxMs} before ${nowMs}`
  if (-ageMs > afterMaxMs)
    return `Timestamp ${timestampMs} is out of range: more than message.timestamp.after.max.ms = ${afterMaxMs} after ${nowMs}`
  return null
}
