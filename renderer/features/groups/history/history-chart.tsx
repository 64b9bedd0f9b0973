import { Table2 } from 'lucide-react'
import { type CSSProperties, type ReactNode, useMemo, useState } from 'react'
import type { GroupHistoryPoint } from '#contract/kafka/history'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { HistoryGapNote, hasGap } from '../../../domain/groups/history-gap-note.tsx'
import type { MemberSegment } from '../../../domain/groups/member-segments.ts'
import { MembershipTimeline } from '../../../domain/groups/membership-timeline.tsx'
import { IconButton } from '../../../ui/button.tsx'
import { roundUpAxisMax, timeTicks } from '../../../ui/charts/axis.ts'
import { DOTTED } from '../../../ui/charts/lines-path.ts'
import type { TimeRange } from '../../../ui/charts/time-series.ts'
import { TimeSeriesTable } from '../../../ui/charts/time-series-table.tsx'
import { HistoryCursor } from './history-cursor.tsx'
import { areaPath, gapPath, type LinePoint, linePath } from './history-lines.ts'
import { HistoryPlot } from './history-plot.tsx'
import type { PointInTimeMenu } from './use-point-in-time-menu.tsx'
import './history.css'

export interface HistoryChartProps {
  /** The name of the selected partition, or null for the whole group. */
  readonly partitionName: string | null
  /** Undefined while the history loads. */
  readonly points: readonly GroupHistoryPoint[] | undefined
  readonly range: TimeRange
  readonly segments: readonly MemberSegment[]
  /** Times at which the membership of the group changed. */
  readonly membershipChangeTimesMs: readonly number[]
  readonly menu: PointInTimeMenu
  /** The text to show instead of the chart if there is no data to plot. */
  readonly message: string | null
  /** True if the login may read the past of the group. */
  readonly hasPast: boolean
  /** Controls that are placed to the right of the title. */
  readonly controls: ReactNode
}

const NO_POINTS: readonly GroupHistoryPoint[] = []

/** Plots the lag, the read and write rates, and the members of a group on a shared time axis. */
export function HistoryChart(props: HistoryChartProps) {
  const { partitionName, range, segments, membershipChangeTimesMs, menu, message } = props
  const points = props.points ?? NO_POINTS
  const [isTableOpen, setTableOpen] = useState(false)
  const { timeZone } = useSettings().settings
  const title = partitionName === null ? 'Lag' : `Lag in ${partitionName}`
  return (
    <section className="history" aria-label="History">
      <header className="history-head">
        <h2>Lag{partitionName !== null && <span className="muted"> in {partitionName}</span>}</h2>
        <span className="fill" />
        <IconButton
          isSmall
          label="History as a table"
          icon={<Table2 size={14} />}
          disabledReason={message}
          onClick={() => setTableOpen(true)}
        />
        {props.controls}
      </header>
      <div className="history-body">
        <HistoryLines points={points} range={range} membershipChangeTimesMs={membershipChangeTimesMs} />
        <MembershipTimeline segments={segments} range={range} />
        <TimeAxisTicks range={range} />
        {message === null ? (
          <HistoryCursor {...{ points, range, membershipChangeTimesMs, menu }} />
        ) : (
          <p className="history-message">{message}</p>
        )}
      </div>
      {hasGap(points.map(({ lagRecords, readPerSecond }) => lagRecords ?? readPerSecond)) && (
        <HistoryGapNote hasPast={props.hasPast} />
      )}
      {isTableOpen && (
        <TimeSeriesTable
          label={title}
          unit="records"
          timeZone={timeZone}
          data={{
            timesMs: points.map(({ timeMs }) => timeMs),
            series: [
              { name: 'Lag', values: points.map(({ lagRecords }) => lagRecords) },
              { name: 'Read per second', values: points.map(({ readPerSecond }) => readPerSecond) },
              { name: 'Written per second', values: points.map(({ writtenPerSecond }) => writtenPerSecond) },
            ],
          }}
          onClose={() => setTableOpen(false)}
        />
      )}
    </section>
  )
}

function HistoryLines({
  points,
  range,
  membershipChangeTimesMs,
}: Pick<HistoryChartProps, 'range' | 'membershipChangeTimesMs'> & {
  readonly points: readonly GroupHistoryPoint[]
}) {
  const paths = useMemo(() => {
    const lagSeries = toLinePoints(points, 'lagRecords')
    const readRateSeries = toLinePoints(points, 'readPerSecond')
    const writeRateSeries = toLinePoints(points, 'writtenPerSecond')
    const lagAxisMax = axisMaximumOf(lagSeries)
    const rateAxisMax = axisMaximumOf([...readRateSeries, ...writeRateSeries])
    const lagScale = { ...range, axisMax: lagAxisMax ?? 1 }
    const rateScale = { ...range, axisMax: rateAxisMax ?? 1 }
    return {
      lagAxisMax,
      rateAxisMax,
      lag: linePath(lagSeries, lagScale),
      lagArea: areaPath(lagSeries, lagScale),
      lagGaps: gapPath(lagSeries, lagScale),
      readGaps: gapPath(readRateSeries, rateScale),
      writtenGaps: gapPath(writeRateSeries, rateScale),
      read: linePath(readRateSeries, rateScale),
      written: linePath(writeRateSeries, rateScale),
    }
  }, [points, range])
  return (
    <>
      <HistoryPlot
        className="history-lag"
        range={range}
        axisMax={paths.lagAxisMax}
        membershipChangeTimesMs={membershipChangeTimesMs}
      >
        <path className="history-area" d={paths.lagArea} />
        <path className="history-line" d={paths.lag} />
        <path className="history-line" {...DOTTED} d={paths.lagGaps} />
      </HistoryPlot>
      <p className="history-caption">
        <b>Read</b> and written per second
      </p>
      <HistoryPlot
        className="history-rates"
        range={range}
        axisMax={paths.rateAxisMax}
        unit="/s"
        membershipChangeTimesMs={membershipChangeTimesMs}
      >
        <path className="history-written" d={paths.written} />
        <path className="history-line" d={paths.read} />
        <path className="history-written" {...DOTTED} d={paths.writtenGaps} />
        <path className="history-line" {...DOTTED} d={paths.readGaps} />
      </HistoryPlot>
    </>
  )
}

function toLinePoints(
  points: readonly GroupHistoryPoint[],
  name: Exclude<keyof GroupHistoryPoint, 'timeMs'>,
): readonly LinePoint[] {
  return points.map((point) => ({ timeMs: point.timeMs, value: point[name] }))
}

/** Returns the upper bound of the y-axis, or null if there are no values. */
function axisMaximumOf(points: readonly LinePoint[]): number | null {
  const values = points.flatMap(({ value }) => value ?? [])
  return values.length === 0
    ? null
    : roundUpAxisMax(values.reduce((maximum, value) => Math.max(maximum, value), 0))
}

/** Ticks beyond this fraction of the axis get no label, to avoid overlapping the label "now". */
const MAX_TICK_FRACTION = 0.94

function TimeAxisTicks({ range }: { readonly range: TimeRange }) {
  const { timeZone } = useSettings().settings
  const { ticksMs, format } = timeTicks(range, timeZone)
  const axisFractionOf = (timeMs: number) => (timeMs - range.fromMs) / (range.toMs - range.fromMs)
  return (
    <div className="history-ticks" aria-hidden="true">
      {ticksMs
        .filter((timeMs) => axisFractionOf(timeMs) < MAX_TICK_FRACTION)
        .map((timeMs) => (
          <span key={timeMs} style={{ '--x': axisFractionOf(timeMs) } as CSSProperties}>
            {format(timeMs)}
          </span>
        ))}
      <b>now</b>
    </div>
  )
}
