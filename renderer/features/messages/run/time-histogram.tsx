/**
 * A histogram of records over time. Record counts are drawn above the baseline, and filter matches below it. The user
 * can select a narrower time range with the mouse or the arrow keys.
 */
import { type KeyboardEvent, memo, type PointerEvent, useMemo, useRef, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { formatDateTime, type TimeZone } from '../../../lib/format-time.ts'
import { timeTicks } from '../../../ui/charts/axis.ts'
import { BAR_PITCH, recordBarsPath } from '../../../ui/charts/bars-path.ts'
import { getSelectedTimeRange, matchBarsPath, type TimeBars } from './histogram-model.ts'

export interface TimeHistogramProps {
  readonly bars: TimeBars
  readonly scannedFlags: readonly boolean[]
  readonly matchCounts: readonly number[]
  /** Called with the time range that the user selected. Null during a live tail, where selection is disabled. */
  readonly onSelectTimeRange: ((timeRange: { readonly fromMs: number; readonly toMs: number }) => void) | null
}

/**
 * Indexes of the bar where the selection started and the bar where it ended. The end index can be smaller than the
 * start index.
 */
type Selection = readonly [number, number]

export function TimeHistogram({ bars, scannedFlags, matchCounts, onSelectTimeRange }: TimeHistogramProps) {
  const { timeZone } = useSettings().settings
  const [selection, setSelection] = useState<Selection | null>(null)
  const containerRef = useRef<HTMLDivElement>(null)
  const lastBarIndex = bars.counts.length - 1
  const barIndexAtPointer = (event: PointerEvent) => {
    const box = containerRef.current?.getBoundingClientRect()
    if (box === undefined || box.width === 0) return 0
    return clampBarIndex(
      Math.floor(((event.clientX - box.left) / box.width) * bars.counts.length),
      lastBarIndex,
    )
  }
  const applySelection = (selectedBars: Selection) => {
    setSelection(null)
    onSelectTimeRange?.(getSelectedTimeRange(bars, selectedBars))
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowLeft' ? -1 : event.key === 'ArrowRight' ? 1 : 0
    if (step !== 0) {
      const [from, to] = selection ?? [lastBarIndex + 1, lastBarIndex + 1]
      const nextBarIndex = clampBarIndex(to + step, lastBarIndex)
      setSelection(event.shiftKey && selection !== null ? [from, nextBarIndex] : [nextBarIndex, nextBarIndex])
    } else if (event.key === 'Enter' && selection !== null) applySelection(selection)
    else if (event.key === 'Escape' && selection !== null) {
      event.stopPropagation()
      setSelection(null)
    } else return
    event.preventDefault()
  }
  const effectiveSelection = selection ?? [lastBarIndex, lastBarIndex]
  return (
    <div
      ref={containerRef}
      className="time-strip"
      role="slider"
      tabIndex={0}
      aria-label="Records over time. The arrow keys select a time, Shift extends the selection, and Enter applies it as the time range."
      aria-valuemin={0}
      aria-valuemax={lastBarIndex}
      aria-valuenow={effectiveSelection[1]}
      aria-valuetext={describeBars({ bars, matchCounts, selection: effectiveSelection, timeZone })}
      title={selection === null ? undefined : describeBars({ bars, matchCounts, selection, timeZone })}
      onKeyDown={onKeyDown}
      onBlur={() => setSelection(null)}
      onPointerDown={(event) => {
        if (event.button !== 0 || onSelectTimeRange === null) return
        event.currentTarget.setPointerCapture(event.pointerId)
        const barIndex = barIndexAtPointer(event)
        setSelection([barIndex, barIndex])
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId) && selection !== null)
          setSelection([selection[0], barIndexAtPointer(event)])
      }}
      onPointerUp={() => selection !== null && applySelection(selection)}
      onPointerCancel={() => setSelection(null)}
    >
      <HistogramSvg bars={bars} scannedFlags={scannedFlags} matchCounts={matchCounts} />
      {selection !== null && <SelectedBars selection={selection} barCount={bars.counts.length} />}
      <TimeLabels bars={bars} timeZone={timeZone} />
    </div>
  )
}

const HistogramSvg = memo(function HistogramSvg({
  bars,
  scannedFlags,
  matchCounts,
}: Omit<TimeHistogramProps, 'onSelectTimeRange'>) {
  const { counts } = bars
  const paths = useMemo(
    () => ({
      read: recordBarsPath(counts, (barIndex) => scannedFlags[barIndex] === true),
      unread: recordBarsPath(counts, (barIndex) => scannedFlags[barIndex] !== true),
    }),
    [counts, scannedFlags],
  )
  const matchesPath = useMemo(() => matchBarsPath(matchCounts), [matchCounts])
  return (
    <svg viewBox={`0 0 ${counts.length * BAR_PITCH} 27`} preserveAspectRatio="none" aria-hidden="true">
      <path className="time-strip-unread" d={paths.unread} />
      <path className="time-strip-read" d={paths.read} />
      <path className="time-strip-matches" d={matchesPath} />
    </svg>
  )
})

function SelectedBars({ selection, barCount }: { readonly selection: Selection; readonly barCount: number }) {
  const firstBarIndex = Math.min(...selection)
  const count = Math.max(...selection) - firstBarIndex + 1
  return (
    <span
      className="time-strip-selection"
      style={{ left: `${(firstBarIndex / barCount) * 100}%`, width: `${(count / barCount) * 100}%` }}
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
  matchCounts,
  selection,
  timeZone,
}: {
  readonly bars: TimeBars
  readonly matchCounts: readonly number[]
  readonly selection: Selection
  readonly timeZone: TimeZone
}): string {
  const { fromMs, toMs } = getSelectedTimeRange(bars, selection)
  const [firstBarIndex, lastBarIndex] = [Math.min(...selection), Math.max(...selection)]
  const sum = (values: readonly number[]) =>
    values.slice(firstBarIndex, lastBarIndex + 1).reduce((total, value) => total + value, 0)
  const matchCount = sum(matchCounts)
  const timeRangeText = `${formatDateTime(fromMs, timeZone)} to ${formatDateTime(toMs, timeZone)}`
  return `${timeRangeText}: about ${plural(sum(bars.counts), 'record')}${matchCount > 0 ? `, ${formatInteger(matchCount)} found` : ''}`
}

function clampBarIndex(barIndex: number, lastBarIndex: number): number {
  return Math.min(lastBarIndex, Math.max(0, barIndex))
}
