/** Finds the formats and the columns of a topic, from its newest records or its schemas. */

import { isEnvelope, listJsonProperties, parseJsonNode } from '../../../data/index.ts'
import {
  inferShape,
  isJson,
  Kind,
  MAX_DECIMAL_DIGITS,
  NUMBER_KINDS,
  numberTypeOf,
  readText,
  type Shape,
} from '../../../data/serde/index.ts'
import { readSchemaFrame } from '../../../protocol/index.ts'
import type { FormatName } from '../formats/format.ts'
import { inferColumns } from '../formats/formats.ts'
import { quoteName, quoteText } from '../language/suggest-name.ts'
import { type DataSource, isSystemColumn } from '../plan/data-source.ts'
import type { SchemaRegistryAccess } from '../plan/schema-access.ts'
import {
  arrayOf,
  BIGINT,
  BOOLEAN,
  BYTES,
  containsType,
  DOUBLE,
  decimalOf,
  INTEGER,
  mapOf,
  type SqlField,
  type SqlType,
  STRING,
  structOf,
} from '../types/sql-type.ts'
import type { SampledRecord } from './engine-environment.ts'

/** Deeper values are read as JSON text. */
const MAX_DEPTH = 8
/** Leaves room for numbers that the sample lacks. */
const MIN_PRECISION = 38
const MAX_TYPE_CHARACTERS = 80
const OTHER_ROWS = new Map(Object.entries({ BEFORE: 'AFTER', AFTER: 'BEFORE' }))

/** The format that reads each type of schema. */
export const FORMATS_BY_SCHEMA = { AVRO: 'AVRO', JSON: 'JSON_SR', PROTOBUF: 'PROTOBUF' } as const

/** Connect's logical types, which JSON holds in a form that is hard to read. */
const HINTS = [
  [
    /\.data\.(VariableScale)?Decimal"/,
    'A decimal is base64 by default. Set decimal.handling.mode=string in Debezium, and declare the column as DECIMAL.',
  ],
  [/\.(data|time)\.Date"/, 'A date is a number of days. FROM_DAYS(CAST(… AS INT)) converts it.'],
] as const

const TRUNCATION_HINT = 'TIMESTAMP and TIME keep only the milliseconds of a Protobuf time.'

interface Part {
  readonly format: FormatName
  readonly columns: readonly SqlField[]
  readonly hints?: readonly string[]
}

/** The formats and columns of a topic. A part is null if no sampled record has it. */
export type InferredParts = Readonly<Record<'key' | 'value', Part | null>>

/** Returns the formats and columns that read these records. @throws KsqlError */
export async function inferSource(
  topic: string,
  records: readonly SampledRecord[],
  registry: SchemaRegistryAccess | null,
): Promise<InferredParts> {
  const readPart = async (part: 'key' | 'value'): Promise<Part | null> => {
    const payloads = records.flatMap((record) => record[part] ?? [])
    const frames = payloads.map(readSchemaFrame)
    if (registry === null || frames.includes(null)) return inferPart(payloads, part)
    const id = frames.at(-1)?.key
    // A producer can register its schema under any subject. A key of 8 bytes can be a BIGINT that only looks like an id.
    const hasId = id !== undefined && !(part === 'key' && payloads.every(({ length }) => length === 8))
    const schema =
      (await registry.findLatest(`${topic}-${part}`))?.schema ??
      (hasId ? await registry.findById(id, `${topic}-${part}`) : null)
    if (schema === null) return inferPart(payloads, part)
    const format = FORMATS_BY_SCHEMA[schema.type]
    const isKey = part === 'key'
    const columns = inferColumns(schema, { format, isKey, isUnwrapped: isKey && format !== 'PROTOBUF' })
    const truncatesTimes =
      format === 'PROTOBUF' &&
      containsType(structOf(columns), ({ kind }) => kind === 'TIMESTAMP' || kind === 'TIME')
    return { format, columns, ...(truncatesTimes && { hints: [TRUNCATION_HINT] }) }
  }
  return { key: await readPart('key'), value: await readPart('value') }
}

/** Returns the CREATE statement. With `indent`, each column gets its own line. */
export function writeCreateStatement(
  {
    name,
    kind,
    topic,
    timestamp,
  }: Pick<DataSource, 'name' | 'kind' | 'topic'> & Partial<Pick<DataSource, 'timestamp'>>,
  { key, value }: InferredParts,
  indent?: string,
): string {
  const valueColumns = (value?.columns ?? [{ name: 'VALUE', type: STRING }]).filter(
    (column) => !isSystemColumn(column.name),
  )
  const keyColumns = (key?.columns ?? []).map((column) =>
    valueColumns.some((other) => other.name === column.name)
      ? { ...column, name: `${column.name}_KEY` }
      : column,
  )
  const columns = writeColumns({ kind, key: keyColumns, value: valueColumns }, indent)
  const formats = `${key === null ? '' : `KEY_FORMAT = '${key.format}', `}VALUE_FORMAT = '${value?.format ?? 'KAFKA'}'`
  return `CREATE ${kind} ${quoteName(name)} (${columns}) WITH (KAFKA_TOPIC = '${topic}', ${formats}${writeTimestamp(timestamp, valueColumns)});`
}

/** Returns the properties that keep the time of a statement's records, after a comma. Only a text needs the pattern. */
export function writeTimestamp(
  timestamp: DataSource['timestamp'] | undefined,
  columns: readonly SqlField[],
): string {
  if (!timestamp) return ''
  const { column, format } = timestamp
  const isText = (columns.find(({ name }) => name === column)?.type ?? STRING).kind === 'STRING'
  const pattern = format !== null && isText ? `, TIMESTAMP_FORMAT = ${quoteText(format)}` : ''
  return `, TIMESTAMP = ${quoteText(quoteName(column))}${pattern}`
}

/** Returns the list of columns in a CREATE statement. */
export function writeColumns(
  { kind, key, value }: Pick<DataSource, 'kind'> & Readonly<Record<'key' | 'value', readonly SqlField[]>>,
  indent?: string,
): string {
  const role = kind === 'TABLE' ? 'PRIMARY KEY' : 'KEY'
  const lines = [
    ...key.map(({ name, type }) => `${quoteName(name)} ${writeType(type)} ${role}`),
    ...value.map(({ name, type }) => `${quoteName(name)} ${writeType(type, indent)}`),
  ]
  return indent === undefined ? lines.join(', ') : `\n${indent}${lines.join(`,\n${indent}`)}\n`
}

/** Returns the format and the columns of payloads without a schema, or null if there are none. */
export function inferPart(payloads: readonly Buffer[], part: 'key' | 'value'): Part | null {
  if (payloads.length === 0) return null
  const texts = payloads.map(readText).filter((text) => typeof text === 'string')
  const objects = texts.filter((text) => /^\s*\{/.test(text) && isJson(text))
  // A few broken records must not hide the format.
  if (objects.length * 2 > payloads.length) {
    const nodes = objects.map((text) => parseJsonNode(text, { allowsDuplicateKeys: true }))
    // Upper-case names match the fields in any letter case, and need no quotes.
    const nameOf = (key: string) => (/^\w+$/.test(key) ? key.toUpperCase() : key)
    const shape = inferShape(nodes, { nameOf, isRecord: true })
    // JsonConverter repeats the schema in each record.
    const hasEnvelopes = nodes.every((node, index) =>
      isEnvelope(objects[index] ?? '', listJsonProperties(node)),
    )
    const fields = shape.fields.filter(({ name }) => !hasEnvelopes || name !== 'SCHEMA')
    const type = typeOf({ ...shape, fields }, 0)
    const hints = HINTS.flatMap(([name, hint]) =>
      hasEnvelopes && objects.some((text) => name.test(text)) ? hint : [],
    )
    if (type.kind === 'STRUCT' && type.fields.length > 0)
      return { format: 'JSON', columns: part === 'key' ? [{ name: 'ROWKEY', type }] : type.fields, hints }
  }
  const hasSize = (size: number) => payloads.every(({ length }) => length === size)
  const type = texts.length === payloads.length ? STRING : hasSize(4) ? INTEGER : hasSize(8) ? BIGINT : BYTES
  return { format: 'KAFKA', columns: [{ name: part === 'key' ? 'ROWKEY' : 'VALUE', type }] }
}

/** `twin` is the same place in the other row of a change event. It gives the type if the sample has only nulls. */
function typeOf(shape: Shape, depth: number, twin?: Shape): SqlType {
  const kinds = shape.kinds & ~(Kind.null | Kind.missing)
  if (kinds === 0 && twin !== undefined) return typeOf(twin, depth)
  if (kinds === Kind.boolean) return BOOLEAN
  if (kinds !== 0 && !(kinds & ~NUMBER_KINDS)) {
    const type = numberTypeOf(shape)
    if (type !== 'decimal') return type === 'int64' ? BIGINT : DOUBLE
    const precision = Math.max(MIN_PRECISION, shape.digits + shape.scale)
    return precision > MAX_DECIMAL_DIGITS ? STRING : decimalOf(precision, shape.scale)
  }
  if (depth > MAX_DEPTH || (kinds !== Kind.list && kinds !== Kind.object)) return STRING
  const item = shape.items === null ? STRING : typeOf(shape.items, depth + 1)
  if (kinds === Kind.list) return arrayOf(item)
  const fields = shape.fields.filter(({ name }) => name !== '')
  const twinOf = (name: string) =>
    twin?.fields.find((field) => field.name === name) ??
    fields.find((field) => field.name === OTHER_ROWS.get(name))
  return fields.length === 0
    ? mapOf(STRING, item)
    : structOf(
        fields.map((field) => ({ name: field.name, type: typeOf(field, depth + 1, twinOf(field.name)) })),
      )
}

/** With `indent`, a long struct gets one line for each field. */
function writeType(type: SqlType, indent?: string): string {
  if (type.kind === 'ARRAY') return `ARRAY<${writeType(type.item, indent)}>`
  if (type.kind === 'MAP') return `MAP<${writeType(type.key)}, ${writeType(type.value)}>`
  if (type.kind === 'DECIMAL') return `DECIMAL(${type.precision}, ${type.scale})`
  if (type.kind !== 'STRUCT') return type.kind === 'NULL' ? 'STRING' : type.kind
  const writeFields = (inner?: string) =>
    type.fields.map((field) => `${quoteName(field.name)} ${writeType(field.type, inner)}`)
  const line = `STRUCT<${writeFields().join(', ')}>`
  if (indent === undefined || line.length <= MAX_TYPE_CHARACTERS) return line
  return `STRUCT<\n${indent}  ${writeFields(`${indent}  `).join(`,\n${indent}  `)}\n${indent}>`
}
