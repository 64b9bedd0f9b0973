import { expect, it } from 'vitest'
import type { LagForecast } from '#contract/kafka/history'
import { totalForecastText } from './forecast-text.ts'

const forecast = (
  trend: LagForecast['trend'],
  changePerSecond = 0,
  secondsUntilCaughtUp: number | null = null,
) => ({
  trend,
  changePerSecond,
  secondsUntilCaughtUp,
})

it.each([
  [
    'falling, catches up in about 7 min',
    [forecast('falling', -900, 33), forecast('falling', -2, 420), forecast('keepsUp')],
  ],
  ['falling', [forecast('falling', -900, 33), forecast('steady')]],
  ['rising', [forecast('falling', -10, 33), forecast('rising', 50)]],
  ['steady', [forecast('steady')]],
  ['', [forecast('falling', -900, 33), forecast('unclear')]],
  ['', [forecast('noLag')]],
  ['', []],
])('describes the total lag as %j', (text, forecasts) => {
  expect(totalForecastText(forecasts)).toBe(text)
})
