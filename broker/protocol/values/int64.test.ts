import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { pickSeed } from '../../testing/case-counts.ts'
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
const int64Arbitrary = fc.oneof(
  fc.bigInt({ min: MIN, max: MAX }),
  fc.bigInt({ min: -(2n ** 54n), max: 2n ** 54n }),
  fc.constantFrom(MIN, MAX, 0n, -1n, 2n ** 53n - 1n, 2n ** 53n, -(2n ** 53n), -(2n ** 53n) + 1n),
)

function expectCanonical(value: Int64, expected: bigint): void {
  expect(BigInt(value)).toBe(BigInt.asIntN(64, expected))
  expect(typeof value).toBe(Number.isSafeInteger(Number(value)) ? 'number' : 'bigint')
}

describe('Int64', () => {
  it('adds and subtracts as Java does, and returns numbers for safe integers', async () => {
    await fc.assert(
      fc.property(int64Arbitrary, int64Arbitrary, (left, right) => {
        expectCanonical(addInt64(toInt64(left), toInt64(right)), left + right)
        expectCanonical(subtractInt64(toInt64(left), toInt64(right)), left - right)
      }),
      { seed: pickSeed(53) },
    )
  })

  it('compares correctly with `<`, `===`, `>` and `maxInt64`', async () => {
    await fc.assert(
      fc.property(int64Arbitrary, int64Arbitrary, (left, right) => {
        const [a, b] = [toInt64(left), toInt64(right)]
        expect([a < b, a === b, a > b]).toEqual([left < right, left === right, left > right])
        expect(maxInt64(a, b)).toBe(left > right ? a : b)
      }),
      { seed: pickSeed(53) },
    )
  })

  it('round-trips every value through the binary and JSON encodings', async () => {
    const bytes = Buffer.alloc(9)
    await fc.assert(
      fc.property(int64Arbitrary, (value) => {
        const int64Value = toInt64(value)
        writeInt64(bytes, 1, int64Value)
        expect(bytes.readBigInt64BE(1)).toBe(value)
        expect(readInt64(bytes, 1)).toBe(int64Value)
        expect(readClampedInt64(bytes, 1)).toBe(clampInt64(int64Value))
        expect(int64FromJson(JSON.parse(JSON.stringify(int64ToJson(int64Value))))).toBe(int64Value)
      }),
      { seed: pickSeed(53) },
    )
  })

  it('clamps values to the nearest safe integer', () => {
    const values = [MIN, -(2n ** 53n), -7n, 7n, 2n ** 53n, MAX].map(toInt64)
    const { MIN_SAFE_INTEGER: MIN_SAFE, MAX_SAFE_INTEGER: MAX_SAFE } = Number
    expect(values.map(clampInt64)).toEqual([MIN_SAFE, MIN_SAFE, -7, 7, MAX_SAFE, MAX_SAFE])
  })
})
