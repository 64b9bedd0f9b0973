import type { Int64 } from '../../../protocol/index.ts'
import type { LogConfig } from '../../config/log-config.ts'
import { agingStartMs, type RestoredRecords } from '../restored-records.ts'
import { MAX_RELATIVE_OFFSET } from '../segments/segment.ts'

/** The properties of a closed segment that compaction depends on. */
export interface PlannedSegment {
  readonly baseOffset: number
  readonly nextOffset: number
  readonly sizeBytes: number
  /** The largest record timestamp, or -1 if there is none. */
  readonly maxTimestampMs: Int64
  readonly createdMs: number
  /** Timestamp of the first batch, or null if the segment is empty. */
  firstTimestampMs(): Int64 | null
}

/** The log state that `planCompaction` needs. */
export interface PlanInput<ClosedSegment extends PlannedSegment> {
  /** All closed segments, oldest first. */
  readonly closedSegments: readonly ClosedSegment[]
  readonly config: LogConfig
  readonly restored?: RestoredRecords | undefined
  readonly nowMs: number
  /** The first offset that is not compacted yet. */
  readonly cleanedOffset: number
  readonly logStartOffset: number
  /** The last stable offset, capped at the high watermark. Later records can still be aborted or truncated. */
  readonly stableOffset: number
}

/** Describes which part of a log a compaction pass processes. */
export interface CompactionPlan<ClosedSegment extends PlannedSegment = PlannedSegment> {
  /** The first offset that is not compacted. The pass starts to collect keys at this offset. */
  readonly firstDirtyOffset: number
  /** The segments that the pass can rewrite, starting with the first segment of the log. */
  readonly segments: readonly ClosedSegment[]
  /** The fraction of the bytes in `segments` that is not compacted yet, from 0 to 1. */
  readonly dirtyRatio: number
  /** True if `max.compaction.lag.ms` requires a pass, regardless of the dirty ratio. */
  readonly isOverdue: boolean
}

/**
 * Plans the compaction of a log. Returns null when no segment can be compacted. A plan contains only whole
 * segments. It ends before the first segment that has records above the last stable offset, or records younger than
 * `min.compaction.lag.ms`. Source: Kafka's LogCleanerManager.cleanableOffsets, maxCompactionDelay.
 */
export function planCompaction<ClosedSegment extends PlannedSegment>(
  input: PlanInput<ClosedSegment>,
): CompactionPlan<ClosedSegment> | null {
  const { config, restored, nowMs } = input
  if (!config.cleanupPolicy.isCompact) return null
  const firstDirtyOffset = Math.max(input.cleanedOffset, input.logStartOffset)
  const segments: ClosedSegment[] = []
  let dirtyBytes = 0
  let totalBytes = 0
  let oldestDirtyTimestampMs: Int64 = Number.POSITIVE_INFINITY
  for (const segment of input.closedSegments) {
    if (segment.nextOffset > input.stableOffset) break
    if (segment.nextOffset > firstDirtyOffset) {
      const largestTimestampMs =
        segment.maxTimestampMs < 0
          ? segment.createdMs
          : agingStartMs(restored, segment.baseOffset, segment.maxTimestampMs)
      if (config.minCompactionLagMs > 0 && largestTimestampMs > nowMs - config.minCompactionLagMs) break
      dirtyBytes += segment.sizeBytes
      const firstTimestampMs = agingStartMs(restored, segment.baseOffset, segment.firstTimestampMs() ?? -1)
      if (firstTimestampMs >= 0 && firstTimestampMs < oldestDirtyTimestampMs)
        oldestDirtyTimestampMs = firstTimestampMs
    }
    totalBytes += segment.sizeBytes
    segments.push(segment)
  }
  if (dirtyBytes === 0) return null
  return {
    firstDirtyOffset,
    segments,
    dirtyRatio: dirtyBytes / totalBytes,
    isOverdue: oldestDirtyTimestampMs < nowMs - config.maxCompactionLagMs,
  }
}

/** Returns true if the log must be compacted now. */
export function isCompactionDue(plan: CompactionPlan, config: LogConfig): boolean {
  return plan.isOverdue || plan.dirtyRatio > config.minCleanableDirtyRatio
}

/** The size of the largest kind of index entry, a time index entry. Offset index entries are smaller. */
const MAX_INDEX_ENTRY_BYTES = 12

/**
 * Groups adjacent segments that together fit into one segment. Compaction merges the segments of a group.
 * Source: Kafka's Cleaner.groupSegmentsBySize.
 */
export function groupSegments<ClosedSegment extends PlannedSegment>(
  segments: readonly ClosedSegment[],
  config: LogConfig,
): ClosedSegment[][] {
  const maxIndexEntries = Math.max(1, Math.floor(config.segmentIndexBytes / MAX_INDEX_ENTRY_BYTES))
  const groups: ClosedSegment[][] = []
  let group: ClosedSegment[] = []
  let sizeBytes = 0
  let indexEntryCount = 0
  for (const segment of segments) {
    const segmentIndexEntryCount = Math.ceil(segment.sizeBytes / Math.max(1, config.indexIntervalBytes))
    const firstSegment = group[0] ?? segment
    const exceedsLimits =
      sizeBytes + segment.sizeBytes > config.segmentBytes ||
      indexEntryCount + segmentIndexEntryCount > maxIndexEntries ||
      segment.nextOffset - 1 - firstSegment.baseOffset > MAX_RELATIVE_OFFSET
    if (exceedsLimits && group.length > 0) {
      groups.push(group)
      group = []
      sizeBytes = 0
      indexEntryCount = 0
    }
    group.push(segment)
    sizeBytes += segment.sizeBytes
    indexEntryCount += segmentIndexEntryCount
  }
  if (group.length > 0) groups.push(group)
  return groups
}
