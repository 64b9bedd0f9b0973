/** Finds the Connect type of a value: in the schema of its envelope, or in what a converter has written into a registered schema. */

import { BoundedCache, fieldsOf, isObject } from '#broker/base'
import type { ValueView } from '#broker/data'
import {
  DECIMAL_NAME,
  Decimal,
  resolveReference,
  type SchemaCodec,
  type TextSchema,
} from '#broker/data/serde'
import { ConnectField, UUID_NAME } from './connect-field.ts'

/** Each record repeats its schema, and a topic has few different ones. */
const MAX_CACHED_SCHEMAS = 64
/** A longer number has more than the 999 digits that a precision can name. */
const MAX_DECIMAL_BYTES = 400
/** Of unions and references around one schema. They can form a cycle. */
const MAX_SCHEMA_STEPS = 8

/** Returns null for a value that no schema describes, such as one in JSON inside a string. */
export function findField(value: ValueView, codec: SchemaCodec | null = null): ConnectField | null {
  if (codec !== null) return findEncodedField(value, codec)
  const { type, name, parameters, field, optional, default: fallback } = findEnvelopeSchema(value)
  if (typeof type !== 'string') return null
  const isRequired = field !== undefined && fallback === undefined && optional !== true
  return new ConnectField({ type, name, parameters, isRequired, isEncoded: false })
}

type Schema = Readonly<Record<string, unknown>>

const envelopeSchemas = new BoundedCache<string, Schema>(MAX_CACHED_SCHEMAS)
const schemasByValue = new WeakMap<ValueView, Schema>()

function findEnvelopeSchema(value: ValueView): Schema {
  const schema = schemasByValue.get(value) ?? fieldsOf(readEnvelopeSchema(value))
  schemasByValue.set(value, schema)
  return schema
}

function readEnvelopeSchema({ parent, name }: ValueView): unknown {
  if (parent === null || parent.type === 'string') return undefined
  if (parent.parent === null) {
    const isPayload = name === 'payload' && parent.wrappedPath[0] === 'payload'
    const text = isPayload ? parent.children.find((each) => each.name === 'schema')?.source : undefined
    return text && envelopeSchemas.getOrCreate(text, () => fieldsOf(JSON.parse(text)))
  }
  const schema = findEnvelopeSchema(parent)
  const { type, fields, items, keys, values } = schema
  if (parent.type === 'object')
    return (Array.isArray(fields) && fields.find((each) => fieldsOf(each)['field'] === name)) || values
  // A map whose keys are not strings is a list of pairs. Such a pair gets the schema of its map.
  if (type !== 'map') return items
  const isPair = parent.parent.type === 'array' && findEnvelopeSchema(parent.parent) === schema
  return isPair ? (name === '0' ? keys : values) : schema
}

const textSchemas = new WeakMap<SchemaCodec, TextSchema>()

function findEncodedField(value: ValueView, codec: SchemaCodec): ConnectField | null {
  const root = textSchemas.get(codec) ?? codec.describeText()
  textSchemas.set(codec, root)
  for (const schema of listTextSchemas(value, root)) {
    // Avro's writers take any text for the logical type `uuid`, but its readers parse it.
    const fallbackName =
      schema.format === 'uuid' ? UUID_NAME : /^\w+(?:\.\w+)+$/.exec(schema.title ?? '')?.[0]
    const name = schema['connect.name'] ?? fallbackName
    const types = [schema.type].flat()
    const type =
      schema['connect.type'] ?? (types.includes('integer') ? 'int64' : types.find((each) => each !== 'null'))
    if (name === undefined && schema['connect.type'] === undefined) continue
    const parameters = {
      ...(name === DECIMAL_NAME && readOwnPrecision(value)),
      ...fieldsOf(schema['connect.parameters']),
    }
    return new ConnectField({ type: type ?? '', name, parameters, isRequired: false, isEncoded: true })
  }
  return null
}

/** Protobuf's schema lacks the precision of a column, so a changed decimal gets at most the digits of this one. */
function readOwnPrecision({ type, text }: ValueView): Schema {
  const bytes = Buffer.from(type === 'string' ? text : '', 'base64')
  if (bytes.length === 0 || bytes.length > MAX_DECIMAL_BYTES) return {}
  const digits = String(Decimal.fromBytes(bytes, 0).unscaled).replace('-', '')
  return { 'connect.decimal.precision': digits.length }
}

/** Returns the schemas that a value can have: one for each branch of a union. */
function listTextSchemas({ parent, name }: ValueView, root: TextSchema): TextSchema[] {
  const schemas =
    parent === null
      ? [root]
      : listTextSchemas(parent, root).map(({ items, properties, additionalProperties }) =>
          parent.type === 'array' ? items : (properties?.[name] ?? additionalProperties),
        )
  const found = new Set(schemas.filter(isTextSchema))
  for (let step = 0, size = 0; step < MAX_SCHEMA_STEPS && size < found.size; step += 1) {
    size = found.size
    const reached = [...found]
    for (const { $ref, anyOf = [], oneOf = [], allOf = [] } of reached)
      for (const each of [$ref && resolveReference($ref, root), anyOf, oneOf, allOf].flat())
        if (isTextSchema(each)) found.add(each)
  }
  return [...found]
}

function isTextSchema(schema: unknown): schema is TextSchema {
  return isObject(schema)
}
