/** Converts bytes to text, hex digits and base64, and back. */

const encoder = new TextEncoder()

/** Returns the size of a text in UTF-8, in bytes. */
export function utf8Size(text: string): number {
  return encoder.encode(text).length
}

/** Bytes per call of `String.fromCharCode`, because the engine limits the number of arguments. */
const CHUNK_BYTES = 32_768

export function base64OfBytes(bytes: Uint8Array): string {
  const parts: string[] = []
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    parts.push(String.fromCharCode(...bytes.subarray(at, at + CHUNK_BYTES)))
  }
  return btoa(parts.join(''))
}

/** Returns hex pairs such as `6f 6b`. */
export function hexOfBytes(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ')
}

/** Parses hex digits with or without spaces. Returns a description of the problem if the text is not valid. */
export function bytesOfHex(text: string): Uint8Array | string {
  const wrong = /[^0-9a-f\s]/i.exec(text)
  if (wrong !== null) return `"${wrong[0]}" is not a hex digit. Use 0 to 9 and a to f.`
  const digits = text.replace(/\s+/g, '')
  if (digits.length % 2 !== 0) return 'Hex needs two digits for each byte. One digit is missing.'
  return Uint8Array.from({ length: digits.length / 2 }, (_, index) =>
    Number.parseInt(digits.slice(index * 2, index * 2 + 2), 16),
  )
}

/** Decodes UTF-8. Returns null if the bytes are not valid UTF-8. */
export function textOfBytes(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return null
  }
}
