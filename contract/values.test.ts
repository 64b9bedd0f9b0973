import { expect, it } from 'vitest'
import { Int64 } from './values.ts'

it.each(['-', '1.200', '1 200', '', 'x', '9223372036854775808'])(
  'rejects %j as an Int64 without throwing',
  (text) => {
    expect(Int64.safeParse(text).success).toBe(false)
  },
)

it.each([0, -1, '9223372036854775807', '-9223372036854775808'])('accepts %j as an Int64', (value) => {
  expect(Int64.parse(value)).toBe(value)
})
