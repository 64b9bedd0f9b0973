/** Reads Avro as Connect's data. */

import { parseAvroSchema } from '../avro/avro-codec.ts'
import { AvroCursor } from '../avro/avro-cursor.ts'
import {
  type AvroType,
  nameOfType,
  type Primitive,
  type RecordType,
  type UnionType,
} from '../avro/avro-type.ts'
import { TIME_TYPES } from '../avro/logical-type.ts'
import { isJsonObject, type JsonObject, stringifyExactly } from '../json-text/exact-json.ts'
import type { SchemaText } from '../schema-codec.ts'
import { Decimal } from '../values/decimal.ts'
import { DataError } from './data-error.ts'
import { type Data, LOGICAL_NAMES, type Schema, Struct, type StructSchema, type Value } from './schema.ts'

/** A map whose keys are not strings is an array of these records. */
export const MAP_ENTRY_NAME = 'io.confluent.connect.avro.MapEntry'
const UNION_NAME = 'io.confluent.connect.avro.Union'

/** The names of Connect's or Debezium's types that mean the same as a logical type of Avro. */
const LOGICAL_TYPES: Readonly<Record<string, string>> = {
  decimal: LOGICAL_NAMES.decimal,
  date: LOGICAL_NAMES.date,
  'time-millis': LOGICAL_NAMES.time,
  'timestamp-millis': LOGICAL_NAMES.timestamp,
  'time-micros': 'io.debezium.time.MicroTime',
  'timestamp-micros': 'io.debezium.time.MicroTimestamp',
}

interface Reader {
  readonly schema: Schema
  readonly read: (cursor: AvroCursor) => Value
}

/** Has null for a record whose fields are being read. */
type Readers = Map<AvroType, Reader | null>

const readBytes = (cursor: AvroCursor, start: number) =>
  Buffer.from(cursor.bytes.subarray(start, cursor.position))
const readString = (cursor: AvroCursor) =>
  cursor.bytes.toString('utf8', cursor.skipLengthPrefixed(), cursor.position)

const PRIMITIVES: Readonly<Record<Primitive, Reader>> = {
  null: { schema: { type: 'string', optional: true }, read: () => null },
  boolean: { schema: { type: 'boolean' }, read: (cursor) => cursor.readBoolean() },
  int: { schema: { type: 'int32' }, read: (cursor) => cursor.readInt() },
  long: { schema: { type: 'int64' }, read: (cursor) => cursor.readLong() },
  float: { schema: { type: 'float32' }, read: (cursor) => cursor.readFloat() },
  double: { schema: { type: 'float64' }, read: (cursor) => cursor.readDouble() },
  bytes: { schema: { type: 'bytes' }, read: (cursor) => readBytes(cursor, cursor.skipLengthPrefixed()) },
  string: { schema: { type: 'string' }, read: readString },
}

/** @throws InvalidSchemaError, or DataError for a recursive schema. */
export function compileAvroSchema(text: SchemaText): Reader {
  return compile(parseAvroSchema(text), new Map())
}

/** Returns the reader of whole payloads. Throws like `compileAvroSchema`. */
export function createAvroReader(text: SchemaText): (payload: Buffer) => Data {
  const type = parseAvroSchema(text)
  const { schema, read } = compile(type, new Map())
  // As in Confluent's serializer, bytes at the top have no length.
  if (type.kind === 'bytes' && schema.name === undefined)
    return (payload) => ({ schema, value: Buffer.from(payload) })
  return (payload) => {
    const cursor = new AvroCursor(payload, 0, payload.length)
    const value = read(cursor)
    if (cursor.position < payload.length)
      throw new DataError('The bytes are longer than their schema describes.')
    return { schema, value }
  }
}

function compile(type: AvroType, readers: Readers): Reader {
  const known = readers.get(type)
  if (known === null)
    throw new DataError(
      `The Avro type ${nameOfType(type)} contains itself, which Loupe's Connect does not support.`,
    )
  if (known !== undefined) return known
  if (type.kind === 'union') return compileUnion(type, readers)
  readers.set(type, null)
  const reader = withLogicalType(compileKind(type, readers), type)
  readers.set(type, reader)
  return reader
}

function compileKind(type: Exclude<AvroType, UnionType>, readers: Readers): Reader {
  switch (type.kind) {
    case 'enum':
      return {
        schema: { type: 'string', name: type.fullName },
        read: (cursor) => type.symbols[cursor.readIndex(type.symbols.length)] ?? null,
      }
    case 'fixed':
      return {
        schema: { type: 'bytes', name: type.fullName },
        read: (cursor) => readBytes(cursor, cursor.skip(type.sizeBytes)),
      }
    case 'map': {
      const { schema, read } = compile(type.values, readers)
      return {
        schema: { type: 'map', keys: { type: 'string' }, values: schema },
        read: (cursor) => new Map(readBlocks(cursor, () => [readString(cursor), read(cursor)] as const)),
      }
    }
    case 'array': {
      const { schema, read } = compile(type.items, readers)
      const readItems = (cursor: AvroCursor) => readBlocks(cursor, () => read(cursor))
      const [key, value] = schema.type === 'struct' && schema.name === MAP_ENTRY_NAME ? schema.fields : []
      if (key === undefined || value === undefined)
        return { schema: { type: 'array', items: schema }, read: readItems }
      const toEntry = (item: Value) =>
        item instanceof Struct
          ? ([item.values[0] ?? null, item.values[1] ?? null] as const)
          : ([null, null] as const)
      return {
        schema: { type: 'map', keys: key.schema, values: value.schema },
        read: (cursor) => new Map(readItems(cursor).map(toEntry)),
      }
    }
    case 'record':
      return compileRecord(type, readers)
    default:
      return PRIMITIVES[type.kind]
  }
}

function compileRecord(record: RecordType, readers: Readers): Reader {
  const fields = record.fields.map(({ name, type, defaultValue }) => {
    const { schema, read } = compile(type, readers)
    const isPlain =
      typeof defaultValue === 'string' ||
      typeof defaultValue === 'boolean' ||
      (typeof defaultValue === 'number' && Number.isSafeInteger(defaultValue))
    return {
      name,
      read,
      schema:
        isPlain && schema.type !== 'bytes' && schema.type !== 'struct' ? { ...schema, defaultValue } : schema,
    }
  })
  const properties = readProperties(record.properties)
  const schema: StructSchema = {
    type: 'struct',
    ...properties,
    name: properties.name ?? (/\.ConnectDefault\d*$/.test(record.fullName) ? undefined : record.fullName),
    fields: fields.map((field) => ({ name: field.name, schema: field.schema })),
  }
  return {
    schema,
    read: (cursor) =>
      new Struct(
        schema,
        fields.map(({ read }) => read(cursor)),
      ),
  }
}

/** A union of several types is a struct with one optional field for each. */
function compileUnion(union: UnionType, readers: Readers): Reader {
  const names = union.branches.map((type) => ('name' in type ? type.name : type.kind))
  const branches = union.branches.map((type) => {
    const hasOwnName = 'name' in type && names.indexOf(type.name) === names.lastIndexOf(type.name)
    return {
      ...compile(type, readers),
      branch: hasOwnName ? type.name : nameOfType(type).replaceAll('.', '_'),
    }
  })
  const others = branches.filter(({ branch }) => branch !== 'null')
  const optional = others.length < branches.length
  const pick = (cursor: AvroCursor) => branches[cursor.readIndex(branches.length)]
  const [only, second] = others
  if (only !== undefined && second === undefined)
    return {
      schema: { ...only.schema, optional },
      read: (cursor) => pick(cursor)?.read(cursor) ?? null,
    }
  const fields = others.map(({ branch, schema }) => ({ name: branch, schema: { ...schema, optional: true } }))
  const schema: StructSchema = { type: 'struct', name: UNION_NAME, optional, fields }
  const read = (cursor: AvroCursor) => {
    const picked = pick(cursor)
    return picked?.branch === 'null'
      ? null
      : new Struct(
          schema,
          others.map((other) => (other === picked ? other.read(cursor) : null)),
        )
  }
  return { schema, read }
}

function withLogicalType(reader: Reader, type: Exclude<AvroType, UnionType>): Reader {
  const { schema, read } = reader
  const { properties: json } = type
  if (schema.type === 'struct' || json === undefined) return reader
  const properties = readProperties(json)
  const logicalType = findLogicalType(type, json)
  const name = properties.name ?? LOGICAL_TYPES[logicalType] ?? schema.name
  if (name !== LOGICAL_NAMES.decimal || schema.type !== 'bytes') {
    const isToldByName = logicalType === '' || (name !== undefined && name === LOGICAL_TYPES[logicalType])
    const smallType = (['int8', 'int16'] as const).find((small) => small === json['connect.type'])
    return {
      ...reader,
      schema: {
        ...(smallType === undefined ? schema : { type: smallType }),
        ...properties,
        name,
        ...(!isToldByName && { avroLogicalType: logicalType }),
      },
    }
  }
  const scale = Number(json['scale'] ?? properties.parameters?.['scale'] ?? 0)
  const parameters = properties.parameters ?? {
    scale: String(scale),
    'connect.decimal.precision': String(Number(json['precision'])),
  }
  return {
    ...reader,
    schema: { type: 'bytes', name, version: 1, parameters },
    read: (cursor) => {
      const bytes = read(cursor)
      return Buffer.isBuffer(bytes) ? Decimal.fromBytes(bytes, scale) : bytes
    },
  }
}

/** Returns an empty text for a logical type that does not fit its type, such as a date in a string. Avro says to ignore these. */
function findLogicalType(type: Exclude<AvroType, UnionType>, { logicalType: name }: JsonObject): string {
  if (typeof name !== 'string') return ''
  if (Object.hasOwn(TIME_TYPES, name)) return TIME_TYPES[name]?.base === type.kind ? name : ''
  if (name === 'decimal') return type.kind === 'bytes' || type.kind === 'fixed' ? name : ''
  return type.kind === 'fixed' && type.logical?.name === name ? name : ''
}

function readProperties(json: JsonObject = {}): Pick<Schema, 'name' | 'doc' | 'version' | 'parameters'> {
  const {
    'connect.name': name,
    'connect.doc': doc,
    'connect.version': version,
    'connect.parameters': parameters,
  } = json
  const toText = (value: unknown) => (typeof value === 'string' ? value : stringifyExactly(value))
  return {
    name: typeof name === 'string' ? name : undefined,
    doc: typeof doc === 'string' ? doc : undefined,
    version: typeof version === 'number' ? version : undefined,
    parameters: isJsonObject(parameters)
      ? Object.fromEntries(Object.entries(parameters).map(([key, value]) => [key, toText(value)]))
      : undefined,
  }
}

function readBlocks<Item>(cursor: AvroCursor, read: () => Item): Item[] {
  const items: Item[] = []
  for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
    for (; count > 0; count -= 1) items.push(read())
  return items
}
