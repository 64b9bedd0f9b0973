import { brokerColor } from '../../domain/broker-chip.tsx'
import { brokerIdOf } from '../../navigation/routes.ts'
import type { Series, TimeRange, TimeSeries } from '../../ui/charts/time-series.ts'
import { type ChartContext, nodeLabel } from './chart-context.ts'
import type { Chart } from './dashboards.ts'
import { useMetricsQuery } from './queries.ts'

export interface ChartLine extends Series {
  readonly color: string
  readonly brokerId: number | null
}

export interface ChartData extends TimeSeries {
  /** The series with the worst values. Each has its own colour. */
  readonly series: readonly ChartLine[]
  /** The remaining series. They are drawn in grey. */
  readonly otherSeries: readonly Series[]
  /** The current value of each query. */
  readonly current: readonly (number | null)[]
  readonly range: TimeRange
  /** Number of series without their own colour, including those that the query's series limit cut off. */
  readonly otherCount: number
}

/** More colours and names would be hard to tell apart. */
const MAX_COLORED_LINES = 6

const CATEGORIES = Array.from({ length: 9 }, (_, index) => `--cat-${index}`)

/** Loads the lines of a chart. The lines of a compared range are dashed. */
export function useChartData(chart: Chart, { range, refreshedAtMs, compareMs }: ChartContext) {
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
      const comparisonResults = compareMs === 0 ? [] : (await read(compareMs)).results
      const colors = new Map<string, string>()
      const coloredNames = results.map(({ lines }) =>
        lines.slice(0, MAX_COLORED_LINES).map(({ name }) => name),
      )
      const linesOf = (all: typeof results) =>
        all.flatMap(({ lines }, index) =>
          lines
            .filter(({ name }) => coloredNames[index]?.includes(name))
            .sort(byName)
            .map(({ name: key, values }): ChartLine => {
              const { by, label } = chart.queries[index] ?? {}
              const name = label ?? (by === 'node' ? nodeLabel(key) : key || chart.title)
              const brokerId = by === 'node' ? brokerIdOf(key) : null
              const unusedColor = (chart.isProblem ? ['--bad'] : colorsFor(key, by)).find(
                (token) => ![...colors.values()].includes(`var(${token})`),
              )
              const color =
                colors.get(name) ??
                (brokerId === null ? `var(${unusedColor ?? '--text-muted'})` : brokerColor(brokerId))
              colors.set(name, color)
              return { name, values, brokerId, color }
            }),
        )
      return {
        range,
        timesMs,
        series: [
          ...linesOf(results),
          ...linesOf(comparisonResults).map((line) => ({
            ...line,
            name: `${line.name}, compared`,
            isDashed: true,
          })),
        ],
        current: results.map(({ current }) => current),
        otherSeries: results.flatMap(({ lines }, index) =>
          lines.slice(MAX_COLORED_LINES).map(({ name, values }) => ({
            name: chart.queries[index]?.by === 'node' ? nodeLabel(name) : name,
            values,
          })),
        ),
        otherCount: results.reduce(
          (sum, { lineCount }) => sum + Math.max(0, lineCount - MAX_COLORED_LINES),
          0,
        ),
      }
    },
    { version: [range, refreshedAtMs, compareMs] },
  )
}

function byName(left: Series, right: Series): number {
  return left.name.localeCompare(right.name, 'en', { numeric: true })
}

/**
 * Returns the candidate colours for a line, preferred first. The colour depends on the topic or group name, so it is
 * usually the same in all charts.
 */
function colorsFor(name: string, by: string | undefined): readonly string[] {
  if (by !== 'item') return [...(by === 'node' ? [] : ['--accent']), '--text-muted', ...CATEGORIES.slice(3)]
  const hash = name.split('').reduce((sum, char) => (sum * 31 + char.charCodeAt(0)) % 65_521, 0)
  return [...CATEGORIES.slice(hash % CATEGORIES.length), ...CATEGORIES]
}
