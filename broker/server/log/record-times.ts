/**
 * Finds the timestamps of stored batches whose header has no max timestamp. Sarama before 1.45.1 writes such batches.
 * The leader repairs them, but logs of Loupe 0.2 and earlier contain them, and retention must not delete their records
 * early.
 */
import { type BatchHeader, forEachRecord, type Int64, KafkaError, maxInt64 } from '../../protocol/index.ts'

/** Returns the largest timestamp of a batch, or -1. Reads the records only if the header has none. */
export function readMaxTimestamp(bytes: Buffer, header: BatchHeader): Int64 {
  if (header.maxTimestampMs >= 0) return header.maxTimestampMs
  let maxTimestampMs = maxInt64(-1, header.baseTimestampMs)
  try {
    forEachRecord(bytes, header, (view) => {
      maxTimestampMs = maxInt64(maxTimestampMs, view.timestampMs)
    })
  } catch (error) {
    // No consumer can read the remaining records either, and they must not stop retention for good.
    if (!(error instanceof KafkaError)) throw error
  }
  return maxTimestampMs
}
