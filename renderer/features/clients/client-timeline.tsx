import { useHotkeys } from '@mantine/hooks'
import { Fragment, type PointerEvent, type ReactNode, useRef } from 'react'
import { SECOND_MS } from '#broker/base'
import { formatInteger, formatRate } from '#broker/data'
import type { ApplicationDetail, ApplicationEvent } from '#broker/model'
import { type Observed } from '#contract/kafka/clients'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { formatTimeOfDay } from '../../lib/format-time.ts'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import { Section } from '../../ui/layout/section.tsx'

interface ClientTimelineProps {
  readonly application: Observed<ApplicationDetail>
  readonly heldPeriod: TimeRange | null
  readonly onHold: (period: TimeRange) => void
  readonly aside: ReactNode
}

const EVENT_LANES: Readonly<Record<string, readonly ApplicationEvent['kind'][]>> = {
  Rebalances: ['rebalance'],
  Errors: ['error', 'duplicate'],
  Faults: ['fault'],
}

export function ClientTimeline({ application, heldPeriod, onHold, aside }: ClientTimelineProps) {
  const { timeline, stepMs, events } = application
  const { timeZone } = useSettings().settings
  const dragStartMs = useRef<number | null>(null)
  const startMs = timeline[0]?.atMs ?? 0
  const lengthMs = timeline.length * stepMs
  const percentOf = (ms: number) => Math.min(100, Math.max(0, (100 * (ms - startMs)) / lengthMs))
  const placeOf = (fromMs: number, toMs: number) => ({
    left: `${percentOf(fromMs)}%`,
    width: `${percentOf(toMs) - percentOf(fromMs)}%`,
  })
  const timeOf = ({ clientX, currentTarget }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect()
    return Math.round(startMs + ((clientX - left) / width) * lengthMs)
  }
  const holdEvent = (event: ApplicationEvent | undefined) =>
    event && onHold({ fromMs: event.atMs - SECOND_MS, toMs: event.atMs + SECOND_MS })
  const heldAtMs = heldPeriod === null ? Number.POSITIVE_INFINITY : heldPeriod.toMs - SECOND_MS
  useHotkeys([
    [
      'BracketLeft',
      () => holdEvent(events.findLast(({ atMs }) => atMs < heldAtMs)),
      { usePhysicalKeys: true },
    ],
    ['BracketRight', () => holdEvent(events.find(({ atMs }) => atMs > heldAtMs)), { usePhysicalKeys: true }],
  ])
  const trafficLanes = [
    { label: 'Produce', count: 'writtenCount', total: formatRate(application.writtenPerSec) },
    { label: 'Fetch', count: 'readCount', total: formatRate(application.readPerSec) },
    {
      label: 'Commits',
      count: 'commitCount',
      total: formatInteger(timeline.reduce((sum, step) => sum + step.commitCount, 0)),
    },
  ] as const
  return (
    <Section title="Timeline" remark="Click a mark or drag over a period to see its requests" aside={aside}>
      <div className="client-lanes">
        {trafficLanes.map(({ label, count, total }) => (
          <Fragment key={label}>
            <small>{label}</small>
            <div
              data-lane={label}
              role="presentation"
              onPointerDown={(event) => {
                event.currentTarget.setPointerCapture(event.pointerId)
                dragStartMs.current = timeOf(event)
              }}
              onPointerUp={(event) => {
                const times = [dragStartMs.current ?? timeOf(event), timeOf(event)]
                onHold({ fromMs: Math.min(...times) - stepMs / 2, toMs: Math.max(...times) + stepMs / 2 })
              }}
            >
              {heldPeriod && heldPeriod.fromMs > 0 && (
                <i style={placeOf(heldPeriod.fromMs, heldPeriod.toMs)} />
              )}
              <TrafficBars values={timeline.map((step) => step[count])} />
            </div>
            <small>{total}</small>
          </Fragment>
        ))}
        {Object.entries(EVENT_LANES).map(([label, kinds]) => {
          const marks = events.filter(({ kind }) => kinds.includes(kind))
          return (
            <Fragment key={label}>
              <small>{label}</small>
              <div data-lane={label}>
                {marks.map((mark, index) => (
                  <span
                    key={`${mark.atMs} ${index}`}
                    role="presentation"
                    title={toVisibleText(mark.text)}
                    style={placeOf(mark.atMs, marks[index + 1]?.atMs ?? startMs + lengthMs)}
                    onClick={() => holdEvent(mark)}
                  >
                    {toVisibleText(mark.text)}
                  </span>
                ))}
              </div>
              <small>{marks.length}</small>
            </Fragment>
          )
        })}
        <small className="client-axis">
          {[startMs, startMs + lengthMs / 2].map((ms, index) => (
            <span key={index}>{formatTimeOfDay(ms, timeZone).slice(0, 'hh:mm:ss'.length)}</span>
          ))}
          now
        </small>
      </div>
    </Section>
  )
}

/** Keeps steady traffic visible beside a burst. */
const MIN_BAR_HEIGHT = 0.1

export function TrafficBars({ values }: { readonly values: readonly number[] }) {
  const maxValue = Math.max(1, ...values)
  return (
    <svg
      className="client-bars"
      viewBox={`0 0 ${values.length} 1`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path
        d={values
          .map((value, index) => `M${index} 1v${value && -Math.max(MIN_BAR_HEIGHT, value / maxValue)}h0.8V1z`)
          .join('')}
      />
    </svg>
  )
}
