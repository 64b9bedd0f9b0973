/**
 * Converts the rows of a query result to chart points. Values are converted to floating point here, so the chart can be
 * less precise than the result grid.
 */

import { DAY_MS, MINUTE_MS } from '#broker/base'
import { parseIsoTimeMs } from '#broker/data'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import { classifySqlType } from '#logic/sql/sql-text'

const MAX_LINE_POINTS = 1_000
const MAX_BARS = 40
const MAX_SERIES = 6
/** The call of a function, or a usual alias of one. */
const MEASURE_NAME =
  /^(count|sum|avg|min|max|median|quantile|approx)\w*\(|(^|_)(n|num|cnt|count|total|sum|avg|average|amount)(_|$)/i
/** A number that names a group. */
const CATEGORY_NAME = /^_|(^|[_.])(id|code|status|partition|version|year|month|day|hour)$/i

/** The names of the result columns to plot. `series` is an empty string if the chart has a single series. */
export interface ChartAxes {
  readonly x: string
  readonly y: string
  readonly series: string
}

export interface ChartModel {
  readonly hasTimeAxis: boolean
  /** True if the times are buckets, such as days. A line then ends at a bucket without a value. */
  readonly hasBuckets: boolean
  readonly series: readonly string[]
  readonly points: readonly {
    readonly label: string
    readonly atMs: number
    readonly values: (number | undefined)[]
  }[]
  /** A note for the user that says which data the chart omits or adds together. */
  readonly note: string
}

/**
 * Links the hovered point of the chart to the active row of the grid. The x-axis label identifies both the point and
 * the row.
 */
export interface Crosshair {
  readonly highlightedLabel: string | undefined
  readonly onPointHover: (label: string) => void
}

export function getNumericColumns(columns: readonly SqlColumn[]): SqlColumn[] {
  return columns.filter(({ type }) => classifySqlType(type) === 'number')
}

/** Chooses the columns to plot by default. Returns null if there is no numeric column. */
export function chooseDefaultAxes(columns: readonly SqlColumn[]): ChartAxes | null {
  const numericColumns = getNumericColumns(columns)
  const y =
    numericColumns.findLast(({ name }) => MEASURE_NAME.test(name)) ??
    numericColumns.findLast(({ name }) => !CATEGORY_NAME.test(name)) ??
    numericColumns.at(-1)
  const timeColumn = columns.find(({ type }) => classifySqlType(type) === 'time')
  const textColumn = columns.find(({ type }) => classifySqlType(type) === 'text')
  return y === undefined
    ? null
    : {
        x: (timeColumn ?? textColumn ?? columns.find((column) => column !== y) ?? y).name,
        y: y.name,
        series: (timeColumn && textColumn?.name) ?? '',
      }
}

export function buildChartModel(
  columns: readonly SqlColumn[],
  rows: readonly SqlRow[],
  axes: ChartAxes,
): ChartModel {
  const [xIndex = 0, yIndex = 0, seriesIndex = -1] = [axes.x, axes.y, axes.series].map((name) =>
    columns.findIndex((column) => column.name === name),
  )
  const hasTimeAxis = classifySqlType(columns[xIndex]?.type ?? '') === 'time'
  const allCells = rows
    .map((row) => ({
      label: row[xIndex] ?? 'NULL',
      atMs: hasTimeAxis ? (parseIsoTimeMs(row[xIndex] ?? '') ?? Number.NaN) : 0,
      name: seriesIndex < 0 ? axes.y : (row[seriesIndex] ?? 'NULL'),
      value: Number(row[yIndex] ?? Number.NaN),
    }))
    .filter(({ value }) => Number.isFinite(value))
  const cells = allCells.filter(({ atMs }) => Number.isFinite(atMs))
  const untimedCells = allCells.filter(({ atMs }) => !Number.isFinite(atMs))
  const totalBySeries = new Map<string, number>()
  for (const { name, value } of cells)
    totalBySeries.set(name, (totalBySeries.get(name) ?? 0) + Math.abs(value))
  const series = [...totalBySeries]
    .sort((a, b) => b[1] - a[1])
    .slice(0, MAX_SERIES)
    .map(([name]) => name)
  const points = new Map<string, ChartModel['points'][number]>()
  let hasSummedRows = false
  for (const { label, atMs, name, value } of cells) {
    const index = series.indexOf(name)
    if (index < 0) continue
    const point = points.get(label) ?? { label, atMs, values: [] }
    hasSummedRows ||= point.values[index] !== undefined
    point.values[index] = (point.values[index] ?? 0) + value
    points.set(label, point)
  }
  const maxPoints = hasTimeAxis ? MAX_LINE_POINTS : MAX_BARS
  const notes = [
    totalBySeries.size > MAX_SERIES && `Shows the largest ${MAX_SERIES} of ${totalBySeries.size} series.`,
    points.size > maxPoints && `Shows the first ${maxPoints} of ${points.size} values of ${axes.x}.`,
    hasSummedRows && `Adds up rows with the same ${axes.x}.`,
    untimedCells.length > 0 &&
      `Where ${axes.x} is NULL, ${axes.y} is ${untimedCells.reduce((sum, { value }) => sum + value, 0).toLocaleString('en')}.`,
  ]
  const sortedPoints = [...points.values()].slice(0, maxPoints).sort((a, b) => a.atMs - b.atMs)
  const bucketMs = hasTimeAxis ? findBucketMs(sortedPoints.map(({ atMs }) => atMs)) : null
  return {
    hasTimeAxis,
    hasBuckets: bucketMs !== null,
    series,
    points: sortedPoints.flatMap((point, index) => {
      // The margin allows for months and for daylight saving time.
      const isBeforeGap =
        bucketMs !== null && (sortedPoints[index + 1]?.atMs ?? 0) - point.atMs > 1.5 * bucketMs
      return isBeforeGap ? [point, { label: '', atMs: point.atMs + bucketMs, values: [] }] : [point]
    }),
    note: notes.filter(Boolean).join(' '),
  }
}

/** Returns the length of the buckets that the sorted times start, or null if they are the times of single events. */
function findBucketMs(timesMs: readonly number[]): number | null {
  if (timesMs.length < 2 || timesMs.some((atMs) => atMs % MINUTE_MS !== 0)) return null
  const stepsMs = timesMs.slice(1).map((atMs, index) => atMs - (timesMs[index] ?? 0))
  const shortestMs = Math.min(...stepsMs)
  const areDays = timesMs.every((atMs) => atMs % DAY_MS === 0)
  const areWeeksOrMonths =
    stepsMs.every((stepMs) => stepMs % (7 * DAY_MS) === 0) ||
    timesMs.every((atMs) => new Date(atMs).getUTCDate() === 1)
  return areDays && !areWeeksOrMonths ? DAY_MS : shortestMs
}
