import { describe, expect, it } from 'vitest'
import {
  getSampleTimeRange,
  MAX_SAMPLES_DRAWN,
  MAX_SERIES,
  mergeSmallestSeries,
  nearestIndex,
  type TimeSeries,
  toPlotRows,
} from './time-series.ts'

const GAP_MS = 5_000

const toTimeSeries = (values: readonly (number | null)[], stepMs = 1_000): TimeSeries => ({
  timesMs: values.map((_, index) => index * stepMs),
  series: [{ name: 'lag', values }],
})

describe('toPlotRows', () => {
  it('keeps every sample of a short series', () => {
    expect(toPlotRows(toTimeSeries([3, null, 5]), GAP_MS)).toEqual([
      { atMs: 0, values: [3] },
      { atMs: 1_000, values: [null] },
      { atMs: 2_000, values: [5] },
    ])
  })

  it('inserts a null value where samples are missing', () => {
    const data = { timesMs: [0, 1_000, 21_000], series: [{ name: 'lag', values: [1, 2, 3] }] }
    expect(toPlotRows(data, GAP_MS).map(({ values }) => values[0])).toEqual([1, 2, null, 3])
  })

  it('downsamples a long series and keeps its peaks, null values and gaps', () => {
    const values: (number | null)[] = Array.from({ length: 20_000 }, (_, index) => index % 7)
    values[7_777] = 1_000
    values[12_345] = null
    const data = toTimeSeries(values)
    const timesMs = data.timesMs.map((atMs, index) => (index < 15_000 ? atMs : atMs + 60_000))
    const rows = toPlotRows({ ...data, timesMs }, GAP_MS)
    expect(rows.length).toBeLessThanOrEqual(MAX_SAMPLES_DRAWN + 1)
    expect(rows).toContainEqual({ atMs: 7_777_000, values: [1_000] })
    expect(rows).toContainEqual({ atMs: 12_345_000, values: [null] })
    expect(rows.filter(({ values: [value] }) => value === null)).toHaveLength(2)
  })

  it('returns at most `MAX_SAMPLES_DRAWN` rows even if there are many series', () => {
    const values = Array.from({ length: 5_000 }, (_, index) => (index * 7_919) % 1_000)
    const series = Array.from({ length: 7 }, (_, seriesIndex) => ({
      name: `${seriesIndex}`,
      values: values.map((value) => (value * (seriesIndex + 1)) % 997),
    }))
    const rows = toPlotRows({ timesMs: toTimeSeries(values).timesMs, series }, GAP_MS)
    expect(rows.length).toBeGreaterThan(MAX_SAMPLES_DRAWN / 3)
    expect(rows.length).toBeLessThanOrEqual(MAX_SAMPLES_DRAWN)
  })
})

describe('mergeSmallestSeries', () => {
  it('merges the smallest series into one “others” series', () => {
    const series = [5, 1, 9, 8, null, 7, 6, 4].map((value, index) => ({ name: `s${index}`, values: [value] }))
    const mergedSeries = mergeSmallestSeries({ timesMs: [0], series }).series
    expect(mergedSeries).toHaveLength(MAX_SERIES + 1)
    expect(mergedSeries.map(({ name }) => name)).toEqual(['s0', 's2', 's3', 's5', 's6', 's7', '2 others'])
    expect(mergedSeries.at(-1)?.values).toEqual([1])
  })
})

describe('getSampleTimeRange', () => {
  it('returns a range of at least the minimum length that ends with the last sample', () => {
    expect(getSampleTimeRange([90_000, 95_000], 60_000)).toEqual({ fromMs: 35_000, toMs: 95_000 })
    expect(getSampleTimeRange([0, 95_000], 60_000)).toEqual({ fromMs: 0, toMs: 95_000 })
    expect(getSampleTimeRange([], 60_000)).toBeNull()
  })
})

describe('nearestIndex', () => {
  it.each([
    [-5, 0],
    [14, 0],
    [16, 1],
    [99, 2],
  ])('for the time %d ms, returns index %d, which is the nearest sample', (atMs, index) => {
    expect(nearestIndex([10, 20, 40], atMs)).toBe(index)
  })

  it('returns -1 without samples', () => {
    expect(nearestIndex([], 5)).toBe(-1)
  })
})
