import { type BatchHeader, type Int64, maxInt64 } from '../../protocol/index.ts'
import type { AppendResult } from './log-types.ts'
import type { ProducedBatch } from './producers/producer-state.ts'

/** Returns the result of appending the batches that `headers` describes. The offsets are -1 when `headers` is empty. */
export function createAppendResult(
  headers: readonly BatchHeader[],
  log: { readonly logAppendTimeMs: number; readonly logStartOffset: number },
  temporaryBytes = 0,
): AppendResult {
  let maxTimestampMs: Int64 = -1
  let sizeBytes = 0
  for (const header of headers) {
    maxTimestampMs = maxInt64(maxTimestampMs, header.maxTimestampMs)
    sizeBytes += header.sizeBytes
  }
  return {
    firstOffset: headers[0]?.baseOffset ?? -1,
    lastOffset: headers.at(-1)?.lastOffset ?? -1,
    logAppendTimeMs: log.logAppendTimeMs,
    logStartOffset: log.logStartOffset,
    isDuplicate: false,
    maxTimestampMs,
    sizeBytes,
    temporaryBytes,
  }
}

/**
 * Returns the result for a duplicate batch, with the offsets at which the batch was originally appended. As in Kafka,
 * its max timestamp stands for the log append time, also in a topic with CreateTime.
 */
export function createDuplicateResult(batch: ProducedBatch, logStartOffset: number): AppendResult {
  return {
    firstOffset: batch.firstOffset,
    lastOffset: batch.lastOffset,
    logAppendTimeMs: batch.timestampMs,
    logStartOffset,
    isDuplicate: true,
    maxTimestampMs: batch.timestampMs,
    sizeBytes: 0,
    temporaryBytes: 0,
  }
}
