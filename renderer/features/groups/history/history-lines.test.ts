import { describe, expect, it } from 'vitest'
import { MINUTE_MS } from '#broker/base/units'
import { areaPath, linePath, sampledRange } from './history-lines.ts'

const SCALE = { fromMs: 0, toMs: 100, axisMax: 50 }
const points = [0, 25, null, 50, null, 10, 10].map((value, index) => ({ timeMs: index * 10, value }))

describe('linePath', () => {
  it('interrupts the line at unknown values, and draws a single value as a dot', () => {
    expect(linePath(points, SCALE)).toBe('M0 100L100 50M300 0h0M500 80L600 80')
  })

  it('ends at the edge of the chart', () => {
    expect(linePath(points.slice(0, 2), { ...SCALE, toMs: 8 })).toBe('M0 100L1000 50')
  })
})

describe('areaPath', () => {
  it('closes each area segment along the bottom edge of the chart', () => {
    expect(areaPath(points.slice(0, 3), SCALE)).toBe('M0 100L0 100L100 50L100 100Z')
  })
})

describe('sampledRange', () => {
  const range = { fromMs: 0, toMs: 60 * MINUTE_MS }
  const pointsFrom = (firstMinute: number) =>
    Array.from({ length: 60 }, (_, index) => {
      const value = index + 1 < firstMinute ? null : 7
      return {
        timeMs: (index + 1) * MINUTE_MS,
        lagRecords: value,
        readPerSecond: value,
        writtenPerSecond: value,
      }
    })

  it.each([
    [40, 40],
    [59, 59],
    [60, 59],
    [1, 1],
    [99, 0],
  ])(
    'with the first sample at minute %d, starts at minute %d and spans at least a minute',
    (firstSampleMinute, expectedStartMinute) => {
      expect(sampledRange(pointsFrom(firstSampleMinute), range)).toEqual({
        fromMs: expectedStartMinute * MINUTE_MS,
        toMs: range.toMs,
      })
    },
  )
})
