/**
 * Keeps bytes that are not UTF-8 in a string, as U+DC80 to U+DCFF (Python's PEP 383). No valid text contains half a
 * surrogate pair, so `isWellFormed` finds them.
 */
import { isUtf8 } from 'node:buffer'

const ESCAPE_BASE = 0xdc00
const SEQUENCE = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g

export function decodeWithEscapes(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString()
  return bytes.toString('latin1').replace(SEQUENCE, (sequence) => {
    if (sequence.length === 1) return String.fromCharCode(ESCAPE_BASE + sequence.charCodeAt(0))
    const part = Buffer.from(sequence, 'latin1')
    return isUtf8(part)
      ? part.toString()
      : String.fromCharCode(...Array.from(part, (byte) => ESCAPE_BASE + byte))
  })
}

/** Returns null if the text has half a surrogate pair that stands for no byte. */
export function encodeWithEscapes(text: string): Buffer | null {
  if (text.isWellFormed()) return Buffer.from(text)
  const parts = text.split(/([\udc80-\udcff]+)/u)
  if (parts.some((part, index) => index % 2 === 0 && !part.isWellFormed())) return null
  // Latin-1 keeps the low byte of each character.
  return Buffer.concat(parts.map((part, index) => Buffer.from(part, index % 2 === 0 ? 'utf8' : 'latin1')))
}
