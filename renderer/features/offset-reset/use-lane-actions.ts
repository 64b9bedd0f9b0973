/** Pointer and keyboard handlers that move the offset markers on the offset reset page. */
import { type KeyboardEvent, type PointerEvent, type RefObject, useEffect, useMemo, useRef } from 'react'
import type { PlannedOffset } from '#contract/offsets'
import {
  type PartitionId,
  partitionKey,
  type ResetDraft,
  selectPartitions,
  setManualOffset,
} from './draft.ts'
import { offsetAt } from './lane-shape.ts'
import type { LaneActions } from './partition-lane-row.tsx'
import { adjacentPartition, stepOffset } from './row-markers.ts'
import { snapTime, type TimeAxis, timeAt } from './time-axis.ts'
import type { AxisWindow, Lanes } from './use-lanes.ts'

const MINUTE_MS = 60_000
/** Number of minutes that an arrow key moves a marker while Shift is held. */
const LARGE_STEP_MINUTES = 10
/**
 * Within this distance, the marker for all partitions snaps to the time of a group membership change.
 */
const SNAP_PX = 6

export interface LaneActionsInput {
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly commonTimeMs: number | null
  readonly axis: TimeAxis
  readonly axisWindow: AxisWindow
  readonly lanes: Lanes
  /** Times at which clients started or stopped reading. */
  readonly changesMs: readonly number[]
  readonly isApplied: boolean
  /** The time axis element. Its bounds are used to convert pointer positions to times. */
  readonly track: RefObject<HTMLElement | null>
  /** The visible partitions, in display order. */
  readonly partitionRows: readonly PartitionId[]
  readonly focusLane: (key: string) => void
  readonly onActivate: (key: string) => void
  readonly onChange: (draft: ResetDraft) => void
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function useLaneActions(input: LaneActionsInput) {
  const latestInput = useRef(input)
  useEffect(() => {
    latestInput.current = input
  })
  // The handlers keep their identity, so that unchanged rows do not re-render.
  return useMemo(() => {
    const getInput = () => latestInput.current
    const laneActions: LaneActions = {
      onActivate: (id) => getInput().onActivate(partitionKey(id)),
      onSelect: (ids, isSelected) => {
        const { draft, partitions, onChange } = getInput()
        onChange(selectPartitions(draft, partitions, { ids, isSelected }))
      },
      onMove: (id, offset) => getInput().onChange(setManualOffset(getInput().draft, id, offset)),
      onGrab: (id, event) => {
        const { draft, lanes } = getInput()
        const lane = lanes.get(partitionKey(id))
        if (lane !== undefined)
          startDrag(event, getInput, (timeMs) => setManualOffset(draft, id, offsetAt(lane, timeMs)))
      },
      onLaneKey: (id, event) => handleLaneKey(getInput(), id, event),
    }
    return {
      laneActions,
      onMarkerPointerDown: (event: PointerEvent) => {
        const { axis, changesMs } = getInput()
        const toleranceMs = ((axis.toMs - axis.fromMs) / Math.max(1, axis.widthPx)) * SNAP_PX
        startDrag(event, getInput, (timeMs) => withTime(getInput(), snapTime(timeMs, changesMs, toleranceMs)))
      },
      onMarkerKeyDown: (event: KeyboardEvent) => {
        const { commonTimeMs, axis, axisWindow, isApplied, onChange } = getInput()
        const stepMinutes = stepMinutesOf(event)
        if (stepMinutes === 0 || commonTimeMs === null || isApplied) return
        event.preventDefault()
        const fromMs = Math.min(axis.toMs, Math.max(axisWindow.earliestMs, commonTimeMs))
        onChange(withTime(getInput(), fromMs + stepMinutes * MINUTE_MS))
      },
    }
  }, [])
}

/** Moves all selected partitions to a time. At the ends of the log, selects the strategy `earliest` or `latest`. */
function withTime({ draft, axis, axisWindow }: LaneActionsInput, timeMs: number): ResetDraft {
  if (timeMs >= axis.toMs) return { ...draft, strategy: 'latest', moved: [] }
  if (timeMs <= axisWindow.earliestMs) return { ...draft, strategy: 'earliest', moved: [] }
  return { ...draft, strategy: 'time', timestampMs: Math.round(timeMs / 1_000) * 1_000, moved: [] }
}

function startDrag(
  event: PointerEvent,
  getInput: () => LaneActionsInput,
  draftAt: (timeMs: number) => ResetDraft,
): void {
  const { track, axis, isApplied, onChange, onPreview } = getInput()
  const trackLeftPx = track.current?.getBoundingClientRect().left
  if (isApplied || trackLeftPx === undefined || event.button !== 0) return
  event.preventDefault()
  let previewDraft: ResetDraft | null = null
  const controller = new AbortController()
  const { signal } = controller
  const onPointerMove = ({ clientX }: { readonly clientX: number }) => {
    previewDraft = draftAt(timeAt(clientX - trackLeftPx, axis))
    onPreview(previewDraft)
  }
  const endDrag = () => {
    controller.abort()
    if (previewDraft !== null) onChange(previewDraft)
    onPreview(null)
  }
  window.addEventListener('pointermove', onPointerMove, { signal })
  window.addEventListener('pointerup', endDrag, { signal })
  window.addEventListener('pointercancel', endDrag, { signal })
}

/** Returns the number of minutes by which an arrow key moves a marker, or 0 for other keys. */
function stepMinutesOf({ key, shiftKey }: KeyboardEvent): number {
  const direction = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0
  return direction * (shiftKey ? LARGE_STEP_MINUTES : 1)
}

function handleLaneKey(input: LaneActionsInput, id: PartitionId, event: KeyboardEvent): void {
  const { draft, partitions, lanes, partitionRows, isApplied, onActivate, onChange, focusLane } = input
  const key = partitionKey(id)
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault()
    const next = adjacentPartition(partitionRows, key, event.key === 'ArrowDown' ? 1 : -1)
    if (next === undefined) return
    onActivate(partitionKey(next))
    focusLane(partitionKey(next))
    return
  }
  if (isApplied) return
  const isSelected = draft.selected === null || draft.selected.some((row) => partitionKey(row) === key)
  if (event.key === ' ') {
    event.preventDefault()
    onChange(selectPartitions(draft, partitions, { ids: [id], isSelected: !isSelected }))
  }
  if (event.key === 'Enter') {
    const row = event.currentTarget.closest('[role="row"]')
    row?.querySelector<HTMLElement>('.offset-input')?.focus()
  }
  const stepMinutes = stepMinutesOf(event)
  const lane = lanes.get(key)
  const plannedOffset = partitions.find((row) => partitionKey(row) === key)
  const manualOffset = draft.moved.find((row) => partitionKey(row) === key)
  const offset = manualOffset?.offset ?? plannedOffset?.newOffset ?? null
  if (stepMinutes === 0 || plannedOffset === undefined || offset === null || !isSelected) return
  event.preventDefault()
  if (event.altKey) {
    const next = Number(offset) + Math.sign(stepMinutes)
    if (next >= (plannedOffset.startOffset ?? 0) && next <= (plannedOffset.endOffset ?? next))
      onChange(setManualOffset(draft, id, next))
  } else if (lane !== undefined)
    onChange(setManualOffset(draft, id, stepOffset(lane, Number(offset), stepMinutes * MINUTE_MS)))
}
