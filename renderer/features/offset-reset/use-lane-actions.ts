/** Pointer and keyboard handlers that edit the draft. */
import { type KeyboardEvent, type PointerEvent, type RefObject, useEffect, useMemo, useRef } from 'react'
import type { PlannedOffset } from '#contract/offsets'
import { keyOf, type PartitionId, type ResetDraft, selectPartitions, setManualOffset } from './draft.ts'
import { offsetAt } from './lane-shape.ts'
import type { LaneActions } from './partition-lane-row.tsx'
import { neighbourOf, stepOffset } from './row-marks.ts'
import { snapTime, type TimeAxis, timeAt } from './time-axis.ts'
import type { AxisWindow, Lanes } from './use-lanes.ts'

const MINUTE_MS = 60_000
/** Step size while Shift is held. */
const LARGE_STEP = 10
/** The flag snaps to a member change within this distance. */
const SNAP_PX = 6

export interface LaneActionsInput {
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly flagMs: number | null
  readonly axis: TimeAxis
  readonly axisWindow: AxisWindow
  readonly lanes: Lanes
  /** Times at which clients started or stopped reading. */
  readonly changesMs: readonly number[]
  readonly isApplied: boolean
  /** The element that has the position and the width of the lanes. */
  readonly track: RefObject<HTMLElement | null>
  /** The visible partitions in their order. */
  readonly partitionRows: readonly PartitionId[]
  readonly focusLane: (key: string) => void
  readonly onActivate: (key: string) => void
  readonly onChange: (draft: ResetDraft) => void
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function useLaneActions(input: LaneActionsInput) {
  const latest = useRef(input)
  useEffect(() => {
    latest.current = input
  })
  // The handlers keep their identity, so that unchanged rows do not re-render.
  return useMemo(() => {
    const get = () => latest.current
    const laneActions: LaneActions = {
      onActivate: (id) => get().onActivate(keyOf(id)),
      onSelect: (ids, isSelected) => {
        const { draft, partitions, onChange } = get()
        onChange(selectPartitions(draft, partitions, { ids, isSelected }))
      },
      onMove: (id, offset) => get().onChange(setManualOffset(get().draft, id, offset)),
      onGrab: (id, event) => {
        const { draft, lanes } = get()
        const lane = lanes.get(keyOf(id))
        if (lane !== undefined)
          drag(event, get, (timeMs) => setManualOffset(draft, id, offsetAt(lane, timeMs)))
      },
      onLaneKey: (id, event) => handleLaneKey(get(), id, event),
    }
    return {
      laneActions,
      onGrabFlag: (event: PointerEvent) => {
        const { axis, changesMs } = get()
        const toleranceMs = ((axis.toMs - axis.fromMs) / Math.max(1, axis.widthPx)) * SNAP_PX
        drag(event, get, (timeMs) => withTime(get(), snapTime(timeMs, changesMs, toleranceMs)))
      },
      onFlagKey: (event: KeyboardEvent) => {
        const { flagMs, axis, axisWindow, isApplied, onChange } = get()
        const step = stepOf(event)
        if (step === 0 || flagMs === null || isApplied) return
        event.preventDefault()
        const fromMs = Math.min(axis.toMs, Math.max(axisWindow.earliestMs, flagMs))
        onChange(withTime(get(), fromMs + step * MINUTE_MS))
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

function drag(
  event: PointerEvent,
  get: () => LaneActionsInput,
  draftAt: (timeMs: number) => ResetDraft,
): void {
  const { track, axis, isApplied, onChange, onPreview } = get()
  const left = track.current?.getBoundingClientRect().left
  if (isApplied || left === undefined || event.button !== 0) return
  event.preventDefault()
  let next: ResetDraft | null = null
  const controller = new AbortController()
  const { signal } = controller
  const move = ({ clientX }: { readonly clientX: number }) => {
    next = draftAt(timeAt(clientX - left, axis))
    onPreview(next)
  }
  const end = () => {
    controller.abort()
    if (next !== null) onChange(next)
    onPreview(null)
  }
  window.addEventListener('pointermove', move, { signal })
  window.addEventListener('pointerup', end, { signal })
  window.addEventListener('pointercancel', end, { signal })
}

/** The number of minutes that an arrow key moves; 0 for other keys. */
function stepOf({ key, shiftKey }: KeyboardEvent): number {
  const direction = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0
  return direction * (shiftKey ? LARGE_STEP : 1)
}

function handleLaneKey(input: LaneActionsInput, id: PartitionId, event: KeyboardEvent): void {
  const { draft, partitions, lanes, partitionRows, isApplied, onActivate, onChange, focusLane } = input
  const key = keyOf(id)
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault()
    const next = neighbourOf(partitionRows, key, event.key === 'ArrowDown' ? 1 : -1)
    if (next === undefined) return
    onActivate(keyOf(next))
    focusLane(keyOf(next))
    return
  }
  if (isApplied) return
  const isSelected = draft.selected === null || draft.selected.some((row) => keyOf(row) === key)
  if (event.key === ' ') {
    event.preventDefault()
    onChange(selectPartitions(draft, partitions, { ids: [id], isSelected: !isSelected }))
  }
  if (event.key === 'Enter') {
    const row = event.currentTarget.closest('[role="row"]')
    row?.querySelector<HTMLElement>('.offset-input')?.focus()
  }
  const step = stepOf(event)
  const lane = lanes.get(key)
  const planned = partitions.find((row) => keyOf(row) === key)
  const manualOffset = draft.moved.find((row) => keyOf(row) === key)
  const offset = manualOffset?.offset ?? planned?.newOffset ?? null
  if (step === 0 || planned === undefined || offset === null || !isSelected) return
  event.preventDefault()
  if (event.altKey) {
    const next = Number(offset) + Math.sign(step)
    if (next >= (planned.startOffset ?? 0) && next <= (planned.endOffset ?? next))
      onChange(setManualOffset(draft, id, next))
  } else if (lane !== undefined)
    onChange(setManualOffset(draft, id, stepOffset(lane, Number(offset), step * MINUTE_MS)))
}
