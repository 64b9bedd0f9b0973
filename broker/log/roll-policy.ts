import { type Int64, maxInt64, subtractInt64 } from '../base/int64.ts'
import type { LogConfig } from '../base/log-config.ts'
import type { BatchHeader } from '../wire/record-batch.ts'
import type { Segment } from './segment.ts'

/** The state of the active segment and the next append. */
export interface RollInput {
  readonly activeSegment: Segment
  /** Size of the next append in bytes, and its headers. */
  readonly sizeBytes: number
  readonly headers: readonly BatchHeader[]
  readonly config: LogConfig
  readonly nowMs: number
  /** Name of the partition folder. The jitter depends on it. */
  readonly logName: string
}

/**
 * Returns true if the active segment must be rolled before an append, because of its size, its index or its age. The
 * age is the difference between the timestamps of the first batch and the appended batch. If a batch has no timestamp,
 * the broker's clock is used. Source: segment.bytes, segment.index.bytes, segment.ms, segment.jitter.ms,
 * max.compaction.lag.ms.
 */
export function mustRoll(input: RollInput): boolean {
  const { activeSegment: active, config, headers } = input
  const last = headers.at(-1)
  if (last !== undefined && !active.canIndex(last.lastOffset)) return true
  if (active.sizeBytes === 0) return false
  if (active.sizeBytes + input.sizeBytes > config.segmentBytes) return true
  if (active.isIndexFull(config.segmentIndexBytes)) return true
  let latestMs: Int64 = -1
  for (const header of headers) latestMs = maxInt64(latestMs, header.maxTimestampMs)
  const firstMs = active.firstTimestampMs() ?? -1
  const ageMs =
    latestMs >= 0 && firstMs >= 0 ? subtractInt64(latestMs, firstMs) : input.nowMs - active.createdMs
  return ageMs > maxAgeMs(config) - jitterMs(input)
}

/** max.compaction.lag.ms also limits the age in a compacted topic, because the active segment is never compacted. */
function maxAgeMs({ segmentMs, maxCompactionLagMs, cleanupPolicy }: LogConfig): number {
  return cleanupPolicy.isCompact ? Math.min(segmentMs, maxCompactionLagMs) : segmentMs
}

/**
 * Returns the jitter that keeps partitions from rolling at the same time. It is a hash of the log name and base offset.
 */
function jitterMs({ config, activeSegment: active, logName }: RollInput): number {
  const limit = Math.min(config.segmentJitterMs, maxAgeMs(config))
  if (limit <= 0) return 0
  let hash = active.baseOffset % 0x7fff_ffff
  for (let index = 0; index < logName.length; index += 1) {
    hash = (Math.imul(hash, 31) + logName.charCodeAt(index)) | 0
  }
  return (hash >>> 0) % limit
}
