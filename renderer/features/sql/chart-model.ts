/** Converts rows to the points of a chart. Only the chart rounds numbers. */
import type { SqlColumn, SqlRow } from '#contract/sql'
import { kindOfType } from '#contract/sql-text'

const MAX_LINE_POINTS = 1_000
const MAX_BARS = 40
const MAX_SERIES = 6

/** Names of columns. `series` is empty for a single series. */
export interface ChartAxes {
  readonly x: string
  readonly y: string
  readonly series: string
}

export interface ChartModel {
  readonly isTime: boolean
  readonly series: readonly string[]
  readonly points: readonly {
    readonly label: string
    readonly atMs: number
    readonly values: (number | undefined)[]
  }[]
  /** Describes how the chart differs from the rows. */
  readonly note: string
}

/** Links the hovered point of the chart to the active row of the grid. Both are identified by their x-axis label. */
export interface Crosshair {
  readonly highlightedLabel: string | undefined
  readonly onPointHover: (label: string) => void
}

export function numberColumns(columns: readonly SqlColumn[]): SqlColumn[] {
  return columns.filter(({ type }) => kindOfType(type) === 'number')
}

/** Returns null if there is no numeric column. */
export function defaultAxes(columns: readonly SqlColumn[]): ChartAxes | null {
  const numbers = numberColumns(columns)
  const y = numbers.findLast(({ name }) => !name.startsWith('_')) ?? numbers.at(-1)
  const time = columns.find(({ type }) => kindOfType(type) === 'time')
  const text = columns.find(({ type }) => kindOfType(type) === 'text')
  return y === undefined
    ? null
    : { x: (time ?? text ?? columns[0] ?? y).name, y: y.name, series: (time && text?.name) ?? '' }
}

export function chartModel(
  columns: readonly SqlColumn[],
  rows: readonly SqlRow[],
  axes: ChartAxes,
): ChartModel {
  const [x = 0, y = 0, split = -1] = [axes.x, axes.y, axes.series].map((name) =>
    columns.findIndex((column) => column.name === name),
  )
  const isTime = kindOfType(columns[x]?.type ?? '') === 'time'
  const cells = rows
    .map((row) => ({
      label: row[x] ?? 'NULL',
      atMs: isTime ? parseTime(row[x] ?? '') : 0,
      name: split < 0 ? axes.y : (row[split] ?? 'NULL'),
      value: Number(row[y] ?? Number.NaN),
    }))
    .filter(({ value, atMs }) => Number.isFinite(value + atMs))
  const totals = new Map<string, number>()
  for (const { name, value } of cells) totals.set(name, (totals.get(name) ?? 0) + Math.abs(value))
  const series = [...totals]
    .sort((a, b) => b[1] - a[1])
    .slice(0, MAX_SERIES)
    .map(([name]) => name)
  const points = new Map<string, ChartModel['points'][number]>()
  let hasSums = false
  for (const { label, atMs, name, value } of cells) {
    const index = series.indexOf(name)
    if (index < 0) continue
    const point = points.get(label) ?? { label, atMs, values: [] }
    hasSums ||= point.values[index] !== undefined
    point.values[index] = (point.values[index] ?? 0) + value
    points.set(label, point)
  }
  const limit = isTime ? MAX_LINE_POINTS : MAX_BARS
  const notes = [
    totals.size > MAX_SERIES && `Shows the largest ${MAX_SERIES} of ${totals.size} series.`,
    points.size > limit && `Shows the first ${limit} of ${points.size} values of ${axes.x}.`,
    hasSums && `Adds up rows with the same ${axes.x}.`,
  ]
  return {
    isTime,
    series,
    points: [...points.values()].slice(0, limit).sort((a, b) => a.atMs - b.atMs),
    note: notes.filter(Boolean).join(' '),
  }
}

/** All timestamps in results are in UTC. */
function parseTime(text: string): number {
  return Date.parse(text.includes(' ') ? `${text.replace(' ', 'T').replace(/\+00$/, '')}Z` : text)
}
