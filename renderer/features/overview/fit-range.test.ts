import { expect, it } from 'vitest'
import { fitRange } from './fit-range.ts'

it.each([
  ['starts at the first value', 3_300_000, 3_300_000],
  ['has a minimum length', 3_599_000, 3_590_000],
  ['has a minimum length without values', undefined, 3_590_000],
  ['covers at most the requested range', -5_000, 0],
])('the time axis %s', (_, firstValueMs, fromMs) => {
  expect(fitRange({ fromMs: 0, toMs: 3_600_000 }, firstValueMs)).toEqual({ fromMs, toMs: 3_600_000 })
})
