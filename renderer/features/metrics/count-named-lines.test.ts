import { expect, it } from 'vitest'
import { countNamedLines } from './count-named-lines.ts'

it.each([
  [2, 60, 2],
  [9, 60, 3],
  [9, 20, 4],
  [9, 6, 6],
])('of %d names with %d characters, names %d', (count, length, namedCount) => {
  expect(countNamedLines(Array.from({ length: count }, () => 'x'.repeat(length)))).toBe(namedCount)
})
