/**
 * Copy loops for the snappy and lz4 decoders. These functions do no bounds checks, so callers must validate all
 * positions first.
 */

/** Below this size, a loop is faster than `TypedArray.copyWithin`. */
const MIN_BULK_COPY_BYTES = 24

/** Reads an unsigned little-endian integer of 1 to 4 bytes. */
export function readLittleEndian(bytes: Uint8Array, position: number, byteCount: number): number {
  let value = 0
  for (let index = byteCount - 1; index >= 0; index -= 1)
    value = value * 256 + (bytes[position + index] as number)
  return value
}

/** Copies the byte range `source` of `input` into `output`, starting at `outputPosition`. */
export function copyLiteral(
  input: Uint8Array,
  source: { readonly start: number; readonly length: number },
  output: Uint8Array,
  outputPosition: number,
): void {
  const { start, length } = source
  if (length >= MIN_BULK_COPY_BYTES) {
    output.set(input.subarray(start, start + length), outputPosition)
    return
  }
  for (let index = 0; index < length; index += 1)
    output[outputPosition + index] = input[start + index] as number
}

/**
 * Copies a back-reference of `length` bytes within `output`, from `outputPosition - distance` to `outputPosition`. If
 * the ranges overlap, the copied bytes repeat.
 */
export function copyMatch(
  output: Uint8Array,
  outputPosition: number,
  distance: number,
  length: number,
): void {
  const copyStart = outputPosition - distance
  if (distance >= length && length >= MIN_BULK_COPY_BYTES) {
    output.copyWithin(outputPosition, copyStart, copyStart + length)
    return
  }
  for (let index = 0; index < length; index += 1)
    output[outputPosition + index] = output[copyStart + index] as number
}
