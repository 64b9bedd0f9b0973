/**
 * Defines the SQL columns of a topic, and builds the query that loads them from the NDJSON lines that `RecordLineWriter`
 * writes.
 */

import { countOf } from '#broker/base'
import { type ByteForm, emptyShape, type FieldSelection, type Shape } from '#broker/data/serde'
import { approximate, type Caveat, incomplete } from '#contract/caveat'
import type { SqlColumn } from '#contract/kafka/sql'
import { MAX_DATE_MS } from '#contract/values'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { withItemLists, wrapSingleValuesSql } from '../statements/item-lists.ts'
import { addWrapperNames } from '../statements/wrapped-columns.ts'
import { listTypeConflicts, sqlTypeOf, structTypeOf } from './shape.ts'

/**
 * Describes the record values that were read: the inferred field types, and the number of values that are not JSON
 * objects.
 */
export interface TopicContent {
  readonly shape: Shape
  /** The number of values that are text, but not JSON objects. */
  textCount: number
  /** The keys and values that are Integers or Longs of Java's serializers. */
  readonly integerCounts: Record<'key' | 'value', number>
  /** The payloads that could not be decoded, and the location and error of the first one. */
  readonly undecoded: Readonly<Record<'key' | 'value', { count: number; first: string | null }>>
  /** True if a payload was not decoded because the schema registry was unavailable. */
  wasRegistryFailing: boolean
  /** Why the first `Any` of Protobuf that is not decoded has no fields. */
  anyProblem?: string
  /** The distinct ways in which the fields of bytes were shown. */
  byteForms?: readonly ByteForm[]
  /** True if a key has Connect's `{"schema": …, "payload": …}`. */
  hasKeyEnvelope?: boolean
  /** True if the table has the `SIZE_COLUMNS`. */
  hasSizes?: boolean
  /** Set if only the fields that these paths need were read. */
  readonly readPaths?: ReadPaths | undefined
  /** The Avro and Protobuf schemas of the values, each with the later version whose defaults they have. */
  readonly usedSchemas: { readonly key: number | string; readonly latestId: number | string | null }[]
  /** The columns, or the fields in them, in which masking has hidden a value. */
  readonly maskedPaths: (readonly string[])[]
  /** The names of the fields that masking has hidden as a whole, also inside strings. */
  readonly hiddenNames: string[]
}

/** The lower-case paths in a statement, also those of `_key` and `_headers`. */
export type ReadPaths = readonly (readonly string[])[]

const MAX_TYPE_CONFLICT_WARNINGS = 10

/** The columns that every topic has. */
export const RECORD_COLUMNS = [
  { name: '_key', type: 'VARCHAR', source: 'k' },
  { name: '_partition', type: 'INTEGER', source: 'p' },
  { name: '_offset', type: 'BIGINT', source: 'o' },
  {
    name: '_timestamp',
    type: 'TIMESTAMP',
    // A timestamp above `MAX_DATE_MS` is probably not in milliseconds, so it becomes NULL.
    source: `CASE WHEN t BETWEEN 0 AND ${MAX_DATE_MS} THEN epoch_ms(t) END`,
  },
  { name: '_headers', type: 'MAP(VARCHAR, VARCHAR)', source: 'coalesce(h, MAP {})' },
] as const
/** A table has these columns only if the statement names one of them, so that `SELECT *` stays short. */
const SIZE_COLUMNS = [
  { name: '_key_size', type: 'INTEGER', source: 'ks' },
  { name: '_value_size', type: 'INTEGER', source: 'vs' },
  { name: '_schema_id', type: 'VARCHAR', source: 's' },
]
export const SIZE_COLUMN_PATTERN = new RegExp(
  `\\b(${SIZE_COLUMNS.map(({ name }) => name).join('|')})\\b`,
  'i',
)
const TEXT_COLUMN = { name: '_value', type: 'VARCHAR', source: 'x' }
/** The bytes of a value that cannot be decoded or is a binary integer, as hex digits. */
const BYTES_COLUMN = { name: '_bytes', type: 'VARCHAR', source: 'b' }

export function emptyContent(): TopicContent {
  return {
    shape: emptyShape(),
    textCount: 0,
    integerCounts: { key: 0, value: 0 },
    maskedPaths: [],
    hiddenNames: [],
    usedSchemas: [],
    undecoded: { key: { count: 0, first: null }, value: { count: 0, first: null } },
    wasRegistryFailing: false,
  }
}

export function columnsOf(content: TopicContent): (SqlColumn & { readonly source: string })[] {
  const { shape, textCount, integerCounts, undecoded, hasSizes } = content
  const hasIntegers = integerCounts.value > 0
  const bytesColumns = undecoded.value.count > 0 || hasIntegers ? [BYTES_COLUMN] : []
  const recordColumns = [...RECORD_COLUMNS, ...(hasSizes === true ? SIZE_COLUMNS : [])]
  const isReserved = (name: string) =>
    [...recordColumns, TEXT_COLUMN, ...bytesColumns].some((column) => column.name === name.toLowerCase())
  const fields = withItemLists(shape).fields.map((field) => ({
    name: isReserved(field.name) ? `value.${field.name}` : field.name,
    type: sqlTypeOf(field),
    source: wrapSingleValuesSql(`v.${quoteIdentifier(field.name)}`, field),
  }))
  const hasText = textCount > 0 || shape.hasOtherFields
  const valueColumn = hasIntegers && !hasText ? { ...TEXT_COLUMN, type: 'BIGINT' } : TEXT_COLUMN
  const hasValueColumn = hasText || hasIntegers || fields.length === 0
  return [...fields, ...(hasValueColumn ? [valueColumn] : []), ...bytesColumns, ...recordColumns]
}

/** Returns a query that reads an NDJSON file. It converts only the selected fields of the value, or all without a selection. */
export function buildReadNdjsonSql(
  content: TopicContent,
  { file, lineSizeLimitBytes }: { readonly file: string; readonly lineSizeLimitBytes: number },
  selection: FieldSelection | null,
): string {
  const allColumns = columnsOf(content)
  const isUsed = (_: unknown, index: number) => {
    const name = content.shape.fields[index]?.name
    // A selection keeps the schema of an envelope only as the sign of one.
    if (name === 'schema') return selection?.names.needsSchema !== false
    return name === undefined || selection?.useOf(name) !== null
  }
  const columns = allColumns
    .filter(isUsed)
    .map(({ name, type, source }) => `CAST(${source} AS ${type}) AS ${quoteIdentifier(name)}`)
  const shape = { ...content.shape, fields: withItemLists(content.shape).fields.filter(isUsed) }
  const valueType = shape.fields.length === 0 ? 'JSON' : structTypeOf(shape, 'reading')
  // The JSON in this file has already been validated. `ignore_errors` is needed only for objects with duplicate keys.
  return `SELECT ${columns.join(', ')} FROM read_json(${quoteStringLiteral(file)}, format = 'newline_delimited', ignore_errors = true,
    maximum_object_size = ${lineSizeLimitBytes}, hive_partitioning = false, columns = {k: 'VARCHAR', p: 'INTEGER', o: 'BIGINT', t: 'BIGINT',
    h: 'MAP(VARCHAR, VARCHAR)', x: 'VARCHAR', b: 'VARCHAR', ks: 'INTEGER', vs: 'INTEGER', s: 'VARCHAR',
    v: ${quoteStringLiteral(valueType)}})`
}

/** `fields` are those that the statement uses, or null for all. */
export function describeTypeConflicts(
  { topic, statementText }: Readonly<Record<'topic' | 'statementText', string>>,
  shape: Shape,
  fields: readonly string[] | null,
): Caveat[] {
  const names = fields && addWrapperNames(shape, fields)
  return shape.fields
    .filter(({ name }) => names?.includes(name.toLowerCase()) !== false)
    .flatMap((field) => listTypeConflicts(field, `${topic}.${field.name}`, [field.name]))
    .filter((caveat) => concernsStatement(caveat, statementText))
    .slice(0, MAX_TYPE_CONFLICT_WARNINGS)
}

/** A text column matters to a statement that names it, takes a struct around it as a whole, or selects everything. */
export function concernsStatement({ data }: Caveat, statementText: string): boolean {
  const text = statementText.toLowerCase()
  const selectsAll =
    /(?<!count\()\*|\b(columns|unnest|describe|summarize)\b/.test(text) || !text.includes('select')
  const names = (data?.textColumn ?? data?.listColumn ?? ['']).map((name) => name.toLowerCase())
  const isUsedWhole = (name: string) =>
    text.split(name).some((rest, index) => index > 0 && !/^"?\./.test(rest))
  return selectsAll || text.includes(names.at(-1) ?? '') || names.some(isUsedWhole)
}

export function listContentCaveats(topic: string, content: TopicContent): Caveat[] {
  const { shape, undecoded } = content
  const textCount = content.textCount + content.integerCounts.value
  const caveats: Caveat[] = []
  if (undecoded.value.count > 0)
    caveats.push(
      incomplete(
        'undecoded',
        `${countOf(undecoded.value.count, 'value')} of ${topic} cannot be decoded. For these records, the _bytes column contains the bytes, and the other value columns are NULL. ${undecoded.value.first}`,
      ),
    )
  if (content.anyProblem !== undefined)
    caveats.push(
      incomplete('undecoded', `A part of some values of ${topic} cannot be decoded. ${content.anyProblem}`),
    )

  if (undecoded.key.count > 0)
    caveats.push(
      approximate(
        'undecoded',
        `${countOf(undecoded.key.count, 'key')} of ${topic} cannot be decoded. For these records, the _key column contains the bytes. ${undecoded.key.first}`,
      ),
    )
  if (textCount > 0 && shape.fields.length > 0)
    caveats.push(
      approximate(
        'converted',
        `${countOf(textCount, 'value')} of ${topic} cannot be read as a JSON object. For these records, the _value column contains the text, and the other value columns are NULL.`,
      ),
    )
  if (shape.hasOtherFields)
    caveats.push(
      incomplete(
        'unsupported',
        `Some fields of ${topic} have no column: there are too many fields, or some field names are empty or differ only in case. For records with such a field, the _value column contains the JSON text.`,
      ),
    )
  return caveats
}
