import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  addInt64,
  clampInt64,
  type Int64,
  int64FromJson,
  int64ToJson,
  maxInt64,
  readClampedInt64,
  readInt64,
  subtractInt64,
  toInt64,
  writeInt64,
} from './int64.ts'

const MAX = 2n ** 63n - 1n
const MIN = -(2n ** 63n)

/**
 * Generates random 64-bit integers, biased towards the boundaries of the safe integer range and the int64 range.
 */
const any64Bits = fc.oneof(
  fc.bigInt({ min: MIN, max: MAX }),
  fc.bigInt({ min: -(2n ** 54n), max: 2n ** 54n }),
  fc.constantFrom(MIN, MAX, 0n, -1n, 2n ** 53n - 1n, 2n ** 53n, -(2n ** 53n), -(2n ** 53n) + 1n),
)

function expectCanonical(value: Int64, expected: bigint): void {
  expect(BigInt(value)).toBe(BigInt.asIntN(64, expected))
  expect(typeof value).toBe(Number.isSafeInteger(Number(value)) ? 'number' : 'bigint')
}

describe('Int64', () => {
  it('adds and subtracts as Java does, and returns numbers for safe integers', () => {
    fc.assert(
      fc.property(any64Bits, any64Bits, (left, right) => {
        expectCanonical(addInt64(toInt64(left), toInt64(right)), left + right)
        expectCanonical(subtractInt64(toInt64(left), toInt64(right)), left - right)
      }),
      { seed: 53 },
    )
  })

  it('supports the normal comparison operators', () => {
    fc.assert(
      fc.property(any64Bits, any64Bits, (left, right) => {
        const [a, b] = [toInt64(left), toInt64(right)]
        expect([a < b, a === b, a > b]).toEqual([left < right, left === right, left > right])
        expect(maxInt64(a, b)).toBe(left > right ? a : b)
      }),
      { seed: 53 },
    )
  })

  it('keeps each value when it is encoded and decoded as bytes and as JSON', () => {
    const bytes = Buffer.alloc(9)
    fc.assert(
      fc.property(any64Bits, (value) => {
        const exact = toInt64(value)
        writeInt64(bytes, 1, exact)
        expect(bytes.readBigInt64BE(1)).toBe(value)
        expect(readInt64(bytes, 1)).toBe(exact)
        expect(readClampedInt64(bytes, 1)).toBe(clampInt64(exact))
        expect(int64FromJson(JSON.parse(JSON.stringify(int64ToJson(exact))))).toBe(exact)
      }),
      { seed: 53 },
    )
  })

  it('clamps values to the nearest safe integer', () => {
    const values = [MIN, -(2n ** 53n), -7n, 7n, 2n ** 53n, MAX].map(toInt64)
    const { MIN_SAFE_INTEGER: MIN_SAFE, MAX_SAFE_INTEGER: MAX_SAFE } = Number
    expect(values.map(clampInt64)).toEqual([MIN_SAFE, MIN_SAFE, -7, 7, MAX_SAFE, MAX_SAFE])
  })
})
