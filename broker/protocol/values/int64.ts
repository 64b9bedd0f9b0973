import { assert } from '../../base/index.ts'

/**
 * An exact signed 64-bit integer: a `number` if it is a safe integer, otherwise a `bigint`. Each value has only one
 * representation, so `===`, `<`, Map keys and template strings work. TypeScript rejects `+` and `-` on this type; use
 * `addInt64` and `subtractInt64`. Nearly all values fit in a `number`, and decoding a `number` is ten times faster than
 * decoding a `bigint` (ADR 4).
 */
export type Int64 = number | bigint

const TWO_TO_32 = 0x1_0000_0000

/** Converts `value` to an `Int64`. Keeps only the lowest 64 bits, as Java does. */
export function toInt64(value: bigint): Int64 {
  const lowest64Bits = BigInt.asIntN(64, value)
  const asNumber = Number(lowest64Bits)
  return Number.isSafeInteger(asNumber) ? asNumber : lowest64Bits
}

/** Returns the sum. An overflow wraps at 64 bits, as in Java. */
export function addInt64(left: Int64, right: Int64): Int64 {
  if (typeof left === 'number' && typeof right === 'number') {
    const sum = left + right
    if (Number.isSafeInteger(sum)) return sum
  }
  return toInt64(BigInt(left) + BigInt(right))
}

/** Returns the difference. An overflow wraps at 64 bits, as in Java. */
export function subtractInt64(left: Int64, right: Int64): Int64 {
  if (typeof left === 'number' && typeof right === 'number') {
    const difference = left - right
    if (Number.isSafeInteger(difference)) return difference
  }
  return toInt64(BigInt(left) - BigInt(right))
}

/** Returns the quotient, rounded down, and the remainder, which is never negative. The divisor must be at least 1,024. */
export function divideInt64(value: Int64, divisor: number): [quotient: number, remainder: number] {
  const [dividend, by] = [BigInt(value), BigInt(divisor)]
  const remainder = ((dividend % by) + by) % by
  return [Number((dividend - remainder) / by), Number(remainder)]
}

/** Returns the larger value. */
export function maxInt64(left: Int64, right: Int64): Int64 {
  return left < right ? right : left
}

/**
 * Returns the nearest safe integer. Use this function to compare `value` with offsets or timestamps that are always
 * safe integers.
 */
export function clampInt64(value: Int64): number {
  if (typeof value === 'number') return value
  return value < 0n ? Number.MIN_SAFE_INTEGER : Number.MAX_SAFE_INTEGER
}

/** Returns a value that `JSON.stringify` accepts. A bigint becomes a string with its decimal digits. */
export function int64ToJson(value: Int64): number | string {
  return typeof value === 'number' ? value : String(value)
}

/** Converts the result of `int64ToJson` back to an `Int64`. */
export function int64FromJson(value: number | string): Int64 {
  return typeof value === 'number' ? value : toInt64(BigInt(value))
}

/** Reads the big-endian integer at `position`. */
export function readInt64(bytes: Buffer, position: number): Int64 {
  const value = readRounded(bytes, position)
  return Number.isSafeInteger(value) ? value : bytes.readBigInt64BE(position)
}

/** Reads the big-endian integer at `position` and returns the nearest safe integer. */
export function readClampedInt64(bytes: Buffer, position: number): number {
  const value = readRounded(bytes, position)
  if (Number.isSafeInteger(value)) return value
  return value < 0 ? Number.MIN_SAFE_INTEGER : Number.MAX_SAFE_INTEGER
}

/** Writes `value` as a big-endian integer at `position`. */
export function writeInt64(bytes: Buffer, position: number, value: Int64): void {
  if (typeof value === 'bigint') {
    bytes.writeBigInt64BE(value, position)
    return
  }
  assert(Number.isSafeInteger(value), 'an Int64 is a bigint or a safe integer', { value })
  const high = Math.floor(value / TWO_TO_32)
  bytes.writeInt32BE(high, position)
  bytes.writeUInt32BE(value - high * TWO_TO_32, position + 4)
}

/**
 * Reads a 64-bit integer as a JavaScript `number`. The result is exact if it is a safe integer; otherwise it may be
 * rounded.
 */
function readRounded(bytes: Buffer, position: number): number {
  return bytes.readInt32BE(position) * TWO_TO_32 + bytes.readUInt32BE(position + 4)
}
