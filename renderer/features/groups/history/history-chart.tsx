import { Table2 } from 'lucide-react'
import { type CSSProperties, type ReactNode, useMemo, useState } from 'react'
import type { GroupPoint } from '#contract/history'
import type { MemberSegment } from '../../../domain/member-segments.ts'
import { MembersBand } from '../../../domain/members-band.tsx'
import { useSettings } from '../../../domain/settings-context.tsx'
import { IconButton } from '../../../ui/button.tsx'
import { roundUp, timeTicks } from '../../../ui/charts/axis.ts'
import type { TimeRange } from '../../../ui/charts/time-series.ts'
import { TimeSeriesTable } from '../../../ui/charts/time-series-table.tsx'
import { HistoryCursor } from './history-cursor.tsx'
import { areaPath, type LinePoint, linePath } from './history-lines.ts'
import { HistoryPlot } from './history-plot.tsx'
import type { MomentMenu } from './use-moment-menu.tsx'
import './history.css'

export interface HistoryChartProps {
  /** The name of the selected partition, or null for the whole group. */
  readonly partitionName: string | null
  /** Undefined while the history loads. */
  readonly points: readonly GroupPoint[] | undefined
  readonly range: TimeRange
  readonly segments: readonly MemberSegment[]
  /** Times at which the members or the offsets changed. */
  readonly changesMs: readonly number[]
  readonly menu: MomentMenu
  /** Shown if there are no lines to draw. */
  readonly message: string | null
  /** Controls at the right of the title. */
  readonly controls: ReactNode
}

const NO_POINTS: readonly GroupPoint[] = []

/** Lag, rates and members of a group on one time axis. */
export function HistoryChart(props: HistoryChartProps) {
  const { partitionName, range, segments, changesMs, menu, message } = props
  const points = props.points ?? NO_POINTS
  const [isTableOpen, setTableOpen] = useState(false)
  const { timeZone } = useSettings().settings
  const title = partitionName === null ? 'Records behind' : `Records behind in ${partitionName}`
  return (
    <section className="history" aria-label="History">
      <header className="history-head">
        <h2>Records behind{partitionName !== null && <span className="muted"> in {partitionName}</span>}</h2>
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
        <HistoryLines points={points} range={range} changesMs={changesMs} />
        <MembersBand segments={segments} range={range} />
        <Ticks range={range} />
        {message === null ? (
          <HistoryCursor {...{ points, range, changesMs, menu }} />
        ) : (
          <p className="history-message">{message}</p>
        )}
      </div>
      {isTableOpen && (
        <TimeSeriesTable
          label={title}
          unit="records"
          timeZone={timeZone}
          data={{
            timesMs: points.map(({ timeMs }) => timeMs),
            series: [
              { name: 'Records behind', values: points.map(({ lagRecords }) => lagRecords) },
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
  changesMs,
}: Pick<HistoryChartProps, 'range' | 'changesMs'> & { readonly points: readonly GroupPoint[] }) {
  const lines = useMemo(() => {
    const lag = lineOf(points, 'lagRecords')
    const read = lineOf(points, 'readPerSecond')
    const writeRateLine = lineOf(points, 'writtenPerSecond')
    const lagTop = axisMaximumOf(lag)
    const rateTop = axisMaximumOf([...read, ...writeRateLine])
    const lagScale = { ...range, top: lagTop ?? 1 }
    const rateScale = { ...range, top: rateTop ?? 1 }
    return {
      lagTop,
      rateTop,
      lag: linePath(lag, lagScale),
      lagArea: areaPath(lag, lagScale),
      read: linePath(read, rateScale),
      written: linePath(writeRateLine, rateScale),
    }
  }, [points, range])
  return (
    <>
      <HistoryPlot className="history-lag" range={range} top={lines.lagTop} changesMs={changesMs}>
        <path className="history-area" d={lines.lagArea} />
        <path className="history-line" d={lines.lag} />
      </HistoryPlot>
      <p className="history-caption">
        <b>Read</b> and written per second
      </p>
      <HistoryPlot
        className="history-rates"
        range={range}
        top={lines.rateTop}
        unit="/s"
        changesMs={changesMs}
      >
        <path className="history-written" d={lines.written} />
        <path className="history-line" d={lines.read} />
      </HistoryPlot>
    </>
  )
}

function lineOf(
  points: readonly GroupPoint[],
  name: Exclude<keyof GroupPoint, 'timeMs'>,
): readonly LinePoint[] {
  return points.map((point) => ({ timeMs: point.timeMs, value: point[name] }))
}

/** Returns the upper bound of the y-axis, or null if there are no values. */
function axisMaximumOf(points: readonly LinePoint[]): number | null {
  const values = points.flatMap(({ value }) => value ?? [])
  return values.length === 0 ? null : roundUp(values.reduce((most, value) => Math.max(most, value), 0))
}

/** Ticks beyond this fraction of the axis get no label, because it would overlap the label "now". */
const MAX_TICK_FRACTION = 0.94

function Ticks({ range }: { readonly range: TimeRange }) {
  const { timeZone } = useSettings().settings
  const { ticksMs, format } = timeTicks(range, timeZone)
  const partOf = (timeMs: number) => (timeMs - range.fromMs) / (range.toMs - range.fromMs)
  return (
    <div className="history-ticks" aria-hidden="true">
      {ticksMs
        .filter((timeMs) => partOf(timeMs) < MAX_TICK_FRACTION)
        .map((timeMs) => (
          <span key={timeMs} style={{ '--x': partOf(timeMs) } as CSSProperties}>
            {format(timeMs)}
          </span>
        ))}
      <b>now</b>
    </div>
  )
}
