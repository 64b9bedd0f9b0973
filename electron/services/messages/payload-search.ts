/**
 * Decides from the bytes of a payload whether its decoded text can contain a text. Searching the bytes takes a fraction of
 * the time of decoding them. Strings have the same bytes in the payload and in the decoded text. Everything else in the
 * decoded text is a name of the schema, a number, a date or a similar value: if the text can be a part of them, the
 * payload must be decoded.
 */
import type { RecordView } from '#broker'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import type { PayloadPart } from '../schema-payload.ts'
import { compileByteSearch } from './byte-search.ts'
import { DecodedRecord } from './decoded-record.ts'

/** Returns false if the shown text of the payload does not contain the text. */
export type PayloadSearch = (record: RecordView, part: PayloadPart) => boolean

export function compilePayloadSearch(text: string, isCaseSensitive: boolean): PayloadSearch {
  const piece = searchablePiece(text, isCaseSensitive)
  const bytes = piece.replace(ESCAPE_END, '')
  if (bytes === '' || isGenerated(piece)) return () => true
  const search = compileByteSearch(bytes, isCaseSensitive)
  const isInNames = compileNameSearch(piece)
  return (record, part) => {
    const decodable = record instanceof DecodedRecord ? record.partOf(part) : null
    if (decodable === null || 'reason' in decodable.decoder) return true
    return isInNames(decodable.decoder.codec) || search(decodable.payload.shownBytes) >= 0
  }
}

/**
 * Returns the longest part of the text with the same bytes in all payloads: ASCII characters that JSON does not escape.
 * Two letters outside ASCII have the lower-case letters `i` and `k`, so a search that ignores case does not use these.
 */
function searchablePiece(text: string, isCaseSensitive: boolean): string {
  const pieces = text.split(isCaseSensitive ? /[^ !#-[\]-~]/ : /[^ !#-[\]-~]|[ik]/i)
  return pieces.reduce((longest, piece) => (piece.length > longest.length ? piece : longest), '')
}

/** A text can begin inside an escape sequence of JSON, such as `\n` or `\u001f`. These characters are not in the payload. */
const ESCAPE_END = /^(?:[bfnrt]|u?0{0,2}[01]?[\da-f]?)/i

/** Parts of literals, numbers, dates and durations in the decoded text. */
const WORDS = ['true', 'false', 'null', 'nan', 'infinity', 'dt', 'e', 'm', 'p', 's', 'z']

/** Returns true if the text can be a part of the decoded text that is neither a string nor a name. */
function isGenerated(text: string): boolean {
  const words = text.toLowerCase().match(/[a-z]+/g) ?? []
  return (
    /^[\w+,.:[\]{}-]*$/.test(text) &&
    words.every((word) => /^[a-f]+$/.test(word) || WORDS.some((known) => known.includes(word))) // a UUID has a to f
  )
}

/** Returns true for a schema whose names contain the text, or whose strings have other bytes in the payload. */
function compileNameSearch(text: string): (codec: SchemaCodec) => boolean {
  const known = new WeakMap<SchemaCodec, boolean>()
  const lowerCase = text.toLowerCase()
  return (codec) => {
    const isKnown = known.get(codec)
    if (isKnown !== undefined) return isKnown
    const isFound =
      codec.names()?.some((name) => JSON.stringify(name).toLowerCase().includes(lowerCase)) ?? true
    known.set(codec, isFound)
    return isFound
  }
}
