import { brokerColor } from '../../domain/broker-chip.tsx'
import { brokerIdOf } from '../../navigation/routes.ts'
import type { Series, TimeSeries } from '../../ui/charts/time-series.ts'
import { type Board, nodeLabel } from './board.ts'
import type { Chart } from './dashboards.ts'
import { useMetricsQuery } from './queries.ts'

export interface ChartLine extends Series {
  readonly color: string
  readonly brokerId: number | null
}

export interface ChartData extends TimeSeries {
  readonly series: readonly ChartLine[]
  /** The current value of the first query. */
  readonly current: number | null
  readonly hiddenCount: number
}

/** Lines that are not brokers avoid the colours of the first three brokers. */
const COLORS = ['--accent', '--text-muted', '--cat-3', '--cat-4', '--cat-5', '--cat-6']

/** Loads the lines of a chart. The lines of a compared range are dashed. */
export function useChartData(chart: Chart, { range, refreshedAtMs, compareMs }: Board) {
  return useMetricsQuery(
    ['series', chart.queries],
    async ({ client, connectionId }, options): Promise<ChartData> => {
      const read = (earlierMs: number) =>
        client.metrics.series(
          {
            connectionId,
            queries: [...chart.queries],
            fromMs: range.fromMs - earlierMs,
            toMs: range.toMs - earlierMs,
          },
          options,
        )
      const { timesMs, results } = await read(0)
      const earlier = compareMs === 0 ? [] : (await read(compareMs)).results
      const names: string[] = []
      const linesOf = (all: typeof results) =>
        all.flatMap(({ lines }, index) =>
          lines.map(({ name: key, values }): ChartLine => {
            const { by, label } = chart.queries[index] ?? {}
            const name = label ?? (by === 'node' ? nodeLabel(key) : key || chart.title)
            if (!names.includes(name)) names.push(name)
            const brokerId = by === 'node' ? brokerIdOf(key) : null
            const token =
              key.startsWith('controller ') &&
              lines.filter((line) => line.name.startsWith('controller ')).length === 1
                ? '--text-muted'
                : COLORS[names.indexOf(name) % COLORS.length]
            return {
              name,
              values,
              brokerId,
              color: brokerId === null ? `var(${chart.isProblem ? '--bad' : token})` : brokerColor(brokerId),
            }
          }),
        )
      return {
        timesMs,
        series: [
          ...linesOf(results),
          ...linesOf(earlier).map((line) => ({ ...line, name: `${line.name}, compared`, isDashed: true })),
        ],
        current: results[0]?.current ?? null,
        hiddenCount: results.reduce((sum, { lines, lineCount }) => sum + lineCount - lines.length, 0),
      }
    },
    { version: [range, refreshedAtMs, compareMs] },
  )
}
