import type { CSSProperties } from 'react'
import { formatDuration, plural } from '#broker/data'
import type { Traffic } from '#contract/kafka/local-cluster'
import { BrokerChip, brokerColor } from '../../../domain/cluster/broker-chip.tsx'
import { cx } from '../../../lib/cx.ts'
import { Name } from '../../../ui/name/name.tsx'
import { buildChartRows, type ChartRow, SEVERAL_LEADERS } from './chart-rows.ts'
import type { Failure, LaneSpan } from './failure.ts'
import { RecordRateChart } from './record-rate-chart.tsx'
import type { TimelineEntry } from './timeline.ts'

const LINE_HEIGHT = 2

/** The target height of the chart, in pixels. It is small enough to leave room for the timeline below the chart. */
const CHART_HEIGHT = 144
const MIN_LANE_HEIGHT = 4
const MAX_LANE_HEIGHT = 12

/**
 * The margins of the time axis before the failure and after the last election. Each is a fraction of the longest time
 * that a partition had no leader.
 */
const MARGIN_BEFORE_FRACTION = 0.35
const MARGIN_AFTER_FRACTION = 0.75
const MIN_LEADERLESS_MS = 1_000

/** Minimum distance between two labels, as a fraction of the width. */
const MIN_LABEL_GAP = 0.07

/** The end of the axis after this fraction belongs to the label of the new leaders. */
const MAX_LABEL_FRACTION = 0.82

export interface FailureChartProps {
  readonly failure: Failure
  readonly timeline: readonly TimelineEntry[]
  /** The id of the highlighted timeline entry, or null. */
  readonly highlightedId: number | null
  readonly onHighlight: (id: number | null) => void
  readonly nowMs: number
  readonly traffic: Traffic | undefined
}

/** Returns the duration from the failure to the end of the time axis, in milliseconds. */
export function axisDurationAfterFailureMs({ cause, longestLeaderlessMs }: Failure, nowMs: number): number {
  return leaderlessDurationMs({ cause, longestLeaderlessMs }, nowMs) * (1 + MARGIN_AFTER_FRACTION)
}

function leaderlessDurationMs(
  failure: Pick<Failure, 'cause' | 'longestLeaderlessMs'>,
  nowMs: number,
): number {
  const { cause, longestLeaderlessMs } = failure
  return Math.max(MIN_LEADERLESS_MS, longestLeaderlessMs === 0 ? nowMs - cause.timeMs : longestLeaderlessMs)
}

/**
 * A chart with one horizontal lane for each partition that lost its leader. The colour of the lane identifies the
 * leader. The red area is the time without a leader. The timeline below the chart shows the same information as text.
 */
export function FailureChart(props: FailureChartProps) {
  const { failure, timeline, highlightedId, onHighlight, nowMs, traffic } = props
  const { cause, lanes, leaderlessCount } = failure
  const formerLeaderIds = new Set(lanes.map(({ spans }) => spans[0]?.leaderId ?? cause.nodeId))
  const { rows, hiddenCount } = buildChartRows(lanes)
  const laneCount = rows.reduce((sum, row) => sum + row.heightInLanes, 0)
  const laneHeight = Math.min(
    MAX_LANE_HEIGHT,
    Math.max(MIN_LANE_HEIGHT, 2 * Math.floor(CHART_HEIGHT / laneCount / 2)),
  )
  const leaderlessMs = leaderlessDurationMs(failure, nowMs)
  const fromMs = cause.timeMs - leaderlessMs * MARGIN_BEFORE_FRACTION
  const spanMs = leaderlessMs * (1 + MARGIN_BEFORE_FRACTION + MARGIN_AFTER_FRACTION)
  const axisFractionOf = (timeMs: number) => Math.min(1, Math.max(0, (timeMs - fromMs) / spanMs))
  const eventMarkers = timeline
    .filter(({ isMajor, timeMs }) => isMajor && timeMs < fromMs + spanMs)
    .map(({ id, timeMs }) => ({
      id,
      axisFraction: axisFractionOf(timeMs),
      label: elapsedTimeLabel(timeMs - cause.timeMs, cause.kind),
    }))
  // The preferred leaders usually return after the end of the axis.
  const reachesAxisEnd = ({ untilMs }: LaneSpan) => untilMs === null || axisFractionOf(untilMs) === 1
  const leaderIds = [...new Set(lanes.map(({ spans }) => spans.find(reachesAxisEnd)?.leaderId ?? null))]
  return (
    <figure className="lanes" aria-label="Leaders of the affected partitions over time">
      <div className="lanes-head" aria-hidden="true">
        <span>
          led by{' '}
          {[...formerLeaderIds].map((id) => (
            <BrokerChip key={id} id={id} />
          ))}
        </span>
        {dropOverlappingMarkers(eventMarkers).map(({ id, axisFraction, label }) => (
          <strong key={id} style={{ left: `${axisFraction * 100}%` }}>
            {label}
          </strong>
        ))}
        {leaderlessCount === 0 && (
          <span>
            led by{' '}
            {leaderIds
              .toSorted((left, right) => (left ?? 0) - (right ?? 0))
              .map((id) => id !== null && <BrokerChip key={id} id={id} />)}
          </span>
        )}
      </div>
      <div className="lanes-rows" aria-hidden="true">
        {rows.map((row) => (
          <LaneRow
            key={row.label}
            row={row}
            axisFractionOf={axisFractionOf}
            laneHeight={(laneHeight * row.heightInLanes) / row.lanes.length}
            isTallest={row === tallestRowOf(rows)}
          />
        ))}
        {traffic !== undefined && (
          <RecordRateChart traffic={traffic} failureTimeMs={cause.timeMs} axisFractionOf={axisFractionOf} />
        )}
        <div className="lanes-lines">
          {eventMarkers.map(({ id, axisFraction }) => (
            <i
              key={id}
              className={cx(id === highlightedId && 'marked')}
              style={{ left: `${axisFraction * 100}%` }}
              onPointerEnter={() => onHighlight(id)}
              onPointerLeave={() => onHighlight(null)}
            />
          ))}
        </div>
      </div>
      {hiddenCount > 0 && (
        <p className="muted">and {plural(hiddenCount, 'more partition', 'more partitions')}</p>
      )}
    </figure>
  )
}

interface LaneRowProps {
  readonly row: ChartRow
  readonly axisFractionOf: (timeMs: number) => number
  readonly laneHeight: number
  readonly isTallest: boolean
}

function LaneRow({ row, axisFractionOf, laneHeight, isTallest }: LaneRowProps) {
  const leaderlessRange = row.lanes[0] === undefined ? null : leaderlessRangeOf(row.lanes[0], axisFractionOf)
  return (
    <div className="lanes-row">
      <span className="lanes-label">
        <Name text={row.label} />
        <span className="muted">{row.partitionsLabel}</span>
      </span>
      <div>
        <svg width="100%" height={row.lanes.length * laneHeight}>
          {row.lanes.map((spans, index) => (
            // The order of the lanes is fixed.
            <LaneShape
              key={index}
              spans={spans}
              top={index * laneHeight}
              height={laneHeight}
              axisFractionOf={axisFractionOf}
            />
          ))}
        </svg>
        {isTallest && leaderlessRange !== null && (
          <span
            className="lanes-gap"
            style={{
              left: `${leaderlessRange.from * 100}%`,
              width: `${(leaderlessRange.to - leaderlessRange.from) * 100}%`,
            }}
          >
            no leader
          </span>
        )}
      </div>
    </div>
  )
}

function LaneShape({
  spans,
  top,
  height,
  axisFractionOf,
}: {
  readonly spans: readonly LaneSpan[]
  readonly top: number
  readonly height: number
  readonly axisFractionOf: (timeMs: number) => number
}) {
  return spans.map(({ untilMs, leaderId }, index) => {
    const previousSpanEndMs = spans[index - 1]?.untilMs
    const startFraction = typeof previousSpanEndMs === 'number' ? axisFractionOf(previousSpanEndMs) : 0
    const endFraction = untilMs === null ? 1 : axisFractionOf(untilMs)
    const isLeaderless = leaderId === null
    return (
      <rect
        key={untilMs ?? 'end'}
        x={`${startFraction * 100}%`}
        width={`${Math.max(0, endFraction - startFraction) * 100}%`}
        y={isLeaderless ? top : top + (height - LINE_HEIGHT) / 2}
        height={isLeaderless ? height : LINE_HEIGHT}
        style={{ fill: isLeaderless ? 'var(--lane-gap)' : leaderColor(leaderId) } satisfies CSSProperties}
      />
    )
  })
}

function leaderColor(leaderId: number): string {
  return leaderId === SEVERAL_LEADERS ? 'var(--text-muted)' : brokerColor(leaderId)
}

function leaderlessRangeOf(spans: readonly LaneSpan[], axisFractionOf: (timeMs: number) => number) {
  const index = spans.findIndex(({ leaderId }) => leaderId === null)
  const sinceMs = spans[index - 1]?.untilMs
  const untilMs = spans[index]?.untilMs
  if (index < 0 || typeof sinceMs !== 'number') return null
  return { from: axisFractionOf(sinceMs), to: typeof untilMs === 'number' ? axisFractionOf(untilMs) : 1 }
}

/**
 * Returns the tallest row, which shows the "no leader" label. Returns undefined if no row is tall enough for the label.
 */
function tallestRowOf(rows: readonly ChartRow[]): ChartRow | undefined {
  const [tallestRow] = rows.toSorted((left, right) => right.heightInLanes - left.heightInLanes)
  return tallestRow !== undefined && tallestRow.heightInLanes > 2 ? tallestRow : undefined
}

/**
 * Returns the time since the failure: `+1.8 s`. At the time of the failure itself, returns the kind of failure instead.
 */
function elapsedTimeLabel(elapsedMs: number, kind: string): string {
  return elapsedMs === 0 ? kind : `+${formatDuration(elapsedMs)}`
}

/** Returns the markers whose label overlaps neither the previous label nor that of the new leaders. */
function dropOverlappingMarkers<Marker extends { readonly axisFraction: number }>(
  markers: readonly Marker[],
): readonly Marker[] {
  const visibleMarkers: Marker[] = []
  for (const marker of markers)
    if (
      marker.axisFraction <= MAX_LABEL_FRACTION &&
      marker.axisFraction - (visibleMarkers.at(-1)?.axisFraction ?? -1) >= MIN_LABEL_GAP
    )
      visibleMarkers.push(marker)
  return visibleMarkers
}
