import { type Int64, subtractInt64 } from '../../protocol/index.ts'
import type { LogConfig } from '../config/log-config.ts'

/** The properties of a segment that retention depends on. */
export interface RetentionSegment {
  readonly sizeBytes: number
  readonly nextOffset: number
  /**
   * The largest record timestamp. If the records have no timestamps, this is the time of the last append, or
   * else the time when the broker opened the segment.
   */
  readonly latestTimestampMs: Int64
}

/** The log state that retention depends on. */
export interface RetentionInput {
  /** Oldest segment first. The last segment is active. */
  readonly segments: readonly RetentionSegment[]
  readonly config: LogConfig
  readonly nowMs: number
  readonly highWatermark: number
  readonly logStartOffset: number
}

/**
 * Returns the number of segments that can be deleted, starting with the oldest segment. A segment can be deleted if it
 * is too old, if the log is too large, or if it is below the log start offset. Segments with records at or above the
 * high watermark are kept. For topics with only the `compact` policy, age and size are ignored. Only whole segments are
 * deleted, so a log can exceed the limits by up to one segment. Source: retention.ms, retention.bytes.
 */
export function countExpiredSegments(input: RetentionInput): number {
  const { segments, config } = input
  const countBelowHighWatermark = countWhile(segments, (segment) => segment.nextOffset <= input.highWatermark)
  let deletableCount = countWhile(segments, (segment) => segment.nextOffset <= input.logStartOffset)
  // The active segment is kept, because it defines the log end offset.
  if (deletableCount === segments.length) deletableCount -= 1
  if (config.cleanupPolicy.isDelete) {
    if (config.retentionMs >= 0) {
      const expiredCount = countWhile(
        segments,
        (segment) => subtractInt64(input.nowMs, segment.latestTimestampMs) > config.retentionMs,
      )
      deletableCount = Math.max(deletableCount, expiredCount)
    }
    if (config.retentionBytes >= 0)
      deletableCount = Math.max(deletableCount, countSegmentsOverSizeLimit(segments, config.retentionBytes))
  }
  // An empty active segment is kept for the next record.
  if (deletableCount === segments.length && segments.at(-1)?.sizeBytes === 0) deletableCount -= 1
  return Math.max(0, Math.min(deletableCount, countBelowHighWatermark))
}

function countSegmentsOverSizeLimit(segments: readonly RetentionSegment[], retentionBytes: number): number {
  let excessBytes = -retentionBytes
  for (const segment of segments) excessBytes += segment.sizeBytes
  let count = 0
  for (const segment of segments) {
    if (excessBytes < segment.sizeBytes) break
    excessBytes -= segment.sizeBytes
    count += 1
  }
  return count
}

function countWhile<T>(items: readonly T[], condition: (item: T) => boolean): number {
  const index = items.findIndex((item) => !condition(item))
  return index < 0 ? items.length : index
}
