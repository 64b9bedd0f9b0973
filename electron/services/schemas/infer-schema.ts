/** Infers a draft schema from JSON values. */
import type { JsonValue } from '#broker/serde/json-text/exact-json'
import type { SchemaType } from '#contract/schemas'
import { toJsonText } from './fields/exact-text.ts'

/** An object with more distinct keys than this is treated as a map. */
const MAX_FIELDS = 100

type Scalar = 'null' | 'boolean' | 'integer' | 'number' | 'string'

/** The kinds of values found at one field path. */
interface Shape {
  readonly scalars: ReadonlySet<Scalar>
  /** The shape of the array items. Null if no value was an array. */
  readonly items: Shape | null
  /** Null if no value was an object. */
  readonly fields: ReadonlyMap<string, SampledField> | null
}

interface SampledField {
  readonly shape: Shape
  /** True if the field is missing in at least one object. */
  readonly isOptional: boolean
}

const EMPTY_SHAPE: Shape = { scalars: new Set(), items: null, fields: null }

/**
 * Returns the text of a schema that describes `values`. The name of the root type is derived from `name`, which is
 * usually the topic name.
 */
export function inferSchemaText(
  values: readonly JsonValue[],
  { name, type }: { readonly name: string; readonly type: SchemaType },
): string {
  const shape = inferShape(values)
  switch (type) {
    case 'AVRO':
      return JSON.stringify(new AvroTypeBuilder().typeOf(shape, toTypeName(name)), null, 2)
    case 'JSON':
      return JSON.stringify(
        {
          $schema: 'http://json-schema.org/draft-07/schema#',
          title: toTypeName(name),
          ...buildJsonSchema(shape),
        },
        null,
        2,
      )
    case 'PROTOBUF':
      return formatProtoFile(shape, toTypeName(name))
  }
}

function inferShape(values: readonly JsonValue[]): Shape {
  if (values.length === 0) return EMPTY_SHAPE
  const arrays = values.filter((value) => Array.isArray(value))
  const objects = values.filter(isObject)
  return {
    scalars: new Set(values.flatMap(scalarKindsOf)),
    items: arrays.length === 0 ? null : inferShape(arrays.flat()),
    fields: objects.length === 0 ? null : inferFields(objects),
  }
}

function inferFields(objects: readonly JsonObject[]): ReadonlyMap<string, SampledField> {
  const names = new Set(objects.flatMap((object) => Object.keys(object)))
  return new Map(
    [...names].map((name) => {
      const values = objects.flatMap((object) => (Object.hasOwn(object, name) ? [object[name] ?? null] : []))
      return [name, { shape: inferShape(values), isOptional: values.length < objects.length }]
    }),
  )
}

function scalarKindsOf(value: JsonValue): readonly Scalar[] {
  if (value === null) return ['null']
  if (typeof value === 'boolean') return ['boolean']
  // The parser represents unsafe integers as strings with a special prefix. `toJsonText` converts them back to digits.
  if (typeof value === 'string') return [toJsonText(value).startsWith('"') ? 'string' : 'integer']
  if (typeof value === 'number') return [Number.isInteger(value) ? 'integer' : 'number']
  return []
}

type JsonObject = { readonly [key: string]: JsonValue }

function isObject(value: JsonValue): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Returns true if an object has so many keys that it is probably a map, for example one keyed by id. */
function isMap(fields: ReadonlyMap<string, SampledField>): boolean {
  return fields.size > MAX_FIELDS
}

function mapValueShape(fields: ReadonlyMap<string, SampledField>): Shape {
  return mergeShapes([...fields.values()].map(({ shape }) => shape))
}

function mergeShapes(shapes: readonly Shape[]): Shape {
  const itemShapes = shapes.flatMap(({ items }) => items ?? [])
  const fieldMaps = shapes.flatMap(({ fields }) => fields ?? [])
  const names = new Set(fieldMaps.flatMap((fields) => [...fields.keys()]))
  const mergeField = (name: string): SampledField => {
    const sampledFields = fieldMaps.flatMap((fields) => fields.get(name) ?? [])
    return {
      shape: mergeShapes(sampledFields.map(({ shape }) => shape)),
      isOptional:
        sampledFields.length < fieldMaps.length || sampledFields.some(({ isOptional }) => isOptional),
    }
  }
  return {
    scalars: new Set(shapes.flatMap(({ scalars }) => [...scalars])),
    items: itemShapes.length === 0 ? null : mergeShapes(itemShapes),
    fields: fieldMaps.length === 0 ? null : new Map([...names].map((name) => [name, mergeField(name)])),
  }
}

const AVRO_SCALARS = { null: 'null', boolean: 'boolean', integer: 'long', number: 'double', string: 'string' }

class AvroTypeBuilder {
  readonly #usedTypeNames = new Set<string>()

  typeOf(shape: Shape, name: string): unknown {
    const { items, fields } = shape
    const scalars = widenIntegers(shape.scalars).map((scalar) => AVRO_SCALARS[scalar])
    const types: unknown[] = [
      ...scalars,
      ...(items === null ? [] : [{ type: 'array', items: this.typeOf(items, name) }]),
      ...(fields === null ? [] : [this.#recordOrMapType(fields, name)]),
    ]
    if (types.length === 0) return 'null'
    return types.length === 1 ? types[0] : types
  }

  #recordOrMapType(fields: ReadonlyMap<string, SampledField>, name: string): object {
    if (isMap(fields)) return { type: 'map', values: this.typeOf(mapValueShape(fields), name) }
    const recordName = reserveUniqueName(name, this.#usedTypeNames)
    const fieldNames = new Set<string>()
    return {
      type: 'record',
      name: recordName,
      fields: [...fields].map(([key, { shape, isOptional }]) => {
        const fieldName = reserveUniqueName(toFieldName(key), fieldNames)
        const type = this.typeOf(shape, toTypeName(key))
        if (!isOptional && !shape.scalars.has('null')) return { name: fieldName, type }
        const nonNullTypes = (Array.isArray(type) ? type : [type]).filter(
          (branch: unknown) => branch !== 'null',
        )
        return { name: fieldName, type: ['null', ...nonNullTypes], default: null }
      }),
    }
  }
}

function buildJsonSchema(shape: Shape): object {
  const { items, fields } = shape
  const types = [
    ...widenIntegers(shape.scalars),
    ...(items === null ? [] : ['array']),
    ...(fields === null ? [] : ['object']),
  ]
  return {
    ...(types.length === 0 ? {} : { type: types.length === 1 ? types[0] : types }),
    ...(items === null ? {} : { items: buildJsonSchema(items) }),
    ...(fields === null ? {} : buildObjectKeywords(fields)),
  }
}

function buildObjectKeywords(fields: ReadonlyMap<string, SampledField>): object {
  if (isMap(fields)) return { additionalProperties: buildJsonSchema(mapValueShape(fields)) }
  const requiredNames = [...fields].filter(([, { isOptional }]) => !isOptional).map(([name]) => name)
  return {
    properties: Object.fromEntries([...fields].map(([name, { shape }]) => [name, buildJsonSchema(shape)])),
    ...(requiredNames.length === 0 ? {} : { required: requiredNames }),
  }
}

/** Removes `integer` if the field also has non-integer numbers, because `number` covers both. */
function widenIntegers(scalars: ReadonlySet<Scalar>): readonly Scalar[] {
  return [...scalars].filter((scalar) => scalar !== 'integer' || !scalars.has('number'))
}

const PROTO_SCALARS = { boolean: 'bool', integer: 'int64', number: 'double', string: 'string' }

/** Values with several types, arrays of arrays, and maps of arrays become a `google.protobuf.Value`. */
const PROTO_VALUE_TYPE = 'google.protobuf.Value'

function formatProtoFile(shape: Shape, name: string): string {
  const message = formatProtoMessage(
    shape.fields ?? new Map([['value', { shape, isOptional: false }]]),
    name,
    '',
  )
  const imports = message.includes(PROTO_VALUE_TYPE) ? 'import "google/protobuf/struct.proto";\n\n' : ''
  return `syntax = "proto3";\n\n${imports}${message}`
}

function formatProtoMessage(fields: ReadonlyMap<string, SampledField>, name: string, indent: string): string {
  const innerIndent = `${indent}  `
  const usedMessageNames = new Set<string>([name])
  const messages: string[] = []
  const typeOf = (shape: Shape, key: string): string => {
    const { items } = shape
    const scalars = widenIntegers(shape.scalars).filter((scalar) => scalar !== 'null')
    const [scalar] = scalars
    if (scalars.length + (items === null ? 0 : 1) + (shape.fields === null ? 0 : 1) !== 1)
      return PROTO_VALUE_TYPE
    if (scalar !== undefined) return PROTO_SCALARS[scalar]
    if (shape.fields === null) return PROTO_VALUE_TYPE
    const messageName = reserveUniqueName(toTypeName(key), usedMessageNames)
    messages.push(formatProtoMessage(shape.fields, messageName, innerIndent))
    return messageName
  }
  const fieldNames = new Set<string>()
  const lines = [...fields].map(([key, { shape }], index) => {
    const fieldName = reserveUniqueName(toFieldName(key), fieldNames)
    const { items } = shape
    const isArrayField = items !== null && shape.fields === null && shape.scalars.size === 0
    const isMapField =
      shape.fields !== null && isMap(shape.fields) && items === null && shape.scalars.size === 0
    const type = isArrayField
      ? `repeated ${typeOf(items, key)}`
      : isMapField
        ? `map<string, ${typeOf(mapValueShape(shape.fields ?? new Map()), key)}>`
        : typeOf(shape, key)
    return `${innerIndent}${type} ${fieldName} = ${index + 1};\n`
  })
  return `${indent}message ${name} {\n${messages.join('')}${lines.join('')}${indent}}\n`
}

/** Converts text to a type name, for example `order-items` to `OrderItems`. */
function toTypeName(text: string): string {
  const words = text.match(/[A-Za-z0-9]+/g) ?? []
  const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('')
  return /^[A-Za-z]/.test(name) ? name : `Record${name}`
}

/** Converts a JSON key to a field name. Avro and Protobuf allow only letters, digits and underscores. */
function toFieldName(key: string): string {
  const name = key.replace(/\W/g, '_')
  return /^[A-Za-z]/.test(name) ? name : `field_${name}`
}

/** Returns `name`, with a number appended if it is already in use. Adds the result to `usedNames`. */
function reserveUniqueName(name: string, usedNames: Set<string>): string {
  let candidateName = name
  for (let number = 2; usedNames.has(candidateName); number += 1) candidateName = `${name}${number}`
  usedNames.add(candidateName)
  return candidateName
}
