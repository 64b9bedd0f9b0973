import { useElementSize } from '@mantine/hooks'
import { type KeyboardEvent, memo } from 'react'
import { METRICS_INTERVAL_MS, type MetricEvent } from '#contract/metrics'
import { useStore } from '../../lib/create-store.ts'
import { timeTicks } from '../../ui/charts/axis.ts'
import type { CrosshairStore } from '../../ui/charts/crosshair.tsx'
import { type ChartContext, formatMoment, percentOf } from './chart-context.ts'

/** Estimated width of one character of an event label. Events whose labels would overlap share one label. */
const CHAR_PX = 6
const LABEL_MARGIN_PX = 28
const MAX_LABEL_PX = 180

/** The events and the time axis. While the axis has the focus, the arrow keys move the crosshair. */
export function TimeHeader({
  chartContext,
  crosshair,
}: {
  readonly chartContext: ChartContext
  readonly crosshair: CrosshairStore
}) {
  const { range, timeZone, events } = chartContext
  const pointedMs = useStore(crosshair)
  const atMs = pointedMs ?? range.toMs
  const spanMs = range.toMs - range.fromMs
  const ticks = timeTicks(range, timeZone)
  const positionStyle = (timeMs: number) => ({ left: `${percentOf(timeMs, range)}%` })
  const onKeyDown = (event: KeyboardEvent) => {
    const stepMs = Math.max(METRICS_INTERVAL_MS, Math.round(spanMs / 100))
    const move = (toMs = atMs) => crosshair.set(Math.max(range.fromMs, Math.min(range.toMs, toMs)))
    const actions: Readonly<Record<string, () => void>> = {
      ArrowLeft: () =>
        move(event.shiftKey ? events.findLast(({ timeMs }) => timeMs < atMs)?.timeMs : atMs - stepMs),
      ArrowRight: () =>
        move(event.shiftKey ? events.find(({ timeMs }) => timeMs > atMs)?.timeMs : atMs + stepMs),
      Enter: () => chartContext.zoom({ fromMs: (range.fromMs + atMs) / 2, toMs: (range.toMs + atMs) / 2 }),
      Backspace: () => chartContext.zoom(null),
      Escape: () => crosshair.set(null),
    }
    if (event.altKey || actions[event.key] === undefined) return
    event.preventDefault()
    actions[event.key]?.()
  }
  const crosshairText = [
    formatMoment(atMs, timeZone),
    ...events
      .filter(({ timeMs }) => Math.abs(timeMs - atMs) < spanMs / 200)
      .slice(0, 2)
      .map(({ text }) => text),
  ].join(', ')
  return (
    <div className="metric-header">
      <span>{events.length === 0 ? 'No events' : 'Events'}</span>
      <EventLabels chartContext={chartContext} />
      <span>Now</span>
      <div
        className="metric-axis"
        role="slider"
        tabIndex={0}
        aria-label="Time of the crosshair"
        title="Arrow keys move the crosshair. Shift+arrow jumps to the next event. Enter zooms in. Backspace returns to now."
        aria-valuemin={range.fromMs}
        aria-valuemax={range.toMs}
        aria-valuenow={atMs}
        aria-valuetext={crosshairText}
        onKeyDown={onKeyDown}
        onBlur={() => crosshair.set(null)}
      >
        {ticks.ticksMs
          .filter((timeMs) => pointedMs === null || Math.abs(timeMs - atMs) > spanMs / 10)
          .map((timeMs) => (
            <span key={timeMs} style={positionStyle(timeMs)}>
              {ticks.format(timeMs)}
            </span>
          ))}
        {pointedMs !== null && (
          <b style={{ ...positionStyle(atMs), translate: `${-percentOf(atMs, range)}%` }}>{crosshairText}</b>
        )}
      </div>
    </div>
  )
}

const EventLabels = memo(function EventLabels({ chartContext }: { readonly chartContext: ChartContext }) {
  const { ref, width } = useElementSize<HTMLDivElement>()
  return (
    <div className="metric-events" ref={ref}>
      {groupEvents(chartContext, width).map(({ main, all, side, leftPx, rightPx }) => (
        <span
          key={main.timeMs}
          data-tone={main.tone}
          data-side={side}
          style={{
            ...(side === 'left' ? { right: width - rightPx } : { left: leftPx }),
            maxWidth: rightPx - leftPx,
          }}
          title={all
            .toSorted((a, b) => a.timeMs - b.timeMs)
            .map(({ timeMs, text }) => `${formatMoment(timeMs, chartContext.timeZone)} ${text}`)
            .join('\n')}
        >
          <span className="truncate">{main.text}</span>
          {all.length > 1 && ` +${all.length - 1}`}
        </span>
      ))}
    </div>
  )
})

interface EventGroup {
  readonly main: MetricEvent
  readonly all: MetricEvent[]
  /** The side of the marker on which the label appears. */
  readonly side: string
  readonly leftPx: number
  readonly rightPx: number
}

/**
 * Places labels by priority: failures, recoveries, then other events. An event with no room joins the nearest label.
 */
function groupEvents({ events, range }: ChartContext, widthPx: number): readonly EventGroup[] {
  const groups: EventGroup[] = []
  for (const event of ['bad', 'good', 'neutral'].flatMap((wanted) =>
    events.filter(({ tone }) => tone === wanted),
  )) {
    const atPx = (percentOf(event.timeMs, range) * widthPx) / 100
    const textPx = Math.min(MAX_LABEL_PX, event.text.length * CHAR_PX + LABEL_MARGIN_PX)
    const place = [
      { side: 'left', leftPx: atPx - textPx, rightPx: atPx },
      { side: 'right', leftPx: atPx, rightPx: atPx + textPx },
    ].find(
      ({ leftPx, rightPx }) =>
        rightPx <= widthPx + 1 && groups.every((group) => group.rightPx < leftPx || rightPx < group.leftPx),
    )
    const distanceMs = ({ main }: EventGroup) => Math.abs(main.timeMs - event.timeMs)
    if (place !== undefined) groups.push({ main: event, all: [event], ...place })
    else groups.toSorted((a, b) => distanceMs(a) - distanceMs(b))[0]?.all.push(event)
  }
  return groups
}
