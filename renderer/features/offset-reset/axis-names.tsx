import { useSettings } from '../../domain/settings-context.tsx'
import { cx } from '../../lib/cx.ts'
import { formatDuration } from '../../lib/format-duration.ts'
import { formatDate, formatTimeOfDay } from '../../lib/format-time.ts'
import { positionOf, type TimeAxis } from './time-axis.ts'

export interface AxisNamesProps {
  readonly axis: TimeAxis
  readonly earliestMs: number
  readonly flagMs: number | null
  /** Time of the first committed offset of the selected partitions. */
  readonly committedMs: number | null
  readonly isApplied: boolean
}

/** Minimum distance in px between the two markers for showing both labels and the duration. */
const MIN_NAMES_PX = 118
const MIN_EFFECT_PX = 270
const MIN_EARLIEST_PX = 110

/** Labels the markers for the committed and new offsets, directly above the lanes. */
export function AxisNames({ axis, earliestMs, flagMs, committedMs, isApplied }: AxisNamesProps) {
  const { timeZone } = useSettings().settings
  const newMs = flagMs === null ? null : Math.min(axis.toMs, Math.max(flagMs, earliestMs))
  const newPx = flagMs === null ? null : positionOf(flagMs, axis)
  const committedPx = committedMs === null ? null : positionOf(committedMs, axis)
  const firstPx = Math.min(newPx ?? axis.widthPx, committedPx ?? axis.widthPx)
  const date = formatDate(earliestMs, timeZone)
  const earliestText =
    date === formatDate(axis.toMs, timeZone) ? formatTimeOfDay(earliestMs, timeZone).slice(0, 5) : date
  const names = isApplied ? ['Committed', 'Before'] : ['New', 'Committed']
  const hasBoth = newPx !== null && committedPx !== null
  const distancePx = hasBoth ? Math.abs(newPx - committedPx) : 0
  const isSkip = hasBoth && newPx > committedPx
  const effect = `${formatDuration(Math.round(Math.abs((newMs ?? 0) - (committedMs ?? 0)) / 1_000) * 1_000)} ${isSkip ? 'skipped' : 'read again'}`
  return (
    <span className="reset-names">
      {earliestMs < axis.fromMs && firstPx > MIN_EARLIEST_PX && (
        <span className="muted">‹ Earliest {earliestText}</span>
      )}
      {newPx !== null && <span className="lane-flag-line" style={{ left: newPx }} />}
      {hasBoth && distancePx >= MIN_NAMES_PX && (
        <span
          className={cx('reset-span', isSkip && 'reset-span--skip')}
          style={{ left: firstPx, width: distancePx }}
        >
          <span>{isSkip ? names[1] : names[0]}</span>
          <i />
          {distancePx >= MIN_EFFECT_PX && effect}
          {distancePx >= MIN_EFFECT_PX && <i />}
          <span>{isSkip ? names[0] : names[1]}</span>
        </span>
      )}
    </span>
  )
}
