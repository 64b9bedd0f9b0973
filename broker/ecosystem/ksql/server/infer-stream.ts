/** Writes the CREATE statement for a topic, from its newest records or its schemas. */
import { type JsonNode, parseJsonNode } from '../../../serde/json-text/json-node.ts'
import { readSchemaFrame } from '../../../serde/schema-frame.ts'
import { isJson, readText } from '../../../serde/text-decoder.ts'
import type { FormatName } from '../formats/format.ts'
import { inferColumns } from '../formats/formats.ts'
import { quoteName } from '../language/suggest-name.ts'
import { isSystemColumn } from '../plan/data-source.ts'
import {
  arrayOf,
  BIGINT,
  BOOLEAN,
  BYTES,
  DOUBLE,
  decimalOf,
  INTEGER,
  mapOf,
  NULL_TYPE,
  type SqlField,
  type SqlType,
  STRING,
  structOf,
} from '../types/sql-type.ts'
import type { KsqlServer } from './ksql-server.ts'
import { sampleTopic } from './read-topic.ts'

/** An object with more fields probably has data as its keys, and becomes a MAP. */
const MAX_STRUCT_FIELDS = 100
/** Deeper values are read as JSON text. */
const MAX_DEPTH = 8
const MAX_BIGINT_DIGITS = '09223372036854775807'
const FORMATS_BY_SCHEMA = { AVRO: 'AVRO', JSON: 'JSON_SR', PROTOBUF: 'PROTOBUF' } as const

interface Part {
  readonly format: FormatName
  readonly columns: readonly SqlField[]
}

/** Returns the statement, for a name that is free. @throws KsqlError */
export async function inferStream(server: KsqlServer, topic: string, signal: AbortSignal): Promise<string> {
  const records = await sampleTopic(server, topic, signal)
  const readPart = async (part: 'key' | 'value'): Promise<Part | null> => {
    const payloads = records.flatMap((record) => record[part] ?? [])
    const hasFrames = payloads.every((bytes) => readSchemaFrame(bytes) !== null)
    const schema =
      hasFrames && server.parts.options.schemaRegistry
        ? (await server.registry.findLatest(`${topic}-${part}`))?.schema
        : undefined
    if (schema === undefined) return inferPart(payloads, part)
    const format = FORMATS_BY_SCHEMA[schema.type]
    const isKey = part === 'key'
    return {
      format,
      columns: inferColumns(schema, { format, isKey, isUnwrapped: isKey && format !== 'PROTOBUF' }),
    }
  }
  const [key, value] = [await readPart('key'), await readPart('value')]
  const { sources } = server.engine.catalog
  const base = topic
    .toUpperCase()
    .replaceAll(/\W/g, '_')
    .replace(/^(?=\d)/, '_')
  let name = base
  for (let number = 2; sources.has(name); number += 1) name = `${base}_${number}`
  const valueColumns = (value?.columns ?? [{ name: 'VALUE', type: STRING }]).filter(
    (column) => !isSystemColumn(column.name),
  )
  const keyLines = (key?.columns ?? []).map((column) => {
    const isTaken = valueColumns.some((other) => other.name === column.name)
    return `${quoteName(isTaken ? `${column.name}_KEY` : column.name)} ${writeType(column.type)} KEY`
  })
  const lines = [
    ...keyLines,
    ...valueColumns.map((column) => `${quoteName(column.name)} ${writeType(column.type)}`),
  ]
  const formats = `${key === null ? '' : `KEY_FORMAT = '${key.format}', `}VALUE_FORMAT = '${value?.format ?? 'KAFKA'}'`
  const remark =
    value === null
      ? 'The topic has no values yet, so its columns are not known.'
      : `The columns are from ${value.format === 'JSON' || value.format === 'KAFKA' ? `${records.length} of the newest records` : 'the latest schema'}.`
  return `-- ${remark}\nCREATE STREAM ${quoteName(name)} (\n  ${lines.join(',\n  ')}\n) WITH (KAFKA_TOPIC = '${topic}', ${formats});`
}

/** Returns the format and the columns of payloads without a schema, or null if there are none. */
export function inferPart(payloads: readonly Buffer[], part: 'key' | 'value'): Part | null {
  if (payloads.length === 0) return null
  const texts = payloads.map(readText).filter((text) => typeof text === 'string')
  const objects = texts.filter((text) => /^\s*\{/.test(text) && isJson(text))
  // A few broken records must not hide the format.
  if (objects.length * 2 > payloads.length) {
    const type = objects
      .map((text) => typeOf(parseJsonNode(text, { allowsDuplicateKeys: true }), 0))
      .reduce(widen)
    if (type.kind === 'STRUCT' && type.fields.length > 0)
      return { format: 'JSON', columns: part === 'key' ? [{ name: 'ROWKEY', type }] : type.fields }
  }
  const hasSize = (size: number) => payloads.every(({ length }) => length === size)
  const type = texts.length === payloads.length ? STRING : hasSize(4) ? INTEGER : hasSize(8) ? BIGINT : BYTES
  return { format: 'KAFKA', columns: [{ name: part === 'key' ? 'ROWKEY' : 'VALUE', type }] }
}

function typeOf(node: JsonNode, depth: number): SqlType {
  if (node.kind === 'null') return NULL_TYPE
  if (node.kind === 'boolean') return BOOLEAN
  if (node.kind === 'number') {
    const [, whole = '', fraction] = /^-?(\d+)(?:\.(\d+))?$/.exec(node.text) ?? []
    if (fraction === undefined && whole !== '')
      return whole.padStart(20, '0') <= MAX_BIGINT_DIGITS && whole.length <= 20
        ? BIGINT
        : decimalOf(Math.max(38, whole.length), 0)
    // A double prints at most 17 digits, so more digits were never a double.
    return fraction !== undefined && (whole + fraction).replace(/^0+/, '').length > 17
      ? decimalOf(Math.max(38, whole.length + fraction.length), fraction.length)
      : DOUBLE
  }
  if (node.kind === 'string' || depth > MAX_DEPTH) return STRING
  if (node.kind === 'array')
    return arrayOf(node.items.map((item) => typeOf(item, depth + 1)).reduce(widen, NULL_TYPE))
  // Upper-case names match the fields in any letter case, and need no quotes.
  return mergeFields(
    node.entries.map(({ key, value }) => ({
      name: /^\w+$/.test(key) ? key.toUpperCase() : key,
      type: typeOf(value, depth + 1),
    })),
  )
}

function widen(left: SqlType, right: SqlType): SqlType {
  if (left.kind === 'NULL' || right.kind === 'NULL') return left.kind === 'NULL' ? right : left
  if (left.kind === 'STRUCT' && right.kind === 'STRUCT') return mergeFields([...left.fields, ...right.fields])
  if (left.kind === 'ARRAY' && right.kind === 'ARRAY') return arrayOf(widen(left.item, right.item))
  if (left.kind === 'DECIMAL' && right.kind === 'DECIMAL') return left.scale > right.scale ? left : right
  const ranks = [left, right].map(({ kind }) => ['BIGINT', 'DECIMAL', 'DOUBLE'].indexOf(kind))
  const [leftRank = -1, rightRank = -1] = ranks
  if (!ranks.includes(-1)) return leftRank > rightRank ? left : right
  return left.kind === right.kind ? left : STRING
}

function mergeFields(fields: readonly SqlField[]): SqlType {
  const types = new Map<string, SqlType>()
  for (const { name, type } of fields)
    if (name !== '') types.set(name, widen(types.get(name) ?? NULL_TYPE, type))
  return structOf([...types].map(([name, type]) => ({ name, type })))
}

function writeType(type: SqlType): string {
  if (type.kind === 'ARRAY') return `ARRAY<${writeType(type.item)}>`
  if (type.kind === 'MAP') return `MAP<${writeType(type.key)}, ${writeType(type.value)}>`
  if (type.kind === 'DECIMAL') return `DECIMAL(${type.precision}, ${type.scale})`
  if (type.kind !== 'STRUCT') return type.kind === 'NULL' ? 'STRING' : type.kind
  if (type.fields.length === 0 || type.fields.length > MAX_STRUCT_FIELDS)
    return writeType(mapOf(STRING, type.fields.map((field) => field.type).reduce(widen, NULL_TYPE)))
  return `STRUCT<${type.fields.map((field) => `${quoteName(field.name)} ${writeType(field.type)}`).join(', ')}>`
}
