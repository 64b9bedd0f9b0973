/** Reads Avro as Connect's data. It walks the JSON of the schema, because the parsed model has no `connect.*` properties. */
import { parseAvroSchema, toAvroJson } from '../avro/avro-codec.ts'
import { AvroCursor } from '../avro/avro-cursor.ts'
import type { SchemaText } from '../schema-codec.ts'
import { DataError } from './data-error.ts'
import { Decimal } from './decimal.ts'
import {
  type Data,
  LOGICAL_NAMES,
  type PrimitiveType,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from './schema.ts'

/** A map whose keys are not strings is an array of these records. */
export const MAP_ENTRY_NAME = 'io.confluent.connect.avro.MapEntry'
const UNION_NAME = 'io.confluent.connect.avro.Union'

/** The names of Connect's or Debezium's types that mean the same as a logical type of Avro. */
const LOGICAL_TYPES: Readonly<Record<string, string>> = {
  date: LOGICAL_NAMES.date,
  'time-millis': LOGICAL_NAMES.time,
  'timestamp-millis': LOGICAL_NAMES.timestamp,
  'time-micros': 'io.debezium.time.MicroTime',
  'timestamp-micros': 'io.debezium.time.MicroTimestamp',
}

type AvroJson = string | readonly AvroJson[] | AvroObject

interface AvroObject {
  readonly type: AvroJson
  readonly name?: string
  readonly namespace?: string
  readonly fields?: readonly { readonly name: string; readonly type: AvroJson; readonly default?: unknown }[]
  readonly items?: AvroJson
  readonly values?: AvroJson
  readonly symbols?: readonly string[]
  readonly size?: number
  readonly scale?: number
  readonly precision?: number
  readonly logicalType?: string
  readonly 'connect.name'?: string
  readonly 'connect.type'?: string
  readonly 'connect.doc'?: string
  readonly 'connect.version'?: number
  readonly 'connect.parameters'?: Readonly<Record<string, string>>
}

interface Reader {
  readonly schema: Schema
  readonly read: (cursor: AvroCursor) => Value
  /** The name of its field if the type is a branch of a union. */
  readonly branch: string
}

/** `types` has null for a record whose fields are being read. */
interface Scope {
  readonly namespace: string
  readonly types: Map<string, Reader | null>
}

const readBytes = (cursor: AvroCursor, start: number) =>
  Buffer.from(cursor.bytes.subarray(start, cursor.position))
const readString = (cursor: AvroCursor) =>
  cursor.bytes.toString('utf8', cursor.skipLengthPrefixed(), cursor.position)

const PRIMITIVES = new Map<string, readonly [PrimitiveType, Reader['read']]>([
  ['null', ['string', () => null]],
  ['boolean', ['boolean', (cursor) => cursor.readBoolean()]],
  ['int', ['int32', (cursor) => cursor.readInt()]],
  ['long', ['int64', (cursor) => cursor.readLong()]],
  ['float', ['float32', (cursor) => cursor.readFloat()]],
  ['double', ['float64', (cursor) => cursor.readDouble()]],
  ['bytes', ['bytes', (cursor) => readBytes(cursor, cursor.skipLengthPrefixed())]],
  ['string', ['string', readString]],
])

/** @throws InvalidSchemaError, or DataError for a recursive schema. */
export function compileAvroSchema(text: SchemaText): Reader {
  parseAvroSchema(text) // also limits the depth
  const scope: Scope = { namespace: '', types: new Map() }
  for (const reference of text.references) compile(JSON.parse(toAvroJson(reference.text)), scope)
  return compile(JSON.parse(toAvroJson(text.text)), scope)
}

/** Returns the reader of whole payloads. Throws like `compileAvroSchema`. */
export function createAvroReader(text: SchemaText): (payload: Buffer) => Data {
  const { schema, read } = compileAvroSchema(text)
  // As in Confluent's serializer, bytes at the top have no length.
  if (schema.type === 'bytes' && schema.name === undefined && /^\s*"bytes"\s*$/.test(text.text))
    return (payload) => ({ schema, value: Buffer.from(payload) })
  return (payload) => {
    const cursor = new AvroCursor(payload, 0, payload.length)
    const value = read(cursor)
    if (cursor.position < payload.length)
      throw new DataError('The bytes are longer than their schema describes.')
    return { schema, value }
  }
}

function compile(json: AvroJson, scope: Scope): Reader {
  if (typeof json === 'string') return compileName(json, scope)
  if (!('type' in json)) return compileUnion(json, scope)
  const reader = withLogicalType(compileObject(json, scope), json)
  if (json.name !== undefined) scope.types.set(toFullName(json, scope), reader)
  return reader
}

function compileName(name: string, { namespace, types }: Scope): Reader {
  const [type, read] = PRIMITIVES.get(name) ?? []
  if (type !== undefined && read !== undefined)
    return { schema: name === 'null' ? { type, optional: true } : { type }, read, branch: name }
  const reader = types.get(types.has(`${namespace}.${name}`) ? `${namespace}.${name}` : name)
  if (reader) return reader
  throw new DataError(`The Avro type ${name} contains itself, which Loupe's Connect does not support.`)
}

function compileObject(json: AvroObject, scope: Scope): Reader {
  const { type, items = 'null', values = 'null', symbols = [], size = 0 } = json
  const fullName = toFullName(json, scope)
  const branch = fullName.slice(fullName.lastIndexOf('.') + 1)
  switch (type) {
    case 'enum':
      return {
        schema: { type: 'string', name: fullName },
        branch,
        read: (cursor) => symbols[cursor.readIndex(symbols.length)] ?? null,
      }
    case 'fixed':
      return {
        schema: { type: 'bytes', name: fullName },
        branch,
        read: (cursor) => readBytes(cursor, cursor.skip(size)),
      }
    case 'map': {
      const { schema, read } = compile(values, scope)
      return {
        schema: { type, keys: { type: 'string' }, values: schema },
        branch: type,
        read: (cursor) => new Map(readBlocks(cursor, () => [readString(cursor), read(cursor)] as const)),
      }
    }
    case 'array': {
      const { schema, read } = compile(items, scope)
      const readItems = (cursor: AvroCursor) => readBlocks(cursor, () => read(cursor))
      const [key, value] = schema.type === 'struct' && schema.name === MAP_ENTRY_NAME ? schema.fields : []
      if (key === undefined || value === undefined)
        return { schema: { type, items: schema }, branch: type, read: readItems }
      const toEntry = (item: Value) =>
        item instanceof Struct
          ? ([item.values[0] ?? null, item.values[1] ?? null] as const)
          : ([null, null] as const)
      return {
        schema: { type: 'map', keys: key.schema, values: value.schema },
        branch: type,
        read: (cursor) => new Map(readItems(cursor).map(toEntry)),
      }
    }
    case 'record':
    case 'error':
      return { ...compileRecord(json, fullName, scope), branch }
    default:
      return compile(type, scope)
  }
}

function compileRecord(json: AvroObject, fullName: string, { types }: Scope): Omit<Reader, 'branch'> {
  types.set(fullName, null)
  const namespace = fullName.slice(0, Math.max(fullName.lastIndexOf('.'), 0))
  const fields = (json.fields ?? []).map(({ name, type, default: fallback }) => {
    const { schema, read } = compile(type, { namespace, types })
    const isPlain =
      schema.type !== 'bytes' &&
      (typeof fallback === 'string' || typeof fallback === 'boolean' || Number.isSafeInteger(fallback))
    // The cast is safe, because `isPlain` has checked the type.
    return {
      name,
      read,
      schema: isPlain && schema.type !== 'struct' ? { ...schema, defaultValue: fallback as Value } : schema,
    }
  })
  const schema: StructSchema = {
    type: 'struct',
    ...readProperties(json),
    name: json['connect.name'] ?? (/\.ConnectDefault\d*$/.test(fullName) ? undefined : fullName),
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
function compileUnion(json: readonly AvroJson[], scope: Scope): Reader {
  const branches = json.map((branch) => compile(branch, scope))
  const others = branches.filter(({ branch }) => branch !== 'null')
  const optional = others.length < branches.length
  const pick = (cursor: AvroCursor) => branches[cursor.readIndex(branches.length)]
  const [only, second] = others
  if (only !== undefined && second === undefined)
    return {
      schema: { ...only.schema, optional },
      branch: only.branch,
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
  return { schema, branch: 'union', read }
}

function withLogicalType(reader: Reader, json: AvroObject): Reader {
  const { schema, read } = reader
  if (schema.type === 'struct') return reader
  const properties = readProperties(json)
  const logicalName =
    json.logicalType === 'decimal' ? LOGICAL_NAMES.decimal : LOGICAL_TYPES[json.logicalType ?? '']
  const name = json['connect.name'] ?? logicalName ?? schema.name
  if (name !== LOGICAL_NAMES.decimal || schema.type !== 'bytes') {
    const smallType = (['int8', 'int16'] as const).find((type) => type === json['connect.type'])
    return {
      ...reader,
      schema: { ...(smallType === undefined ? schema : { type: smallType }), ...properties, name },
    }
  }
  const scale = Number(json.scale ?? properties.parameters?.['scale'] ?? 0)
  const parameters = properties.parameters ?? {
    scale: String(scale),
    'connect.decimal.precision': String(json.precision),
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

function readProperties(json: AvroObject): Pick<Schema, 'doc' | 'version' | 'parameters'> {
  return {
    doc: json['connect.doc'],
    version: json['connect.version'],
    parameters: json['connect.parameters'],
  }
}

function toFullName({ name = '', namespace }: AvroObject, scope: Scope): string {
  const prefix = namespace ?? scope.namespace
  return name.includes('.') || !prefix ? name : `${prefix}.${name}`
}

function readBlocks<Item>(cursor: AvroCursor, read: () => Item): Item[] {
  const items: Item[] = []
  for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
    for (; count > 0; count -= 1) items.push(read())
  return items
}
