import { expect, it } from 'vitest'
import { toNumberFormat } from './number-format.ts'

it.each([
  ['00000\\-0000', '00000-1067'],
  ['"N0-"00', 'N0-1067'],
  ['[<=99999]00000;00000\\-0000', '01067'],
  ['00000;@', '01067'],
  ['0.00', null],
  ['00" kg"', null],
])('reads a number with the format %s as %s', (code, text) => {
  expect(toNumberFormat(164, code, false)(1067)).toBe(text)
})
