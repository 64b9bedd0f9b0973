/** Converts bytes to text and hex digits, and back. */

const encoder = new TextEncoder()

/** Returns the UTF-8 byte length of `text`. */
export function utf8Size(text: string): number {
  return encoder.encode(text).length
}

/** Returns hex pairs such as `6f 6b`. */
export function bytesToHex(bytes: Uint8Array): string {
  return bytes.toHex().replaceAll(/..(?!$)/g, '$& ')
}

/** Parses hex digits with or without spaces. Returns a description of the problem if the text is not valid. */
export function parseHex(text: string): Uint8Array | string {
  const invalidCharacter = /[^0-9a-f\s]/i.exec(text)
  if (invalidCharacter !== null) return `"${invalidCharacter[0]}" is not a hex digit. Use 0 to 9 and a to f.`
  const digits = text.replace(/\s+/g, '')
  if (digits.length % 2 !== 0) return 'Hex needs two digits for each byte. One digit is missing.'
  return Uint8Array.fromHex(digits)
}

/** Decodes UTF-8. Returns null if the bytes are not valid UTF-8. */
export function decodeUtf8(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return null
  }
}
