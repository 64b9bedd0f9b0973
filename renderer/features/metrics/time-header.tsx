import { useElementSize } from '@mantine/hooks'
import { type KeyboardEvent, memo } from 'react'
import { METRICS_INTERVAL_MS, type MetricEvent } from '#contract/kafka/metrics'
import { useStore } from '../../lib/create-store.ts'
import { timeTicks } from '../../ui/charts/axis.ts'
import type { CrosshairStore } from '../../ui/charts/crosshair.tsx'
import { type ChartContext, formatTimeOrDateTime, timeAxisPercent } from './chart-context.ts'

/** Estimated width of one character of an event label. Events whose labels would overlap share one label. */
const CHAR_WIDTH_PX = 6
const LABEL_MARGIN_PX = 28
const MAX_LABEL_WIDTH_PX = 180

/**
 * The header above the charts, which shows cluster event labels and the time axis. While the axis has the focus, the
 * arrow keys move the crosshair.
 */
export function TimeHeader({
  chartContext,
  crosshair,
}: {
  readonly chartContext: ChartContext
  readonly crosshair: CrosshairStore
}) {
  const { range, timeZone, events } = chartContext
  const crosshairMs = useStore(crosshair)
  const atMs = crosshairMs ?? range.toMs
  const spanMs = range.toMs - range.fromMs
  const ticks = timeTicks(range, timeZone)
  const positionStyle = (timeMs: number) => ({ left: `${timeAxisPercent(timeMs, range)}%` })
  const onKeyDown = (event: KeyboardEvent) => {
    const stepMs = Math.max(METRICS_INTERVAL_MS, Math.round(spanMs / 100))
    const moveCrosshair = (targetMs = atMs) =>
      crosshair.set(Math.max(range.fromMs, Math.min(range.toMs, targetMs)))
    const actionsByKey: Readonly<Record<string, () => void>> = {
      ArrowLeft: () =>
        moveCrosshair(
          event.shiftKey ? events.findLast(({ timeMs }) => timeMs < atMs)?.timeMs : atMs - stepMs,
        ),
      ArrowRight: () =>
        moveCrosshair(event.shiftKey ? events.find(({ timeMs }) => timeMs > atMs)?.timeMs : atMs + stepMs),
      Enter: () => chartContext.zoom({ fromMs: (range.fromMs + atMs) / 2, toMs: (range.toMs + atMs) / 2 }),
      Backspace: () => chartContext.zoom(null),
      Escape: () => crosshair.set(null),
    }
    if (event.altKey || actionsByKey[event.key] === undefined) return
    event.preventDefault()
    actionsByKey[event.key]?.()
  }
  const crosshairText = [
    formatTimeOrDateTime(atMs, timeZone),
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
          .filter((timeMs) => crosshairMs === null || Math.abs(timeMs - atMs) > spanMs / 10)
          .map((timeMs) => (
            <span key={timeMs} style={positionStyle(timeMs)}>
              {ticks.format(timeMs)}
            </span>
          ))}
        {crosshairMs !== null && (
          <b style={{ ...positionStyle(atMs), translate: `${-timeAxisPercent(atMs, range)}%` }}>
            {crosshairText}
          </b>
        )}
      </div>
    </div>
  )
}

const EventLabels = memo(function EventLabels({ chartContext }: { readonly chartContext: ChartContext }) {
  const { ref, width } = useElementSize<HTMLDivElement>()
  return (
    <div className="metric-events" ref={ref}>
      {groupEvents(chartContext, width).map(({ mainEvent, groupedEvents, side, leftPx, rightPx }) => (
        <span
          key={mainEvent.timeMs}
          data-tone={mainEvent.tone}
          data-side={side}
          style={{
            ...(side === 'left' ? { right: width - rightPx } : { left: leftPx }),
            maxWidth: rightPx - leftPx,
          }}
          title={groupedEvents
            .toSorted((a, b) => a.timeMs - b.timeMs)
            .map(({ timeMs, text }) => `${formatTimeOrDateTime(timeMs, chartContext.timeZone)} ${text}`)
            .join('\n')}
        >
          <span className="truncate">{mainEvent.text}</span>
          {groupedEvents.length > 1 && ` +${groupedEvents.length - 1}`}
        </span>
      ))}
    </div>
  )
})

interface EventGroup {
  readonly mainEvent: MetricEvent
  readonly groupedEvents: MetricEvent[]
  /** The side of the marker on which the label appears. */
  readonly side: string
  readonly leftPx: number
  readonly rightPx: number
}

/**
 * Positions event labels in order of priority: failures, recoveries, then other events. If an event's label does not
 * fit, the event joins the group of the nearest label.
 */
function groupEvents({ events, range }: ChartContext, widthPx: number): readonly EventGroup[] {
  const groups: EventGroup[] = []
  for (const event of ['bad', 'good', 'neutral'].flatMap((priorityTone) =>
    events.filter(({ tone }) => tone === priorityTone),
  )) {
    const atPx = (timeAxisPercent(event.timeMs, range) * widthPx) / 100
    const labelWidthPx = Math.min(MAX_LABEL_WIDTH_PX, event.text.length * CHAR_WIDTH_PX + LABEL_MARGIN_PX)
    const freePosition = [
      { side: 'left', leftPx: atPx - labelWidthPx, rightPx: atPx },
      { side: 'right', leftPx: atPx, rightPx: atPx + labelWidthPx },
    ].find(
      ({ leftPx, rightPx }) =>
        rightPx <= widthPx + 1 && groups.every((group) => group.rightPx < leftPx || rightPx < group.leftPx),
    )
    const distanceMs = ({ mainEvent }: EventGroup) => Math.abs(mainEvent.timeMs - event.timeMs)
    if (freePosition !== undefined) groups.push({ mainEvent: event, groupedEvents: [event], ...freePosition })
    else groups.toSorted((a, b) => distanceMs(a) - distanceMs(b))[0]?.groupedEvents.push(event)
  }
  return groups
}
