/** The texts that the view of a record draws, and the matches in them. */

import { LONG_BYTES } from '#broker/base'
import { findJsonValue, openEnvelope } from '#broker/data'
import {
  MAX_UNTRUNCATED_VALUE_BYTES,
  type Payload,
  type RecordDetail,
  type RecordMatch,
} from '#contract/kafka/messages'
import { readHeaderNumber } from '#logic/records/header-number'
import { readInteger } from '#logic/records/hex-text'
import { findMatches, type Match, toSearchSource } from '#logic/records/text-matches'
import { indentXml, looksLikeXml } from '#logic/records/xml-text'
import { decodeUtf8 } from '../../../lib/bytes.ts'
import { formatJson, parseJson } from '../../../lib/json-lossless.ts'
import { showLetters } from '../json-tree.tsx'
import { hexRow } from './hex.ts'

/** `original` is the text without formatting. */
export type PayloadView = 'tree' | 'text' | 'original' | 'hex'

/** The find stops counting here. */
export const MAX_FOUND_MATCHES = 1_000
/** A longer binary key or header is shown as a hex dump. */
const MAX_INLINE_BYTES = 16

/** A key, a value, a header's name or a header's value, in the form in which it is drawn. */
export interface RecordText {
  readonly part: RecordMatch['part']
  /** `lines` is a text that is too large to draw at once. */
  readonly form: 'tree' | 'text' | 'lines' | 'hex'
  readonly text: string
}

export interface RecordTexts {
  readonly key: RecordText
  readonly value: RecordText
  readonly headers: readonly { readonly name: RecordText; readonly value: RecordText }[]
}

export interface Hit extends Match {
  readonly source: RecordText
}

/** What the search of the list has found in this record. */
export interface RecordSearch {
  readonly highlight: (text: string, part: RecordMatch['part']) => readonly Match[]
  readonly match: RecordMatch | undefined
}

/** Parsing a large value is slow, so it is text until the user selects the tree. */
export function chooseView({ kind, text, sizeBytes }: Payload): PayloadView {
  if (kind === 'json' && sizeBytes <= MAX_UNTRUNCATED_VALUE_BYTES) return 'tree'
  return kind === 'binary' && text === null ? 'hex' : 'text'
}

/** Returns the key as a condition names it: its text, or the number of a Long or an Integer. */
export function readKeyText({ text, base64, sizeBytes }: Payload): string | null {
  if (text !== null || base64 === null || sizeBytes > LONG_BYTES) return text
  return readInteger(hexRow(Uint8Array.fromBase64(base64), 0, LONG_BYTES).hex)
}

/** With a `view` of null, each payload has the view that fits it. */
export function listRecordTexts(
  { key, value, headers }: RecordDetail,
  view: PayloadView | null,
): RecordTexts {
  return {
    key: { part: 'key', ...toText(key, view, readKeyText(key)) },
    value: { part: 'value', ...toText(value, view ?? chooseView(value), null) },
    headers: headers.map((header) => ({
      name: { part: 'header', form: 'text', text: header.key },
      value: {
        part: 'header',
        ...toText(
          header.value,
          view === 'hex' ? view : 'original',
          readHeaderNumber(header.key, header.value.base64),
        ),
      },
    })),
  }
}

function toText(payload: Payload, view: PayloadView | null, number: string | null): Omit<RecordText, 'part'> {
  const { kind, text, sizeBytes, base64 } = payload
  if (view === 'hex' || (text === null && sizeBytes > MAX_INLINE_BYTES)) return { form: 'hex', text: '' }
  if (text === null)
    return { form: 'text', text: number ?? hexRow(Uint8Array.fromBase64(base64 ?? ''), 0).hex.trim() }
  if (kind === 'json' && payload.isPartial !== true && (view ?? chooseView(payload)) === 'tree')
    return { form: 'tree', text: showLetters(openEnvelope(text)) }
  const xml = readXml(payload)
  const plainText = xml !== null && view !== 'original' ? indentXml(xml) : (xml ?? text)
  if (sizeBytes > MAX_UNTRUNCATED_VALUE_BYTES) return { form: 'lines', text: plainText }
  const parsed = kind === 'json' && xml === null && view === 'text' ? parseJson(text) : null
  return { form: 'text', text: parsed?.isOk === true ? formatJson(parsed.root) : plainText }
}

/** Returns the XML of a payload, or null. In the format XML, `text` has the fields as JSON. */
export function readXml({ format, text, base64 }: Payload): string | null {
  const source = format === 'xml' ? decodeUtf8(Uint8Array.fromBase64(base64 ?? '')) : text
  return source !== null && looksLikeXml(source) ? source : null
}

/** Returns what a copy of a key or value puts on the clipboard, or null for a null payload. */
export function readCopiedText(payload: Payload): string | null {
  return readXml(payload) ?? payload.text ?? payload.base64
}

/** Returns the matches of the user's text, or without one those of the search, and the one at which the record opens. */
export function findHits(
  texts: RecordTexts,
  query: string,
  search: RecordSearch | undefined,
): { readonly hits: readonly Hit[]; readonly firstIndex: number } {
  const sources = [texts.key, texts.value, ...texts.headers.flatMap(({ name, value }) => [name, value])]
  const collect = (find: (source: RecordText) => readonly Match[]) =>
    sources.flatMap((source) => find(source).map((match) => ({ ...match, source })))
  const findText = (text: string) => {
    const pattern = toSearchSource(text, false)
    return collect((source) =>
      findMatches(source.text, pattern, { isCaseSensitive: false, limit: MAX_FOUND_MATCHES }),
    )
  }
  if (query !== '') return { hits: findText(query).slice(0, MAX_FOUND_MATCHES), firstIndex: 0 }
  if (search === undefined) return { hits: [], firstIndex: 0 }
  const { highlight, match } = search
  const holder = match?.part === 'key' ? texts.key : texts.value
  const field = match?.path && holder.form === 'tree' ? findJsonValue(holder.text, match.path) : null
  const highlighted = collect((source) => {
    const matches = highlight(source.text, source.part)
    if (source !== holder || field === null) return matches
    // Of an object or a list, only the start is marked.
    const end = field.type === 'object' || field.type === 'array' ? field.start + 1 : field.end
    const others = matches.filter((other) => other.end <= field.start || other.start >= end)
    return [...others, { start: field.start, end }].sort((left, right) => left.start - right.start)
  })
  // The UI does not run a slow pattern on a long text, but it knows what the pattern has found.
  const hits = highlighted.length === 0 && match?.text ? findText(match.text) : highlighted
  const firstIndex = hits.findIndex(
    ({ source, start }) => source.part === match?.part && (field === null || start === field.start),
  )
  return { hits, firstIndex: Math.max(0, firstIndex) }
}
