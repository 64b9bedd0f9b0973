/** Draws a partition on the time axis: its records, its log, and the marks of the committed and of the new offset. */
import { memo, type PointerEvent } from 'react'
import { type Lane, ratesOf, stepsPath } from './lane-shape.ts'
import { positionOf, type TimeAxis } from './time-axis.ts'

/** Space above and below the marks in px. */
const MARK_MARGIN_PX = 3
const BRACKET_PX = 4
/** Space between the end of the axis and the bracket of the log end, so that a mark does not hide it. */
const END_GAP_PX = 5.5
const GRIP_WIDTH_PX = 8
const GRIP_HEIGHT_PX = 14

export interface LaneMarks {
  readonly committedMs: number | null
  /** Null when the partition does not change. */
  readonly newMs: number | null
  /** Time of the draggable marker for all partitions (the flag); null if the partitions have no common start time. */
  readonly flagMs: number | null
}

export interface LaneDrawingProps extends LaneMarks {
  readonly lane: Lane
  readonly axis: TimeAxis
  readonly heightPx: number
  /** The highest rate of the topic. */
  readonly maxPerMinute: number
  readonly isApplied: boolean
  readonly onGrab: (event: PointerEvent) => void
}

export const LaneDrawing = memo(function LaneDrawing(props: LaneDrawingProps) {
  const { lane, axis, heightPx, maxPerMinute, committedMs, newMs, flagMs } = props
  const stepsHeightPx = heightPx - 2
  const steps = (fromMs: number, toMs: number) =>
    stepsPath(lane, axis, { heightPx: stepsHeightPx, maxPerMinute: maxPerMinute * 1.25, fromMs, toMs })
  const startPx = lane.startMs === null ? 0 : positionOf(lane.startMs, axis)
  const isDeleted = lane.startOffset > 0 && startPx > 0
  const hasChange = newMs !== null && committedMs !== null
  const fromMs = hasChange ? Math.min(newMs, committedMs) : 0
  const toMs = hasChange ? Math.max(newMs, committedMs) : 0
  const effect = hasChange && newMs > committedMs ? 'skipped' : 'again'
  const effectPx = positionOf(fromMs, axis)
  return (
    <>
      {isDeleted && (
        <span className="lane-deleted" style={{ width: startPx }}>
          {startPx > 60 && <span>Deleted</span>}
        </span>
      )}
      <svg className="lane-drawing" width={axis.widthPx} height={heightPx} aria-hidden="true">
        <path className="lane-steps" d={steps(axis.fromMs, axis.toMs)} />
        {hasChange && toMs > fromMs && (
          <>
            <rect
              className={`lane-soft--${effect}`}
              x={effectPx}
              width={Math.max(0, positionOf(toMs, axis) - effectPx)}
              height={heightPx}
            />
            <path className={`lane-steps--${effect}`} d={steps(fromMs, toMs)} />
          </>
        )}
        {lane.startMs !== null && lane.startMs >= axis.fromMs && (
          <path className="lane-bracket" d={bracket(startPx, heightPx, BRACKET_PX)} />
        )}
        <path className="lane-bracket" d={bracket(axis.widthPx + END_GAP_PX, heightPx, -BRACKET_PX)} />
        {flagMs !== null && newMs !== null && (
          <path className="lane-flag" d={`M${positionOf(flagMs, axis)} 0V${heightPx}`} />
        )}
        <Marks {...props} />
      </svg>
    </>
  )
})

function Marks({ committedMs, newMs, axis, heightPx, isApplied, onGrab }: LaneDrawingProps) {
  const mark = (timeMs: number, widthPx: number, className: string) => (
    <rect
      className={className}
      x={Math.min(axis.widthPx - widthPx, Math.max(0, positionOf(timeMs, axis) - widthPx / 2))}
      y={MARK_MARGIN_PX}
      width={widthPx}
      height={heightPx - 2 * MARK_MARGIN_PX}
    />
  )
  if (isApplied && newMs !== null)
    return (
      <>
        {committedMs !== null && mark(committedMs, 2, 'lane-mark--previous')}
        {mark(newMs, 3, 'lane-mark')}
      </>
    )
  return (
    <>
      {committedMs !== null && mark(committedMs, 3, newMs === null ? 'lane-mark--previous' : 'lane-mark')}
      {newMs !== null && (
        <rect
          className="lane-grip"
          x={positionOf(newMs, axis) - GRIP_WIDTH_PX / 2}
          y={(heightPx - GRIP_HEIGHT_PX) / 2}
          width={GRIP_WIDTH_PX}
          height={GRIP_HEIGHT_PX}
          rx={2.5}
          onPointerDown={onGrab}
        />
      )}
    </>
  )
}

function bracket(xPx: number, heightPx: number, armPx: number): string {
  return `M${xPx + armPx} 4.5H${xPx}V${heightPx - 4.5}H${xPx + armPx}`
}

/** The scale of a topic: the highest rate of its lanes. */
export function maxRateOf(lanes: readonly Lane[]): number {
  return lanes.reduce((most, lane) => Math.max(most, ...ratesOf(lane)), 0)
}
