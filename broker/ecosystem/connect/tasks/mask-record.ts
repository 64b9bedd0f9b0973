/** Masks a record before the transforms of a preview, which could otherwise rename, move or test a hidden field. */

import { MASK } from '../../../data/index.ts'
import {
  findLabels,
  type Masker,
  type Member,
  ROOT_PLACE,
  type RulePlace,
} from '../../../data/masking/index.ts'
import {
  type Data,
  isArray,
  isMap,
  OPTIONAL_STRING_SCHEMA,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from '../../../data/serde/index.ts'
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

function maskValue({ schema, value }: Data, masker: Masker, place: RulePlace = ROOT_PLACE): Value {
  if (value === null || typeof value === 'boolean') return value
  if (typeof value === 'string') return masker.mask(value, { place })
  if (Buffer.isBuffer(value)) return masker.maskBytes(value)
  if (!(value instanceof Struct || isMap(value) || isArray(value)))
    return masker.mask(String(value)) === String(value) ? value : toMask(schema)
  const maskMembers = (
    fields: readonly (Data & { readonly key?: Value })[],
    container: 'list' | 'object',
  ) => {
    const members = fields.map(toMember)
    const labels = findLabels(members, container)
    return members.map((member) => {
      const names = [
        ...(typeof member.key === 'string' ? [member.key] : []),
        ...masker.listLabelNames(labels.get(member) ?? []),
      ]
      const entered = masker.enter(place, names, typeof member.key !== 'string')
      if (entered.isHidden || masker.hidesUnknown(labels.get(member) ?? [])) return toMask(member.schema)
      return maskValue(member, masker, entered.place)
    })
  }
  if (isArray(value)) {
    const items = schema?.type === 'array' ? schema.items : null
    return maskMembers(
      value.map((item) => ({ schema: items, value: item })),
      'list',
    )
  }
  if (value instanceof Struct) {
    const fields = value.schema.fields.map(({ name, schema: type }, index) => ({
      key: name,
      schema: type,
      value: value.values[index] ?? null,
    }))
    const masked = maskMembers(fields, 'object')
    return new Struct(
      maskStructSchema(value.schema, masker),
      fields.map(({ key }, index) => (masker.hidesField(key) ? MASK : (masked[index] ?? null))),
    )
  }
  const { keys = null, values = null } = schema?.type === 'map' ? schema : {}
  const entries = [...value].map(([key, item]) => ({ key, schema: values, value: item }))
  const masked = maskMembers(entries, 'object')
  return new Map(
    entries.map(({ key }, index) => [maskValue({ schema: keys, value: key }, masker), masked[index] ?? null]),
  )
}

function toMember<Field extends Data & { readonly key?: Value }>(field: Field): Field & Member {
  const { key, value } = field
  const labelText = typeof value === 'string' ? value : null
  return { ...field, name: typeof key === 'string' ? key : '', type: toJsonType(value), labelText }
}

function toJsonType(value: Value): Member['type'] {
  if (value === null) return 'null'
  if (typeof value === 'boolean') return 'boolean'
  if (typeof value === 'string' || Buffer.isBuffer(value)) return 'string'
  if (value instanceof Struct || isMap(value)) return 'object'
  return isArray(value) ? 'array' : 'number'
}

function toMask(schema: Schema | null): Value {
  return schema === null || schema.type === 'string' ? MASK : null
}
