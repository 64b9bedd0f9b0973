import { expect, it } from 'vitest'
import { formatExactValue, formatValue } from './metric-value.ts'

it.each([
  [1.25, 'count', '1.25'],
  [12_345, 'count', '12,345'],
  [99.5, '%', '99.5 %'],
  [1_000, 'ms', '1 s'],
  [1_250, 'ms', '1,250 ms'],
  [1_048_576, 'bytes/s', '1 MiB/s'],
  [1_000_000, 'bytes', '1,000,000 B'],
] as const)('does not round the threshold %d %s', (value, unit, text) => {
  expect(formatExactValue(value, unit).replaceAll(/\s/g, ' ')).toBe(text)
})

it.each([
  [75, 's', '75 s'],
  [1_000, 's', '17 min'],
  [25_900, 's', '7 h 12 min'],
  [25_900_000, 'ms', '7 h 12 min'],
  [200_000, 's', '2 d 7 h'],
] as const)('gives the time %d %s as %s', (value, unit, text) => {
  expect(formatValue(value, unit).replaceAll(/\s/g, ' ')).toBe(text)
})
