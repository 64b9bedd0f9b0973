/** Writes Connect's structs as Protobuf messages. Fields are numbered in their order. */
import protobuf from 'protobufjs'
import { encodeMessageIndexes } from '../protobuf/message-indexes.ts'
import { parseProtoFile } from '../protobuf/parse-protobuf.ts'
import { DataError } from './data-error.ts'
import { Decimal } from './decimal.ts'
import { createProtobufReader } from './protobuf-reader.ts'
import {
  isArray,
  isMap,
  LOGICAL_NAMES,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from './schema.ts'
import { checkFieldName, refuseValue, type SchemaFormat, toTypeName } from './schema-format.ts'

const DAY_MS = 86_400_000
const SCALARS = {
  int8: 'int32',
  int16: 'int32',
  int32: 'int32',
  int64: 'int64',
  float32: 'float',
  float64: 'double',
  boolean: 'bool',
  string: 'string',
  bytes: 'bytes',
}

/** The message and its import for each logical type. */
const LOGICAL_TYPES: Readonly<Record<string, readonly [string, string]>> = {
  [LOGICAL_NAMES.decimal]: ['confluent.type.Decimal', 'confluent/type/decimal.proto'],
  [LOGICAL_NAMES.date]: ['google.type.Date', 'google/type/date.proto'],
  [LOGICAL_NAMES.time]: ['google.type.TimeOfDay', 'google/type/timeofday.proto'],
  [LOGICAL_NAMES.timestamp]: ['google.protobuf.Timestamp', 'google/protobuf/timestamp.proto'],
}

/** The format. */
export const protobufFormat: SchemaFormat = {
  createWriter: (schema) => {
    if (schema.type !== 'struct')
      throw new DataError(`Protobuf needs a struct, not the type ${schema.type}. Wrap it with HoistField.`)
    const parts = toTypeName(schema.name ?? 'ConnectDefault1').split('.')
    const imports = new Set<string>()
    const message = toMessage(parts.pop() ?? '', schema, imports)
    const header = [
      ...(parts.length > 0 ? [`package ${parts.join('.')};`] : []),
      ...[...imports].sort().map((path) => `import "${path}";`),
    ]
    const text = ['syntax = "proto3";', ...header, '', ...message, ''].join('\n')
    const file = parseProtoFile(text, [])
    const [type] = file.types
    if (!(type instanceof protobuf.Type)) throw new DataError('The schema has no message.')
    const indexes = encodeMessageIndexes(file, type)
    return {
      text,
      write: (value) =>
        Buffer.concat([indexes, type.encode(type.fromObject(Object(toObject(schema, value)))).finish()]),
    }
  },
  createReader: createProtobufReader,
}

/** Returns the lines of a message. The message of a field is nested, and named after the field. */
function toMessage(name: string, { fields }: StructSchema, imports: Set<string>): string[] {
  const nested: string[] = []
  const lines = fields.map(({ name: fieldName, schema }, index) => {
    const item = schema.type === 'array' ? schema.items : schema.type === 'map' ? schema.values : schema
    if (
      item.type === 'array' ||
      item.type === 'map' ||
      (schema.type === 'map' && schema.keys.type !== 'string')
    )
      throw new DataError(
        `Protobuf cannot hold the field ${fieldName}: it nests arrays or maps, or has keys that are no strings.`,
      )
    const [logicalType, path] = LOGICAL_TYPES[item.name ?? ''] ?? []
    if (path !== undefined) imports.add(path)
    const type =
      logicalType ?? (item.type === 'struct' ? `${checkFieldName(fieldName)}_Message` : SCALARS[item.type])
    if (item.type === 'struct') nested.push(...toMessage(type, item, imports))
    const isOptionalScalar = schema.optional === true && logicalType === undefined && item.type !== 'struct'
    const label =
      schema.type === 'array'
        ? `repeated ${type}`
        : schema.type === 'map'
          ? `map<string, ${type}>`
          : isOptionalScalar
            ? `optional ${type}`
            : type
    const scale = item.name === LOGICAL_NAMES.decimal ? Number(item.parameters?.['scale']) : null
    if (scale !== null) imports.add('confluent/meta.proto')
    const option =
      scale === null ? '' : ` [(confluent.field_meta) = { params: [{ key: "scale", value: "${scale}" }] }]`
    return `${label} ${checkFieldName(fieldName)} = ${index + 1}${option};`
  })
  return [`message ${name} {`, ...[...lines, ...nested].map((line) => `  ${line}`), '}']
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
