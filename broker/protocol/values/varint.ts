import { assert } from '../../base/index.ts'

/**
 * Sizes and conversions of variable-length integers. `Reader` and `Writer` read and write the bytes. Each byte holds
 * seven bits of the value, starting with the least significant bits. Signed values use zigzag encoding: 0, -1, 1, -2
 * become 0, 1, 2, 3.
 */

/** Maximum size of an unsigned 32-bit varint. */
export const MAX_VARINT_BYTES = 5

const UINT32_MAX = 0xffff_ffff

/** Returns the size of `value` in bytes as an unsigned varint. `value` must be between 0 and 2^32 - 1. */
export function unsignedVarintSize(value: number): number {
  assert(value >= 0 && value <= UINT32_MAX, 'unsigned varint is a uint32', { value })
  if (value < 0x80) return 1
  if (value < 0x4000) return 2
  if (value < 0x20_0000) return 3
  return value < 0x1000_0000 ? 4 : 5
}

/** Returns the size of an int32 in bytes as a zigzag varint. */
export function varintSize(value: number): number {
  return unsignedVarintSize(zigzag(value))
}

/** Maps an int32 to a uint32, so that values near zero have short encodings. */
export function zigzag(value: number): number {
  return ((value << 1) ^ (value >> 31)) >>> 0
}

/** Converts the result of `zigzag` back to an int32. */
export function unzigzag(value: number): number {
  return (value >>> 1) ^ -(value & 1)
}
