/** Masks a record before the transforms of a preview, which could otherwise rename, move or test a hidden field. */

import { MASK } from '../../../base/mask.ts'
import { PAIR_NAME, PAIR_VALUE } from '../../../base/paths/json-shapes.ts'
import type { Masker } from '../../../serde/masker.ts'
import {
  type Data,
  isArray,
  isMap,
  OPTIONAL_STRING_SCHEMA,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from '../../../serde/model/schema.ts'
import type { ConnectRecord } from '../plugin.ts'

/** A hidden field becomes a string. A value whose type cannot hold a mask becomes null. */
export function maskRecord(record: ConnectRecord, masker: Masker): ConnectRecord {
  const maskData = ({ schema, value }: Data): Data => ({
    schema: schema && maskSchema(schema, masker),
    // StringConverter also turns binary data into a string.
    value:
      typeof value === 'string'
        ? masker.maskBytes(Buffer.from(value)).toString()
        : maskValue({ schema, value }, masker),
  })
  const headers = record.headers.map((header) => ({
    key: header.key,
    ...(masker.hidesHeader(header.key) ? { schema: OPTIONAL_STRING_SCHEMA, value: MASK } : maskData(header)),
  }))
  return { ...record, key: maskData(record.key), value: maskData(record.value), headers }
}

function maskSchema(schema: Schema, masker: Masker): Schema {
  if (schema.type === 'array') return { ...schema, items: maskSchema(schema.items, masker) }
  if (schema.type === 'map') return { ...schema, values: maskSchema(schema.values, masker) }
  return schema.type === 'struct' ? maskStructSchema(schema, masker) : schema
}

/** A schema can contain itself, and transforms compare schemas by identity. A preview has one masker. */
const maskedSchemas = new WeakMap<StructSchema, StructSchema>()

function maskStructSchema(schema: StructSchema, masker: Masker): StructSchema {
  const knownSchema = maskedSchemas.get(schema)
  if (knownSchema !== undefined) return knownSchema
  const maskedSchema = { ...schema }
  maskedSchemas.set(schema, maskedSchema)
  maskedSchema.fields = schema.fields.map(({ name, schema: type }) => ({
    name,
    schema: masker.hidesField(name) ? { type: 'string', optional: type.optional } : maskSchema(type, masker),
  }))
  return maskedSchema
}

function maskValue({ schema, value }: Data, masker: Masker, parents: readonly string[] = []): Value {
  if (value === null || typeof value === 'boolean') return value
  if (typeof value === 'string') return masker.mask(value, parents)
  if (Buffer.isBuffer(value)) return masker.maskBytes(value)
  if (isArray(value))
    return value.map((item) =>
      maskValue({ schema: schema?.type === 'array' ? schema.items : null, value: item }, masker, parents),
    )
  if (!(value instanceof Struct || isMap(value)))
    return masker.mask(String(value)) === String(value) ? value : toMask(schema)
  const entries =
    value instanceof Struct
      ? value.schema.fields.map(({ name }, index) => [name, value.values[index] ?? null] as const)
      : [...value]
  const isHiddenPair = entries.some(
    ([name, text]) =>
      typeof name === 'string' &&
      PAIR_NAME.test(name) &&
      typeof text === 'string' &&
      masker.hidesProperty(text, parents),
  )
  const maskField = (name: string, field: Data) =>
    masker.hidesProperty(name, parents) || (isHiddenPair && PAIR_VALUE.test(name))
      ? toMask(field.schema)
      : maskValue(field, masker, [...parents, name])
  if (value instanceof Struct)
    return new Struct(
      maskStructSchema(value.schema, masker),
      value.schema.fields.map((field, index) =>
        masker.hidesField(field.name)
          ? MASK
          : maskField(field.name, { schema: field.schema, value: value.values[index] ?? null }),
      ),
    )
  const { keys = null, values = null } = schema?.type === 'map' ? schema : {}
  return new Map(
    entries.map(([key, item]) => [
      maskValue({ schema: keys, value: key }, masker),
      typeof key === 'string'
        ? maskField(key, { schema: values, value: item })
        : maskValue({ schema: values, value: item }, masker, parents),
    ]),
  )
}

function toMask(schema: Schema | null): Value {
  return schema === null || schema.type === 'string' ? MASK : null
}
