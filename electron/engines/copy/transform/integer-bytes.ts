/** Reads and writes what Java's IntegerSerializer and LongSerializer write. */

import { LONG_BYTES } from '#broker/base'
import { readText } from '#broker/data/serde'
import { int64FromJson, readInt64, writeInt64 } from '#broker/protocol'

/** Returns the digits of 4 or 8 bytes that are no text. With `isCertain`, bytes that look like text count too. */
export function readIntegerBytes(bytes: Buffer, isCertain = false): string | null {
  if (bytes.length !== 4 && bytes.length !== LONG_BYTES) return null
  if (!isCertain && bytes[0] !== 0 && typeof readText(bytes) === 'string') return null
  return String(bytes.length === 4 ? bytes.readInt32BE() : readInt64(bytes, 0))
}

/** An Integer keeps the lowest 32 bits of a larger number. */
export function writeIntegerBytes(digits: string, sizeBytes: number): Buffer {
  const bytes = Buffer.alloc(LONG_BYTES)
  writeInt64(bytes, 0, int64FromJson(digits))
  return bytes.subarray(LONG_BYTES - sizeBytes)
}
