/** The data of a time-series chart, and functions that select which samples to draw. */

export interface Series {
  readonly name: string
  readonly isDashed?: boolean
  /** One value for each entry of `timesMs`; null if the value is unknown. */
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
  /** One value for each series. Null leaves a gap in the line. */
  readonly values: readonly (number | null)[]
}

/** Maximum number of separate lines. Any further series are summed into one extra line. */
export const MAX_SERIES = 6

/** Maximum number of drawn samples. Recharts takes 20 ms for 300 samples and 275 ms for 3 000 samples. */
export const MAX_SAMPLES_DRAWN = 300

/**
 * Returns the `MAX_SERIES` series with the largest latest values, in their original order, followed by one series that
 * is the sum of all the others.
 */
export function mergeSmallestSeries({ timesMs, series }: TimeSeries): TimeSeries {
  if (series.length <= MAX_SERIES) return { timesMs, series }
  const getLatestValue = (candidate: Series) =>
    candidate.values.findLast((value) => value !== null) ?? Number.NEGATIVE_INFINITY
  const largestSeries = new Set(
    series.toSorted((a, b) => getLatestValue(b) - getLatestValue(a)).slice(0, MAX_SERIES),
  )
  const otherSeries = series.filter((candidate) => !largestSeries.has(candidate))
  return {
    timesMs,
    series: [
      ...series.filter((candidate) => largestSeries.has(candidate)),
      { name: `${otherSeries.length} others`, values: timesMs.map((_, index) => sumAt(otherSeries, index)) },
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
 * Returns the rows for the chart. If there are more than `MAX_SAMPLES_DRAWN` samples, they are divided into buckets of
 * equal duration. For each bucket, only the samples with the minimum, the maximum or the first null value of a series
 * are kept. If two samples are more than `gapMs` apart, a row of nulls is inserted to leave a gap in the lines.
 */
export function toPlotRows(data: TimeSeries, gapMs: number): readonly PlotRow[] {
  const { timesMs, series } = data
  const rows: PlotRow[] = []
  let hasGap = false
  const drawnIndexes = selectDrawnIndexes(data)
  for (const [index, atMs] of timesMs.entries()) {
    const previousMs = timesMs[index - 1]
    hasGap ||= previousMs !== undefined && atMs - previousMs > gapMs
    if (!drawnIndexes.has(index)) continue
    const lastDrawnMs = rows.at(-1)?.atMs
    if (hasGap && lastDrawnMs !== undefined) {
      rows.push({ atMs: (lastDrawnMs + atMs) / 2, values: series.map(() => null) })
    }
    rows.push({ atMs, values: series.map(({ values }) => values[index] ?? null) })
    hasGap = false
  }
  return rows
}

export interface Sample {
  readonly timeMs: number
  readonly value: number
}

/** Returns the two samples around each gap of a line: they have a null between them, or are more than `gapMs` apart. */
export function findLineGaps(
  timesMs: readonly number[],
  values: Series['values'],
  gapMs = Number.POSITIVE_INFINITY,
): (readonly [Sample, Sample])[] {
  const gaps: [Sample, Sample][] = []
  let previous: Sample | undefined
  for (const [index, timeMs] of timesMs.entries()) {
    const value = values[index] ?? null
    if (value === null) continue
    if (previous !== undefined && (values[index - 1] === null || timeMs - previous.timeMs > gapMs))
      gaps.push([previous, { timeMs, value }])
    previous = { timeMs, value }
  }
  return gaps
}

function selectDrawnIndexes({ timesMs, series }: TimeSeries): ReadonlySet<number> {
  if (timesMs.length <= MAX_SAMPLES_DRAWN) return new Set(timesMs.keys())
  const bucketCount = Math.max(1, Math.floor(MAX_SAMPLES_DRAWN / (3 * series.length)))
  const fromMs = timesMs[0] ?? 0
  const bucketMs = ((timesMs.at(-1) ?? 0) - fromMs) / bucketCount
  const drawnIndexes = new Set<number>()
  let start = 0
  for (let bucket = 1; bucket <= bucketCount; bucket++) {
    const endMs = fromMs + bucket * bucketMs
    let end = start
    while (end < timesMs.length && (bucket === bucketCount || (timesMs[end] ?? 0) < endMs)) end++
    for (const { values } of series) {
      for (const index of extremeIndexes(values, start, end)) drawnIndexes.add(index)
    }
    start = end
  }
  return drawnIndexes
}

/** Returns the indexes of the minimum, the maximum and the first null value in [start, end). */
function extremeIndexes(values: readonly (number | null)[], start: number, end: number): readonly number[] {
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
 * Returns the time range from the first to the last sample. The range is at least `minSpanMs` long, so that a chart
 * with few samples is not rescaled for each new sample.
 */
export function getSampleTimeRange(timesMs: readonly number[], minSpanMs: number): TimeRange | null {
  const fromMs = timesMs.at(0)
  const toMs = timesMs.at(-1)
  if (fromMs === undefined || toMs === undefined) return null
  return { fromMs: Math.min(fromMs, toMs - minSpanMs), toMs }
}

/** Returns the index of the time that is nearest to `atMs`, or -1 if `timesMs` is empty. */
export function nearestIndex(timesMs: readonly number[], atMs: number): number {
  let low = 0
  let high = timesMs.length - 1
  while (low < high) {
    const middle = (low + high) >> 1
    if ((timesMs[middle] ?? 0) < atMs) low = middle + 1
    else high = middle
  }
  const previousMs = timesMs[low - 1]
  return previousMs !== undefined && atMs - previousMs <= (timesMs[low] ?? 0) - atMs ? low - 1 : high
}
