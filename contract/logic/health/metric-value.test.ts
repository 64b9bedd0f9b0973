import { expect, it } from 'vitest'
import { formatExactValue } from './metric-value.ts'

it.each([
  [1.25, 'count', '1.25'],
  [12_345, 'count', '12 345'],
  [99.5, '%', '99.5 %'],
  [1_000, 'ms', '1 s'],
  [1_250, 'ms', '1 250 ms'],
  [1_048_576, 'bytes/s', '1 MiB/s'],
  [1_000_000, 'bytes', '1 000 000 B'],
] as const)('does not round the threshold %d %s', (value, unit, text) => {
  expect(formatExactValue(value, unit).replaceAll(/\s/g, ' ')).toBe(text)
})
