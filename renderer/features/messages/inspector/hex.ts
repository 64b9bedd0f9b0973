/** A hex dump with sixteen bytes per row, or eight in a narrow view. */

export interface HexRow {
  /** Offset of the row's first byte, eight digits. */
  readonly address: string
  readonly hex: string
  readonly ascii: string
}

export const BYTES_PER_ROW = 16

/** Index of the second half of a row. */
const HALF = 8

export function decodeBase64(base64: string): Uint8Array<ArrayBuffer> {
  const binary = atob(base64)
  const bytes = new Uint8Array(binary.length)
  for (let index = 0; index < binary.length; index += 1) bytes[index] = binary.charCodeAt(index)
  return bytes
}

/** Returns a part of the bytes. Decodes only this part, because decoding megabytes blocks the UI. */
export function decodeBase64Range(base64: string, start: number, length: number): Uint8Array<ArrayBuffer> {
  const groupStart = Math.floor(start / 3) // 3 bytes are 4 characters
  const groupEnd = Math.ceil((start + length) / 3)
  const bytes = decodeBase64(base64.slice(groupStart * 4, groupEnd * 4))
  return bytes.subarray(start - groupStart * 3, start - groupStart * 3 + length)
}

/** Returns the offset of each row. */
export function hexRowStarts(sizeBytes: number, bytesPerRow = BYTES_PER_ROW): readonly number[] {
  return Array.from({ length: Math.ceil(sizeBytes / bytesPerRow) }, (_, index) => index * bytesPerRow)
}

/** Formats the bytes of one row, which starts at the offset `start`. */
export function hexRow(bytes: Uint8Array, start: number, bytesPerRow = BYTES_PER_ROW): HexRow {
  const slice = [...bytes.subarray(0, bytesPerRow)]
  const pairs = slice.map((byte) => byte.toString(16).padStart(2, '0'))
  const halves = [pairs.slice(0, HALF), pairs.slice(HALF)].filter(({ length }) => length > 0)
  return {
    address: start.toString(16).padStart(8, '0'),
    hex: halves
      .map((half) => half.join(' '))
      .join('  ')
      .padEnd(bytesPerRow * 3),
    ascii: slice.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·')).join(''),
  }
}
