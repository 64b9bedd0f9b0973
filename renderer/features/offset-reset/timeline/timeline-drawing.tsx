/**
 * Draws a partition on the time axis: its record rate, its log start and end, and markers for the committed and new
 * offsets.
 */
import { memo, type PointerEvent } from 'react'
import { type PartitionTimeline, recordRates, stepChartPath } from './partition-timeline.ts'
import { type TimeAxis, timeToPx } from './time-axis.ts'

/** Space above and below the offset markers in px. */
const MARKER_MARGIN_PX = 3
const BRACKET_WIDTH_PX = 4
/**
 * Space between the end of the axis and the log end bracket. Without it, an offset marker could hide the bracket.
 */
const END_GAP_PX = 5.5
const GRIP_WIDTH_PX = 8
const GRIP_HEIGHT_PX = 14

export interface TimelineMarkers {
  readonly committedMs: number | null
  /** Timestamp of the new offset. Null if the reset does not change this partition. */
  readonly newMs: number | null
  /** Time of the draggable marker for all partitions; null if the partitions have no common start time. */
  readonly commonTimeMs: number | null
}

export interface TimelineDrawingProps extends TimelineMarkers {
  readonly timeline: PartitionTimeline
  readonly axis: TimeAxis
  readonly heightPx: number
  /** The highest record rate among the topic's partitions. */
  readonly maxPerMinute: number
  readonly isApplied: boolean
  readonly onDragStart: (event: PointerEvent) => void
}

export const TimelineDrawing = memo(function TimelineDrawing(props: TimelineDrawingProps) {
  const { timeline, axis, heightPx, maxPerMinute, committedMs, newMs, commonTimeMs } = props
  const stepsHeightPx = heightPx - 2
  const ratePath = (fromMs: number, toMs: number) =>
    stepChartPath(timeline, axis, {
      heightPx: stepsHeightPx,
      maxPerMinute: maxPerMinute * 1.25,
      fromMs,
      toMs,
    })
  const startPx = timeline.startMs === null ? 0 : timeToPx(timeline.startMs, axis)
  const hasDeletedRecords = timeline.startOffset > 0 && startPx > 0
  const hasChange = newMs !== null && committedMs !== null
  const fromMs = hasChange ? Math.min(newMs, committedMs) : 0
  const toMs = hasChange ? Math.max(newMs, committedMs) : 0
  const effect = hasChange && newMs > committedMs ? 'skipped' : 'again'
  const effectStartPx = timeToPx(fromMs, axis)
  return (
    <>
      {hasDeletedRecords && (
        <span className="timeline-deleted" style={{ width: startPx }}>
          {startPx > 60 && <span>Deleted</span>}
        </span>
      )}
      <svg className="timeline-drawing" width={axis.widthPx} height={heightPx} aria-hidden="true">
        <path className="timeline-steps" d={ratePath(axis.fromMs, axis.toMs)} />
        {hasChange && toMs > fromMs && (
          <>
            <rect
              className={`timeline-soft--${effect}`}
              x={effectStartPx}
              width={Math.max(0, timeToPx(toMs, axis) - effectStartPx)}
              height={heightPx}
            />
            <path className={`timeline-steps--${effect}`} d={ratePath(fromMs, toMs)} />
          </>
        )}
        {timeline.startMs !== null && timeline.startMs >= axis.fromMs && (
          <path className="timeline-bracket" d={bracketPath(startPx, heightPx, BRACKET_WIDTH_PX)} />
        )}
        <path
          className="timeline-bracket"
          d={bracketPath(axis.widthPx + END_GAP_PX, heightPx, -BRACKET_WIDTH_PX)}
        />
        {commonTimeMs !== null && newMs !== null && (
          <path className="timeline-flag" d={`M${timeToPx(commonTimeMs, axis)} 0V${heightPx}`} />
        )}
        <OffsetMarkers {...props} />
      </svg>
    </>
  )
})

function OffsetMarkers({ committedMs, newMs, axis, heightPx, isApplied, onDragStart }: TimelineDrawingProps) {
  const renderMarker = (timeMs: number, widthPx: number, className: string) => (
    <rect
      className={className}
      x={Math.min(axis.widthPx - widthPx, Math.max(0, timeToPx(timeMs, axis) - widthPx / 2))}
      y={MARKER_MARGIN_PX}
      width={widthPx}
      height={heightPx - 2 * MARKER_MARGIN_PX}
    />
  )
  if (isApplied && newMs !== null)
    return (
      <>
        {committedMs !== null && renderMarker(committedMs, 2, 'timeline-mark--previous')}
        {renderMarker(newMs, 3, 'timeline-mark')}
      </>
    )
  return (
    <>
      {committedMs !== null &&
        renderMarker(committedMs, 3, newMs === null ? 'timeline-mark--previous' : 'timeline-mark')}
      {newMs !== null && (
        <rect
          className="timeline-grip"
          x={timeToPx(newMs, axis) - GRIP_WIDTH_PX / 2}
          y={(heightPx - GRIP_HEIGHT_PX) / 2}
          width={GRIP_WIDTH_PX}
          height={GRIP_HEIGHT_PX}
          rx={2.5}
          onPointerDown={onDragStart}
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
export function highestRecordRate(timelines: readonly PartitionTimeline[]): number {
  return timelines.reduce((maxRate, timeline) => Math.max(maxRate, ...recordRates(timeline)), 0)
}
