import type { CSSProperties, PointerEvent } from 'react'
import { formatInteger } from '#broker/data'
import { type Store, useStore } from '../../lib/create-store.ts'
import { formatTimeOfDay, type TimeZone } from '../../lib/format-time.ts'
import { PLOT_TOP, TIME_AXIS_HEIGHT, VALUE_AXIS_WIDTH } from './axis.ts'
import { nearestIndex, type TimeRange, type TimeSeries } from './time-series.ts'

/**
 * Stores the timestamp under the mouse pointer. All charts with the same store show a crosshair at this time.
 */
export type CrosshairStore = Store<number | null>

export interface CrosshairProps {
  readonly store: CrosshairStore
  readonly data: TimeSeries
  readonly colors: readonly string[]
  readonly range: TimeRange
  readonly timeZone: TimeZone
}

/**
 * Draws a line at the sample that is nearest to the pointer, and shows the values of this sample. The crosshair is an
 * overlay, so moving it does not re-render the chart.
 */
export function Crosshair({ store, data, colors, range, timeZone }: CrosshairProps) {
  const hoveredMs = useStore(store)
  const spanMs = range.toMs - range.fromMs
  const onPointerMove = (event: PointerEvent<HTMLDivElement>) => {
    const box = event.currentTarget.getBoundingClientRect()
    const fraction = Math.min(1, Math.max(0, (event.clientX - box.left) / box.width))
    store.set(range.fromMs + fraction * spanMs)
  }
  const sampleIndex = hoveredMs === null ? -1 : nearestIndex(data.timesMs, hoveredMs)
  const atMs = data.timesMs[sampleIndex]
  const fraction = atMs === undefined ? 0 : (atMs - range.fromMs) / spanMs
  return (
    <div
      className="crosshair-area"
      style={{ inset: `${PLOT_TOP}px ${VALUE_AXIS_WIDTH}px ${TIME_AXIS_HEIGHT}px 0` }}
      onPointerMove={onPointerMove}
      onPointerLeave={() => store.set(null)}
    >
      {atMs !== undefined && fraction >= 0 && fraction <= 1 && (
        <div
          className="crosshair"
          data-side={fraction > 0.5 ? 'left' : 'right'}
          style={{ '--x': `${fraction * 100}%` } as CSSProperties}
        >
          <div className="crosshair-values">
            {data.series.map(({ name, values }, seriesIndex) => {
              const value = values[sampleIndex] ?? null
              return (
                <div key={name}>
                  {data.series.length > 1 && (
                    <>
                      <span className="series-color" style={{ background: colors[seriesIndex] }} />
                      {name}{' '}
                    </>
                  )}
                  {value === null ? 'unknown' : formatInteger(value)}
                </div>
              )
            })}
            <div className="muted">{formatTimeOfDay(atMs, timeZone).slice(0, 'hh:mm:ss'.length)}</div>
          </div>
        </div>
      )}
    </div>
  )
}
