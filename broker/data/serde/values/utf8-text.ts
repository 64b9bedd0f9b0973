/** Text from bytes that may not be UTF-8. `Buffer.toString` would turn every invalid byte into U+FFFD, and lose it. */

/** The bytes 0x80 to 0xFF stand at U+10FE80 to U+10FEFF, which are for private use. */
const ESCAPE_BASE = 0x10fe00
const ESCAPE = /([\u{10fe80}-\u{10feff}])/u
const SUSPECT = /[\ufffd\udbff]/
/** Matches, in Latin-1, what has the form of one character beyond ASCII. */
const SEQUENCES = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g

/** Returns null if the bytes are not UTF-8. */
export function readUtf8(bytes: Buffer, start = 0, end = bytes.length): string | null {
  const text = bytes.toString('utf8', start, end)
  return !text.includes('\ufffd') || Buffer.from(text).equals(bytes.subarray(start, end)) ? text : null
}

/** Gives each invalid byte a character of its own, so that different keys stay different and `writeAnyText` restores them. */
export function readAnyText(bytes: Buffer): string {
  const text = bytes.toString()
  if (!SUSPECT.test(text)) return text
  return bytes.toString('latin1').replace(SEQUENCES, (sequence) => {
    const part = Buffer.from(sequence, 'latin1')
    const character = readUtf8(part)
    return character === null || ESCAPE.test(character)
      ? String.fromCodePoint(...Array.from(part, (byte) => ESCAPE_BASE + byte))
      : character
  })
}

/** The reverse of `readAnyText`. */
export function writeAnyText(text: string): Buffer {
  if (!text.includes('\udbff')) return Buffer.from(text)
  return Buffer.concat(
    text
      .split(ESCAPE)
      .map((part, index) =>
        index % 2 === 0 ? Buffer.from(part) : Buffer.of((part.codePointAt(0) ?? 0) - ESCAPE_BASE),
      ),
  )
}
