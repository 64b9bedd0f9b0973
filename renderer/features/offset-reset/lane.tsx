/**
 * Draws a partition on the time axis: its record rate, its log start and end, and markers for the committed and new
 * offsets.
 */
import { memo, type PointerEvent } from 'react'
import { type Lane, recordRates, stepsPath } from './lane-shape.ts'
import { positionOf, type TimeAxis } from './time-axis.ts'

/** Space above and below the offset markers in px. */
const MARKER_MARGIN_PX = 3
const BRACKET_PX = 4
/**
 * Space between the end of the axis and the log end bracket. Without it, an offset marker could hide the bracket.
 */
const END_GAP_PX = 5.5
const GRIP_WIDTH_PX = 8
const GRIP_HEIGHT_PX = 14

export interface LaneMarkers {
  readonly committedMs: number | null
  /** Timestamp of the new offset. Null if the reset does not change this partition. */
  readonly newMs: number | null
  /** Time of the draggable marker for all partitions; null if the partitions have no common start time. */
  readonly commonTimeMs: number | null
}

export interface LaneDrawingProps extends LaneMarkers {
  readonly lane: Lane
  readonly axis: TimeAxis
  readonly heightPx: number
  /** The highest record rate among the topic's partitions. */
  readonly maxPerMinute: number
  readonly isApplied: boolean
  readonly onGrab: (event: PointerEvent) => void
}

export const LaneDrawing = memo(function LaneDrawing(props: LaneDrawingProps) {
  const { lane, axis, heightPx, maxPerMinute, committedMs, newMs, commonTimeMs } = props
  const stepsHeightPx = heightPx - 2
  const ratePath = (fromMs: number, toMs: number) =>
    stepsPath(lane, axis, { heightPx: stepsHeightPx, maxPerMinute: maxPerMinute * 1.25, fromMs, toMs })
  const startPx = lane.startMs === null ? 0 : positionOf(lane.startMs, axis)
  const hasDeletedRecords = lane.startOffset > 0 && startPx > 0
  const hasChange = newMs !== null && committedMs !== null
  const fromMs = hasChange ? Math.min(newMs, committedMs) : 0
  const toMs = hasChange ? Math.max(newMs, committedMs) : 0
  const effect = hasChange && newMs > committedMs ? 'skipped' : 'again'
  const effectStartPx = positionOf(fromMs, axis)
  return (
    <>
      {hasDeletedRecords && (
        <span className="lane-deleted" style={{ width: startPx }}>
          {startPx > 60 && <span>Deleted</span>}
        </span>
      )}
      <svg className="lane-drawing" width={axis.widthPx} height={heightPx} aria-hidden="true">
        <path className="lane-steps" d={ratePath(axis.fromMs, axis.toMs)} />
        {hasChange && toMs > fromMs && (
          <>
            <rect
              className={`lane-soft--${effect}`}
              x={effectStartPx}
              width={Math.max(0, positionOf(toMs, axis) - effectStartPx)}
              height={heightPx}
            />
            <path className={`lane-steps--${effect}`} d={ratePath(fromMs, toMs)} />
          </>
        )}
        {lane.startMs !== null && lane.startMs >= axis.fromMs && (
          <path className="lane-bracket" d={bracketPath(startPx, heightPx, BRACKET_PX)} />
        )}
        <path className="lane-bracket" d={bracketPath(axis.widthPx + END_GAP_PX, heightPx, -BRACKET_PX)} />
        {commonTimeMs !== null && newMs !== null && (
          <path className="lane-flag" d={`M${positionOf(commonTimeMs, axis)} 0V${heightPx}`} />
        )}
        <OffsetMarkers {...props} />
      </svg>
    </>
  )
})

function OffsetMarkers({ committedMs, newMs, axis, heightPx, isApplied, onGrab }: LaneDrawingProps) {
  const renderMarker = (timeMs: number, widthPx: number, className: string) => (
    <rect
      className={className}
      x={Math.min(axis.widthPx - widthPx, Math.max(0, positionOf(timeMs, axis) - widthPx / 2))}
      y={MARKER_MARGIN_PX}
      width={widthPx}
      height={heightPx - 2 * MARKER_MARGIN_PX}
    />
  )
  if (isApplied && newMs !== null)
    return (
      <>
        {committedMs !== null && renderMarker(committedMs, 2, 'lane-mark--previous')}
        {renderMarker(newMs, 3, 'lane-mark')}
      </>
    )
  return (
    <>
      {committedMs !== null &&
        renderMarker(committedMs, 3, newMs === null ? 'lane-mark--previous' : 'lane-mark')}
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

function bracketPath(xPx: number, heightPx: number, armPx: number): string {
  return `M${xPx + armPx} 4.5H${xPx}V${heightPx - 4.5}H${xPx + armPx}`
}

/**
 * Returns the highest record rate among the given partitions. It sets the vertical scale for all partitions of a topic.
 */
export function maxRateOf(lanes: readonly Lane[]): number {
  return lanes.reduce((maxRate, lane) => Math.max(maxRate, ...recordRates(lane)), 0)
}
