/** The entry points of all formats. Every function, and every reader and writer, throws only KsqlError. */

import { BoundedCache } from '../../../base/index.ts'
import {
  AvroWriter,
  cacheBySchema,
  compileAvroSchema,
  createAvroReader,
  createAvroText,
  createJsonWriter as createConnectWriter,
  createProtobufReader,
  createProtoText,
  type Data,
  encodeMessageIndexes,
  jsonSchemaFormat,
  parseAvroSchema,
  parseJsonSchema,
  type Schema,
  type SchemaText,
  type SchemaType,
  wrapInEnvelope,
  writeReadableJson,
} from '../../../data/serde/index.ts'
import { readSchemaFrame, type SchemaIdOrGuid, withSchemaFrame } from '../../../protocol/index.ts'
import { isOrdered } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import {
  containsType,
  formatType,
  type Row,
  type SqlField,
  type SqlType,
  type SqlValue,
  structOf,
} from '../types/sql-type.ts'
import { isTimeKind } from '../types/time-text.ts'
import { type List, unlessNull } from '../types/value-parts.ts'
import { withKsqlErrors } from '../types/with-ksql-errors.ts'
import { compileAvroWriter } from './avro-writer.ts'
import {
  createValueReader,
  createValueWriter,
  hasOtherTimeUnit,
  toConnectSchema,
  toSqlType,
} from './connect-data.ts'
import { createConnectDecoder } from './connect-decoder.ts'
import { createDelimitedReader, createDelimitedWriter, findDelimiter } from './delimited.ts'
import type {
  FormatName,
  FormatSpec,
  ReaderOptions,
  RegisteredSchema,
  RowReader,
  RowWriter,
} from './format.ts'
import { createJsonReader } from './json-reader.ts'
import { createJsonWriter } from './json-writer.ts'
import { KAFKA_CODECS } from './kafka-format.ts'
import { createMessageWriter, findMessage } from './protobuf.ts'

const MAX_CACHED_READERS = 1_000
const DEFAULT_AVRO_NAME = 'io.confluent.ksql.avro_schemas.KsqlDataSourceSchema'
const writeConnectJson = createConnectWriter({ hasNumericDecimals: false, replacesNull: false })

/** What each format can do. `schemaType` is null for a format without a registry. */
export const FORMATS: Readonly<
  Record<
    FormatName,
    { readonly schemaType: SchemaType | null; readonly canWrap: boolean; readonly canUnwrap: boolean }
  >
> = {
  KAFKA: { schemaType: null, canWrap: false, canUnwrap: true },
  DELIMITED: { schemaType: null, canWrap: false, canUnwrap: true },
  NONE: { schemaType: null, canWrap: false, canUnwrap: false },
  JSON: { schemaType: null, canWrap: true, canUnwrap: true },
  JSON_SR: { schemaType: 'JSON', canWrap: true, canUnwrap: true },
  CONNECT_JSON: { schemaType: null, canWrap: true, canUnwrap: true },
  AVRO: { schemaType: 'AVRO', canWrap: true, canUnwrap: true },
  PROTOBUF: { schemaType: 'PROTOBUF', canWrap: true, canUnwrap: false },
  PROTOBUF_NOSR: { schemaType: null, canWrap: true, canUnwrap: false },
}

/** Refuses columns and options that the format cannot hold. */
export function checkFormat(spec: FormatSpec): void {
  const { format, columns, isKey, schemaFullName } = spec
  if (format === 'DELIMITED') findDelimiter(spec)
  if (format === 'NONE' && !isKey) throw new KsqlError('The format NONE applies only to keys.')
  if (schemaFullName?.trim() === '') throw new KsqlError('The full name of the schema is empty.')
  if (format === 'KAFKA' && columns.length > 1)
    throw new KsqlError(
      `The format KAFKA holds only one column, not ${columns.length}. Use JSON, for example.`,
    )
  for (const { name, type } of columns) {
    if (isKey && containsType(type, ({ kind }) => kind === 'MAP'))
      throw new KsqlError(
        `The key column ${name} contains a MAP. Equal maps can have different bytes, so they cannot be keys.`,
      )
    if (
      format === 'NONE' ||
      (format === 'KAFKA' && !KAFKA_CODECS[type.kind]) ||
      (format === 'DELIMITED' && !isOrdered(type))
    )
      throw new KsqlError(
        `The format ${format} cannot hold the column ${name} of the type ${formatType(type)}.`,
      )
    if (containsType(type, (part) => part.kind === 'MAP' && part.key.kind !== 'STRING'))
      throw new KsqlError(`In the format ${format}, the keys of the maps in ${name} must be strings.`)
  }
  if (format !== 'AVRO' && !format.startsWith('PROTOBUF')) return
  const isInvalid = ({ name }: SqlField) => !/^[A-Za-z_]\w*$/.test(name)
  containsType(topOf(spec).type, (part) => {
    const invalid = part.kind === 'STRUCT' ? part.fields.find(isInvalid) : undefined
    if (invalid === undefined) return false
    throw new KsqlError(
      `In the format ${format}, a name may contain only letters, digits and _, and cannot start with a digit. Rename \`${invalid.name}\` with AS.`,
    )
  })
  createSchema(spec)
}

/** Returns the schema to register for the columns. */
export function createSchema(spec: FormatSpec): SchemaText {
  return withKsqlErrors((): SchemaText => {
    if (spec.format.startsWith('PROTOBUF'))
      return {
        type: 'PROTOBUF',
        text: createProtoText(
          {
            fields: spec.columns.map(({ name, type }) => ({ name, schema: toConnectSchema(type) })),
            name: spec.schemaFullName,
          },
          { dialect: 'sql', nullable: spec.nullableRepresentation },
        ),
        references: [],
      }
    const { type } = topOf(spec)
    if (spec.format !== 'AVRO')
      return { type: 'JSON', text: jsonSchemaFormat.createWriter(toConnectSchema(type)).text, references: [] }
    const schema = toConnectSchema(type, spec.schemaFullName ?? DEFAULT_AVRO_NAME)
    return { type: 'AVRO', text: createAvroText(schema, { hasOneNamespace: true }), references: [] }
  })(undefined)
}

/** Returns the columns of a schema, with names in upper case unless `keepsCase`. An unwrapped column is ROWKEY or ROWVAL. */
export function inferColumns(
  text: SchemaText,
  spec: Omit<FormatSpec, 'columns'> & { readonly keepsCase?: boolean; readonly columns?: unknown },
): readonly SqlField[] {
  const schema = withKsqlErrors(() => {
    if (text.type === 'JSON') return parseJsonSchema(text.text)
    if (text.type === 'AVRO') return compileAvroSchema(text).schema
    const { message, schema: messageSchema } = findMessage(text, spec.schemaFullName)
    if (`.${spec.schemaFullName ?? message.name}`.endsWith(`.${message.name}`)) return messageSchema
    throw new KsqlError(`The Protobuf schema has no message ${spec.schemaFullName}.`)
  })(undefined)
  if (schema === null)
    throw new KsqlError(
      'The JSON Schema has no SQL type. List the columns in the statement, without a schema id.',
    )
  const type = toSqlType(schema, spec.keepsCase === true)
  if (spec.isUnwrapped && text.type !== 'PROTOBUF') return [{ name: spec.isKey ? 'ROWKEY' : 'ROWVAL', type }]
  if (type.kind === 'STRUCT') return type.fields
  throw new KsqlError(
    `The schema describes a single ${formatType(type)}, not a record. Set WRAP_SINGLE_VALUE=false.`,
  )
}

/** Returns the reader of a key or value that is not null. */
export function createRowReader(spec: FormatSpec, options: ReaderOptions = {}): RowReader {
  const [first] = spec.columns
  if (first === undefined) return () => []
  if (spec.format === 'JSON') return createJsonReader(spec, options.neededColumns)
  if (spec.format === 'DELIMITED') return createDelimitedReader(spec)
  if (spec.format === 'CONNECT_JSON') {
    const [decode, toRow] = [createConnectDecoder(), createDataReader(spec)]
    return withKsqlErrors((bytes) => toRow(decode(bytes)))
  }
  if (spec.format === 'KAFKA') {
    const codec = KAFKA_CODECS[first.type.kind]
    return (bytes) => [codec?.read(bytes) ?? null]
  }
  if (spec.format !== 'PROTOBUF_NOSR') return withKsqlErrors(createFramedReader(spec, options))
  const { message, schema, read } = findMessage(createSchema(spec), spec.schemaFullName)
  const toRow = createDataReader(spec)
  return withKsqlErrors((bytes) => toRow({ schema, value: read(message.decode(bytes)) }))
}

/** Returns the writer. A format with a registry writes by the given schema. */
export function createRowWriter(spec: FormatSpec, registered?: RegisteredSchema): RowWriter {
  const [first] = spec.columns
  if (first === undefined) return () => null
  if (spec.format === 'DELIMITED') return createDelimitedWriter(spec)
  if (spec.format === 'KAFKA') {
    const write = unlessNull(KAFKA_CODECS[first.type.kind]?.write ?? (() => null))
    return (row) => write(row[0])
  }
  const { type, isUnwrapped } = topOf(spec)
  const encode = withKsqlErrors(() => createEncoder(spec, type, registered?.schema))(undefined)
  const needsId = FORMATS[spec.format].schemaType !== null
  return withKsqlErrors((row) => {
    const value = isUnwrapped ? (row[0] ?? null) : row
    if (value === null) return null
    if (!needsId) return encode(value)
    if (registered === undefined) throw new KsqlError(`The format ${spec.format} needs a registered schema.`)
    return withSchemaFrame(registered.id, encode(value))
  })
}

function createEncoder(
  spec: FormatSpec,
  type: SqlType,
  text: SchemaText | undefined,
): (value: SqlValue) => Buffer {
  if (spec.format === 'JSON' || spec.format === 'JSON_SR') {
    const schema = spec.format === 'JSON_SR' && text?.type === 'JSON' ? parseJsonSchema(text.text) : null
    const write = createJsonWriter(type)
    if (schema === null || !hasOtherTimeUnit(schema, type)) return (value) => Buffer.from(write(value))
    const convert = createValueWriter(type, schema)
    return (value) => Buffer.from(writeReadableJson(schema, convert(value)))
  }
  if (spec.format === 'CONNECT_JSON') {
    const schema = toConnectSchema(type)
    const convert = createValueWriter(type, schema)
    return (value) => wrapInEnvelope(schema, writeConnectJson(schema, convert(value)))
  }
  if (spec.format === 'AVRO') {
    const avro = parseAvroSchema(text ?? createSchema(spec))
    const write = compileAvroWriter(type, avro)
    return (value) => {
      if (avro.kind === 'bytes' && Buffer.isBuffer(value)) return value // Confluent's serializer writes no length here
      const writer = new AvroWriter()
      write(writer, value)
      return writer.writtenBytes
    }
  }
  const { file, message, schema } = findMessage(text ?? createSchema(spec), spec.schemaFullName)
  const write = unlessNull(createMessageWriter(spec.columns, message, schema))
  const indexes = spec.format === 'PROTOBUF' ? encodeMessageIndexes(file, message) : Buffer.alloc(0)
  return (row) => Buffer.concat([indexes, write(row) ?? Buffer.alloc(0)])
}

function createFramedReader(spec: FormatSpec, { findSchema, neededColumns }: ReaderOptions): RowReader {
  const readJson = spec.format === 'JSON_SR' ? createJsonReader(spec, neededColumns) : undefined
  const toRow = createDataReader(spec)
  const { type } = topOf(spec)
  const hasTimes = containsType(type, ({ kind }) => isTimeKind(kind))
  const readers = new BoundedCache<SchemaIdOrGuid, RowReader>(MAX_CACHED_READERS)
  const compileReader = (key: SchemaIdOrGuid): RowReader => {
    const text = findSchema?.(key)
    // JSON needs its schema only for the unit of a time.
    if (readJson !== undefined) {
      const schema = text?.type === 'JSON' ? parseJsonSchema(text.text) : null
      if (text === undefined || schema === null || !hasOtherTimeUnit(schema, type)) return readJson
      const readData = jsonSchemaFormat.createReader(text)
      return (payload) => toRow(readData(payload))
    }
    if (text?.type !== spec.format)
      throw new KsqlError(`The registry has no ${spec.format} schema with the id ${key}.`)
    const readData = text.type === 'AVRO' ? createAvroReader(text) : createProtobufReader(text)
    return (payload) => toRow(readData(payload))
  }
  return (bytes) => {
    const frame = readSchemaFrame(bytes)
    if (frame === null)
      throw new KsqlError(`The record does not start with a schema id, so its format is not ${spec.format}.`)
    const payload = bytes.subarray(frame.sizeBytes)
    if (readJson !== undefined && !hasTimes) return readJson(payload)
    return readers.getOrCreate(frame.key, compileReader)(payload)
  }
}

/** Returns the reader of Connect's data. JSON without a schema is read as the format JSON reads it. */
export function createDataReader(spec: FormatSpec): (data: Data) => Row | null {
  const { type, isUnwrapped } = topOf(spec)
  const readerOf = cacheBySchema((schema: Schema) => createValueReader(schema, type))
  const toRow = unlessNull((value: List): Row => (isUnwrapped ? [value] : value))
  const readJson = createJsonReader(spec)
  return ({ schema, value }) =>
    schema === null ? readJson(Buffer.from(writeReadableJson(null, value))) : toRow(readerOf(schema)(value))
}

/** Returns the type of the whole key or value. */
function topOf({ format, columns, isUnwrapped }: FormatSpec): {
  readonly type: SqlType
  readonly isUnwrapped: boolean
} {
  const only = isUnwrapped && FORMATS[format].canUnwrap ? columns[0] : undefined
  return { type: only?.type ?? structOf(columns), isUnwrapped: only !== undefined }
}
