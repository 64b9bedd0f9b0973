import { type PointerEvent, useRef, useState } from 'react'
import { createStore, type Store, useStore } from '../../lib/create-store.ts'
import { Button } from '../../ui/button.tsx'
import type { CrosshairStore } from '../../ui/charts/crosshair.tsx'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import { useScrollMemory } from '../../ui/layout/scroll-memory.ts'
import { type ChartContext, timeAxisPercent } from './chart-context.ts'
import { ChartRow } from './chart-row.tsx'
import { type Chart, formatChartTitle } from './dashboards.ts'
import { TimeHeader } from './time-header.tsx'

/** Minimum drag distance, as a fraction of the axis. A shorter drag counts as a click. */
const MIN_DRAG_FRACTION = 0.01

/**
 * A stack of charts that share a time axis and a crosshair. Dragging zooms in. Dragging while the Alt key is pressed
 * overlays the same metrics, shifted in time by the dragged distance.
 */
export function ChartStack({
  name,
  charts,
  chartContext,
}: {
  readonly name: string
  readonly charts: readonly Chart[]
  readonly chartContext: ChartContext
}) {
  const [crosshair] = useState(() => createStore<number | null>(null))
  const [dragStart] = useState(() => createStore<number | null>(null))
  const scroller = useRef<HTMLDivElement>(null)
  useScrollMemory(scroller, `metrics.${name}`)
  const { range, status } = chartContext
  const waitingCharts = charts.filter(
    ({ definition }) => definition.source !== undefined && status?.endpoints.length === 0,
  )
  const spanMs = range.toMs - range.fromMs
  const timeAtPointer = ({ currentTarget, clientX }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect()
    return Math.round(range.fromMs + Math.max(0, Math.min(1, (clientX - left) / width)) * spanMs)
  }
  const endDrag = (event: PointerEvent) => {
    const endMs = timeAtPointer(event)
    const startMs = dragStart.get() ?? endMs
    dragStart.set(null)
    if (Math.abs(endMs - startMs) < spanMs * MIN_DRAG_FRACTION) return
    if (event.altKey) chartContext.compare(endMs - startMs)
    else chartContext.zoom({ fromMs: Math.min(startMs, endMs), toMs: Math.max(startMs, endMs) })
  }
  return (
    <div className="metric-scroll" ref={scroller}>
      <TimeHeader chartContext={chartContext} crosshair={crosshair} />
      <div className="metric-rows">
        {charts
          .filter((chart) => !waitingCharts.includes(chart))
          .map((chart) => (
            <ChartRow key={`${chart.id} ${chart.item}`} {...{ chart, chartContext, crosshair }} />
          ))}
        <div
          className="metric-overlay"
          aria-hidden="true"
          onPointerMove={(event) => crosshair.set(timeAtPointer(event))}
          onPointerLeave={() => crosshair.set(null)}
          onPointerDown={(event) => {
            if (event.button !== 0) return
            event.currentTarget.setPointerCapture(event.pointerId)
            dragStart.set(timeAtPointer(event))
          }}
          onPointerUp={endDrag}
          onPointerCancel={() => dragStart.set(null)}
          onDoubleClick={() => chartContext.zoom(null)}
        >
          {[...new Set(chartContext.events.map(({ timeMs }) => timeMs))].map((timeMs) => (
            <div
              key={timeMs}
              className="metric-event-line"
              style={{ left: `${timeAxisPercent(timeMs, range)}%` }}
            />
          ))}
          <Crosshair {...{ crosshair, dragStart, range }} />
        </div>
      </div>
      {waitingCharts.length > 0 && (
        <p className="row metric-waiting">
          <span>Jolokia or Prometheus adds: {waitingCharts.map(formatChartTitle).join(', ')}.</span>
          <Button isSmall onClick={chartContext.editEndpoints}>
            Add a metrics endpoint
          </Button>
        </p>
      )}
    </div>
  )
}

function Crosshair({
  crosshair,
  dragStart,
  range,
}: {
  readonly crosshair: CrosshairStore
  readonly dragStart: Store<number | null>
  readonly range: TimeRange
}) {
  const atMs = useStore(crosshair)
  const startMs = useStore(dragStart)
  if (atMs === null) return null
  const crosshairPercent = timeAxisPercent(atMs, range)
  const dragStartPercent = timeAxisPercent(startMs ?? atMs, range)
  return (
    <div
      className="metric-cursor"
      style={{
        transform: `translateX(${Math.min(crosshairPercent, dragStartPercent)}cqw)`,
        width: `${Math.abs(crosshairPercent - dragStartPercent)}%`,
      }}
    />
  )
}
