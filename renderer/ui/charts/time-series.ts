/** The data of a time-series chart, and functions that compute the drawn samples. */

export interface Series {
  readonly name: string
  readonly isDashed?: boolean
  /** One value for each time; null if the value is unknown. */
  readonly values: readonly (number | null)[]
}

/** Several series with the same sample times. */
export interface TimeSeries {
  /** The sample times in ascending order. */
  readonly timesMs: readonly number[]
  readonly series: readonly Series[]
}

export interface TimeRange {
  readonly fromMs: number
  readonly toMs: number
}

export interface PlotRow {
  readonly atMs: number
  /** One value for each series. Null interrupts the line. */
  readonly values: readonly (number | null)[]
}

/** Maximum number of separate lines. Any further series are summed into one extra line. */
export const MAX_SERIES = 6

/** Maximum number of drawn samples. Recharts takes 20 ms for 300 samples and 275 ms for 3 000 samples. */
export const MAX_SAMPLES_DRAWN = 300

/**
 * Returns the `MAX_SERIES` series with the largest latest values, and the sum of the other series. The order does not
 * change.
 */
export function withOthers({ timesMs, series }: TimeSeries): TimeSeries {
  if (series.length <= MAX_SERIES) return { timesMs, series }
  const latest = (one: Series) => one.values.findLast((value) => value !== null) ?? Number.NEGATIVE_INFINITY
  const largest = new Set(series.toSorted((a, b) => latest(b) - latest(a)).slice(0, MAX_SERIES))
  const others = series.filter((one) => !largest.has(one))
  return {
    timesMs,
    series: [
      ...series.filter((one) => largest.has(one)),
      { name: `${others.length} others`, values: timesMs.map((_, index) => sumAt(others, index)) },
    ],
  }
}

function sumAt(series: readonly Series[], index: number): number | null {
  let sum: number | null = null
  for (const { values } of series) {
    const value = values[index] ?? null
    if (value !== null) sum = (sum ?? 0) + value
  }
  return sum
}

/**
 * Returns the rows for the chart. If there are more than `MAX_SAMPLES_DRAWN` samples, they are divided into periods
 * of equal length. From each period, it keeps the minimum, the maximum and the first null of every series. If two
 * samples are more than `gapMs` apart, a row without values interrupts the lines.
 */
export function plotRows(data: TimeSeries, gapMs: number): readonly PlotRow[] {
  const { timesMs, series } = data
  const rows: PlotRow[] = []
  let hasGap = false
  const shown = shownIndexes(data)
  for (const [index, atMs] of timesMs.entries()) {
    const beforeMs = timesMs[index - 1]
    hasGap ||= beforeMs !== undefined && atMs - beforeMs > gapMs
    if (!shown.has(index)) continue
    const lastMs = rows.at(-1)?.atMs
    if (hasGap && lastMs !== undefined) {
      rows.push({ atMs: (lastMs + atMs) / 2, values: series.map(() => null) })
    }
    rows.push({ atMs, values: series.map(({ values }) => values[index] ?? null) })
    hasGap = false
  }
  return rows
}

function shownIndexes({ timesMs, series }: TimeSeries): ReadonlySet<number> {
  if (timesMs.length <= MAX_SAMPLES_DRAWN) return new Set(timesMs.keys())
  const bucketCount = Math.max(1, Math.floor(MAX_SAMPLES_DRAWN / (3 * series.length)))
  const fromMs = timesMs[0] ?? 0
  const bucketMs = ((timesMs.at(-1) ?? 0) - fromMs) / bucketCount
  const shown = new Set<number>()
  let start = 0
  for (let bucket = 1; bucket <= bucketCount; bucket++) {
    const endMs = fromMs + bucket * bucketMs
    let end = start
    while (end < timesMs.length && (bucket === bucketCount || (timesMs[end] ?? 0) < endMs)) end++
    for (const { values } of series) {
      for (const index of extremes(values, start, end)) shown.add(index)
    }
    start = end
  }
  return shown
}

/** Returns the indexes of the minimum, the maximum and the first unknown value in [start, end). */
function extremes(values: readonly (number | null)[], start: number, end: number): readonly number[] {
  let minIndex = -1
  let maxIndex = -1
  let firstNullIndex = -1
  for (let index = start; index < end; index++) {
    const value = values[index] ?? null
    if (value === null) {
      if (firstNullIndex < 0) firstNullIndex = index
      continue
    }
    if (minIndex < 0 || value < (values[minIndex] ?? 0)) minIndex = index
    if (maxIndex < 0 || value >= (values[maxIndex] ?? 0)) maxIndex = index
  }
  return [minIndex, maxIndex, firstNullIndex].filter((index) => index >= 0)
}

/**
 * Returns the time range from the first to the last sample. The range is at least `minSpanMs` long, so that a new
 * sample does not change the scale of a short chart.
 */
export function rangeOf(timesMs: readonly number[], minSpanMs: number): TimeRange | null {
  const fromMs = timesMs.at(0)
  const toMs = timesMs.at(-1)
  if (fromMs === undefined || toMs === undefined) return null
  return { fromMs: Math.min(fromMs, toMs - minSpanMs), toMs }
}

/** Returns the index of the time that is nearest to `atMs`, or -1 without times. */
export function nearestIndex(timesMs: readonly number[], atMs: number): number {
  let low = 0
  let high = timesMs.length - 1
  while (low < high) {
    const middle = (low + high) >> 1
    if ((timesMs[middle] ?? 0) < atMs) low = middle + 1
    else high = middle
  }
  const before = timesMs[low - 1]
  return before !== undefined && atMs - before <= (timesMs[low] ?? 0) - atMs ? low - 1 : high
}
