import type { PlannedOffset } from '#contract/offsets'
import { keyOf, type PartitionId, type ResetDraft } from './draft.ts'
import type { LaneMarks } from './lane.tsx'
import { type Lane, offsetAt, timeAtOffset } from './lane-shape.ts'

export interface MarkInput {
  readonly planned: PlannedOffset
  readonly isSelected: boolean
  readonly moved: ResetDraft['moved']
  readonly flagMs: number | null
  readonly isApplied: boolean
}

/** The times of the offset markers. While the plan loads, the marker for the new offset follows the draft. */
export function marksOf(lane: Lane, input: MarkInput): LaneMarks {
  const { planned, isSelected, moved, flagMs, isApplied } = input
  const timeOfOffset = (offset: number | string | null) => {
    if (offset === null) return null
    return Math.max(timeAtOffset(lane, Number(offset)), lane.startMs ?? lane.fromMs)
  }
  const committedMs = timeOfOffset(planned.committedOffset)
  if (!isSelected) return { committedMs, newMs: null, flagMs }
  if (isApplied) return { committedMs, newMs: timeOfOffset(planned.newOffset), flagMs }
  const manualOffset = moved.find((row) => keyOf(row) === keyOf(planned))
  if (manualOffset !== undefined) return { committedMs, newMs: timeOfOffset(manualOffset.offset), flagMs }
  if (flagMs === null) return { committedMs, newMs: timeOfOffset(planned.newOffset), flagMs }
  const newMs = Math.min(lane.toMs, Math.max(flagMs, lane.startMs ?? lane.toMs))
  return { committedMs, newMs, flagMs }
}

/** Moves an offset by a time step. Moves by at least one record, so that a step also works in an idle period. */
export function stepOffset(lane: Lane, offset: number, stepMs: number): number {
  const stepped = offsetAt(lane, timeAtOffset(lane, offset) + stepMs)
  const next = stepMs > 0 ? Math.max(stepped, offset + 1) : Math.min(stepped, offset - 1)
  return Math.min(lane.endOffset, Math.max(lane.startOffset, next))
}

/** The row after or before a partition; the same row at the ends. */
export function neighbourOf(
  rows: readonly PartitionId[],
  key: string,
  step: 1 | -1,
): PartitionId | undefined {
  const index = rows.findIndex((row) => keyOf(row) === key)
  return rows[Math.min(rows.length - 1, Math.max(0, index + step))]
}
