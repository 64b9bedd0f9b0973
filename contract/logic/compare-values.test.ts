import { expect, it } from 'vitest'
import { compareValues } from './compare-values.ts'

it.each([
  ['9007199254740993', '9007199254740992', 1],
  ['10', '9', 1],
  ['5990', '5990.0', 0],
  ['0.1', '1e-1', 0],
  ['-1', '1', -1],
  ['12345678901234567890.5', '12345678901234567890.25', 1],
  ['1e3000', '1e2999', 0],
  ['c-10', 'c-9', -1],
  ['007', '7', -1],
  ['a', 'a', 0],
])('compares %s with %s', (left, right, expected) => {
  expect(Math.sign(compareValues(left, right))).toBe(expected)
})
