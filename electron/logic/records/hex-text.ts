/** Logs print ids as hex digits, while JSON has bytes in Base64, and Avro's text has one character for each byte. */

/** Fewer hex digits are more likely a number or a word, and their bytes occur by chance. */
const MIN_ID_BYTES = 8
const UUID_BYTES = 16
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i
/** An id of 8, 16, 20 or 32 bytes, as in traces, UUIDs and hashes. */
const BASE64_ID = /^(?:[A-Za-z\d+/]{11}|[A-Za-z\d+/]{22}=|[A-Za-z\d+/]{27}|[A-Za-z\d+/]{43})=$/
/** A longer text is not converted for display. */
const MAX_SHOWN_BYTES = 64

/** Reads `0a1b`, `0x0a1b`, `\x0a1b` or `0a 1b` as one character for each byte. Returns null for any other text. */
export function parseHexBytes(text: string): string | null {
  if (!/^(?:[0\\]x)?[\da-f]{2}(?:\s{0,2}[\da-f]{2})+$/i.test(text)) return null
  const bytes = Uint8Array.fromHex(text.replaceAll(/^[0\\]x|\s/gi, ''))
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
}

/** Returns the texts that a field has if it holds the bytes of an id in hex. For any other text, there are none. */
export function listByteTexts(text: string): readonly string[] {
  const bytes = parseHexBytes(text) ?? ''
  if (bytes.length < MIN_ID_BYTES) return []
  if (/^[ -~]*$/.test(bytes)) return [toBytes(bytes).toBase64()]
  const uuids =
    bytes.length === UUID_BYTES
      ? [
          toBytes(bytes)
            .toHex()
            .replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
        ]
      : []
  return [toBytes(bytes).toBase64(), bytes, ...uuids]
}

/** Returns the bytes of a UUID or of an id in hex, as one character for each. Returns null for any other text. */
export function parseIdBytes(text: string): string | null {
  const bytes = parseHexBytes(UUID.test(text) ? text.replaceAll('-', '') : text)
  return bytes !== null && bytes.length >= MIN_ID_BYTES ? bytes : null
}

/** Like `listByteTexts`, for the whole value of a field. The bytes of an id can be a text by chance, and are then shown as one. */
export function listEqualByteTexts(text: string): readonly string[] {
  const bytes = parseHexBytes(text) ?? ''
  if (bytes.length < MIN_ID_BYTES) return []
  const decoded = new TextDecoder().decode(toBytes(bytes))
  return [...listByteTexts(text), ...(decoded.includes('\ufffd') ? [] : [decoded])]
}

function toBytes(characters: string): Uint8Array {
  return Uint8Array.from(characters, (character) => character.charCodeAt(0))
}

/**
 * Returns the hex digits of a string that has the form of an id in Base64, or of Avro's bytes. Otherwise returns null.
 * `isBytes` is true if a schema says that the field holds bytes.
 */
export function formatAsHex(text: string, isBytes = false): string | null {
  const isAvroBytes =
    text.length >= MIN_ID_BYTES &&
    text.length <= MAX_SHOWN_BYTES &&
    (isBytes ? /[^ -~]/ : /(?![\t\n\r])\p{Cc}(?!\[)/u).test(text) &&
    !/[\u0100-\uffff]/.test(text)
  if (BASE64_ID.test(text)) return Uint8Array.fromBase64(text).toHex()
  return isAvroBytes ? toBytes(text).toHex() : null
}

/**
 * Returns the digits of bytes that look like a Long or an Integer of Java's serializers, whose first byte is only the sign.
 * Otherwise returns null. Takes hex digits, also in pairs.
 */
export function readInteger(hex: string): string | null {
  const digits = hex.replaceAll(' ', '')
  const isInteger = /^(?:00|ff)(?:[\da-f]{6}|[\da-f]{14})$/.test(digits)
  return isInteger ? String(BigInt.asIntN(digits.length * 4, BigInt(`0x${digits}`))) : null
}
