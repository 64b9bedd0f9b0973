import { type CSSProperties, type KeyboardEvent, type MouseEvent, type PointerEvent, useState } from 'react'
import { formatInteger } from '#broker/data'
import type { GroupHistoryPoint } from '#contract/kafka/history'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { formatTimeOfDay } from '../../../lib/format-time.ts'
import { nearestIndex, type TimeRange } from '../../../ui/charts/time-series.ts'
import type { PointInTimeMenu } from './use-point-in-time-menu.tsx'
import './history.css'

export interface HistoryCursorProps {
  readonly points: readonly GroupHistoryPoint[]
  readonly range: TimeRange
  /** The times at which the membership of the group changed. The cursor snaps to them. */
  readonly membershipChangeTimesMs: readonly number[]
  readonly menu: PointInTimeMenu
}

/** The cursor snaps to a membership change if the pointer is within this many pixels of it. */
const SNAP_PX = 6

/** An arrow key moves the cursor by this many data points while Shift is held down. */
const LARGE_STEP = 10

/**
 * An overlay on the charts. Shows the values at the time that the user selects with the pointer or the arrow keys.
 */
export function HistoryCursor({ points, range, membershipChangeTimesMs, menu }: HistoryCursorProps) {
  const { timeZone } = useSettings().settings
  const [selectedTimeMs, setSelectedTimeMs] = useState<number | null>(null)
  const spanMs = range.toMs - range.fromMs
  const timeAt = (event: MouseEvent): number => {
    const { left, width } = event.currentTarget.getBoundingClientRect()
    const axisFraction = Math.min(1, Math.max(0, (event.clientX - left) / Math.max(1, width)))
    const pointerTimeMs = range.fromMs + axisFraction * spanMs
    const snapDistanceMs = (SNAP_PX / Math.max(1, width)) * spanMs
    return (
      membershipChangeTimesMs.find(
        (changeTimeMs) => Math.abs(changeTimeMs - pointerTimeMs) <= snapDistanceMs,
      ) ?? pointerTimeMs
    )
  }
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    const index = selectedTimeMs === null ? points.length - 1 : nearestIndex(timesOf(points), selectedTimeMs)
    const step = event.shiftKey ? LARGE_STEP : 1
    const nextIndex = { ArrowLeft: index - step, ArrowRight: index + step, Home: 0, End: points.length - 1 }[
      event.key
    ]
    const isMenuKey =
      event.key === 'Enter' || event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)
    if (nextIndex !== undefined) {
      event.preventDefault()
      setSelectedTimeMs(points[Math.min(points.length - 1, Math.max(0, nextIndex))]?.timeMs ?? null)
    } else if (isMenuKey && selectedTimeMs !== null) {
      event.preventDefault()
      const { left, top, width } = event.currentTarget.getBoundingClientRect()
      menu.open({
        timeMs: selectedTimeMs,
        x: left + ((selectedTimeMs - range.fromMs) / spanMs) * width,
        y: top + 24,
      })
    } else if (event.key === 'Escape') setSelectedTimeMs(null)
  }
  const point = selectedTimeMs === null ? undefined : points[nearestIndex(timesOf(points), selectedTimeMs)]
  const text =
    selectedTimeMs === null || point === undefined
      ? 'No time selected'
      : `${formatTimeOfDay(selectedTimeMs, timeZone).slice(0, 'hh:mm:ss'.length)}\u2002${valuesText(point)}`
  const axisFraction = selectedTimeMs === null ? 0 : (selectedTimeMs - range.fromMs) / spanMs
  return (
    <div
      className="history-cursor"
      role="slider"
      tabIndex={0}
      aria-label="Selected time in the lag history"
      aria-valuemin={range.fromMs}
      aria-valuemax={range.toMs}
      aria-valuenow={selectedTimeMs ?? range.toMs}
      aria-valuetext={text}
      onPointerMove={(event: PointerEvent<HTMLDivElement>) => setSelectedTimeMs(timeAt(event))}
      onPointerLeave={() => setSelectedTimeMs(null)}
      onBlur={() => setSelectedTimeMs(null)}
      onKeyDown={onKeyDown}
      onContextMenu={(event) => {
        event.preventDefault()
        menu.open({ timeMs: timeAt(event), x: event.clientX, y: event.clientY })
      }}
    >
      {point !== undefined && axisFraction >= 0 && axisFraction <= 1 && (
        <div
          className="history-cursor-line"
          data-side={axisFraction > 0.5 ? 'left' : 'right'}
          style={{ '--x': axisFraction } as CSSProperties}
        >
          <span>{text}</span>
        </div>
      )}
    </div>
  )
}

function timesOf(points: readonly GroupHistoryPoint[]): readonly number[] {
  return points.map(({ timeMs }) => timeMs)
}

function valuesText({ lagRecords, readPerSecond, writtenPerSecond }: GroupHistoryPoint): string {
  if (lagRecords === null && readPerSecond === null) return 'not sampled'
  const formatValue = (value: number | null) => (value === null ? '?' : formatInteger(Math.round(value)))
  return `Lag ${formatValue(lagRecords)}, ${formatValue(readPerSecond)} read/s, ${formatValue(writtenPerSecond)} written/s`
}
