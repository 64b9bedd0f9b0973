import { expect, it } from 'vitest'
import { forecastLag } from './lag-forecast.ts'

const forecast = (lags: readonly number[], readPerSecond = 100) =>
  forecastLag(
    lags.map((lagRecords, index) => ({ timeSeconds: 1_700_000_000 + 10 * index, lagRecords })),
    { readPerSecond, writtenPerSecond: 100 },
  )

it.each([
  ['noLag', [5_000, 0]],
  ['keepsUp', [200, 900, 400]],
  ['steady', [5_000, 5_020, 4_990]],
  ['rising', [5_000, 5_600, 6_200]],
  ['unclear', []],
  ['unclear', [9_000, 5_000]],
  ['unclear', [90_000, 70_000, 50_000, 30_000, 10_000, 3_000, 3_400]], // fell, and rises again
  ['unclear', [9_000, 8_000, 7_000, 6_000, 5_000, 4_000, 4_000]], // stalled
  ['unclear', [90_000, 90_000, 90_000, 9_000, 8_990, 8_980]], // one offset reset
  ['unclear', [5_000, 9_000, 4_000, 8_000, 3_000]],
])('is %s, without a catch-up time, for the lags %j', (trend, lags) => {
  expect(forecast(lags)).toMatchObject({ trend, secondsUntilCaughtUp: null })
})

it('estimates the catch-up time of a lag that falls steadily', () => {
  expect(forecast([6_000, 5_500, 5_000])).toEqual({
    trend: 'falling',
    changePerSecond: -50,
    secondsUntilCaughtUp: 100,
  })
  expect(forecast([90_000_400, 90_000_200, 90_000_000])).toMatchObject({
    trend: 'falling',
    secondsUntilCaughtUp: null,
  })
})

it('does not say that a group keeps up if it reads nothing', () => {
  expect(forecast([200, 400, 600], 0).trend).toBe('rising')
})

it('gives no catch-up time while the lag of an assigned partition is unknown', () => {
  const samples = [700, 600, 500, 400, 300, 200, 100].map((lagRecords, index) => ({
    timeSeconds: index * 10,
    lagRecords,
  }))
  const rates = { readPerSecond: 10, writtenPerSecond: 0 }
  expect(forecastLag(samples, rates).secondsUntilCaughtUp).toBeCloseTo(10)
  expect(forecastLag(samples, rates, true)).toMatchObject({ trend: 'unclear', secondsUntilCaughtUp: null })
})
