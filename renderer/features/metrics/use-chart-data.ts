import { brokerColor } from '../../domain/cluster/broker-chip.tsx'
import { parseBrokerId } from '../../navigation/routes.ts'
import type { Series, TimeRange, TimeSeries } from '../../ui/charts/time-series.ts'
import { type ChartContext, nodeLabel } from './chart-context.ts'
import { countNamedLines } from './count-named-lines.ts'
import type { Chart } from './dashboards.ts'
import { useMetricsQuery } from './queries.ts'

export interface ChartSeries extends Series {
  readonly color: string
  readonly brokerId: number | null
}

export interface ChartData extends TimeSeries {
  /** The most critical series (highest or lowest values, depending on the metric). Each has its own colour. */
  readonly series: readonly ChartSeries[]
  /** The remaining series. They are drawn in grey. */
  readonly otherSeries: readonly Series[]
  /** The current value of each query. */
  readonly currentValues: readonly (number | null)[]
  /** For a first query without a current value: what it is at least. */
  readonly lowerBound: number | null
  readonly range: TimeRange
  /**
   * Number of series without their own colour. Includes the series that a query omitted because of its series limit.
   */
  readonly otherCount: number
}

const CATEGORY_COLORS = Array.from({ length: 9 }, (_, index) => `--cat-${index}`)

/** Loads the time series for a chart. Series from the comparison period are drawn dashed. */
export function useChartData(chart: Chart, { range, refreshedAtMs, compareMs }: ChartContext) {
  return useMetricsQuery(
    ['series', chart.queries],
    async ({ client, connectionId }, options): Promise<ChartData> => {
      const fetchSeries = (timeShiftMs: number) =>
        client.metrics.series(
          {
            connectionId,
            queries: [...chart.queries],
            fromMs: range.fromMs - timeShiftMs,
            toMs: range.toMs - timeShiftMs,
          },
          options,
        )
      const { timesMs, results } = await fetchSeries(0)
      const comparisonResults = compareMs === 0 ? [] : (await fetchSeries(compareMs)).results
      const colorByName = new Map<string, string>()
      const coloredSeriesNames = results.map(({ lines }, index) => {
        // The most critical lines come first. Idle topics after them would take the room of the legend.
        const activeCount = lines.findLastIndex(({ values }) => values.some(Boolean)) + 1
        const isCut = chart.queries[index]?.by === 'item' && activeCount > 0
        const names = lines.slice(0, isCut ? activeCount : undefined).map(({ name }) => name)
        return names.slice(0, countNamedLines(names))
      })
      const countColored = (index: number) => coloredSeriesNames[index]?.length ?? 0
      const toChartSeries = (queryResults: typeof results) =>
        queryResults.flatMap(({ lines }, index) =>
          lines
            .filter(({ name }) => coloredSeriesNames[index]?.includes(name))
            .sort(compareByName)
            .map(({ name: key, values }): ChartSeries => {
              const { by, label } = chart.queries[index] ?? {}
              const name = label ?? (by === 'node' ? nodeLabel(key) : key || chart.title)
              const brokerId = by === 'node' ? parseBrokerId(key) : null
              const isUnused = (token: string) => ![...colorByName.values()].includes(`var(${token})`)
              const chooseToken = () => {
                if (chart.isProblem) return ['--bad'].find(isUnused)
                if (by === 'item') return chooseItemColor(key, isUnused)
                return [
                  ...(by === 'node' ? [] : ['--accent']),
                  '--text-muted',
                  ...CATEGORY_COLORS.slice(3),
                ].find(isUnused)
              }
              const color =
                colorByName.get(name) ??
                (brokerId === null ? `var(${chooseToken() ?? '--text-muted'})` : brokerColor(brokerId))
              colorByName.set(name, color)
              return { name, values, brokerId, color }
            }),
        )
      return {
        range,
        timesMs,
        series: [
          ...toChartSeries(results),
          ...toChartSeries(comparisonResults).map((line) => ({
            ...line,
            name: `${line.name}, compared`,
            isDashed: true,
          })),
        ],
        currentValues: results.map(({ current }) => current),
        lowerBound: results[0]?.currentRange?.combined || null,
        otherSeries: results.flatMap(({ lines }, index) =>
          lines.slice(countColored(index)).map(({ name, values }) => ({
            name: chart.queries[index]?.by === 'node' ? nodeLabel(name) : name,
            values,
          })),
        ),
        otherCount: results.reduce(
          (sum, { lineCount }, index) => sum + Math.max(0, lineCount - countColored(index)),
          0,
        ),
      }
    },
    { version: [range, refreshedAtMs, compareMs] },
  )
}

function compareByName(left: Series, right: Series): number {
  return left.name.localeCompare(right.name, 'en', { numeric: true })
}

const MAX_COLORED_ITEMS = 1_000
const colorsByItem = new Map<string, string>()

/** A topic or group keeps its colour in all charts. It gets another one only if a chart has that colour already. */
function chooseItemColor(name: string, isUnused: (token: string) => boolean): string | undefined {
  const earlier = colorsByItem.get(name)
  if (earlier !== undefined && isUnused(earlier)) return earlier
  if (colorsByItem.size >= MAX_COLORED_ITEMS) colorsByItem.clear()
  const countUses = (token: string) => [...colorsByItem.values()].filter((each) => each === token).length
  const [rarest] = CATEGORY_COLORS.filter(isUnused).sort((left, right) => countUses(left) - countUses(right))
  if (rarest !== undefined) colorsByItem.set(name, rarest)
  return rarest
}
