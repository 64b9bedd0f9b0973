import { expect, it } from 'vitest'
import { fitsNumberConverter } from './suggest-converters.ts'

const LONG = Buffer.from('0000000000001b59', 'hex')

it.each([
  ['org.apache.kafka.connect.converters.LongConverter', [LONG, null], true],
  ['DoubleConverter', [LONG], true],
  ['IntegerConverter', [LONG.subarray(4)], true],
  ['IntegerConverter', [LONG], false],
  ['LongConverter', [LONG, LONG.subarray(1)], false],
  ['LongConverter', [Buffer.from('c-104711')], false],
  ['StringConverter', [LONG], false],
])('tells whether %s reads the payloads as numbers (%#)', (converter, payloads, fits) => {
  expect(fitsNumberConverter(converter, payloads)).toBe(fits)
})
