import { describe, expect, it } from 'vitest'
import { HOUR_MS } from '#broker/base/units'
import { dayBounds, formatDate } from './format-time.ts'

describe('dayBounds', () => {
  it('returns the range from midnight (inclusive) to the next midnight (exclusive)', () => {
    const midnight = Date.UTC(2026, 10, 21)
    const day = { fromMs: midnight, untilMs: midnight + 24 * HOUR_MS }
    expect(dayBounds(midnight, 'utc')).toEqual(day)
    expect(dayBounds(midnight + 24 * HOUR_MS - 1, 'utc')).toEqual(day)
    expect(dayBounds(midnight + 24 * HOUR_MS, 'utc').fromMs).toBe(day.untilMs)
  })

  it.each(['local', 'utc'] as const)(
    'returns a range that covers exactly one calendar date in the %s time zone, for every day of a year',
    (zone) => {
      for (let day = 0; day < 365; day += 1) {
        const atMs = Date.UTC(2026, 0, 1, 12) + day * 24 * HOUR_MS
        const { fromMs, untilMs } = dayBounds(atMs, zone)
        const dates = [fromMs - 1, fromMs, untilMs - 1, untilMs].map((ms) => formatDate(ms, zone))
        const date = formatDate(atMs, zone)
        expect(dates.map((boundaryDate) => boundaryDate === date)).toEqual([false, true, true, false])
      }
    },
  )
})
