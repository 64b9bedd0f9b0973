import { describe, expect, it } from 'vitest'
import { EMPTY_SCAN } from '../scan/scan-model.ts'
import {
  barIndexAt,
  countMatchesPerBar,
  estimateScannedBars,
  findScannedBars,
  getSelectedTimeRange,
  markScannedBars,
} from './histogram-model.ts'

const bars = { fromMs: 1_000, toMs: 2_000, counts: [10, 0, 10, 30, 10] }

describe('the time histogram', () => {
  it('marks the bars that a search has read before their turn, but not those of one partition alone', () => {
    const edges = [0, 1, 2].map((partition) => ({ partition, offsets: [0, 10, 20, 30, 40] }))
    const rest = [0, 1].flatMap((partition) => [
      { partition, from: 0, to: 11 },
      { partition, from: 19, to: 32 },
    ])
    expect(findScannedBars({ counts: [30, 30, 30, 30], edges }, rest)).toEqual([false, true, false, true])
  })

  it('does not mark a period that the partition of a silent broker lacks', () => {
    const edges = [0, 1, 2].map((partition) => ({ partition, offsets: [0, 10, 20, 30, 40] }))
    const histogram = { ...bars, counts: [30, 30, 30, 30], recordCount: 120, caveats: [] }
    const stalled = { ...EMPTY_SCAN, scannedRecords: 90, rest: [{ partition: 1, from: 0, to: 30 }] }
    const failure = { partition: 1, fromOffset: 0, toOffset: 40, position: 10, error: 'x', skipped: null }
    for (const model of [
      { ...stalled, waitingFor: 'A broker does not answer.' },
      { ...stalled, partitions: [failure] },
    ]) {
      expect(markScannedBars({ ...histogram, edges }, model, 'newest')).toEqual([false, false, false, true])
      expect(markScannedBars(histogram, model, 'newest')).not.toContain(true)
      const otherEdges = edges.filter(({ partition }) => partition !== 1)
      expect(markScannedBars({ ...histogram, edges: otherEdges }, model, 'newest')).not.toContain(true)
    }
    const unplanned = { ...stalled, rest: [], partitions: [{ ...failure, toOffset: 0, position: 0 }] }
    expect(markScannedBars({ ...histogram, edges }, unplanned, 'newest')).not.toContain(true)
  })

  it('marks bars as scanned, starting at the newest or oldest bar depending on the scan order', () => {
    expect(estimateScannedBars(bars, { readCount: 40, order: 'newest' })).toEqual([
      false,
      false,
      false,
      true,
      true,
    ])
    expect(estimateScannedBars(bars, { readCount: 20, order: 'oldest' })).toEqual([
      true,
      false,
      true,
      false,
      false,
    ])
    expect(estimateScannedBars(bars, { readCount: 0, order: 'newest' })).not.toContain(true)
    expect(estimateScannedBars(bars, { readCount: 60, order: 'newest' })).toEqual([
      true,
      false,
      true,
      true,
      true,
    ])
  })

  it('counts the matches of each bar, and ignores matches outside of the histogram', () => {
    const rows = [999, 1_000, 1_199, 1_200, 1_999, 2_000, '1700000000000123456'].map((timestampMs) => ({
      timestampMs,
    }))
    expect(countMatchesPerBar(bars, rows)).toEqual([2, 1, 0, 0, 1])
    expect(countMatchesPerBar({ ...bars, isSampled: true }, rows)).toEqual([3, 1, 0, 0, 3])
  })

  it('returns the same time range whether the user selects left to right or right to left', () => {
    expect(getSelectedTimeRange(bars, [1, 2])).toEqual({ fromMs: 1_200, toMs: 1_600 })
    expect(getSelectedTimeRange(bars, [2, 1])).toEqual({ fromMs: 1_200, toMs: 1_600 })
    expect(barIndexAt({ ...bars, counts: [] }, 1_500)).toBeNull()
  })
})
