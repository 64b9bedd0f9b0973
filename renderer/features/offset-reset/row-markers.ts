import type { PlannedOffset } from '#contract/offsets'
import { type PartitionId, partitionKey, type ResetDraft } from './draft.ts'
import type { LaneMarkers } from './lane.tsx'
import { type Lane, offsetAt, timeAtOffset } from './lane-shape.ts'

export interface MarkerInput {
  readonly planned: PlannedOffset
  readonly isSelected: boolean
  readonly moved: ResetDraft['moved']
  readonly commonTimeMs: number | null
  readonly isApplied: boolean
}

/**
 * Returns the timestamps at which a partition's offset markers are drawn. The new offset marker uses the user's input
 * directly, so it moves before the plan has reloaded.
 */
export function markersOf(lane: Lane, input: MarkerInput): LaneMarkers {
  const { planned, isSelected, moved, commonTimeMs, isApplied } = input
  const timeOfOffset = (offset: number | string | null) => {
    if (offset === null) return null
    return Math.max(timeAtOffset(lane, Number(offset)), lane.startMs ?? lane.fromMs)
  }
  const committedMs = timeOfOffset(planned.committedOffset)
  if (!isSelected) return { committedMs, newMs: null, commonTimeMs }
  if (isApplied) return { committedMs, newMs: timeOfOffset(planned.newOffset), commonTimeMs }
  const manualOffset = moved.find((row) => partitionKey(row) === partitionKey(planned))
  if (manualOffset !== undefined)
    return { committedMs, newMs: timeOfOffset(manualOffset.offset), commonTimeMs }
  if (commonTimeMs === null) return { committedMs, newMs: timeOfOffset(planned.newOffset), commonTimeMs }
  const newMs = Math.min(lane.toMs, Math.max(commonTimeMs, lane.startMs ?? lane.toMs))
  return { committedMs, newMs, commonTimeMs }
}

/**
 * Moves an offset by a time step. The offset changes by at least 1, even if no records were written in that time, but
 * it stays within the log.
 */
export function stepOffset(lane: Lane, offset: number, stepMs: number): number {
  const offsetAfterStep = offsetAt(lane, timeAtOffset(lane, offset) + stepMs)
  const nextOffset =
    stepMs > 0 ? Math.max(offsetAfterStep, offset + 1) : Math.min(offsetAfterStep, offset - 1)
  return Math.min(lane.endOffset, Math.max(lane.startOffset, nextOffset))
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
