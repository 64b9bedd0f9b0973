import { type BatchHeader, type Int64, maxInt64, subtractInt64 } from '../../../protocol/index.ts'
import type { LogConfig } from '../../config/log-config.ts'
import { agingStartMs, type RestoredRecords } from '../restored-records.ts'
import type { Segment } from './segment.ts'

/** The state of the active segment and the next append. */
export interface RollInput {
  readonly activeSegment: Segment
  /** Size of the next append in bytes. */
  readonly sizeBytes: number
  readonly headers: readonly BatchHeader[]
  readonly config: LogConfig
  readonly restored: RestoredRecords | undefined
  readonly nowMs: number
  /** Name of the partition directory. Used to compute the roll jitter. */
  readonly logName: string
}

/**
 * Returns true if the active segment must be rolled before an append. A segment is rolled if it would become too large,
 * if it is too old, or if its index is full. The age is the difference between the timestamp of the segment's first
 * batch and the largest timestamp of the new batches. If either timestamp is missing, the age is the time since the
 * segment was created. Source: segment.bytes, segment.index.bytes, segment.ms, segment.jitter.ms,
 * max.compaction.lag.ms.
 */
export function mustRoll(input: RollInput): boolean {
  const { activeSegment, config, headers } = input
  const lastHeader = headers.at(-1)
  if (lastHeader !== undefined && !activeSegment.canIndex(lastHeader.lastOffset)) return true
  if (activeSegment.sizeBytes === 0) return false
  if (activeSegment.sizeBytes + input.sizeBytes > config.segmentBytes) return true
  if (activeSegment.isIndexFull(config.segmentIndexBytes)) return true
  let largestTimestampMs: Int64 = -1
  for (const header of headers) largestTimestampMs = maxInt64(largestTimestampMs, header.maxTimestampMs)
  const firstTimestampMs = agingStartMs(
    input.restored,
    activeSegment.baseOffset,
    activeSegment.firstTimestampMs() ?? -1,
  )
  const ageMs =
    largestTimestampMs >= 0 && firstTimestampMs >= 0
      ? subtractInt64(largestTimestampMs, firstTimestampMs)
      : input.nowMs - activeSegment.createdMs
  return ageMs > maxSegmentAgeMs(config) - computeJitterMs(input)
}

/**
 * In a compacted topic, `max.compaction.lag.ms` also limits the age of the active segment, because that segment is
 * never compacted.
 */
function maxSegmentAgeMs({ segmentMs, maxCompactionLagMs, cleanupPolicy }: LogConfig): number {
  return cleanupPolicy.isCompact ? Math.min(segmentMs, maxCompactionLagMs) : segmentMs
}

/**
 * Returns the jitter that keeps partitions from rolling at the same time. It is a hash of the log name and base offset.
 */
function computeJitterMs({ config, activeSegment, logName }: RollInput): number {
  const maxJitterMs = Math.min(config.segmentJitterMs, maxSegmentAgeMs(config))
  if (maxJitterMs <= 0) return 0
  let hash = activeSegment.baseOffset % 0x7fff_ffff
  for (let index = 0; index < logName.length; index += 1) {
    hash = (Math.imul(hash, 31) + logName.charCodeAt(index)) | 0
  }
  return (hash >>> 0) % maxJitterMs
}
