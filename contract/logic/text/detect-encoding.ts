/**
 * Finds the encoding of a text file with `chardet`. The library recognizes UTF-16, but its first guess is wrong for about half
 * of the tables in a code page of Windows (ADR 39). So Loupe trusts only a clear result, and otherwise asks the user.
 */
import { analyse } from 'chardet'
import { AppError, refusal } from '../../errors.ts'
import { ENCODING_LABELS, ENCODINGS, type Encoding } from './text-encoding.ts'

/** Number of bytes that `chardet` examines. */
const SAMPLE_BYTES = 16_000
const WORD_SEARCH_BYTES = 1_000_000
/** Windows-1252 needs this lead in confidence, from 0 to 100, over each encoding that gives another text. */
const MIN_LEAD = 20
/** From this confidence on, `chardet` has found ten valid characters of UTF-8 for each damaged one. */
const DAMAGED_UTF8_CONFIDENCE = 25
const LATIN_ENCODINGS = ['windows-1252', 'windows-1250', 'windows-1254', 'windows-1257']
const EXAMPLE_CHARACTERS = 24
const NOT_ASCII = /[\u0080-\ufffc]/

/**
 * Unless `isWhole`, the bytes can end inside a character. `text` is null if some of them are invalid in the encoding.
 * @throws AppError with code `invalid-input` if the bytes are not text, and `refused` if the encoding is not clear.
 */
export function detectEncoding(
  name: string,
  bytes: Uint8Array,
  { isWhole, knownEncoding }: { readonly isWhole: boolean; readonly knownEncoding: Encoding | undefined },
) {
  if (knownEncoding !== undefined)
    return { encoding: knownEncoding, text: decode(bytes, knownEncoding, isWhole), note: null }
  const utf8Text = decode(bytes, 'utf-8', isWhole)
  // UTF-16 without a byte order mark can be valid UTF-8.
  const isPlain = utf8Text !== null && !bytes.subarray(0, SAMPLE_BYTES).includes(0)
  const encoding = isPlain ? 'utf-8' : guessEncoding(name, bytes, utf8Text !== null)
  const text = encoding === 'utf-8' ? utf8Text : decode(bytes, encoding, isWhole)
  const example =
    encoding === 'windows-1252' && /[\p{L}\d]{0,20}\P{ASCII}[\p{L}\d]{0,20}/u.exec(text ?? '')?.[0]
  const note = example
    ? `${name} is not UTF-8, so Loupe read it as Windows-1252. If “${example}” is wrong, save the file as UTF-8.`
    : null
  return { encoding, text, note }
}

function guessEncoding(name: string, bytes: Uint8Array, isUtf8: boolean): Encoding {
  const sample = bytes.subarray(0, SAMPLE_BYTES)
  const bestName = analyse(sample)[0]?.name ?? ''
  if (bestName.startsWith('UTF-32'))
    throw new AppError('invalid-input', `${name} is encoded as UTF-32. Save it as UTF-8.`)
  if (bestName.startsWith('UTF-16')) return bestName === 'UTF-16LE' ? 'utf-16le' : 'utf-16be'
  if (isUtf8) return 'utf-8'
  if (sample.includes(0)) throw new AppError('invalid-input', `${name} is not a text file.`)
  const words = extractWords(bytes)
  const matches = analyse(words)
  if (matches.some((match) => match.name === 'UTF-8' && match.confidence >= DAMAGED_UTF8_CONFIDENCE))
    return 'utf-8'
  const asUtf8 = new TextDecoder().decode(words)
  const isSameInLatin = new Set(LATIN_ENCODINGS.map((encoding) => decode(words, encoding))).size === 1
  // Windows-1252 accepts any bytes, so it would garble the valid UTF-8 of a file with mixed encodings.
  if (!NOT_ASCII.test(asUtf8) && (isSameInLatin || [words, sample].every(isClearlyWestern)))
    return 'windows-1252'
  const readings = matches.map((match) => ({ ...match, text: decode(words, match.name) }))
  const choices = ENCODINGS.flatMap((value) => {
    const text = value === 'utf-8' ? asUtf8 : decode(words, value)
    // Control characters reveal a wrong encoding.
    if (value.startsWith('utf-16') || text === null || /\p{Cc}/u.test(text) || !NOT_ASCII.test(text))
      return []
    const label = `${ENCODING_LABELS[value]}: ${text.slice(0, EXAMPLE_CHARACTERS).trim()}`
    return { label, value, confidence: readings.find((reading) => reading.text === text)?.confidence ?? 0 }
  })
  throw refusal(
    `${name} is not UTF-8, and its encoding is not clear. Choose the encoding that shows the right text.`,
    choices
      .sort((a, b) => b.confidence - a.confidence)
      .map(({ label, value }) => ({ label, option: 'encoding', value })),
  )
}

/** Returns null if the bytes are invalid, or the encoding is unknown. */
function decode(bytes: Uint8Array, encoding: string, isWhole = false): string | null {
  try {
    // Without `stream`, some versions of Node decode Windows-1252 as Latin-1.
    return new TextDecoder(encoding, { fatal: true }).decode(bytes, {
      stream: !isWhole || encoding === 'windows-1252',
    })
  } catch {
    return null // this encoding is no candidate
  }
}

/** Returns the different words that are not ASCII. Ids, numbers and English names say nothing about the encoding. */
function extractWords(bytes: Uint8Array): Uint8Array {
  const start = Math.max(0, bytes.findIndex((byte) => byte >= 0x80) - EXAMPLE_CHARACTERS)
  const latin1 = Array.from(bytes.subarray(start, start + WORD_SEARCH_BYTES), (byte) =>
    String.fromCharCode(byte),
  )
  // The second byte of an East Asian character is at least 0x40.
  const words = new Set(
    latin1
      .join('')
      .split(/[^@-\xff]+/)
      .filter((word) => NOT_ASCII.test(word)),
  )
  return Uint8Array.from(`${[...words].join(' ')} `.slice(0, SAMPLE_BYTES), (character) =>
    character.charCodeAt(0),
  )
}

function isClearlyWestern(bytes: Uint8Array): boolean {
  const western = decode(bytes, 'windows-1252')
  const readings = analyse(bytes).map(({ name, confidence }) => ({
    confidence,
    text: decode(bytes, name),
  }))
  const own = readings.find(({ text }) => text === western)?.confidence ?? 0
  const other = readings.find(({ text }) => text !== null && text !== western)?.confidence ?? 0
  return own - other >= MIN_LEAD
}
