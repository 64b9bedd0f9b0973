/** Writes Connect's data as Avro. The properties `connect.*` keep what Avro's types cannot say. */
import { AvroWriter } from '../avro/avro-writer.ts'
import { Decimal } from '../values/decimal.ts'
import { createAvroReader, MAP_ENTRY_NAME } from './avro-reader.ts'
import { DataError } from './data-error.ts'
import { isArray, isMap, LOGICAL_NAMES, type Schema, Struct, type Value } from './schema.ts'
import { checkFieldName, refuseValue, type SchemaFormat, toTypeName } from './schema-format.ts'
import { writeJsonSchema } from './write-json.ts'

const DEFAULT_NAME = 'io.confluent.connect.avro.ConnectDefault'
/** Avro requires a precision, and Connect's decimals need not have one. */
const DEFAULT_PRECISION = 64

const TYPE_NAMES = {
  int8: 'int',
  int16: 'int',
  int32: 'int',
  int64: 'long',
  float32: 'float',
  float64: 'double',
  boolean: 'boolean',
  string: 'string',
  bytes: 'bytes',
}
const LOGICAL_TYPES: Readonly<Record<string, string>> = {
  [LOGICAL_NAMES.decimal]: 'decimal',
  [LOGICAL_NAMES.date]: 'date',
  [LOGICAL_NAMES.time]: 'time-millis',
  [LOGICAL_NAMES.timestamp]: 'timestamp-millis',
}

type Write = (writer: AvroWriter, value: Value) => void

/** The format. */
export const avroFormat: SchemaFormat = {
  createWriter: (schema) => {
    // A null at the top is a tombstone, so it needs no union.
    const write = compileType(schema)
    return {
      text: createAvroText(schema),
      write: (value) => {
        const writer = new AvroWriter()
        write(writer, value)
        return writer.writtenBytes
      },
    }
  },
  createReader: createAvroReader,
}

/** The records that are defined already, because Avro defines a name only once. */
interface Definitions {
  readonly contents: Map<string, string>
  readonly hasOneNamespace: boolean
}

/** Returns the Avro schema. With `hasOneNamespace`, nested records inherit the namespace of the outermost. @throws DataError. */
export function createAvroText(schema: Schema, { hasOneNamespace = false } = {}): string {
  return JSON.stringify(toAvroType(schema, { contents: new Map(), hasOneNamespace }))
}

/** Returns the default as JSON. Defaults of other types are left out; a source always has values for them. */
function toDefault({ defaultValue }: Schema): string | number | boolean | undefined {
  if (typeof defaultValue === 'number') return Number.isFinite(defaultValue) ? defaultValue : undefined
  if (typeof defaultValue === 'string' || typeof defaultValue === 'boolean') return defaultValue
  const bytes = defaultValue instanceof Decimal ? defaultValue.toBytes() : defaultValue
  return Buffer.isBuffer(bytes) ? bytes.toString('latin1') : undefined
}

/** A default must have the type of the first branch. */
function toUnion(schema: Schema, names: Definitions): unknown {
  const type = toAvroType(schema, names)
  if (schema.optional !== true) return type
  return toDefault(schema) === undefined ? ['null', type] : [type, 'null']
}

function toAvroType(schema: Schema, names: Definitions): unknown {
  const { name, version, parameters, doc } = schema
  const properties = {
    'connect.doc': doc,
    'connect.version': version,
    'connect.parameters': parameters,
    'connect.name': name,
  }
  if (schema.type === 'array') return { type: 'array', items: toUnion(schema.items, names), ...properties }
  if (schema.type === 'map') {
    if (hasStringKeys(schema.keys))
      return { type: 'map', values: toUnion(schema.values, names), ...properties }
    const fields = [
      { name: 'key', schema: schema.keys },
      { name: 'value', schema: schema.values },
    ]
    return {
      type: 'array',
      items: toAvroType({ type: 'struct', name: MAP_ENTRY_NAME, fields }, names),
      ...properties,
    }
  }
  if (schema.type === 'struct') {
    const content = writeJsonSchema({ ...schema, optional: false })
    const baseName = toTypeName(name ?? DEFAULT_NAME)
    let fullName = baseName
    for (let count = 2; (names.contents.get(fullName) ?? content) !== content; count += 1)
      fullName = baseName + count
    if (names.contents.has(fullName)) return fullName
    const inheritsNamespace = names.hasOneNamespace && names.contents.size > 0
    names.contents.set(fullName, content)
    const fields = schema.fields.map((field) => ({
      name: checkFieldName(field.name),
      type: toUnion(field.schema, names),
      default: toDefault(field.schema) ?? (field.schema.optional === true ? null : undefined),
    }))
    const dot = fullName.lastIndexOf('.')
    return {
      type: 'record',
      name: fullName.slice(dot + 1),
      namespace: inheritsNamespace ? undefined : fullName.slice(0, Math.max(dot, 0)),
      fields,
      ...properties,
    }
  }
  const precision = Number(parameters?.['connect.decimal.precision'] ?? DEFAULT_PRECISION)
  const type = {
    type: TYPE_NAMES[schema.type],
    ...(name === LOGICAL_NAMES.decimal ? { scale: Number(parameters?.['scale']), precision } : {}),
    ...properties,
    'connect.type': schema.type === 'int8' || schema.type === 'int16' ? schema.type : undefined,
    logicalType: LOGICAL_TYPES[name ?? ''],
  }
  return Object.values(type).filter((part) => part !== undefined).length === 1 ? type.type : type
}

function hasStringKeys(keys: Schema): boolean {
  return keys.type === 'string' && keys.optional !== true
}

function compileUnion(schema: Schema): Write {
  const write = compileType(schema)
  if (schema.optional !== true) return (writer, value) => write(writer, value ?? schema.defaultValue ?? null)
  const nullIndex = toDefault(schema) === undefined ? 0 : 1
  return (writer, value) => {
    writer.writeLong(value === null ? nullIndex : 1 - nullIndex)
    if (value !== null) write(writer, value)
  }
}

function compileType(schema: Schema): Write {
  const refuse = (value: Value) => refuseValue(schema, value)
  switch (schema.type) {
    case 'string':
      return (writer, value) =>
        writer.writeBytes(Buffer.from(typeof value === 'string' ? value : refuse(value)))
    case 'boolean':
      return (writer, value) => writer.writeBoolean(typeof value === 'boolean' ? value : refuse(value))
    case 'float32':
      return (writer, value) => writer.writeFloat(typeof value === 'number' ? value : refuse(value))
    case 'float64':
      return (writer, value) => writer.writeDouble(typeof value === 'number' ? value : refuse(value))
    case 'bytes':
      return (writer, value) => {
        const bytes =
          value instanceof Decimal ? value.withScale(Number(schema.parameters?.['scale'])).toBytes() : value
        writer.writeBytes(Buffer.isBuffer(bytes) ? bytes : refuse(value))
      }
    case 'array': {
      const writeItem = compileUnion(schema.items)
      return (writer, value) =>
        writeBlock(writer, isArray(value) ? value : refuse(value), (item) => writeItem(writer, item))
    }
    case 'map': {
      const [writeKey, writeValue] = [compileUnion(schema.keys), compileUnion(schema.values)]
      return (writer, value) =>
        writeBlock(writer, [...(isMap(value) ? value : refuse(value))], ([key, item]) => {
          writeKey(writer, key)
          writeValue(writer, item)
        })
    }
    case 'struct': {
      const writers = schema.fields.map((field) => compileUnion(field.schema))
      return (writer, value) => {
        const { values } = value instanceof Struct ? value : refuse(value)
        for (const [index, write] of writers.entries()) {
          try {
            write(writer, values[index] ?? null)
          } catch (error) {
            throw error instanceof DataError
              ? new DataError(`Field ${schema.fields[index]?.name}: ${error.message}`)
              : error
          }
        }
      }
    }
    default:
      return (writer, value) =>
        writer.writeLong(
          typeof value === 'bigint' || (typeof value === 'number' && Number.isSafeInteger(value))
            ? value
            : refuse(value),
        )
  }
}

/** Writes the items of an array or map. */
export function writeBlock<Item>(
  writer: AvroWriter,
  items: readonly Item[],
  write: (item: Item) => void,
): void {
  if (items.length > 0) writer.writeLong(items.length)
  for (const item of items) write(item)
  writer.writeLong(0)
}
