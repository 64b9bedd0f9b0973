import { createRequire } from 'node:module'
import { assert } from '../../base/index.ts'

/**
 * CRC-32C (Castagnoli), the checksum of record batches and producer snapshots. `zlib.crc32` cannot be used, because it
 * has a different polynomial.
 *
 * There are two implementations: an optional native package, and plain JavaScript with slice-by-8 tables (about
 * 1.1 GB/s). The JavaScript implementation is used for short input, and for all input if the native package is
 * not available.
 */

/**
 * Minimum input size for the native implementation. For shorter input, the overhead of the native call outweighs the
 * gain.
 */
const MIN_NATIVE_BYTES = 256

/** Returns the checksum of `bytes[start, end)` as an unsigned 32-bit integer. */
export function crc32c(bytes: Uint8Array, start = 0, end = bytes.length): number {
  assert(start >= 0 && start <= end, 'checksum range starts inside the buffer', { start, end })
  assert(end <= bytes.length, 'checksum range ends inside the buffer', { end, length: bytes.length })
  if (end - start < MIN_NATIVE_BYTES) return crc32cInJavaScript(bytes, start, end)
  const nativeFunction = nativeCrc32c()
  return nativeFunction === null
    ? crc32cInJavaScript(bytes, start, end)
    : nativeFunction(bytes.subarray(start, end)) >>> 0
}

/** The JavaScript implementation, for any length. Exported so that a test can compare both implementations. */
export function crc32cInJavaScript(bytes: Uint8Array, start: number, end: number): number {
  const table = getSliceTables()
  let crc = 0xffffffff
  let position = start
  // The loop conditions and the table size of 8 * 256 guarantee that no index is out of range.
  for (const blockLoopEnd = end - 7; position < blockLoopEnd; position += 8) {
    crc ^=
      byteAt(bytes, position) |
      (byteAt(bytes, position + 1) << 8) |
      (byteAt(bytes, position + 2) << 16) |
      (byteAt(bytes, position + 3) << 24)
    crc =
      wordAt(table, 1792 + (crc & 0xff)) ^
      wordAt(table, 1536 + ((crc >>> 8) & 0xff)) ^
      wordAt(table, 1280 + ((crc >>> 16) & 0xff)) ^
      wordAt(table, 1024 + (crc >>> 24)) ^
      wordAt(table, 768 + byteAt(bytes, position + 4)) ^
      wordAt(table, 512 + byteAt(bytes, position + 5)) ^
      wordAt(table, 256 + byteAt(bytes, position + 6)) ^
      wordAt(table, byteAt(bytes, position + 7))
  }
  for (; position < end; position += 1)
    crc = wordAt(table, (crc ^ byteAt(bytes, position)) & 0xff) ^ (crc >>> 8)
  return ~crc >>> 0
}

function byteAt(bytes: Uint8Array, index: number): number {
  return bytes[index] as number // the caller's loop keeps the index within the array
}

function wordAt(table: Int32Array, index: number): number {
  return table[index] as number // the index is limited to the size of the table
}

const POLYNOMIAL_REFLECTED = 0x82f63b78
let cachedTables: Int32Array | null = null

/** Eight consecutive tables of 256 words. Table k processes a byte that is followed by k zero bytes. */
function getSliceTables(): Int32Array {
  if (cachedTables !== null) return cachedTables
  const newTables = new Int32Array(8 * 256)
  for (let byte = 0; byte < 256; byte += 1) {
    let crc = byte
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL_REFLECTED : crc >>> 1
    newTables[byte] = crc
  }
  for (let index = 256; index < newTables.length; index += 1) {
    const previous = wordAt(newTables, index - 256)
    newTables[index] = wordAt(newTables, previous & 0xff) ^ (previous >>> 8)
  }
  cachedTables = newTables
  return newTables
}

type NativeCrc32c = (bytes: Uint8Array) => number
let cachedNativeCrc32c: NativeCrc32c | null | undefined

/**
 * Returns the native function, or null if the optional package is not available. Loads the package on the first call.
 */
function nativeCrc32c(): NativeCrc32c | null {
  if (cachedNativeCrc32c !== undefined) return cachedNativeCrc32c
  try {
    const loadedModule: unknown = createRequire(import.meta.url)('@node-rs/crc32')
    cachedNativeCrc32c =
      exportsCrc32c(loadedModule) && loadedModule.crc32c(CHECK_INPUT) === EXPECTED_CHECKSUM
        ? loadedModule.crc32c
        : null
  } catch {
    cachedNativeCrc32c = null // the optional package is missing or built for another platform
  }
  return cachedNativeCrc32c
}

function exportsCrc32c(loadedModule: unknown): loadedModule is { readonly crc32c: NativeCrc32c } {
  return (
    typeof loadedModule === 'object' &&
    loadedModule !== null &&
    'crc32c' in loadedModule &&
    typeof loadedModule.crc32c === 'function'
  )
}

/**
 * The standard CRC check input, "123456789", and its CRC-32C. `nativeCrc32c` uses them to test the native
 * implementation after loading it.
 */
const CHECK_INPUT = Uint8Array.from([0x31, 0x32, 0x33, 0x34, 0x35, 0x36, 0x37, 0x38, 0x39])
const EXPECTED_CHECKSUM = 0xe3069283
