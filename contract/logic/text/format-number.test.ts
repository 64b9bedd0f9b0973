import { expect, it } from 'vitest'
import { formatCompact, formatInteger, parseCompact } from './format-number.ts'

it('reads what it shows, and separators of thousands only in a count', () => {
  const counts = [formatInteger(1_204), formatCompact(12_400_000), '1.1K', '1,000', '10.000', '0', '', 'k']
  expect(counts.map((text) => parseCompact(text, true))).toEqual([
    1_204,
    12_400_000,
    1_100,
    1_000,
    10_000,
    0,
    NaN,
    NaN,
  ])
  expect(['1.125', '1,000'].map((text) => parseCompact(text, false))).toEqual([1.125, NaN])
})
