/** Formats bytes as a hex dump with sixteen bytes per row, or eight in a narrow view. */

export interface HexRow {
  /** Position of the row's first byte, as eight hex digits. */
  readonly address: string
  readonly hex: string
  readonly ascii: string
}

export const BYTES_PER_ROW = 16

/** Number of bytes in half a row. An extra space separates the two halves. */
const HALF_ROW_BYTES = 8

/**
 * Decodes `length` bytes, starting at the byte offset `start`. Decoding a whole payload of several megabytes would
 * block the UI.
 */
export function decodeBase64Range(base64: string, start: number, length: number): Uint8Array<ArrayBuffer> {
  const groupStart = Math.floor(start / 3) // base64 encodes 3 bytes as 4 characters
  const groupEnd = Math.ceil((start + length) / 3)
  const bytes = Uint8Array.fromBase64(base64.slice(groupStart * 4, groupEnd * 4))
  return bytes.subarray(start - groupStart * 3, start - groupStart * 3 + length)
}

/** Returns the byte offset at which each row starts. */
export function hexRowStarts(sizeBytes: number, bytesPerRow = BYTES_PER_ROW): readonly number[] {
  return Array.from({ length: Math.ceil(sizeBytes / bytesPerRow) }, (_, index) => index * bytesPerRow)
}

/** Formats the bytes of one row, which starts at the offset `start`. */
export function hexRow(bytes: Uint8Array, start: number, bytesPerRow = BYTES_PER_ROW): HexRow {
  const rowBytes = [...bytes.subarray(0, bytesPerRow)]
  const hexBytes = bytes.subarray(0, bytesPerRow).toHex().match(/../g) ?? []
  const halves = [hexBytes.slice(0, HALF_ROW_BYTES), hexBytes.slice(HALF_ROW_BYTES)].filter(
    ({ length }) => length > 0,
  )
  return {
    address: start.toString(16).padStart(8, '0'),
    hex: halves
      .map((half) => half.join(' '))
      .join('  ')
      .padEnd(bytesPerRow * 3),
    ascii: rowBytes.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·')).join(''),
  }
}
