/** The columns of a topic, and the SQL that converts the lines of `RecordLines` to these columns. */
import type { SqlColumn } from '#contract/sql'
import { quoteName, quoteText } from '#contract/sql-text'
import { conflictsOf, emptyShape, type Shape, structOf, typeOf } from './shape.ts'

/** The inferred types and counts of the values that were read. */
export interface TopicContent {
  readonly shape: Shape
  /** Values that are text, but not JSON objects. */
  textCount: number
  undecodedCount: number
  /** The location and error of the first value that could not be decoded. */
  firstFailure: string | null
}

/** The last millisecond of the year 9999. Larger timestamps are not in milliseconds. */
const MAX_TIMESTAMP_MS = 253_402_300_799_999
const MAX_CONFLICTS = 10

/** The columns that every topic has. */
export const RECORD_COLUMNS = [
  { name: '_key', type: 'VARCHAR', source: 'k' },
  { name: '_partition', type: 'INTEGER', source: 'p' },
  { name: '_offset', type: 'BIGINT', source: 'o' },
  {
    name: '_timestamp',
    type: 'TIMESTAMP',
    source: `CASE WHEN t BETWEEN 0 AND ${MAX_TIMESTAMP_MS} THEN epoch_ms(t) END`,
  },
  { name: '_headers', type: 'MAP(VARCHAR, VARCHAR)', source: 'coalesce(h, MAP {})' },
] as const
const TEXT_COLUMN = { name: '_value', type: 'VARCHAR', source: 'x' }

export function emptyContent(): TopicContent {
  return { shape: emptyShape(), textCount: 0, undecodedCount: 0, firstFailure: null }
}

export function columnsOf({ shape, textCount }: TopicContent): (SqlColumn & { readonly source: string })[] {
  const isReserved = (name: string) =>
    [...RECORD_COLUMNS, TEXT_COLUMN].some((column) => column.name === name.toLowerCase())
  const fields = shape.fields.map((field) => ({
    name: isReserved(field.name) ? `value.${field.name}` : field.name,
    type: typeOf(field),
    source: `v.${quoteName(field.name)}`,
  }))
  return [...fields, ...(textCount > 0 || fields.length === 0 ? [TEXT_COLUMN] : []), ...RECORD_COLUMNS]
}

/**
 * Returns a query for the lines in a file. The query converts only the value fields in `fields`, or all if it is null.
 */
export function selectLines(
  content: TopicContent,
  { file, maxLineBytes }: { readonly file: string; readonly maxLineBytes: number },
  fields: readonly string[] | null,
): string {
  const all = columnsOf(content)
  const isUsed = (_: unknown, index: number) =>
    fields === null ||
    index >= content.shape.fields.length ||
    fields.includes(all[index]?.name.toLowerCase() ?? '')
  const columns = all
    .filter(isUsed)
    .map(({ name, type, source }) => `CAST(${source} AS ${type}) AS ${quoteName(name)}`)
  const shape = { ...content.shape, fields: content.shape.fields.filter(isUsed) }
  const value = shape.fields.length === 0 ? 'JSON' : structOf(shape, 'reading')
  // The scanner has validated the lines. `ignore_errors` is needed only for objects with duplicate keys.
  return `SELECT ${columns.join(', ')} FROM read_json(${quoteText(file)}, format = 'newline_delimited', ignore_errors = true,
    maximum_object_size = ${maxLineBytes}, hive_partitioning = false, columns = {k: 'VARCHAR', p: 'INTEGER', o: 'BIGINT', t: 'BIGINT',
    h: 'MAP(VARCHAR, VARCHAR)', x: 'VARCHAR', v: ${quoteText(value)}})`
}

export function notesOf(
  topic: string,
  { shape, textCount, undecodedCount, firstFailure }: TopicContent,
): string[] {
  const notes = conflictsOf(shape, topic).slice(0, MAX_CONFLICTS)
  const values = (count: number) =>
    `${count.toLocaleString('en')} ${count === 1 ? 'value' : 'values'} of ${topic}`
  if (undecodedCount > 0)
    notes.push(`${values(undecodedCount)} cannot be decoded. The columns are NULL. ${firstFailure}`)
  if (textCount > 0 && shape.fields.length > 0)
    notes.push(
      `${values(textCount)} cannot be read as a JSON object. The columns are NULL, and _value has the text.`,
    )
  if (shape.hasOtherFields)
    notes.push(
      `Some fields of ${topic} have no column: the topic has too many fields, or their names are empty or differ only in case.`,
    )
  return notes
}
