/** Writes Connect's structs as Protobuf messages. Fields are numbered in their order. */
import protobuf from 'protobufjs'
import { DAY_MS, fieldsOf } from '../../../base/index.ts'
import { encodeMessageIndexes } from '../protobuf/message-indexes.ts'
import { parseProtoFile } from '../protobuf/parse-protobuf.ts'
import { Decimal } from '../values/decimal.ts'
import { DataError } from './data-error.ts'
import { createProtobufReader } from './protobuf-reader.ts'
import { createProtoText } from './protobuf-text.ts'
import {
  isArray,
  isMap,
  isUint64,
  LOGICAL_NAMES,
  type Schema,
  Struct,
  toUnsigned,
  type Value,
} from './schema.ts'
import { refuseValue, type SchemaFormat } from './schema-format.ts'

/** The format. */
export const protobufFormat: SchemaFormat = {
  createWriter: (schema) => {
    if (schema.type !== 'struct')
      throw new DataError(`Protobuf needs a struct, not the type ${schema.type}. Wrap it with HoistField.`)
    const text = createProtoText(schema, { dialect: 'connect', nullable: 'OPTIONAL' })
    const file = parseProtoFile(text, [])
    const [type] = file.types
    if (!(type instanceof protobuf.Type)) throw new DataError('The schema has no message.')
    const indexes = encodeMessageIndexes(file, type)
    return {
      text,
      write: (value) =>
        Buffer.concat([indexes, type.encode(type.fromObject(fieldsOf(toObject(schema, value)))).finish()]),
    }
  },
  createReader: createProtobufReader,
}

/** Returns what protobufjs accepts in `fromObject`. */
export function toObject(schema: Schema, value: Value): unknown {
  if (value === null)
    throw new DataError('Protobuf cannot hold a null in an array or map, or in a required field.')
  if (schema.type === 'array')
    return (isArray(value) ? value : refuseValue(schema, value)).map((item) => toObject(schema.items, item))
  if (schema.type === 'map')
    return Object.fromEntries(
      [...(isMap(value) ? value : refuseValue(schema, value))].map(([key, item]) => [
        key,
        toObject(schema.values, item),
      ]),
    )
  if (schema.type === 'struct') {
    const { values } = value instanceof Struct ? value : refuseValue(schema, value)
    return Object.fromEntries(
      schema.fields.flatMap(({ name, schema: part }, index) => {
        const item = values[index] ?? (part.optional === true ? undefined : (part.defaultValue ?? null))
        return item === undefined ? [] : [[name, toObject(part, item)]]
      }),
    )
  }
  if (
    isUint64(schema) &&
    (typeof value === 'number' || typeof value === 'bigint' || value instanceof Decimal)
  )
    return String(toUnsigned(value instanceof Decimal ? value.withScale(0).unscaled : value))
  if (value instanceof Decimal) return { value: value.toBytes(), scale: value.scale }
  if (typeof value !== 'number') return typeof value === 'bigint' ? String(value) : value
  const time = new Date(schema.name === LOGICAL_NAMES.date ? value * DAY_MS : value)
  const nanos = time.getUTCMilliseconds() * 1_000_000
  if (schema.name === LOGICAL_NAMES.timestamp) return { seconds: Math.floor(value / 1_000), nanos }
  if (schema.name === LOGICAL_NAMES.date)
    return { year: time.getUTCFullYear(), month: time.getUTCMonth() + 1, day: time.getUTCDate() }
  return schema.name === LOGICAL_NAMES.time
    ? { hours: time.getUTCHours(), minutes: time.getUTCMinutes(), seconds: time.getUTCSeconds(), nanos }
    : value
}
