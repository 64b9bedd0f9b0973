import { formatDuration } from '#broker/data'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { cx } from '../../../lib/cx.ts'
import { formatDate, formatTimeOfDay } from '../../../lib/format-time.ts'
import { type TimeAxis, timeToPx } from './time-axis.ts'

export interface MarkerLabelsProps {
  readonly axis: TimeAxis
  readonly earliestMs: number
  readonly commonTimeMs: number | null
  /** The earliest timestamp among the committed offsets of the selected partitions. */
  readonly committedMs: number | null
  readonly isApplied: boolean
}

/**
 * Minimum distances in px between the markers of the committed and the new offset. The marker labels are shown from a
 * distance of `MIN_PX_FOR_LABELS`, and the duration between the markers from `MIN_PX_FOR_DURATION`.
 */
const MIN_PX_FOR_LABELS = 118
const MIN_PX_FOR_DURATION = 270
const MIN_PX_FOR_EARLIEST_LABEL = 110

/** Labels the markers for the committed and new offsets, directly above the partition timelines. */
export function MarkerLabels({ axis, earliestMs, commonTimeMs, committedMs, isApplied }: MarkerLabelsProps) {
  const { timeZone } = useSettings().settings
  const newMs = commonTimeMs === null ? null : Math.min(axis.toMs, Math.max(commonTimeMs, earliestMs))
  const newPx = commonTimeMs === null ? null : timeToPx(commonTimeMs, axis)
  const committedPx = committedMs === null ? null : timeToPx(committedMs, axis)
  const firstPx = Math.min(newPx ?? axis.widthPx, committedPx ?? axis.widthPx)
  const date = formatDate(earliestMs, timeZone)
  const earliestText =
    date === formatDate(axis.toMs, timeZone) ? formatTimeOfDay(earliestMs, timeZone).slice(0, 5) : date
  const labels = isApplied ? ['Committed', 'Before'] : ['New', 'Committed']
  const hasBothMarkers = newPx !== null && committedPx !== null
  const distancePx = hasBothMarkers ? Math.abs(newPx - committedPx) : 0
  const isSkip = hasBothMarkers && newPx > committedPx
  const durationText = `${formatDuration(Math.round(Math.abs((newMs ?? 0) - (committedMs ?? 0)) / 1_000) * 1_000)} ${isSkip ? 'later' : 'earlier'}`
  return (
    <span className="reset-names">
      {earliestMs < axis.fromMs && firstPx > MIN_PX_FOR_EARLIEST_LABEL && (
        <span className="muted">‹ Earliest {earliestText}</span>
      )}
      {newPx !== null && <span className="timeline-flag-line" style={{ left: newPx }} />}
      {hasBothMarkers && distancePx >= MIN_PX_FOR_LABELS && (
        <span
          className={cx('reset-span', isSkip && 'reset-span--skip')}
          style={{ left: firstPx, width: distancePx }}
        >
          <span>{isSkip ? labels[1] : labels[0]}</span>
          <i />
          {distancePx >= MIN_PX_FOR_DURATION && durationText}
          {distancePx >= MIN_PX_FOR_DURATION && <i />}
          <span>{isSkip ? labels[0] : labels[1]}</span>
        </span>
      )}
    </span>
  )
}
