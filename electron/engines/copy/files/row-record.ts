/** Converts the row of a file to a record. */

import { isUtf8 } from 'node:buffer'
import { NANOS_PER_MS, parseEpoch, parseIsoTimeMs, quoteValue } from '#broker/data'
import { isJson } from '#broker/data/serde'
import { int64FromJson, type RecordHeader } from '#broker/protocol'
import type { ColumnMapping } from '#contract/kafka/copy'
import { Int64 } from '#contract/values'
import { normalizeColumnName } from '#logic/files/text-table'
import type { FileSchemas } from '../schemas/source-schemas.ts'
import { BadRecordError, SourceRecord } from '../source-record.ts'
import { CONVERTERS } from './columns/column-types.ts'
import { type Cell, type Cells, type FileRow, toJsonObject } from './file-rows.ts'
import { readJsonCells, readJsonEntries } from './json-rows.ts'
import { Original, type OriginalPart } from './original.ts'
import type { PartBytes } from './part-bytes.ts'

/** The columns in the exports of Loupe, kcat and other tools. A file with any other column is a table of values. */
const RECORD_COLUMN =
  /^(topic|partition(id)?|offset|timestamp(type|ms)?|ts(type)?|broker|headers|original|(key|value|payload)(encoding|text|schemaid|size)?)$/

/** The columns with which SQL describes a record. They are not fields of its value. */
const SQL_COLUMN = /^_(key|partition|offset|timestamp|headers|value|bytes)$/
const SQL_VALUE = /^_(value|bytes)$/

/** Recognizes a file of whole records by its columns. Otherwise each row is a value. */
export function detectColumns(names: readonly string[]): ColumnMapping {
  const find = (pattern: RegExp) => findName(names, pattern)
  const findSql = (name: string) => (names.includes(name) ? name : null)
  const hasAddress = find(/^partition(id)?$/) !== null && find(/^offset$/) !== null
  const value =
    find(/^(value|payload)$/) ?? (hasAddress && find(/^key$/) !== null ? find(/^(message|content)$/) : null)
  const isExport =
    hasAddress ||
    (find(/^(key|headers)$/) !== null && names.every((name) => RECORD_COLUMN.test(normalizeColumnName(name))))
  if (value !== null && isExport && !names.includes('_value')) return { ...findExportParts(names), value }
  return {
    key: findSql('_key'),
    value: names.every((name) => SQL_COLUMN.test(name) && name !== '_bytes') ? findSql('_value') : null,
    headers: findSql('_headers'),
    timestamp: findSql('_timestamp'),
    partition: findSql('_partition'),
  }
}

/** Returns the columns in which an export has the parts other than the value. */
export function findExportParts(names: readonly string[]): Omit<ColumnMapping, 'value'> {
  return {
    key: findName(names, /^key$/),
    headers: findName(names, /^headers$/),
    timestamp: findName(names, /^(timestamp(ms)?|ts)$/),
    partition: findName(names, /^partition(id)?$/),
  }
}

/** Returns the columns of a table that are neither in its whole row nor another part. A position is not content. */
export function findUnusedSqlColumns(names: readonly string[], columns: ColumnMapping): string[] {
  const usedNames = [...Object.values(columns), ...(names.includes('_partition') ? ['_offset'] : [])]
  return names.filter((name) => SQL_COLUMN.test(name) && !SQL_VALUE.test(name) && !usedNames.includes(name))
}

/** Returns the columns whose content does not arrive, because another column is the value. */
export function findDroppedColumns(names: readonly string[], columns: ColumnMapping): string[] {
  if (columns.value === null) return []
  const hasPositions = columns.partition !== null || findName(names, /^offset$/) !== null
  const mappedNames = Object.values(columns)
  // A second column for one part is content. So are a topic and a broker in a table without positions.
  const isContent = (name: string) =>
    !RECORD_COLUMN.test(name) ||
    /^(value|payload)$/.test(name) ||
    (columns.timestamp !== null && /^(timestamp|ts)$/.test(name)) ||
    (!hasPositions && /^(topic|broker)$/.test(name))
  return names.filter(
    (name) => !mappedNames.includes(name) && !SQL_COLUMN.test(name) && isContent(normalizeColumnName(name)),
  )
}

interface RowContext {
  readonly schemas: FileSchemas
  readonly parts: PartBytes
  readonly isMilliseconds: boolean
}

export function toSourceRecord(
  row: FileRow,
  columns: ColumnMapping,
  { schemas, parts, isMilliseconds }: RowContext,
): SourceRecord {
  try {
    if ('problem' in row) throw new BadRecordError(row.problem)
    const { cells } = row
    const cellOf = (name: string | null) => (name === null ? null : (cells.get(name) ?? null))
    const companion = (name: string) => (row.text === null ? findCell(cells, name) : cellOf(name))
    const encodedCell = (name: string | null) =>
      withEncoding(cellOf(name), name === null ? null : companion(`${name}Encoding`))
    if (columns.value !== null && !cells.has(columns.value))
      throw new BadRecordError(`The record has no field “${columns.value}”. Write null for a tombstone.`)
    const originalCell = columns.value === null ? null : companion('original')
    // In a file that is no export, a column of this name can hold anything.
    const isOwnOriginal = columns.value === 'value' || /"v"\s*:/.test(originalCell?.text ?? '')
    const original = isOwnOriginal ? readOriginal(originalCell, schemas) : null
    const exactCell = (part: 'key' | 'value') =>
      original?.[part]
        ? encodedCell(columns[part])
        : withExactText(encodedCell(columns[part]), cells.get(`${columns[part]}Text`))
    const keyCell = exactCell('key')
    const valueCell = columns.value === null ? toWholeValue(row.text, cells) : exactCell('value')
    const key = parts.read('key', keyCell, original?.key)
    const value = parts.read('value', valueCell, original?.value)
    const timestampMs = readTimestamp(cellOf(columns.timestamp), isMilliseconds)
    const headers = readHeaders(cellOf(columns.headers)).map(
      ({ name, cell }, index): RecordHeader => ({
        key: name,
        value: parts.read('header', cell, original?.headers?.[index]),
      }),
    )
    if (!headers.every((header) => header.key.isWellFormed()))
      throw new BadRecordError('The name of a header is not UTF-8.')
    const isText = {
      key: isTextPart(keyCell, original?.key, key),
      value: isTextPart(valueCell, original?.value, value),
    }
    return SourceRecord.create(
      { key, value, headers, timestampMs: timestampMs ?? -1 },
      {
        partition: readPartition(cellOf(columns.partition)),
        offset: row.line,
        details: { isText, cells: { key: keyCell, value: valueCell }, hasNoTimestamp: timestampMs === null },
      },
    )
  } catch (error) {
    if (!(error instanceof BadRecordError)) throw error
    return SourceRecord.createBroken(error.message, { partition: null, offset: row.line })
  }
}

/** Finds a column whose name a spreadsheet user may have typed differently. */
export function findCell(cells: Cells, name: string): Cell {
  const cell = cells.get(name)
  if (cell !== undefined) return cell
  for (const [key, candidate] of cells)
    if (normalizeColumnName(key) === normalizeColumnName(name)) return candidate
  return null
}

function findName(names: readonly string[], pattern: RegExp): string | null {
  return names.find((name) => pattern.test(normalizeColumnName(name))) ?? null
}

function toWholeValue(text: string | null, cells: Cells): Cell {
  if (text !== null) return { text, fields: cells }
  const fields = [...cells].filter(([name, cell]) =>
    SQL_VALUE.test(name) ? cell !== null : !SQL_COLUMN.test(name),
  )
  // SQL has the value in `_value` if it is not a JSON object, in `_bytes` if it cannot be decoded, and nothing at all
  // for a tombstone. Beside other content they are fields, as in the exports of InfluxDB.
  if (fields.every(([name, cell]) => cell === null || SQL_VALUE.test(name))) {
    const bytes = cells.get('_bytes')
    if (bytes?.isBase64) return bytes
    if (!bytes && cells.has('_value')) return cells.get('_value') ?? null
  }
  return { text: toJsonObject(fields), fields: cells, isUntyped: fields.some(([, cell]) => cell?.isUntyped) }
}

/** Indented JSON has original bytes too, but is still text. */
function isTextPart(cell: Cell, original: OriginalPart | undefined, bytes: Buffer | null): boolean {
  if (original === undefined)
    return cell?.isBase64 !== true && (bytes === null || (bytes[0] !== 0 && isUtf8(bytes)))
  const hasFormat = (original.schemaId ?? original.format) !== undefined
  const text = !hasFormat && bytes !== null && isUtf8(bytes) ? bytes.toString() : ''
  // A Protobuf message with a string of digits is a line break, a tab and a number.
  return isJson(text) && (/^\s*[[{"]/.test(text) || text.trim() === (cell?.text.trim() ?? 'null'))
}

/** A field such as `keyText` tells the text `null` from null, and keeps quotes. It is ignored after an edit. */
function withExactText(cell: Cell, exact: Cell | undefined): Cell {
  if (!exact || !isJson(exact.text)) return cell
  return readJsonCells(`[${exact.text}]`).get('0')?.text === cell?.text ? exact : cell
}

function withEncoding(cell: Cell, encoding: Cell): Cell {
  const name = encoding?.text.toLowerCase()
  if (cell === null || cell.isBase64 || (name !== 'base64' && name !== 'hex')) return cell
  const bytes = name === 'hex' ? CONVERTERS.hex(cell) : { text: cell.text, isBase64: true }
  if (bytes === undefined) throw new BadRecordError('A payload is marked as hex, but is not valid hex.')
  return bytes
}

function readOriginal(cell: Cell, schemas: FileSchemas): Original | null {
  if (cell === null || cell.text === '') return null
  const original = Original.safeParse(isJson(cell.text) ? JSON.parse(cell.text) : null).data
  if (original === undefined)
    throw new BadRecordError('The field “original” is damaged, or a newer version of Loupe wrote it.')
  for (const { id, schema } of original.schemas ?? []) schemas.add(id, schema)
  for (const { name, ...schema } of original.anyTypes ?? [])
    schemas.addAnyType(name, { ...schema, type: 'PROTOBUF' })
  for (const part of ['key', 'value'] as const) {
    const id = original[part]?.schemaId
    if (id === undefined) continue
    if (original.by === 'consume' && 'reason' in schemas.find(id)) {
      original[part] = undefined
      schemas.hasUsedText = true
    } else schemas.markUsed(id, part)
  }
  return original
}

/** Accepts an object, a list of objects with `key` and `value`, kcat's alternating names and values, and `a:1,b:2`. */
function readHeaders(cell: Cell): { readonly name: string; readonly cell: Cell }[] {
  const encoding = cell?.hasBase64Values ? { text: 'base64' } : null
  const text = cell?.text.trim() ?? ''
  if (text === '' || text === '[]' || text === 'NO_HEADERS') return []
  if (/^[^\s:,"{[]+:/.test(text))
    return (cell?.text ?? '')
      .trimStart()
      .split(/,(?=[^\s:,"{[]+:)/)
      .map((pair) => {
        const value = pair.slice(pair.indexOf(':') + 1)
        return { name: pair.slice(0, pair.indexOf(':')), cell: value === 'null' ? null : { text: value } }
      })
  const problem = 'The headers must be JSON, such as {"trace":"a1"} or [{"key":"trace","value":"a1"}].'
  if (!/^[[{]/.test(text) || !isJson(text)) throw new BadRecordError(problem)
  const entries = readJsonEntries(text)
  if (text.startsWith('{'))
    return entries.map(([name, value]) => ({ name, cell: withEncoding(value, encoding) }))
  const items = entries.map(([, item]) => item)
  if (!/^\[\s*\{/.test(text)) {
    if (items.length % 2 === 1) throw new BadRecordError(problem)
    return items.flatMap((item, index) =>
      index % 2 === 0 ? { name: item?.text ?? '', cell: items[index + 1] ?? null } : [],
    )
  }
  return items.map((item) => {
    const fields = readJsonCells(item?.text ?? 'null')
    const name = (findCell(fields, 'key') ?? findCell(fields, 'name'))?.text
    const valueName = ['value', 'Value', 'stringValue'].find((candidate) => fields.has(candidate))
    if (name === undefined || (valueName === undefined && fields.size > 1)) throw new BadRecordError(problem)
    return {
      name,
      cell: withEncoding(
        withExactText(fields.get(valueName ?? 'value') ?? null, fields.get('valueText')),
        fields.get('valueEncoding') ?? encoding,
      ),
    }
  })
}

function readTimestamp(cell: Cell, isMilliseconds: boolean): number | bigint | null {
  const text = cell?.text.trim() ?? ''
  if (text === '') return null
  const nanos = !isMilliseconds && /^\d+$/.test(text) ? parseEpoch(text) : null
  if (nanos !== null) return Number(nanos / NANOS_PER_MS)
  if (/^-?\d{1,15}$/.test(text)) return Number(text)
  if (/^\d{11,15}\.0+$/.test(text)) return Number(text) // pandas writes a column with gaps as floats
  if (Int64.safeParse(text).success) return int64FromJson(text)
  if (/^\d{10}\.\d+$/.test(text)) return Math.round(Number(text) * 1_000) // seconds, as Jackson writes a time
  const timestampMs = parseIsoTimeMs(text) ?? -1
  if (timestampMs >= 0) return timestampMs
  const advice = /E\+\d+$/i.test(text)
    ? 'A spreadsheet has rounded it. Import without the timestamp column.'
    : /^\d{5}\.\d+$/.test(text)
      ? 'It looks like the day count of a spreadsheet. Format the column as a date, and save the file again.'
      : 'Write milliseconds since 1970, or a time such as 2024-03-04T10:00:00Z.'
  throw new BadRecordError(`${quoteValue(text)} is not a timestamp. ${advice}`)
}

function readPartition(cell: Cell): number | null {
  const text = cell?.text.trim() ?? ''
  if (text === '' || text === '-1') return null
  if (/^\d{1,9}(\.0+)?$/.test(text)) return Number(text)
  throw new BadRecordError(`${quoteValue(text)} is not the number of a partition.`)
}
