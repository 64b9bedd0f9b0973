/** Reads Protobuf messages as Connect's structs. */

import protobuf from 'protobufjs'
import { DAY_MS, fieldsOf } from '../../../base/index.ts'
import { toInt64 } from '../../../protocol/index.ts'
import { readFieldParameters } from '../protobuf/field-parameters.ts'
import { readMessageType } from '../protobuf/message-indexes.ts'
import { parseProtoFile } from '../protobuf/parse-protobuf.ts'
import type { SchemaText } from '../schema-codec.ts'
import { Decimal } from '../values/decimal.ts'
import { DataError } from './data-error.ts'
import { reportLoss } from './read-losses.ts'
import {
  type Data,
  LOGICAL_NAMES,
  type Schema,
  Struct,
  type StructSchema,
  UINT64_SCHEMA,
  type Value,
} from './schema.ts'

/** `read` gets what protobufjs has decoded. */
interface Reader {
  readonly schema: Schema
  readonly read: (value: unknown) => Value
}

/** @throws InvalidSchemaError. The returned function throws DataError for a recursive message. */
export function createProtobufReader({ text, references }: SchemaText): (payload: Buffer) => Data {
  const file = parseProtoFile(text, references)
  const readers = new Map<protobuf.Type, Reader | null>()
  return (payload) => {
    const { type, end } = readMessageType(file, payload)
    const { schema, read } = compileMessage(type, readers)
    return { schema, value: read(type.decode(payload.subarray(end))) }
  }
}

/** `readers` has null for a message whose fields are being read. */
export function compileMessage(type: protobuf.Type, readers: Map<protobuf.Type, Reader | null>): Reader {
  const known = readers.get(type)
  if (known === null)
    throw new DataError(`The message ${type.name} contains itself, which Loupe's Connect does not support.`)
  if (known !== undefined) return known
  readers.set(type, null)
  const fields = type.fieldsArray.map((field) => ({ name: field.name, ...compileField(field, readers) }))
  const schema: StructSchema = {
    type: 'struct',
    name: type.fullName.slice(1),
    fields: fields.map((field) => ({ name: field.name, schema: field.schema })),
  }
  const read = (message: unknown) =>
    new Struct(
      schema,
      fields.map((field) =>
        field.schema.optional === true && !Object.hasOwn(fieldsOf(message), field.name)
          ? null
          : field.read(fieldsOf(message)[field.name]),
      ),
    )
  readers.set(type, { schema, read })
  return { schema, read }
}

function compileField(field: protobuf.Field, readers: Map<protobuf.Type, Reader | null>): Reader {
  const { schema, read } = withName(compileItem(field, readers), readFieldParameters(field)['connect.name'])
  if (field instanceof protobuf.MapField) {
    // protobufjs keeps a 64-bit key as its eight bytes.
    const toKey = (key: string) => {
      if (!field.keyType.endsWith('64')) return key
      const bytes = Buffer.from(key, 'latin1')
      return String(/^(u|f)/.test(field.keyType) ? bytes.readBigUInt64LE() : bytes.readBigInt64LE())
    }
    return {
      schema: { type: 'map', keys: { type: 'string' }, values: schema },
      read: (map) => new Map(Object.entries(fieldsOf(map)).map(([key, item]) => [toKey(key), read(item)])),
    }
  }
  if (field.repeated)
    return {
      schema: { type: 'array', items: schema },
      read: (items) => (Array.isArray(items) ? items.map(read) : []),
    }
  const optional = field.resolvedType instanceof protobuf.Type || (field.hasPresence && !field.required)
  return { schema: { ...schema, optional: Boolean(optional) }, read }
}

function withName({ schema: plainSchema, read }: Reader, name: string | undefined): Reader {
  if (name === undefined) return { schema: plainSchema, read }
  const schema = { ...plainSchema, name }
  if (schema.type !== 'struct') return { schema, read }
  return {
    schema,
    read: (message) => {
      const value = read(message)
      return value instanceof Struct ? new Struct(schema, value.values) : value
    },
  }
}

function compileItem(field: protobuf.Field, readers: Map<protobuf.Type, Reader | null>): Reader {
  const { type, resolvedType } = field
  if (resolvedType instanceof protobuf.Enum)
    return {
      schema: { type: 'string' },
      read: (number) => resolvedType.valuesById[Number(number)] ?? String(number),
    }
  if (resolvedType instanceof protobuf.Type)
    return compileKnownMessage(field, resolvedType, readers) ?? compileMessage(resolvedType, readers)
  if (type === 'string') return { schema: { type }, read: String }
  if (type === 'bytes') return { schema: { type }, read: copyBytes }
  if (type === 'bool') return { schema: { type: 'boolean' }, read: Boolean }
  if (type === 'float' || type === 'double')
    return { schema: { type: type === 'float' ? 'float32' : 'float64' }, read: Number }
  if (type.endsWith('64'))
    return {
      schema: /^(u|f)/.test(type) ? UINT64_SCHEMA : { type: 'int64' },
      read: (long) => {
        const number = BigInt(String(long))
        const signed = BigInt.asIntN(64, number)
        if (signed !== number) reportLoss('unsigned', field.name)
        return toInt64(signed)
      },
    }
  return { schema: { type: /^(u|f)/.test(type) ? 'int64' : 'int32' }, read: Number }
}

/** Returns null for a message that is no logical type or wrapper. */
function compileKnownMessage(
  field: protobuf.Field,
  type: protobuf.Type,
  readers: Map<protobuf.Type, Reader | null>,
): Reader | null {
  const get = (message: unknown, name: string): unknown => fieldsOf(message)[name]
  const timeReader = (
    kind: 'date' | 'time' | 'timestamp',
    read: (part: (name: string) => number) => number | null,
  ): Reader => ({
    schema: { type: kind === 'timestamp' ? 'int64' : 'int32', name: LOGICAL_NAMES[kind], version: 1 },
    read: (message) => read((name) => Number(String(get(message, name)))),
  })
  const toMs = (seconds: number, nanos: number) => {
    if (nanos % 1_000_000 !== 0) reportLoss('fraction', field.name)
    return seconds * 1_000 + Math.floor(nanos / 1_000_000)
  }
  switch (type.fullName.slice(1)) {
    case 'google.protobuf.Timestamp':
      return timeReader('timestamp', (part) => toMs(part('seconds'), part('nanos')))
    case 'google.type.TimeOfDay':
      return timeReader('time', (part) =>
        toMs((part('hours') * 60 + part('minutes')) * 60 + part('seconds'), part('nanos')),
      )
    case 'google.type.Date':
      return timeReader('date', (part) => toEpochDay(field, [part('year'), part('month'), part('day')]))
    case 'confluent.type.Decimal': {
      const read = (message: unknown) =>
        Decimal.fromBytes(copyBytes(get(message, 'value')), Number(get(message, 'scale')))
      const [scale, precision] = ['scale', 'precision'].map(
        (key) => /^-?\d+$/.exec(readFieldParameters(field)[key] ?? '')?.[0],
      )
      // Without a declared scale, only a string holds every value.
      if (scale === undefined)
        return { schema: { type: 'string' }, read: (message) => read(message).toString() }
      return {
        schema: {
          type: 'bytes',
          name: LOGICAL_NAMES.decimal,
          version: 1,
          parameters: {
            scale,
            ...(precision === undefined ? {} : { 'connect.decimal.precision': precision }),
          },
        },
        read: (message) => read(message).withScale(Number(scale)),
      }
    }
    default: {
      const wrapped = /^\.google\.protobuf\.\w+Value$/.test(type.fullName) ? type.fields['value'] : undefined
      if (wrapped === undefined) return null
      const { schema, read } = compileItem(wrapped, readers)
      return { schema, read: (message) => read(get(message, 'value')) }
    }
  }
}

/** The message may leave out its day or month, as for the expiry of a card. With no part, it is not set. */
function toEpochDay(
  { name }: protobuf.Field,
  [year, month, day]: readonly [number, number, number],
): number | null {
  if (year === 0 && month === 0 && day === 0) return null
  const date = new Date(new Date(0).setUTCFullYear(year, month - 1, day))
  if (date.getUTCMonth() === month - 1 && date.getUTCDate() === day) return date.getTime() / DAY_MS
  throw new DataError(`The field ${name} is not a whole date: its month or day is 0, or does not exist.`)
}

/** protobufjs gives an empty array for missing bytes. */
function copyBytes(bytes: unknown): Buffer {
  return bytes instanceof Uint8Array ? Buffer.from(bytes) : Buffer.alloc(0)
}
