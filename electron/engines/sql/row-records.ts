/** Converts result rows to records. This reverses the way in which a topic becomes a table. */

import { isUtf8 } from 'node:buffer'
import type { ProducerRecord } from '#broker/client'
import { jsonStringsOr, parseIsoTimeMs, parseJsonNode, quoteValue } from '#broker/data'
import type { RecordHeader } from '#broker/protocol'
import type { Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { SqlColumn, SqlProduceOptions, SqlRow } from '#contract/kafka/sql'
import { readInteger } from '#logic/records/hex-text'
import { classifySqlType, formatRowAsJson } from '#logic/sql/sql-text'
import type { PlacedRecord, TopicFitter } from '../write/index.ts'
import type { PartEncoder } from './part-encoder.ts'

/** The columns that describe a record. A join repeats them with a suffix. */
const RECORD_COLUMN = /^_(key|partition|offset|timestamp|headers|value|bytes)([_:]\d+)?$/i
const SQL_TIMESTAMP = String.raw`(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d(?:\.\d+)?)(?:\+00)?`
const NESTED_TIMESTAMP = new RegExp(
  String.raw`(?:"((?:[^"\\]|\\.){0,1000})":)?"${SQL_TIMESTAMP}"|${jsonStringsOr(/(?!)/).source}`,
  'g',
)
/** DuckDB's names, and those of the schema formats. */
const NOT_FINITE: Readonly<Record<string, string>> = {
  nan: 'NaN',
  '-nan': 'NaN',
  inf: 'Infinity',
  '-inf': '-Infinity',
}

type Encoders = Readonly<Record<'key' | 'value', PartEncoder> & { fitter: TopicFitter }>
type RowRecord = Omit<ProducerRecord, 'topic'> & PlacedRecord

export class RowRecords {
  /** The columns that become the fields of the value. */
  readonly fieldColumns: readonly (SqlColumn & { readonly index: number })[]
  /** Number of converted rows with each property. */
  readonly counts = { withoutValues: 0, withHex: 0, withOmittedFields: 0, withWholeValue: 0 }
  readonly #indexByName: ReadonlyMap<string, number>
  readonly #encoders: Encoders
  readonly #options: SqlProduceOptions
  #hasHex = false

  constructor(columns: readonly SqlColumn[], encoders: Encoders, options: SqlProduceOptions) {
    this.#indexByName = new Map(columns.map(({ name }, index) => [name.toLowerCase(), index]))
    this.fieldColumns = columns
      .map((column, index) => ({ ...column, index }))
      .filter(({ name }) => !RECORD_COLUMN.test(name))
      // A field with the name of a record column has the prefix `value.` in SQL.
      .map((column) =>
        RECORD_COLUMN.test(column.name.slice('value.'.length))
          ? { ...column, name: column.name.replace(/^value\./, '') }
          : column,
      )
    this.#encoders = encoders
    this.#options = options
  }

  get caveats(): Caveat[] {
    return this.#encoders.fitter.findings.caveats
  }

  describe(part: 'key' | 'value'): string {
    return this.#encoders[part].description
  }

  hasColumn(name: string): boolean {
    return this.#indexByName.has(name)
  }

  /** @throws AppError with code `invalid-input` if the row does not fit the topic. */
  toRecord(row: SqlRow): RowRecord {
    this.#hasHex = false
    const key = this.#cell(row, '_key')
    const timestamp = this.#cell(row, '_timestamp')
    const record = {
      key:
        key === null
          ? null
          : ((this.#encoders.key.takesAnyBytes ? this.#readHex(key) : null) ??
            this.#encoders.key.encodeCell(key)),
      value: this.#toValue(row),
      headers: this.#toHeaders(this.#cell(row, '_headers') ?? '{}'),
      ...(timestamp === null ? {} : { timestampMs: parseTimestamp(timestamp) }),
    }
    if (this.#hasHex) this.counts.withHex += 1
    const { fitter, value } = this.#encoders
    const isText = value.isAutomatic && this.#cell(row, '_bytes') === null
    let headers: readonly RecordHeader[] = record.headers
    if (this.#encoders.key.isAutomatic && record.key !== null)
      headers = fitter.payloads.completeHeaders(record.key, 'key', headers)
    if (isText && record.value !== null)
      headers = fitter.payloads.completeHeaders(record.value, 'value', headers)
    return fitter.fit(
      { ...record, headers, partition: null },
      { origin: 'encoded', timestampMs: record.timestampMs },
    )
  }

  /** Returns the text that is encoded as the value, or null if the row has no values. */
  valueText(row: SqlRow): string | null {
    const isEmpty = this.fieldColumns.every(({ index }) => row[index] === null)
    return (
      this.#cell(row, '_value') ?? this.#cell(row, '_bytes') ?? (isEmpty ? null : this.#fieldsAsJson(row))
    )
  }

  #cell(row: SqlRow, name: string): string | null {
    return row[this.#indexByName.get(name) ?? -1] ?? null
  }

  #toValue(row: SqlRow): Buffer | null {
    const encoder = this.#encoders.value
    const text = this.valueText(row)
    if (text === null) {
      this.counts.withoutValues += 1
      if (this.#options.writesTombstones) return null
    } else if (this.#cell(row, '_value') !== null) {
      const hex = this.#cell(row, '_bytes')?.slice(2) ?? ''
      // An unchanged Integer or Long keeps its bytes, also in a topic whose records do not tell the format.
      if (readInteger(hex) === text && encoder.takesAnyBytes) return Buffer.from(hex, 'hex')
      this.counts.withWholeValue += 1
      return encoder.encodeCell(text)
    } else if (this.#cell(row, '_bytes') !== null) {
      const bytes = Buffer.from(text.slice(2), 'hex')
      if (isHex(text) && encoder.acceptsBytes(bytes)) return bytes
      throw new AppError(
        'invalid-input',
        'Its value was not decoded, and its bytes may not fit the schema or format of the topic. Exclude such rows with WHERE _bytes IS NULL.',
      )
    }
    const { bytes, omitsFields } = encoder.encodeObject(text ?? this.#fieldsAsJson(row))
    if (omitsFields) this.counts.withOmittedFields += 1
    return bytes
  }

  #fieldsAsJson(row: SqlRow): string {
    return formatRowAsJson(
      this.fieldColumns,
      this.fieldColumns.map(
        ({ index, type }) =>
          (type === 'DOUBLE' || type === 'FLOAT' ? NOT_FINITE[row[index] ?? ''] : null) ??
          withIsoTimestamps(row[index] ?? null, type),
      ),
    )
  }

  #toHeaders(json: string): NonNullable<RowRecord['headers']> {
    if (json === '{}') return []
    const node = json.startsWith('{') ? parseJsonNode(json) : null
    if (node?.kind !== 'object')
      throw new AppError('invalid-input', "_headers must be a map, such as MAP {'trace': 'a'}.")
    // Of headers with one name, the last has that name in SQL, and the earlier ones are `name#1`, `name#2` and so on.
    const names = new Set(node.entries.map(({ key }) => key))
    const entries = node.entries.map(({ key, value }) => {
      const baseName = key.replace(/#\d+$/, '')
      const text = value.kind === 'string' ? value.value : json.slice(value.start, value.end)
      return {
        key: names.has(baseName) ? baseName : key,
        value: value.kind === 'null' ? null : (this.#readHex(text) ?? Buffer.from(text)),
      }
    })
    return [...Map.groupBy(entries, ({ key }) => key).values()].flatMap((group) => [
      ...group.slice(1),
      ...group.slice(0, 1),
    ])
  }

  /** Returns the bytes if SQL would show them as this hex text. It shows bytes that are text as text. */
  #readHex(text: string): Buffer | null {
    if (!isHex(text)) return null
    const bytes = Buffer.from(text.slice(2), 'hex')
    if (bytes[0] !== 0 && isUtf8(bytes)) return null
    this.#hasHex = true
    return this.#options.writesHexAsBytes ? bytes : null
  }
}

function isHex(text: string): boolean {
  return /^0x[\da-f]+$/.test(text) && text.length % 2 === 0
}

function parseTimestamp(text: string): number {
  const timestampMs = /^\d+$/.test(text) ? Number(text) : (parseIsoTimeMs(text) ?? -1)
  if (Number.isSafeInteger(timestampMs) && timestampMs >= 0) return timestampMs
  throw new AppError(
    'invalid-input',
    `_timestamp must be a TIMESTAMP or milliseconds since 1970, not ${quoteValue(text)}.`,
  )
}

/** Converts DuckDB's timestamps, which are in UTC, to the ISO 8601 form that JSON and the schema formats use. */
function withIsoTimestamps(text: string | null, type: string): string | null {
  if (text === null || !type.includes('TIMESTAMP')) return text
  // Pattern cost: DuckDB writes a timestamp in fewer than 50 characters.
  if (classifySqlType(type) !== 'nested') return text.replace(' ', 'T').replace(/(?<=T[\d:.]+)(\+00)?$/, 'Z')
  return text.replaceAll(
    NESTED_TIMESTAMP,
    (token, ...[name, date, time]: readonly (string | undefined)[]) => {
      const isText =
        name !== undefined &&
        [`(${name} `, ` ${name} `, `"${name}" `].some((start) => type.includes(`${start}VARCHAR`))
      return date === undefined || isText
        ? token
        : `${name === undefined ? '' : `"${name}":`}"${date}T${time}Z"`
    },
  )
}
