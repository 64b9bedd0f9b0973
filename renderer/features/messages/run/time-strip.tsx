/**
 * A histogram of the range, with records above the line and matches below it. The user selects a shorter range with the
 * mouse or with the arrow keys.
 */
import { type KeyboardEvent, memo, type PointerEvent, useMemo, useRef, useState } from 'react'
import { useSettings } from '../../../domain/settings-context.tsx'
import { formatInteger, plural } from '../../../lib/format-number.ts'
import { formatDateTime, type TimeZone } from '../../../lib/format-time.ts'
import { timeTicks } from '../../../ui/charts/axis.ts'
import { BAR_STEP, matchPath, recordPath, type TimeBars, timesOf } from './strip-model.ts'

export interface TimeStripProps {
  readonly bars: TimeBars
  readonly isRead: readonly boolean[]
  readonly matches: readonly number[]
  /** Limits the range to these times. Null for a live tail. */
  readonly onLimit: ((times: { readonly fromMs: number; readonly toMs: number }) => void) | null
}

/** The first and the last selected bar, in the order of the selection. */
type Selection = readonly [number, number]

export function TimeStrip({ bars, isRead, matches, onLimit }: TimeStripProps) {
  const { timeZone } = useSettings().settings
  const [selection, setSelection] = useState<Selection | null>(null)
  const strip = useRef<HTMLDivElement>(null)
  const last = bars.counts.length - 1
  const barUnder = (event: PointerEvent) => {
    const box = strip.current?.getBoundingClientRect()
    if (box === undefined || box.width === 0) return 0
    return clamp(Math.floor(((event.clientX - box.left) / box.width) * bars.counts.length), last)
  }
  const limit = (chosen: Selection) => {
    setSelection(null)
    onLimit?.(timesOf(bars, chosen))
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowLeft' ? -1 : event.key === 'ArrowRight' ? 1 : 0
    if (step !== 0) {
      const [from, to] = selection ?? [last + 1, last + 1]
      const next = clamp(to + step, last)
      setSelection(event.shiftKey && selection !== null ? [from, next] : [next, next])
    } else if (event.key === 'Enter' && selection !== null) limit(selection)
    else if (event.key === 'Escape' && selection !== null) {
      event.stopPropagation()
      setSelection(null)
    } else return
    event.preventDefault()
  }
  const place = selection ?? [last, last]
  return (
    <div
      ref={strip}
      className="time-strip"
      role="slider"
      tabIndex={0}
      aria-label="Records over time. The arrow keys select a time, Shift extends the selection, and Enter limits the range."
      aria-valuemin={0}
      aria-valuemax={last}
      aria-valuenow={place[1]}
      aria-valuetext={describeBars({ bars, matches, selection: place, timeZone })}
      title={selection === null ? undefined : describeBars({ bars, matches, selection, timeZone })}
      onKeyDown={onKeyDown}
      onBlur={() => setSelection(null)}
      onPointerDown={(event) => {
        if (event.button !== 0 || onLimit === null) return
        event.currentTarget.setPointerCapture(event.pointerId)
        const bar = barUnder(event)
        setSelection([bar, bar])
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId) && selection !== null)
          setSelection([selection[0], barUnder(event)])
      }}
      onPointerUp={() => selection !== null && limit(selection)}
      onPointerCancel={() => setSelection(null)}
    >
      <StripPicture bars={bars} isRead={isRead} matches={matches} />
      {selection !== null && <SelectedBars selection={selection} barCount={bars.counts.length} />}
      <TimeLabels bars={bars} timeZone={timeZone} />
    </div>
  )
}

const StripPicture = memo(function StripPicture({ bars, isRead, matches }: Omit<TimeStripProps, 'onLimit'>) {
  const { counts } = bars
  const paths = useMemo(
    () => ({
      read: recordPath(counts, (bar) => isRead[bar] === true),
      unread: recordPath(counts, (bar) => isRead[bar] !== true),
    }),
    [counts, isRead],
  )
  const matchesPath = useMemo(() => matchPath(matches), [matches])
  return (
    <svg viewBox={`0 0 ${counts.length * BAR_STEP} 27`} preserveAspectRatio="none" aria-hidden="true">
      <path className="time-strip-unread" d={paths.unread} />
      <path className="time-strip-read" d={paths.read} />
      <path className="time-strip-matches" d={matchesPath} />
    </svg>
  )
})

function SelectedBars({ selection, barCount }: { readonly selection: Selection; readonly barCount: number }) {
  const first = Math.min(...selection)
  const count = Math.max(...selection) - first + 1
  return (
    <span
      className="time-strip-selection"
      style={{ left: `${(first / barCount) * 100}%`, width: `${(count / barCount) * 100}%` }}
    />
  )
}

function TimeLabels({ bars, timeZone }: { readonly bars: TimeBars; readonly timeZone: TimeZone }) {
  const { fromMs, toMs } = bars
  const ticks = useMemo(() => timeTicks({ fromMs, toMs }, timeZone), [fromMs, toMs, timeZone])
  return ticks.ticksMs.map((atMs) => (
    <span
      key={atMs}
      className="time-strip-label"
      style={{ left: `${((atMs - fromMs) / (toMs - fromMs)) * 100}%` }}
      aria-hidden="true"
    >
      {ticks.format(atMs)}
    </span>
  ))
}

function describeBars({
  bars,
  matches,
  selection,
  timeZone,
}: {
  readonly bars: TimeBars
  readonly matches: readonly number[]
  readonly selection: Selection
  readonly timeZone: TimeZone
}): string {
  const { fromMs, toMs } = timesOf(bars, selection)
  const [first, last] = [Math.min(...selection), Math.max(...selection)]
  const sum = (values: readonly number[]) =>
    values.slice(first, last + 1).reduce((total, value) => total + value, 0)
  const matchCount = sum(matches)
  const time = `${formatDateTime(fromMs, timeZone)} to ${formatDateTime(toMs, timeZone)}`
  return `${time}: about ${plural(sum(bars.counts), 'record')}${matchCount > 0 ? `, ${formatInteger(matchCount)} found` : ''}`
}

function clamp(bar: number, last: number): number {
  return Math.min(last, Math.max(0, bar))
}
