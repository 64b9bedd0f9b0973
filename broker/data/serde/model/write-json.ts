/** Writes values and schemas as the JSON text of Kafka's JsonConverter, character for character. */

import { Decimal } from '../values/decimal.ts'
import { DataError } from './data-error.ts'
import { formatJavaFloat } from './java-text.ts'
import {
  cacheBySchema,
  isArray,
  isMap,
  LOGICAL_NAMES,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from './schema.ts'

/** The settings `decimal.format=NUMERIC` and `replace.null.with.default`. */
export interface JsonOptions {
  readonly hasNumericDecimals: boolean
  readonly replacesNull: boolean
}

type Writer = (value: Value) => string

// oxlint-disable-next-line no-control-regex -- JSON must escape control characters
const NEEDS_ESCAPE = /["\\\u0000-\u001f\ud800-\udfff]/

/** Returns a function that writes a value of a schema. It throws DataError if the value does not fit. */
export function createJsonWriter(options: JsonOptions): (schema: Schema | null, value: Value) => string {
  const writerFor = cacheBySchema((schema: Schema): Writer => {
    const write = createTypeWriter(schema, { ...options, writerFor })
    return (value) => {
      const actualValue = value ?? (options.replacesNull ? (schema.defaultValue ?? null) : null)
      if (actualValue !== null) return write(actualValue)
      if (schema.optional === true) return 'null'
      throw new DataError('A required value is null, and has no default.')
    }
  })
  const writeAny: Writer = (value) => {
    if (typeof value === 'string') return quote(value)
    if (typeof value === 'number')
      return Number.isSafeInteger(value) ? String(value) : writeFloat(value, false)
    if (value instanceof Struct) return writerFor(value.schema)(value)
    if (Buffer.isBuffer(value)) return `"${value.toString('base64')}"`
    if (isArray(value)) return `[${value.map(writeAny).join(',')}]`
    if (!isMap(value)) return String(value)
    return writeMap(value, {
      key: writeAny,
      value: writeAny,
      isObject: [...value.keys()].every((key) => typeof key === 'string'),
    })
  }
  return (schema, value) => (schema === null ? writeAny(value) : writerFor(schema)(value))
}

/** Writes JSON for people and for other systems: decimals are numbers, and null stays null. */
export const writeReadableJson = createJsonWriter({ hasNumericDecimals: true, replacesNull: false })

const writeDefault = createJsonWriter({ hasNumericDecimals: false, replacesNull: true })

/** Returns the `schema` part of the envelope. */
export const writeJsonSchema: (schema: Schema) => string = cacheBySchema((schema: Schema) => {
  const { type, optional = false, name, version, doc, parameters, defaultValue = null } = schema
  const properties = JSON.stringify({ optional, name, version, doc, parameters }).slice(1, -1)
  const typeName = type === 'float32' ? 'float' : type === 'float64' ? 'double' : type
  const defaultText = defaultValue === null ? '' : `,"default":${writeDefault(schema, defaultValue)}`
  return `{"type":"${typeName}",${writeSchemaParts(schema)}${properties}${defaultText}}`
})

function writeSchemaParts(schema: Schema): string {
  if (schema.type === 'array') return `"items":${writeJsonSchema(schema.items)},`
  if (schema.type === 'map')
    return `"keys":${writeJsonSchema(schema.keys)},"values":${writeJsonSchema(schema.values)},`
  if (schema.type !== 'struct') return ''
  const fields = schema.fields.map(
    (field) => `${writeJsonSchema(field.schema).slice(0, -1)},"field":${quote(field.name)}}`,
  )
  return `"fields":[${fields.join(',')}],`
}

function createTypeWriter(
  schema: Schema,
  options: JsonOptions & { readonly writerFor: (schema: Schema) => Writer },
): Writer {
  const { writerFor } = options
  const reject = (value: Value): never => {
    throw new DataError(`A value of the type ${schema.type} was expected, not ${value?.constructor.name}.`)
  }
  switch (schema.type) {
    case 'string':
      return (value) => (typeof value === 'string' ? quote(value) : reject(value))
    case 'boolean':
      return (value) => (typeof value === 'boolean' ? String(value) : reject(value))
    case 'float32':
    case 'float64':
      return (value) =>
        typeof value === 'number' ? writeFloat(value, schema.type === 'float32') : reject(value)
    case 'bytes':
      return (value) => {
        if (Buffer.isBuffer(value)) return `"${value.toString('base64')}"`
        if (!(value instanceof Decimal) || schema.name !== LOGICAL_NAMES.decimal) return reject(value)
        const decimal = value.withScale(Number(schema.parameters?.['scale']))
        return options.hasNumericDecimals ? decimal.toString() : `"${decimal.toBytes().toString('base64')}"`
      }
    case 'array': {
      const writeItem = writerFor(schema.items)
      return (value) => (isArray(value) ? `[${value.map(writeItem).join(',')}]` : reject(value))
    }
    case 'map': {
      const writers = {
        key: writerFor(schema.keys),
        value: writerFor(schema.values),
        isObject: schema.keys.type === 'string',
      }
      return (value) => (isMap(value) ? writeMap(value, writers) : reject(value))
    }
    case 'struct': {
      const writeStruct = createStructWriter(schema, writerFor)
      return (value) => (value instanceof Struct ? writeStruct(value) : reject(value))
    }
    default:
      return (value) =>
        typeof value === 'bigint' || (typeof value === 'number' && Number.isSafeInteger(value))
          ? String(value)
          : reject(value)
  }
}

function createStructWriter(schema: StructSchema, writerFor: (schema: Schema) => Writer) {
  const fields = schema.fields.map(({ name, schema: fieldSchema }, index) => ({
    name,
    index,
    prefix: `${index === 0 ? '' : ','}${quote(name)}:`,
    write: writerFor(fieldSchema),
  }))
  return ({ values }: Struct) => {
    let text = '{'
    for (const { name, index, prefix, write } of fields) {
      try {
        text += prefix + write(values[index] ?? null)
      } catch (error) {
        throw error instanceof DataError ? new DataError(`Field ${name}: ${error.message}`) : error
      }
    }
    return `${text}}`
  }
}

function writeMap(
  map: ReadonlyMap<Value, Value>,
  write: { key: Writer; value: Writer; isObject: boolean },
): string {
  const entries = [...map].map(([key, value]) =>
    write.isObject ? `${write.key(key)}:${write.value(value)}` : `[${write.key(key)},${write.value(value)}]`,
  )
  return write.isObject ? `{${entries.join(',')}}` : `[${entries.join(',')}]`
}

/** Writes a number as Java does. NaN and the infinities are strings. */
export function writeFloat(value: number, isFloat32: boolean): string {
  return Number.isFinite(value) ? formatJavaFloat(value, isFloat32) : `"${value}"`
}

/** Jackson escapes surrogates, and writes hex digits in capitals. Keys are compared as bytes, so this must match. */
export function quote(text: string): string {
  if (!NEEDS_ESCAPE.test(text)) return `"${text}"`
  return JSON.stringify(text).replace(/\\\\|\\u([\da-f]{4})|[\ud800-\udfff]/g, (match, digits?: string) =>
    match === '\\\\' ? match : `\\u${(digits ?? match.charCodeAt(0).toString(16)).toUpperCase()}`,
  )
}
