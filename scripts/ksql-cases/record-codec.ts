/** Encodes and decodes the records of a case. It uses a source's format and the topic's schema, but not the source's columns. */
import { assert } from '../../broker/base/assert.ts'
import { type JsonNode, parseJsonNode } from '../../broker/data/json/json-node.ts'
import { parseAvroSchema } from '../../broker/data/serde/avro/avro-codec.ts'
import type { AvroType } from '../../broker/data/serde/avro/avro-type.ts'
import { createAvroReader } from '../../broker/data/serde/model/avro-reader.ts'
import { createProtobufReader } from '../../broker/data/serde/model/protobuf-reader.ts'
import { isArray, isMap, type Schema, Struct, type Value } from '../../broker/data/serde/model/schema.ts'
import { openSchemaCodec } from '../../broker/data/serde/open-schema-codec.ts'
import { Decimal } from '../../broker/data/serde/values/decimal.ts'
import {
  type DataSource,
  formatSpecOf,
  type SchemaRegistryAccess,
} from '../../broker/ecosystem/ksql/engine/index.ts'
import type { FormatSpec, RegisteredSchema } from '../../broker/ecosystem/ksql/formats/format.ts'
import {
  createRowWriter,
  createSchema,
  FORMATS,
  inferColumns,
} from '../../broker/ecosystem/ksql/formats/formats.ts'
import { findMessage } from '../../broker/ecosystem/ksql/formats/protobuf.ts'
import type { SqlType, SqlValue } from '../../broker/ecosystem/ksql/types/sql-type.ts'
import { readSchemaFrame, withSchemaFrame } from '../../broker/protocol/schema-frame.ts'
import { int64FromJson, readInt64, writeInt64 } from '../../broker/protocol/values/int64.ts'
import { type Actual, actualOfJson } from './compare-values.ts'
import { type CaseRecord, textOf, toJsonText } from './read-cases.ts'

/** What the codec needs besides the record. */
export interface CodecContext {
  readonly source: DataSource
  readonly registry: Pick<SchemaRegistryAccess, 'findById' | 'findLatest'>
  /** Whether the fractions in JSON are decimals. */
  readonly isExact: boolean
}

/** A record of a topic. */
export interface RawRecord {
  readonly topic: string
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly timestampMs: number
  readonly headers: CaseRecord['headers']
}

const TIME_BYTES = 8

/** Returns the bytes of an input. */
export async function encodeRecord(record: CaseRecord, context: CodecContext): Promise<RawRecord> {
  const { topic, window, headers } = record
  const key = await encodePart(record.key, 'key', context)
  const times = window === null ? [] : window.isSession ? [window.endMs, window.startMs] : [window.startMs]
  return {
    topic,
    key: key && Buffer.concat([key, ...times.map((timeMs) => encodeKafka(String(timeMs), 'BIGINT'))]),
    value: await encodePart(record.value, 'value', context),
    timestampMs: record.timestampMs ?? 0,
    headers,
  }
}

/** Returns the key, the window and the value of an output. */
export async function decodeRecord({ key, value }: Pick<RawRecord, 'key' | 'value'>, context: CodecContext) {
  const { window: type } = context.source
  let window: CaseRecord['window'] = null
  let innerKey = key
  if (key !== null && type !== null) {
    const timeAt = (count: number) => key.readIntBE(key.length - count * TIME_BYTES + 2, 6)
    window = {
      startMs: timeAt(1),
      endMs: type.type === 'SESSION' ? timeAt(2) : timeAt(1) + type.sizeMs,
      isSession: type.type === 'SESSION',
    }
    innerKey = key.subarray(0, key.length - (window.isSession ? 2 : 1) * TIME_BYTES)
  }
  return {
    key: await decodePart(innerKey, 'key', context),
    window,
    value: await decodePart(value, 'value', context),
  }
}

async function encodePart(
  node: JsonNode | null,
  part: 'key' | 'value',
  { source, registry }: CodecContext,
): Promise<Buffer | null> {
  if (node === null) return null
  const spec = formatSpecOf(source, part)
  const { format, columns } = spec
  if (format === 'JSON') return Buffer.from(toJsonText(node))
  if (format === 'KAFKA') return encodeKafka(textOf(node) ?? '', columns[0]?.type.kind)
  if (format === 'DELIMITED' || format === 'NONE' || columns.length === 0)
    return Buffer.from(textOf(node) ?? '')
  if (FORMATS[format].schemaType === null)
    return encodeProtobuf(node, spec, { id: 0, schema: createSchema(spec) })
  const latest = await registry.findLatest(`${source.topic}-${part}`)
  assert(latest !== null, 'the topic of an input has a schema')
  if (format === 'PROTOBUF') return encodeProtobuf(node, spec, latest)
  if (format === 'JSON_SR') return withSchemaFrame(latest.id, Buffer.from(toJsonText(node)))
  return withSchemaFrame(
    latest.id,
    openSchemaCodec(latest.schema).encode(toAvroText(node, parseAvroSchema(latest.schema))),
  )
}

function encodeKafka(text: string, kind: SqlType['kind'] | undefined): Buffer {
  const bytes = Buffer.alloc(kind === 'INTEGER' ? 4 : 8)
  if (kind === 'INTEGER') bytes.writeInt32BE(Number(text))
  else if (kind === 'DOUBLE') bytes.writeDoubleBE(Number(text))
  else if (kind === 'BIGINT' || kind === 'TIMESTAMP') writeInt64(bytes, 0, int64FromJson(text))
  else return Buffer.from(text, kind === 'BYTES' ? 'base64' : 'utf8')
  return bytes
}

function findEntry(node: JsonNode, name: string): JsonNode | undefined {
  if (node.kind !== 'object') return undefined
  return (
    node.entries.find(({ key }) => key === name) ??
    node.entries.find(({ key }) => key.toUpperCase() === name.toUpperCase())
  )?.value
}

/** Rewrites a value into the text that Loupe's Avro encoder takes. */
function toAvroText(node: JsonNode, type: AvroType): string {
  if (node.kind === 'null') return 'null'
  if (type.kind === 'union') {
    const [only, other] = type.branches.filter(({ kind }) => kind !== 'null')
    return only === undefined || other !== undefined ? toJsonText(node) : toAvroText(node, only)
  }
  if (type.kind === 'record') {
    const fields = type.fields.flatMap(({ name, type: fieldType, defaultValue }) => {
      const value = findEntry(node, name)
      return value === undefined && defaultValue !== undefined
        ? []
        : [`${JSON.stringify(name)}:${value === undefined ? 'null' : toAvroText(value, fieldType)}`]
    })
    return `{${fields.join(',')}}`
  }
  if (type.kind === 'map' && node.kind === 'object')
    return `{${node.entries.map(({ keyText, value }) => `${keyText}:${toAvroText(value, type.values)}`).join(',')}}`
  if (type.kind === 'array' && node.kind === 'array')
    return `[${node.items.map((item) => toAvroText(item, type.items)).join(',')}]`
  if (type.kind === 'array' && node.kind === 'object') {
    // Connect writes a map as an array of entries.
    const entries = node.entries.map(({ keyText, value }) =>
      parseJsonNode(`{"key":${keyText},"value":${toJsonText(value)}}`),
    )
    return `[${entries.map((entry) => toAvroText(entry, type.items)).join(',')}]`
  }
  const text = textOf(node) ?? ''
  if (type.kind === 'string') return JSON.stringify(text)
  if ((type.kind === 'bytes' || type.kind === 'fixed') && type.logical?.name !== 'decimal')
    return JSON.stringify(Buffer.from(text, 'base64').toString('latin1'))
  if (type.kind === 'bytes' || type.kind === 'fixed') return Decimal.parse(text).toString()
  if (type.kind === 'int' || type.kind === 'long') return text.replace(/\.\d*$/, '')
  return type.kind === 'boolean' ? text : toJsonText(node)
}

function encodeProtobuf(node: JsonNode, spec: FormatSpec, registered: RegisteredSchema): Buffer | null {
  const columns = inferColumns(registered.schema, { ...spec, keepsCase: true })
  const row = columns.map(({ name, type }) => toSqlValue(findEntry(node, name), type))
  return createRowWriter({ ...spec, columns }, registered)(row)
}

function toSqlValue(node: JsonNode | undefined, type: SqlType): SqlValue {
  if (node === undefined || node.kind === 'null') return null
  if (type.kind === 'STRUCT')
    return type.fields.map((field) => toSqlValue(findEntry(node, field.name), field.type))
  if (type.kind === 'ARRAY')
    return node.kind === 'array' ? node.items.map((item) => toSqlValue(item, type.item)) : null
  if (type.kind === 'MAP')
    return node.kind === 'object'
      ? new Map(node.entries.map(({ key, value }) => [key, toSqlValue(value, type.value)]))
      : null
  const text = textOf(node) ?? ''
  if (type.kind === 'DECIMAL') return Decimal.parse(text).withScale(type.scale).unscaled
  if (type.kind === 'BIGINT') return int64FromJson(text.replace(/\.\d*$/, ''))
  if (type.kind === 'BYTES') return Buffer.from(text, 'base64')
  return type.kind === 'STRING' ? text : type.kind === 'BOOLEAN' ? text === 'true' : Number(text)
}

async function decodePart(
  bytes: Buffer | null,
  part: 'key' | 'value',
  { source, registry, isExact }: CodecContext,
): Promise<Actual> {
  if (bytes === null) return null
  const spec = formatSpecOf(source, part)
  const { format } = spec
  if (format === 'JSON') return actualOfJson(parseJsonNode(bytes.toString()), isExact)
  if (format === 'KAFKA') return decodeKafka(bytes, spec.columns[0]?.type.kind)
  if (format === 'DELIMITED' || format === 'NONE') return bytes.toString()
  if (format === 'PROTOBUF_NOSR') {
    const { message, schema, read } = findMessage(createSchema(spec), spec.schemaFullName)
    return actualOfData(schema, read(message.decode(bytes)), 0)
  }
  const frame = readSchemaFrame(bytes)
  const text = frame && (await registry.findById(frame.key))
  assert(frame !== null, 'an output starts with a schema id')
  assert(text !== null, 'the schema of an output is registered')
  const payload = bytes.subarray(frame.sizeBytes)
  if (format === 'JSON_SR') return actualOfJson(parseJsonNode(payload.toString()), isExact)
  const { schema, value } = (format === 'AVRO' ? createAvroReader(text) : createProtobufReader(text))(payload)
  return actualOfData(schema, value, 0)
}

function decodeKafka(bytes: Buffer, kind: SqlType['kind'] | undefined): Actual {
  if (kind === 'INTEGER') return { digits: String(bytes.readInt32BE()) }
  if (kind === 'BIGINT' || kind === 'TIMESTAMP') return { digits: String(readInt64(bytes, 0)) }
  return kind === 'DOUBLE' ? bytes.readDoubleBE() : bytes.toString(kind === 'BYTES' ? 'base64' : 'utf8')
}

function actualOfData(schema: Schema | null | undefined, value: Value, depth: number): Actual {
  if (value instanceof Struct)
    return new Map(
      value.schema.fields.map((field, index) => [
        field.name,
        actualOfData(field.schema, value.values[index] ?? null, depth + 1),
      ]),
    )
  if (isArray(value))
    return value.map((item) => actualOfData(schema?.type === 'array' ? schema.items : null, item, Infinity))
  if (isMap(value))
    return new Map(
      [...value].map(([key, item]) => [
        typeof key === 'string' ? key : JSON.stringify(key),
        actualOfData(schema?.type === 'map' ? schema.values : null, item, Infinity),
      ]),
    )
  if (Buffer.isBuffer(value)) return value.length === 0 && depth === 1 ? null : value.toString('base64')
  if (value instanceof Decimal || typeof value === 'bigint') return { digits: value.toString() }
  return typeof value === 'number' && schema?.type.startsWith('int') === true
    ? { digits: String(value) }
    : value
}
