/** Pointer and keyboard handlers that move the offset markers on the offset reset page. */
import { type KeyboardEvent, type PointerEvent, type RefObject, useEffect, useMemo, useRef } from 'react'
import { MINUTE_MS, type PartitionId } from '#broker/base'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { partitionKey, type ResetDraft, selectPartitions, setManualOffset } from '../draft.ts'
import { offsetAt } from './partition-timeline.ts'
import type { TimelineActions } from './partition-timeline-row.tsx'
import { adjacentPartition, stepOffset } from './row-markers.ts'
import { pxToTime, snapTime, type TimeAxis } from './time-axis.ts'
import type { AxisWindow, Timelines } from './use-timelines.ts'

/** Number of minutes that an arrow key moves a marker while Shift is held. */
const LARGE_STEP_MINUTES = 10
/**
 * The marker that moves all partitions snaps to a group membership change if it is within this distance of the change.
 */
const SNAP_DISTANCE_PX = 6

export interface TimelineActionsInput {
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly commonTimeMs: number | null
  readonly axis: TimeAxis
  readonly axisWindow: AxisWindow
  readonly timelines: Timelines
  /** Times at which clients joined or left the group. */
  readonly membershipChangeTimesMs: readonly number[]
  readonly isApplied: boolean
  /** The time axis element. Its bounds are used to convert pointer positions to times. */
  readonly track: RefObject<HTMLElement | null>
  /** The visible partitions, in display order. */
  readonly partitionRows: readonly PartitionId[]
  readonly focusTimeline: (key: string) => void
  readonly onActivate: (key: string) => void
  readonly onChange: (draft: ResetDraft) => void
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function useTimelineActions(input: TimelineActionsInput) {
  const latestInput = useRef(input)
  useEffect(() => {
    latestInput.current = input
  })
  // The handlers keep their identity, so that unchanged rows do not re-render.
  return useMemo(() => {
    const getInput = () => latestInput.current
    const timelineActions: TimelineActions = {
      onActivate: (id) => getInput().onActivate(partitionKey(id)),
      onSelect: (ids, isSelected) => {
        const { draft, partitions, onChange } = getInput()
        onChange(selectPartitions(draft, partitions, { ids, isSelected }))
      },
      onMove: (id, offset) => getInput().onChange(setManualOffset(getInput().draft, id, offset)),
      onDragStart: (id, event) => {
        const { draft, timelines } = getInput()
        const timeline = timelines.get(partitionKey(id))
        if (timeline !== undefined)
          startDrag(event, getInput, (timeMs) => setManualOffset(draft, id, offsetAt(timeline, timeMs)))
      },
      onTimelineKeyDown: (id, event) => handleTimelineKeyDown(getInput(), id, event),
    }
    return {
      timelineActions,
      onMarkerPointerDown: (event: PointerEvent) => {
        const { axis, membershipChangeTimesMs } = getInput()
        const toleranceMs = ((axis.toMs - axis.fromMs) / Math.max(1, axis.widthPx)) * SNAP_DISTANCE_PX
        startDrag(event, getInput, (timeMs) =>
          draftForTime(getInput(), snapTime(timeMs, membershipChangeTimesMs, toleranceMs)),
        )
      },
      onMarkerKeyDown: (event: KeyboardEvent) => {
        const { commonTimeMs, axis, axisWindow, isApplied, onChange } = getInput()
        const stepMinutes = getStepMinutes(event)
        if (stepMinutes === 0 || commonTimeMs === null || isApplied) return
        event.preventDefault()
        const fromMs = Math.min(axis.toMs, Math.max(axisWindow.earliestMs, commonTimeMs))
        onChange(draftForTime(getInput(), fromMs + stepMinutes * MINUTE_MS))
      },
    }
  }, [])
}

/**
 * Returns a draft that resets all selected partitions to a time. At the ends of the log, selects the strategy
 * `earliest` or `latest`.
 */
function draftForTime({ draft, axis, axisWindow }: TimelineActionsInput, timeMs: number): ResetDraft {
  if (timeMs >= axis.toMs) return { ...draft, strategy: 'latest', moved: [] }
  if (timeMs <= axisWindow.earliestMs) return { ...draft, strategy: 'earliest', moved: [] }
  return { ...draft, strategy: 'time', timestampMs: Math.round(timeMs / 1_000) * 1_000, moved: [] }
}

function startDrag(
  event: PointerEvent,
  getInput: () => TimelineActionsInput,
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
    previewDraft = draftAt(pxToTime(clientX - trackLeftPx, axis))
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
function getStepMinutes({ key, shiftKey }: KeyboardEvent): number {
  const direction = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0
  return direction * (shiftKey ? LARGE_STEP_MINUTES : 1)
}

function handleTimelineKeyDown(input: TimelineActionsInput, id: PartitionId, event: KeyboardEvent): void {
  const { draft, partitions, timelines, partitionRows, isApplied, onActivate, onChange, focusTimeline } =
    input
  const key = partitionKey(id)
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault()
    const next = adjacentPartition(partitionRows, key, event.key === 'ArrowDown' ? 1 : -1)
    if (next === undefined) return
    onActivate(partitionKey(next))
    focusTimeline(partitionKey(next))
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
  const stepMinutes = getStepMinutes(event)
  const timeline = timelines.get(key)
  const plannedOffset = partitions.find((row) => partitionKey(row) === key)
  const manualOffset = draft.moved.find((row) => partitionKey(row) === key)
  const offset = manualOffset?.offset ?? plannedOffset?.newOffset ?? null
  if (stepMinutes === 0 || plannedOffset === undefined || offset === null || !isSelected) return
  event.preventDefault()
  if (event.altKey) {
    const next = Number(offset) + Math.sign(stepMinutes)
    if (next >= (plannedOffset.startOffset ?? 0) && next <= (plannedOffset.endOffset ?? next))
      onChange(setManualOffset(draft, id, next))
  } else if (timeline !== undefined)
    onChange(setManualOffset(draft, id, stepOffset(timeline, Number(offset), stepMinutes * MINUTE_MS)))
}
