import type { PartitionId } from '#broker/base'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { partitionKey, type ResetDraft } from '../draft.ts'
import { offsetAt, type PartitionTimeline, timeAtOffset } from './partition-timeline.ts'
import type { TimelineMarkers } from './timeline-drawing.tsx'

export interface MarkerInput {
  readonly plannedOffset: PlannedOffset
  readonly isSelected: boolean
  readonly manualOffsets: ResetDraft['moved']
  readonly commonTimeMs: number | null
  readonly isApplied: boolean
}

/**
 * Returns the timestamps at which a partition's offset markers are drawn. The new offset marker uses the user's input
 * directly, so it moves before the plan has reloaded.
 */
export function getMarkerTimes(timeline: PartitionTimeline, input: MarkerInput): TimelineMarkers {
  const { plannedOffset, isSelected, manualOffsets, commonTimeMs, isApplied } = input
  const timeOfOffset = (offset: number | string | null) => {
    if (offset === null) return null
    return Math.max(timeAtOffset(timeline, Number(offset)), timeline.startMs ?? timeline.fromMs)
  }
  const committedMs = timeOfOffset(plannedOffset.committedOffset)
  if (!isSelected) return { committedMs, newMs: null, commonTimeMs }
  if (isApplied) return { committedMs, newMs: timeOfOffset(plannedOffset.newOffset), commonTimeMs }
  const manualOffset = manualOffsets.find((row) => partitionKey(row) === partitionKey(plannedOffset))
  if (manualOffset !== undefined)
    return { committedMs, newMs: timeOfOffset(manualOffset.offset), commonTimeMs }
  if (commonTimeMs === null)
    return { committedMs, newMs: timeOfOffset(plannedOffset.newOffset), commonTimeMs }
  const newMs = Math.min(timeline.toMs, Math.max(commonTimeMs, timeline.startMs ?? timeline.toMs))
  return { committedMs, newMs, commonTimeMs }
}

/**
 * Moves an offset by a time step. The offset changes by at least 1, even if no records were written in that time, but
 * it stays within the log.
 */
export function stepOffset(timeline: PartitionTimeline, offset: number, stepMs: number): number {
  const offsetAfterStep = offsetAt(timeline, timeAtOffset(timeline, offset) + stepMs)
  const nextOffset =
    stepMs > 0 ? Math.max(offsetAfterStep, offset + 1) : Math.min(offsetAfterStep, offset - 1)
  return Math.min(timeline.endOffset, Math.max(timeline.startOffset, nextOffset))
}

/** Returns the next or previous partition row. At the start or end of the list, returns the same row. */
export function adjacentPartition(
  rows: readonly PartitionId[],
  key: string,
  step: 1 | -1,
): PartitionId | undefined {
  const index = rows.findIndex((row) => partitionKey(row) === key)
  return rows[Math.min(rows.length - 1, Math.max(0, index + step))]
}
