/** Components for formatted values. Each shows a short text, with the exact value in a tooltip. */

import { formatAgo, formatBytes, formatDuration, formatInteger, formatRate } from '#broker/data'
import { formatDate, formatDateTime, formatIso, formatTimeOfDay } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { guessTimeUnit, type ProbableTime, type RecordTime } from '../../lib/record-time.ts'
import { useSettings } from '../app-state/settings-context.tsx'
import '../domain.css'

/** A dash for a missing value. The tooltip explains why it is missing. */
export function MissingValue({ reason = 'unknown' }: { readonly reason?: string }) {
  return (
    <span className="muted" title={reason} data-csv="" data-csv-note={reason}>
      <span aria-hidden="true">–</span>
      <span className="visually-hidden">{reason}</span>
    </span>
  )
}

export function Count({ value }: { readonly value: number | null }) {
  return value === null ? <MissingValue /> : <span className="figure">{formatInteger(value)}</span>
}

/** Shows an offset without rounding. The tooltip shows it without thousands separators. */
export function OffsetText({ value }: { readonly value: number | string | null }) {
  if (value === null || Number(value) < 0) return <MissingValue />
  return (
    <span className="mono figure" title={String(value)}>
      {formatInteger(value)}
    </span>
  )
}

/** `reason` explains a missing value. */
export function Bytes({ value, reason }: { readonly value: number | null; readonly reason?: string | null }) {
  if (value === null || value < 0) return <MissingValue reason={reason ?? 'unknown'} />
  return (
    <span
      className={value === 0 ? 'muted figure' : 'figure'}
      title={`${formatInteger(value)} B`}
      data-csv={value}
      data-unit="bytes"
    >
      {formatBytes(value)}
    </span>
  )
}

export function Rate({ value, unit = 'rec' }: { readonly value: number | null; readonly unit?: string }) {
  if (value === null) return <MissingValue reason="available after the second measurement" />
  return (
    <span
      className={value === 0 ? 'muted figure' : 'figure'}
      data-csv={roundForCsv(value)}
      data-unit={`${unit}/s`}
    >
      {formatRate(value, unit)}
    </span>
  )
}

export function Duration({ ms }: { readonly ms: number | null }) {
  if (ms === null) return <MissingValue />
  return (
    <span
      className="figure"
      title={`${formatInteger(Math.round(ms))} ms`}
      data-csv={Math.round(ms)}
      data-unit="ms"
    >
      {formatDuration(ms)}
    </span>
  )
}

export interface TimestampProps {
  readonly ms: RecordTime | null
  /**
   * `time`: the time, with the date if it is not today. `short`: the same, but omits the milliseconds when the date is
   * shown. `full`: date and time. `timeOfDay`: the time, with the date only for screen readers. `ago`: relative time.
   */
  readonly form?: 'time' | 'short' | 'full' | 'timeOfDay' | 'ago'
}

/**
 * Shows a time in the time zone that is selected in the settings. The tooltip shows the ISO time with its UTC offset.
 */
export function Timestamp({ ms: time, form = 'time' }: TimestampProps) {
  const { timeZone } = useSettings().settings
  if (time === null || Number(time) < 0) return <MissingValue reason="no timestamp" />
  const probableTime = guessTimeUnit(time)
  if (probableTime !== null) return <TooLargeTimestamp time={time} probableTime={probableTime} form={form} />
  const ms = Number(time)
  const now = nowMs()
  const date = formatDate(ms, timeZone)
  const needsDate = form === 'full' || date !== formatDate(now, timeZone)
  const ago = formatAgo(now - ms)
  const timeOfDay = formatTimeOfDay(ms, timeZone)
  const displayedTime = needsDate && form === 'short' ? timeOfDay.slice(0, 8) : timeOfDay
  return (
    <time
      className={form === 'ago' ? 'figure' : 'mono figure'}
      data-csv={formatIso(ms, timeZone)}
      dateTime={new Date(ms).toISOString()}
      title={form === 'ago' ? formatIso(ms, timeZone) : `${ago} · ${formatIso(ms, timeZone)} · ${ms}`}
    >
      {needsDate && form === 'timeOfDay' && <span className="visually-hidden">{date} </span>}
      {form === 'ago' ? ago : `${needsDate && form !== 'timeOfDay' ? `${date} ` : ''}${displayedTime}`}
    </time>
  )
}

/**
 * Renders a timestamp that is too large to be in epoch milliseconds. Shows the raw number, and the date that results
 * from reading it as microseconds or nanoseconds.
 */
function TooLargeTimestamp({
  time,
  probableTime,
  form,
}: {
  readonly time: RecordTime
  readonly probableTime: ProbableTime
  readonly form: NonNullable<TimestampProps['form']>
}) {
  const { timeZone } = useSettings().settings
  const probableDateText = `Probably ${probableTime.unit}: ${formatDateTime(probableTime.timestampMs, timeZone)}`
  const reason = `Too large for milliseconds. ${probableDateText}`
  if (form === 'ago') {
    return (
      <span className="muted nowrap" title={`${time}: ${reason}`}>
        not in ms
      </span>
    )
  }
  return (
    <>
      <span className="mono figure" title={reason}>
        {time}
      </span>
      {form === 'full' && <span className="secondary"> {probableDateText}</span>}
    </>
  )
}

/** Rates and delays are measured, so further decimals would only be noise. */
export function roundForCsv(value: number): number {
  return Number(value.toFixed(2))
}
