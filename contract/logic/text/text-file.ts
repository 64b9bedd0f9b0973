/** Decodes the text files that users bring. Every place that opens such a file uses `decodeTextFile`. */
import { AppError } from '../../errors.ts'

/** The content of a text file, without a byte order mark. */
export interface TextFile {
  readonly text: string
  /** A warning for the user if the encoding is a guess, otherwise null. */
  readonly note: string | null
}

/** Number of bytes in which UTF-16 without a byte order mark is recognized. */
const SAMPLE_BYTES = 1_024
const SAVE_AS_UTF8 = 'Save it as UTF-8.'

/**
 * Decodes UTF-8, UTF-16 (Windows PowerShell, Excel's "Unicode text") and Windows-1252 (Excel's plain CSV).
 * @throws AppError with code `invalid-input` if the bytes are not text in one of these encodings.
 */
export function decodeTextFile(name: string, bytes: Uint8Array): TextFile {
  const { text, note } = decodeWithEncoding(name, bytes)
  return { text, note }
}

/**
 * Finds the encoding of a file that is too large to decode at once. `head` is its beginning, and may end inside a
 * character. @throws The same errors as `decodeTextFile`.
 */
export function detectEncoding(name: string, head: Uint8Array): TextFile & { readonly encoding: string } {
  const isUtf16 = detectUtf16(head) !== null
  // A lead byte of UTF-8 with its continuation, or the first half of a surrogate pair, may be incomplete.
  let end = isUtf16 ? head.length - (head.length % 2) : head.findLastIndex((byte) => byte < 0x80) + 1
  while (isUtf16 && end >= 2 && [head[end - 1], head[end - 2]].some((byte = 0) => (byte & 0xfc) === 0xd8))
    end -= 2
  return decodeWithEncoding(name, head.subarray(0, end))
}

function decodeWithEncoding(name: string, bytes: Uint8Array): TextFile & { readonly encoding: string } {
  const reject = (reason: string) => new AppError('invalid-input', `${name} ${reason}`)
  if (startsWith(bytes, [0x50, 0x4b, 3, 4]) || startsWith(bytes, [0xd0, 0xcf, 0x11, 0xe0]))
    throw reject('is a workbook or an archive, not text. Save it as CSV.')
  if (startsWith(bytes, [0xff, 0xfe, 0, 0]) || startsWith(bytes, [0, 0, 0xfe, 0xff]))
    throw reject(`is encoded as UTF-32. ${SAVE_AS_UTF8}`)
  const utf16Encoding = detectUtf16(bytes)
  const text = decodeStrictly(bytes, utf16Encoding ?? 'utf-8')
  if (text !== null) return { text, note: null, encoding: utf16Encoding ?? 'utf-8' }
  if (utf16Encoding !== null) throw reject(`is not valid UTF-16. ${SAVE_AS_UTF8}`)
  if (bytes.includes(0)) throw reject('is not a text file.')
  // Windows-1252 accepts any bytes, so it would garble the valid UTF-8 in the file without an error.
  if (/[\u0080-\ufffc]/.test(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)))
    throw reject(`mixes encodings, or has an encoding that Loupe does not read. ${SAVE_AS_UTF8}`)
  const legacyText = new TextDecoder('windows-1252').decode(bytes)
  const example = /[\p{L}\d]{0,20}\P{ASCII}[\p{L}\d]{0,20}/u.exec(legacyText)?.[0]
  return {
    text: legacyText,
    encoding: 'windows-1252',
    note: `${name} is not UTF-8, so Loupe read it as Windows-1252. If “${example}” is wrong, save the file as UTF-8.`,
  }
}

/** Removes a byte order mark, and the fence of a Markdown code block around the text. Line numbers do not change. */
export function unwrapText(text: string): string {
  return text.replace(/^\ufeff/, '').replace(/^(\s*)```[\w-]*[ \t]*([\r\n].*)```\s*$/s, '$1$2')
}

/** Returns the number of the line that contains `offset`. The first line is 1. */
export function lineNumberAt(text: string, offset: number): number {
  return text.slice(0, offset).split(/\r\n?|\n/).length
}

/**
 * Parses JSON that a user wrote or edited.
 * @throws AppError with code `invalid-input`. The message never quotes the text, which can contain passwords.
 */
export function parseJsonFile(text: string): unknown {
  const json = unwrapText(text)
  try {
    return JSON.parse(json)
  } catch (error) {
    // Words of V8.
    const position = /at position (\d+)/.exec(String(error))?.[1]
    const place = position === undefined ? '' : ` in line ${lineNumberAt(json, Number(position))}`
    throw new AppError(
      'invalid-input',
      `The text is not valid JSON${place}. Check its commas, quotes and brackets, and remove any comments.`,
    )
  }
}

function startsWith(bytes: Uint8Array, prefix: readonly number[]): boolean {
  return prefix.every((byte, index) => bytes[index] === byte)
}

function detectUtf16(bytes: Uint8Array): string | null {
  if (startsWith(bytes, [0xff, 0xfe])) return 'utf-16le'
  if (startsWith(bytes, [0xfe, 0xff])) return 'utf-16be'
  // In UTF-16, one of the two bytes of an ASCII character is zero.
  const sample = bytes.subarray(0, SAMPLE_BYTES)
  const isMostlyZero = (parity: number) =>
    sample.filter((byte, index) => byte === 0 && index % 2 === parity).length > sample.length / 4
  if (isMostlyZero(0) === isMostlyZero(1)) return null
  return isMostlyZero(1) ? 'utf-16le' : 'utf-16be'
}

function decodeStrictly(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null // the caller tries another encoding, or reports the file
  }
}
