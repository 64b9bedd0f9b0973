/**
 * A pre-filter for text search: rejects payloads by searching their raw bytes, which is much faster than decoding them.
 * String fields have the same bytes before and after decoding. The decoder generates everything else: field names,
 * numbers, dates and similar values. If the search term could occur in such generated text, the payload must be
 * decoded.
 */
import type { RecordView } from '#broker'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { isPartOfJson } from '#contract/logic/escaped-text'
import { parseHexBytes } from '#contract/logic/hex-text'
import type { PayloadPart } from '../payloads/schema-payload.ts'
import { compileByteSearch } from './byte-search.ts'
import { DecodedRecord } from './decoded-record.ts'

/** Returns false if the decoded payload cannot contain the search term. */
export type PayloadSearch = (record: RecordView, part: PayloadPart) => boolean

export function compilePayloadSearch(text: string, isCaseSensitive: boolean): PayloadSearch {
  const literalSubstring = findLongestLiteralSubstring(text, isCaseSensitive)
  const needle = literalSubstring.replace(PARTIAL_ESCAPE, '')
  if (needle === '' || parseHexBytes(text) !== null || mayMatchGeneratedText(literalSubstring))
    return () => true
  const search = compileByteSearch(needle, isCaseSensitive)
  const isInSchemaNames = compileNameSearch(literalSubstring)
  return (record, part) => {
    const decodable = record instanceof DecodedRecord ? record.getPayloadWithDecoder(part) : null
    if (decodable === null || 'reason' in decodable.decoder) return true
    return isInSchemaNames(decodable.decoder.codec) || search(decodable.payload.rawBytes) >= 0
  }
}

/**
 * Returns the longest substring of the search term that is ASCII, has no space and needs no JSON escaping. Such a substring has the
 * same bytes before and after decoding. A case-insensitive search also splits at `i` and `k`, because two non-ASCII
 * letters (U+0130 and the Kelvin sign) become `i` and `k` in lower case.
 */
function findLongestLiteralSubstring(text: string, isCaseSensitive: boolean): string {
  const substrings = (isPartOfJson(text) ? text.replaceAll(/[:,]/g, ' ') : text).split(
    isCaseSensitive ? /[^!#-[\]-~]/ : /[^!#-[\]-~]|[ik]/i,
  )
  return substrings.reduce(
    (longest, literalSubstring) => (literalSubstring.length > longest.length ? literalSubstring : longest),
    '',
  )
}

/**
 * A search term can begin inside a JSON escape sequence, such as `\n` or `\u001f`. This pattern matches the rest of
 * such a sequence. The match is stripped from the term, because it does not occur in the raw payload.
 */
const PARTIAL_ESCAPE = /^(?:[bfnrt]|u?0{0,2}[01]?[\da-f]?)/i

/** The words and letters that the decoder generates for literals, numbers, dates and durations. */
const GENERATED_WORDS = ['true', 'false', 'null', 'nan', 'infinity', 'dt', 'e', 'm', 'p', 's', 'z']

/** Returns true if the search term could match text that the decoder generates, such as a number or a date. */
function mayMatchGeneratedText(text: string): boolean {
  const words = text.toLowerCase().match(/[a-z]+/g) ?? []
  return (
    /^[\w+,.:[\]{}-]*$/.test(text) &&
    words.every(
      (word) =>
        /^[a-f]+$/.test(word) || GENERATED_WORDS.some((generatedWord) => generatedWord.includes(word)),
    ) // the letters `a` to `f` occur in UUIDs
  )
}

/**
 * Creates a predicate that returns true if a name in the schema, such as a field name, contains the search term. It
 * also returns true if the codec transforms strings, because the raw bytes then cannot rule out a match.
 */
function compileNameSearch(text: string): (codec: SchemaCodec) => boolean {
  const resultsByCodec = new WeakMap<SchemaCodec, boolean>()
  const lowerCase = text.toLowerCase()
  return (codec) => {
    const cachedResult = resultsByCodec.get(codec)
    if (cachedResult !== undefined) return cachedResult
    const isFound =
      codec.possibleNames()?.some((name) => JSON.stringify(name).toLowerCase().includes(lowerCase)) ?? true
    resultsByCodec.set(codec, isFound)
    return isFound
  }
}
