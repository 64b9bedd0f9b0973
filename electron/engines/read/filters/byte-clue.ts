/**
 * Rules out records by their bytes, which is many times faster than decoding them.
 *
 * The argument: a text that a condition asks for has a word, which is its longest part without marks of JSON and without
 * characters that serializers escape. Such a word lies within one name, string or scalar of the decoded text. A string has the
 * same ASCII bytes in JSON, Avro and Protobuf. Everything else is written by the decoder: numbers, times, names, symbols and
 * Base64. So if the decoder cannot have written the word, and the bytes lack it, the record cannot match.
 *
 * Whenever one of these steps is in doubt, the answer is "maybe", because a missed record is worse than a slow search.
 * `byte-clue.test.ts` compares the answers with a full decode.
 */

import { SECONDS_PATTERN } from '#broker/data'
import type { SchemaCodec } from '#broker/data/serde'
import type { RecordFilter } from '#contract/types/record-filter'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { findSearchAnchor } from '#logic/filter/escaped-text'
import { listByteTexts, parseHexBytes, parseIdBytes } from '#logic/records/hex-text'
import type { Storage } from '../../decode/index.ts'
import { compileAsciiSearch, compileByteSearch } from './byte-search.ts'

/** Returns false if the payload from `start` to `end` cannot match. It is fastest for the parts of a batch in their order. */
export type ByteClue = (range: PayloadRange, storage: Storage) => boolean

export interface PayloadRange {
  readonly bytes: Buffer
  readonly start: number
  readonly end: number
}

/** Returns the position of the next occurrence, or -1. */
type Finder = (bytes: Buffer, from: number) => number

/** Matches each part of a number, a time or a duration, such as `-1.5e+7`, `01T10`, `00.5Z` and `P1M2DT3S`. */
const PART_OF_SCALAR = /^[-+.\ddempstz]*$/i
const LITERALS = 'true false null nan -infinity'
/** The characters of Base64, and of the names of Protobuf. */
const PART_OF_ANY_WORD = /^[\w.]*$/
/** A text can begin inside an escape that the decoder writes, such as `\n` or `\u001f`. This is the rest of the escape. */
const PARTIAL_ESCAPE = /^(?:[bfnrt]|u?0{0,2}[01]?[\da-f]?)/i
/** The letters beyond ASCII that have an ASCII letter as another case. */
const ASCII_LOOKALIKES = { k: '\u212a', i: '\u0130', s: '\u017f' }
const MIN_RARE_WORD_LENGTH = 16
/** Fewer bytes of a binary UUID occur by chance in most batches. */
const MIN_UUID_BYTES = 3

/** Returns the clue of a text search. `needles` are further bytes that make a match. */
export function compileSearchClue(
  { value, isCaseSensitive }: Pick<RecordFilter, 'value' | 'isCaseSensitive'>,
  needles: readonly Buffer[] = [],
): ByteClue {
  const anchor = findSearchAnchor(value)
  const others = needles.map(findBytes)
  // Hex digits in pairs also stand for the text that these bytes spell.
  const isInPairs = /\s/.test(value) && parseHexBytes(value) !== null
  const wordClue = isInPairs ? null : compileWordClue(value, isCaseSensitive, others)
  // One clue for all parts of a record searches a batch only once. A short word would rule out too little.
  if (wordClue !== null && findWord(value).length >= MIN_RARE_WORD_LENGTH) return wordClue
  const isInPlain = compileOccurrence([
    anchor === '' ? findInBatch(value, isCaseSensitive) : compileAsciiSearch(anchor, isCaseSensitive),
    ...others,
  ])
  return (range, storage) => (storage === 'plain' ? isInPlain(range) : wordClue?.(range, storage) !== false)
}

/** Returns the clue of a comparison with a field or with a whole part, or null if a match can have any bytes. */
export function compileComparisonClue(filter: RecordFilter): ByteClue | null {
  const { operator, value, isCaseSensitive, time, target } = filter
  // Equal numbers, times and durations can be written differently.
  const hasOneText =
    time === undefined &&
    filter.number === undefined &&
    !JSON_NUMBER_PATTERN.test(value) &&
    !SECONDS_PATTERN.test(value)
  if (operator !== 'contains' && !(operator === 'equals' && hasOneText)) return null
  const isHex = parseHexBytes(value) !== null
  if (isHex && !('path' in target)) return null // it can equal a binary payload
  const lookalikes = Object.entries(ASCII_LOOKALIKES).filter(
    ([letter]) => !isCaseSensitive && value.toLowerCase().includes(letter),
  )
  const idBytes = parseIdBytes(value)
  return compileWordClue(value, isCaseSensitive, [
    // A whole part can be the bytes of a UUID, and a field the text that hex digits spell.
    ...(idBytes !== null && (isHex || !('path' in target))
      ? [findBytes(Buffer.from(idBytes, 'latin1'))]
      : []),
    // Unlike a search, a comparison reads each escape of JSON. The bytes of an id can have any of them.
    listByteTexts(value).length > 1 ? findBytes(Buffer.from('\\')) : findEscapeOf(value),
    ...lookalikes.map(([, letter]) => findBytes(Buffer.from(letter))),
  ])
}

function compileWordClue(
  value: string,
  isCaseSensitive: boolean,
  others: readonly Finder[],
): ByteClue | null {
  // An id in hex also finds its bytes, which a text has in Base64, or as one character for each.
  const [base64, byteText, uuid] = listByteTexts(value)
  const words = [value, ...(base64 === undefined ? [] : [base64])].map(findWord)
  const storedWords = words.map((word) => word.replace(PARTIAL_ESCAPE, ''))
  if (storedWords.includes('')) return null
  const byteForms = byteText === undefined ? [] : (['latin1', 'utf8'] as const)
  const finders = [
    ...storedWords.map((word) => compileAsciiSearch(word, isCaseSensitive)),
    ...byteForms.map((encoding) =>
      findBytes(Buffer.from(byteText?.replace(PARTIAL_ESCAPE, '') ?? '', encoding)),
    ),
    ...(uuid === undefined ? [] : [findBytes(Buffer.from(uuid))]),
    ...others,
  ]
  const isInBytes = compileOccurrence(finders)
  const mayBeScalar = words.some((word) => PART_OF_SCALAR.test(word) || LITERALS.includes(word.toLowerCase()))
  const compileForCodec = (codec: SchemaCodec): ((range: PayloadRange) => boolean) => {
    const generated = codec.describeGeneratedText?.() ?? null
    if (generated === null) return isAlways
    const names = JSON.stringify(generated.names).toLowerCase()
    const mayBeGenerated = (word: string) =>
      names.includes(word.toLowerCase()) || (generated.hasAnyWord && PART_OF_ANY_WORD.test(word))
    if (words.some(mayBeGenerated)) return isAlways
    const uuidParts = generated.hasBinaryUuids ? words.flatMap(listUuidParts) : []
    if (uuidParts.some(({ length }) => length < MIN_UUID_BYTES)) return isAlways
    return uuidParts.length === 0 ? isInBytes : compileOccurrence([...finders, ...uuidParts.map(findBytes)])
  }
  const testsByCodec = new WeakMap<SchemaCodec, (range: PayloadRange) => boolean>()
  return (range, storage) => {
    if (storage === 'plain') return isInBytes(range)
    if (mayBeScalar) return true
    if (storage === 'envelope') return isInBytes(range)
    let test = testsByCodec.get(storage)
    if (test === undefined) {
      test = compileForCodec(storage)
      testsByCodec.set(storage, test)
    }
    return test(range)
  }
}

const isAlways = () => true

function findWord(text: string): string {
  return findSearchAnchor(text)
    .split(/[,:[\]{}]/)
    .reduce((longest, word) => (word.length > longest.length ? word : longest), '')
}

/** Returns the bytes that a UUID has if its text contains the word. The word can begin with either half of a byte. */
function listUuidParts(word: string): Buffer[] {
  const digits = word.replaceAll('-', '')
  return /^[\da-f]*$/i.test(digits) ? [digits, digits.slice(1)].map((hex) => Buffer.from(hex, 'hex')) : []
}

function findBytes(needle: Buffer): Finder {
  return (bytes, from) => bytes.indexOf(needle, from)
}

/**
 * Finds an escape such as `\u0041` that can hide a character of the text, also in JSON inside a string. The usual escapes, of
 * accents and of the marks of HTML, are no part of a word.
 */
function findEscapeOf(text: string): Finder {
  const characters = `${findWord(text)}\\${Object.values(ASCII_LOOKALIKES).join('')}`
  const findEscape = findBytes(Buffer.from('\\u'))
  return (bytes, from) => {
    for (let start = findEscape(bytes, from); start >= 0; start = findEscape(bytes, start + 2)) {
      const code = Number.parseInt(bytes.toString('latin1', start + 2, start + 6), 16)
      const character = String.fromCharCode(code)
      if (/\w/.test(character) || characters.includes(character)) return start
    }
    return -1
  }
}

/** For a text without an ASCII part. Its position is not exact in damaged text, so this only asks whether the batch has it. */
function findInBatch(text: string, isCaseSensitive: boolean): Finder {
  const search = compileByteSearch(text, isCaseSensitive)
  let batch: { readonly bytes: Buffer; readonly hasText: boolean } | null = null
  return (bytes, from) => {
    if (batch?.bytes !== bytes) batch = { bytes, hasText: search(bytes) >= 0 }
    return batch.hasText ? from : -1
  }
}

/**
 * Returns a test whether an occurrence starts in a range. A finder searches on to the end of the batch, and its result then
 * answers for all the records before that position. So a batch without an occurrence costs one search, not one for each record.
 */
function compileOccurrence(finders: readonly Finder[]): (range: PayloadRange) => boolean {
  let batchBytes: Buffer | null = null
  let searchStart = 0
  let nextPosition = -1
  const nextPositions = finders.map(() => -1)
  return ({ bytes, start, end }) => {
    if (bytes !== batchBytes || start < searchStart) {
      batchBytes = bytes
      nextPosition = -1
      nextPositions.fill(-1)
    }
    if (start > nextPosition) {
      searchStart = start
      for (const [index, find] of finders.entries()) {
        if ((nextPositions[index] ?? -1) >= start) continue
        const position = find(bytes, start)
        nextPositions[index] = position < 0 ? bytes.length : position
      }
      nextPosition = Math.min(...nextPositions)
    }
    return nextPosition < end
  }
}
