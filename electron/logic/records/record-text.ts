/** Converts records to JSON and CSV, for the clipboard and for exports. */

import { type CsvForm, formatCsvText } from '#broker/data'
import type { PayloadKind, RecordPreview } from '#contract/kafka/messages'
import { JSON_NUMBER_PATTERN } from '../filter/compare-values.ts'
import { readHeaderNumber } from './header-number.ts'

/** A complete key, value or header. */
export interface TextPayload {
  readonly kind: PayloadKind
  /** The complete text; base64 for `binary`. */
  readonly text: string
  /** If true, JSON repeats the text as a string, in a field such as `keyText`. */
  readonly hasTextField?: boolean
}

/** A complete record. */
export interface TextRecord extends Pick<RecordPreview, 'partition' | 'offset' | 'timestampMs'> {
  readonly key: TextPayload
  readonly value: TextPayload
  readonly headers: readonly { readonly key: string; readonly value: TextPayload }[]
  /** JSON from which an import restores the payloads whose text does not give the same bytes. */
  readonly original?: string | undefined
}

/**
 * Returns the record as one line of JSON. JSON payloads are copied without parsing, so numbers keep all digits.
 * A binary payload is encoded as base64, and marked with an additional field such as `"valueEncoding":"base64"`.
 */
export function recordAsJson(record: TextRecord): string {
  const { partition, offset, timestampMs, key, value, headers, original } = record
  return `{"partition":${partition},"offset":${offset},"timestamp":${timestampMs},"key":${payloadAsJson(key)},"headers":${headersAsJson(headers)},"value":${payloadAsJson(value)}${formatEncodingField('key', key)}${formatEncodingField('value', value)}${original === undefined ? '' : `,"original":${original}`}}`
}

/**
 * Returns the record as one line of flat JSON, for export to a table. The key, the value and the list of headers are
 * each encoded as a string.
 */
export function recordAsFlatJson({
  partition,
  offset,
  timestampMs,
  key,
  value,
  headers,
  original,
}: TextRecord): string {
  const formatColumn = ({ kind, text }: TextPayload) => (kind === 'null' ? 'null' : JSON.stringify(text))
  return `{"partition":${partition},"offset":${offset},"timestamp":${timestampMs},"key":${formatColumn(key)},"headers":${JSON.stringify(headersAsJson(headers))},"value":${formatColumn(value)}${formatEncodingField('key', key)}${formatEncodingField('value', value)},"original":${JSON.stringify(original ?? null)}}`
}

/** The header line of CSV files. */
export const CSV_HEADER = 'partition,offset,timestamp,key,headers,value,keyEncoding,valueEncoding\r\n'

/**
 * Returns the record as a line of CSV (RFC 4180). A null payload is an empty cell, and an empty payload is `""`. In
 * both forms, a payload that is a number is written unchanged.
 */
export function recordAsCsv(
  { partition, offset, timestampMs, key, value, headers, original }: TextRecord,
  form: CsvForm = 'spreadsheet',
): string {
  const cells = [
    partition,
    offset,
    timestampMs,
    payloadAsCsv(key, form),
    formatCsvText(headersAsJson(headers), form),
    payloadAsCsv(value, form),
  ]
  const encodings = [key, value].map(({ kind }) => (kind === 'binary' ? 'base64' : ''))
  const lastCells = original === undefined ? [] : [formatCsvText(original, form)]
  return `${[...cells, ...encodings, ...lastCells].join(',')}\r\n`
}

/** Puts the topic at the start of the JSON of a record that comes from a read of several. */
export function withJsonTopic(line: string, { topic }: Pick<RecordPreview, 'topic'>): string {
  return topic === undefined ? line : `{"topic":${JSON.stringify(topic)},${line.slice(1)}`
}

/** The same for a line of CSV. */
export function withCsvTopic(line: string, { topic }: Pick<RecordPreview, 'topic'>, form: CsvForm): string {
  return topic === undefined ? line : `${formatCsvText(topic, form)},${line}`
}

/** Returns the headers as a JSON array. An object would lose headers that have the same key. */
function headersAsJson(headers: TextRecord['headers']): string {
  return `[${headers.map(({ key, value }) => `{"key":${JSON.stringify(key)},"value":${payloadAsJson(value)}${formatEncodingField('value', value)}${formatNumberField(key, value)}}`).join(',')}]`
}

function formatNumberField(name: string, { kind, text }: TextPayload): string {
  const number = kind === 'binary' ? readHeaderNumber(name, text) : null
  return number === null ? '' : `,"number":${number}`
}

function payloadAsJson({ kind, text }: TextPayload): string {
  if (kind === 'null') return 'null'
  // Replacing line breaks is safe, because in valid JSON they never occur inside strings.
  return kind === 'json' ? text.replace(/[\r\n]+/g, ' ') : JSON.stringify(text)
}

/** Returns the JSON field that tells base64 from text, or a text from the JSON value that it looks like. */
function formatEncodingField(part: 'key' | 'value', { kind, text, hasTextField }: TextPayload): string {
  if (hasTextField === true) return `,"${part}Text":${JSON.stringify(text)}`
  return kind === 'binary' ? `,"${part}Encoding":"base64"` : ''
}

function payloadAsCsv({ kind, text }: TextPayload, form: CsvForm): string {
  if (kind === 'empty') return '""'
  return JSON_NUMBER_PATTERN.test(text) ? text : formatCsvText(text, form)
}
