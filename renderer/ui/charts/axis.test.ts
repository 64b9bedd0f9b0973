import { describe, expect, it } from 'vitest'
import { formatValueTick, roundUpAxisMax, timeTicks } from './axis.ts'

const tickLabels = (spanMs: number) => {
  const { ticksMs, format } = timeTicks({ fromMs: 1_234, toMs: 1_234 + spanMs }, 'utc')
  return ticksMs.map(format)
}

describe('timeTicks', () => {
  it('returns labels at round times, and shows seconds only for short ranges', () => {
    expect(tickLabels(60_000)).toEqual(['00:00:10', '00:00:20', '00:00:30', '00:00:40', '00:00:50'])
    expect(tickLabels(30 * 60_000)).toEqual(['00:05', '00:10', '00:15', '00:20', '00:25'])
  })

  it('returns dates for a range of several days or weeks', () => {
    expect(tickLabels(3 * 24 * 3_600_000)).toEqual(['1970-01-02', '1970-01-03'])
    expect(tickLabels(20 * 24 * 3_600_000)).toEqual(['1970-01-05', '1970-01-09', '1970-01-13', '1970-01-17'])
  })
})

describe('roundUpAxisMax', () => {
  it.each([
    [0, 1],
    [1, 1],
    [3, 5],
    [9, 10],
    [101, 200],
    [2_300, 2_500],
    [9_165, 10_000],
  ])('rounds %d up to %d', (value, expectedMax) => {
    expect(roundUpAxisMax(value)).toBe(expectedMax)
  })
})

describe('formatValueTick', () => {
  it('keeps halves and shortens large values', () => {
    expect([0, 0.5, 12.5, 25_000_000].map(formatValueTick)).toEqual(['0', '0.5', '12.5', '25M'])
  })
})
