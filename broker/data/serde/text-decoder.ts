/** Tells UTF-8 text and JSON from other bytes. */

const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** Control characters that are not allowed in text: all except tab, newline and carriage return. */
// oxlint-disable-next-line no-control-regex -- the pattern must match control characters
const CONTROL_CHARACTER = /[\u0000-\u0008\u000b\u000c\u000e-\u001f]/

/** Returns the text, or the reason why the bytes are not text. */
export function readText(bytes: Buffer): string | { readonly reason: string } {
  let text: string
  try {
    text = UTF8.decode(bytes)
  } catch {
    return { reason: 'The bytes are not valid UTF-8.' }
  }
  const controlMatch = CONTROL_CHARACTER.exec(text)
  if (controlMatch !== null) {
    const code = controlMatch[0].charCodeAt(0).toString(16).padStart(2, '0')
    return { reason: `The text contains the control character 0x${code}.` }
  }
  return text
}

/** Returns true if the text is valid JSON. */
export function isJson(text: string): boolean {
  if (!/^\s*(?:[{["\d-]|true|false|null)/.test(text)) return false
  try {
    JSON.parse(text)
    return true
  } catch {
    return false // the failure is the answer
  }
}

/**
 * Decodes the first `maxBytes` of a payload. Returns null when the bytes are not text. This function is synchronous, so
 * that previews can use it.
 */
export function decodeTextPrefix(bytes: Buffer, maxBytes: number): string | null {
  const isTruncated = bytes.length > maxBytes
  const text = readText(isTruncated ? trimPartialCharacter(bytes.subarray(0, maxBytes)) : bytes)
  return typeof text === 'string' ? text : null
}

/** Removes a multi-byte character at the end of the bytes, because it may be incomplete. */
function trimPartialCharacter(bytes: Buffer): Buffer {
  for (let bytesFromEnd = 1; bytesFromEnd <= 3 && bytesFromEnd < bytes.length; bytesFromEnd += 1) {
    const byte = bytes[bytes.length - bytesFromEnd] ?? 0
    if ((byte & 0xc0) === 0xc0) return bytes.subarray(0, bytes.length - bytesFromEnd)
    if ((byte & 0x80) === 0) break
  }
  return bytes
}
