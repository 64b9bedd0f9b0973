/**
 * The time axis above the partition rows of the offset reset page. Its draggable marker sets the new offsets
 * of all selected partitions.
 */
import type { KeyboardEvent, PointerEvent, Ref } from 'react'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import type { MemberSegment } from '../../../domain/groups/member-segments.ts'
import { MembershipTimeline } from '../../../domain/groups/membership-timeline.tsx'
import { cx } from '../../../lib/cx.ts'
import { formatDate, formatTimeOfDay, type TimeZone } from '../../../lib/format-time.ts'
import { timeTicks } from '../../../ui/charts/axis.ts'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import type { StrategyName } from '../draft.ts'
import { type AxisRange, type TimeAxis, timeToPx } from './time-axis.ts'

export interface AxisHeaderProps {
  readonly axis: TimeAxis
  readonly axisRef: Ref<HTMLDivElement>
  /** The timestamp at which the marker is drawn, or null if the partitions are not reset to a common time. */
  readonly markerMs: number | null
  readonly strategy: StrategyName
  readonly isReadOnly: boolean
  readonly segments: readonly MemberSegment[]
  readonly range: AxisRange
  readonly onRangeChange: (range: AxisRange) => void
  readonly onMarkerPointerDown: (event: PointerEvent) => void
  readonly onMarkerKeyDown: (event: KeyboardEvent) => void
}

const RANGE_OPTIONS: readonly { readonly value: AxisRange; readonly label: string }[] = [
  { value: 'fit', label: 'Fit' },
  { value: '6h', label: '6 h' },
  { value: '24h', label: '24 h' },
  { value: 'all', label: 'Whole log' },
]

/** Space for the label "Latest", half of a date label, and a gap between them. */
const END_LABEL_PX = 76

export function AxisHeader(props: AxisHeaderProps) {
  const { axis, axisRef, markerMs, segments, range, onRangeChange } = props
  const { timeZone } = useSettings().settings
  const { ticksMs, format } = timeTicks(axis, timeZone)
  return (
    <div className={cx('reset-axis', 'reset-row', segments.length > 0 && 'reset-axis--members')}>
      <span className="reset-axis-label">{segments.length > 0 && 'Members'}</span>
      <div className="reset-axis-track" ref={axisRef}>
        {segments.length > 0 && (
          <div className="reset-members">
            <MembershipTimeline segments={segments} range={axis} />
          </div>
        )}
        <div className="reset-ticks" aria-hidden="true">
          {ticksMs
            .filter((tickMs) => timeToPx(tickMs, axis) < axis.widthPx - END_LABEL_PX)
            .map((tickMs) => (
              <span key={tickMs} style={{ left: timeToPx(tickMs, axis) }}>
                {format(tickMs)}
              </span>
            ))}
          <span className="reset-tick-end">Latest</span>
        </div>
        {markerMs !== null && <Marker {...props} markerMs={markerMs} timeZone={timeZone} />}
      </div>
      <div className="reset-ranges">
        <Segmented label="Range" value={range} options={RANGE_OPTIONS} onChange={onRangeChange} />
      </div>
    </div>
  )
}

/** Half the width of the marker's label, in px. */
const HALF_MARKER_WIDTH_PX = 34

function Marker({
  markerMs,
  strategy,
  axis,
  timeZone,
  isReadOnly,
  onMarkerPointerDown,
  onMarkerKeyDown,
}: AxisHeaderProps & { readonly markerMs: number; readonly timeZone: TimeZone }) {
  const leftPx = timeToPx(markerMs, axis)
  const text = formatMarkerLabel(markerMs, { strategy, axis, timeZone })
  const shiftPx = Math.min(0, axis.widthPx - leftPx - HALF_MARKER_WIDTH_PX)
  return (
    <div className="reset-flag-line" style={{ left: leftPx }}>
      <div
        className="reset-flag"
        style={{ left: shiftPx }}
        role="slider"
        tabIndex={0}
        aria-label="Start time of all selected partitions"
        aria-valuemin={axis.fromMs}
        aria-valuemax={axis.toMs}
        aria-valuenow={Math.max(axis.fromMs, markerMs)}
        aria-valuetext={text}
        aria-readonly={isReadOnly}
        onPointerDown={onMarkerPointerDown}
        onKeyDown={onMarkerKeyDown}
      >
        {text}
      </div>
    </div>
  )
}

/** Returns the marker's label: the time of day. Adds the date, unless the time is on the last day of the axis. */
function formatMarkerLabel(
  timeMs: number,
  { strategy, axis, timeZone }: Pick<AxisHeaderProps, 'strategy' | 'axis'> & { readonly timeZone: TimeZone },
): string {
  if (strategy === 'earliest') return 'Earliest'
  if (strategy === 'latest' || timeMs >= axis.toMs) return 'Latest'
  const time = formatTimeOfDay(timeMs, timeZone).slice(0, 8)
  const date = formatDate(timeMs, timeZone)
  return date === formatDate(axis.toMs, timeZone) ? time : `${date.slice(5)} ${time}`
}
