/** Converts bytes to text, hex digits and base64, and back. */

const encoder = new TextEncoder()

/** Returns the UTF-8 byte length of `text`. */
export function utf8Size(text: string): number {
  return encoder.encode(text).length
}

/** Maximum number of bytes per `String.fromCharCode` call. The JavaScript engine limits the number of arguments. */
const CHUNK_BYTES = 32_768

export function bytesToBase64(bytes: Uint8Array): string {
  const chunks: string[] = []
  for (let offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
    chunks.push(String.fromCharCode(...bytes.subarray(offset, offset + CHUNK_BYTES)))
  }
  return btoa(chunks.join(''))
}

/** Returns hex pairs such as `6f 6b`. */
export function bytesToHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ')
}

/** Parses hex digits with or without spaces. Returns a description of the problem if the text is not valid. */
export function parseHex(text: string): Uint8Array | string {
  const invalidCharacter = /[^0-9a-f\s]/i.exec(text)
  if (invalidCharacter !== null) return `"${invalidCharacter[0]}" is not a hex digit. Use 0 to 9 and a to f.`
  const digits = text.replace(/\s+/g, '')
  if (digits.length % 2 !== 0) return 'Hex needs two digits for each byte. One digit is missing.'
  return Uint8Array.from({ length: digits.length / 2 }, (_, index) =>
    Number.parseInt(digits.slice(index * 2, index * 2 + 2), 16),
  )
}

/** Decodes UTF-8. Returns null if the bytes are not valid UTF-8. */
export function decodeUtf8(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return null
  }
}
