/** Infers a draft schema from JSON values. */
import type { JsonValue } from '#broker/serde/exact-json'
import type { SchemaType } from '#contract/schemas'
import { jsonText } from './fields/exact-text.ts'

/** An object with more distinct keys than this is treated as a map. */
const MAX_FIELDS = 100

type Scalar = 'null' | 'boolean' | 'integer' | 'number' | 'string'

/** The kinds of values found at one field path. */
interface Shape {
  readonly scalars: ReadonlySet<Scalar>
  /** Null if no value was a list. */
  readonly items: Shape | null
  /** Null if no value was an object. */
  readonly fields: ReadonlyMap<string, SampledField> | null
}

interface SampledField {
  readonly shape: Shape
  /** True if an object did not have the field. */
  readonly isOptional: boolean
}

const EMPTY: Shape = { scalars: new Set(), items: null, fields: null }

/** `name` is the name of the record, for example the name of a topic. */
export function schemaFromValues(
  values: readonly JsonValue[],
  { name, type }: { readonly name: string; readonly type: SchemaType },
): string {
  const shape = shapeOf(values)
  switch (type) {
    case 'AVRO':
      return JSON.stringify(new AvroWriter().typeOf(shape, typeName(name)), null, 2)
    case 'JSON':
      return JSON.stringify(
        { $schema: 'http://json-schema.org/draft-07/schema#', title: typeName(name), ...jsonSchema(shape) },
        null,
        2,
      )
    case 'PROTOBUF':
      return protoFile(shape, typeName(name))
  }
}

function shapeOf(values: readonly JsonValue[]): Shape {
  if (values.length === 0) return EMPTY
  const lists = values.filter((value) => Array.isArray(value))
  const objects = values.filter(isObject)
  return {
    scalars: new Set(values.flatMap(scalarOf)),
    items: lists.length === 0 ? null : shapeOf(lists.flat()),
    fields: objects.length === 0 ? null : fieldsOf(objects),
  }
}

function fieldsOf(objects: readonly JsonObject[]): ReadonlyMap<string, SampledField> {
  const names = new Set(objects.flatMap((object) => Object.keys(object)))
  return new Map(
    [...names].map((name) => {
      const values = objects.flatMap((object) => (Object.hasOwn(object, name) ? [object[name] ?? null] : []))
      return [name, { shape: shapeOf(values), isOptional: values.length < objects.length }]
    }),
  )
}

function scalarOf(value: JsonValue): readonly Scalar[] {
  if (value === null) return ['null']
  if (typeof value === 'boolean') return ['boolean']
  // The parser represents unsafe integers as marked strings. `jsonText` converts them back to digits.
  if (typeof value === 'string') return [jsonText(value).startsWith('"') ? 'string' : 'integer']
  if (typeof value === 'number') return [Number.isInteger(value) ? 'integer' : 'number']
  return []
}

type JsonObject = { readonly [key: string]: JsonValue }

function isObject(value: JsonValue): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** True for an object whose keys are data, for example ids. */
function isMap(fields: ReadonlyMap<string, SampledField>): boolean {
  return fields.size > MAX_FIELDS
}

function valuesOfMap(fields: ReadonlyMap<string, SampledField>): Shape {
  return mergeShapes([...fields.values()].map(({ shape }) => shape))
}

function mergeShapes(shapes: readonly Shape[]): Shape {
  const lists = shapes.flatMap(({ items }) => items ?? [])
  const objects = shapes.flatMap(({ fields }) => fields ?? [])
  const names = new Set(objects.flatMap((fields) => [...fields.keys()]))
  const mergeField = (name: string): SampledField => {
    const found = objects.flatMap((fields) => fields.get(name) ?? [])
    return {
      shape: mergeShapes(found.map(({ shape }) => shape)),
      isOptional: found.length < objects.length || found.some(({ isOptional }) => isOptional),
    }
  }
  return {
    scalars: new Set(shapes.flatMap(({ scalars }) => [...scalars])),
    items: lists.length === 0 ? null : mergeShapes(lists),
    fields: objects.length === 0 ? null : new Map([...names].map((name) => [name, mergeField(name)])),
  }
}

const AVRO_SCALARS = { null: 'null', boolean: 'boolean', integer: 'long', number: 'double', string: 'string' }

class AvroWriter {
  readonly #names = new Set<string>()

  typeOf(shape: Shape, name: string): unknown {
    const { items, fields } = shape
    const scalars = widenIntegers(shape.scalars).map((scalar) => AVRO_SCALARS[scalar])
    const types: unknown[] = [
      ...scalars,
      ...(items === null ? [] : [{ type: 'array', items: this.typeOf(items, name) }]),
      ...(fields === null ? [] : [this.#objectOf(fields, name)]),
    ]
    if (types.length === 0) return 'null'
    return types.length === 1 ? types[0] : types
  }

  #objectOf(fields: ReadonlyMap<string, SampledField>, name: string): object {
    if (isMap(fields)) return { type: 'map', values: this.typeOf(valuesOfMap(fields), name) }
    const recordName = uniqueName(name, this.#names)
    const fieldNames = new Set<string>()
    return {
      type: 'record',
      name: recordName,
      fields: [...fields].map(([key, { shape, isOptional }]) => {
        const fieldName = uniqueName(fieldNameOf(key), fieldNames)
        const type = this.typeOf(shape, typeName(key))
        if (!isOptional && !shape.scalars.has('null')) return { name: fieldName, type }
        const others = (Array.isArray(type) ? type : [type]).filter((one: unknown) => one !== 'null')
        return { name: fieldName, type: ['null', ...others], default: null }
      }),
    }
  }
}

function jsonSchema(shape: Shape): object {
  const { items, fields } = shape
  const types = [
    ...widenIntegers(shape.scalars),
    ...(items === null ? [] : ['array']),
    ...(fields === null ? [] : ['object']),
  ]
  return {
    ...(types.length === 0 ? {} : { type: types.length === 1 ? types[0] : types }),
    ...(items === null ? {} : { items: jsonSchema(items) }),
    ...(fields === null ? {} : jsonObject(fields)),
  }
}

function jsonObject(fields: ReadonlyMap<string, SampledField>): object {
  if (isMap(fields)) return { additionalProperties: jsonSchema(valuesOfMap(fields)) }
  const required = [...fields].filter(([, { isOptional }]) => !isOptional).map(([name]) => name)
  return {
    properties: Object.fromEntries([...fields].map(([name, { shape }]) => [name, jsonSchema(shape)])),
    ...(required.length === 0 ? {} : { required }),
  }
}

/** If a field contains both integers and doubles, only the double type is needed. */
function widenIntegers(scalars: ReadonlySet<Scalar>): readonly Scalar[] {
  return [...scalars].filter((scalar) => scalar !== 'integer' || !scalars.has('number'))
}

const PROTO_SCALARS = { boolean: 'bool', integer: 'int64', number: 'double', string: 'string' }

/** Values with several types, lists of lists, and maps of lists become a `google.protobuf.Value`. */
const ANY_VALUE = 'google.protobuf.Value'

function protoFile(shape: Shape, name: string): string {
  const message = protoMessage(shape.fields ?? new Map([['value', { shape, isOptional: false }]]), name, '')
  const imports = message.includes(ANY_VALUE) ? 'import "google/protobuf/struct.proto";\n\n' : ''
  return `syntax = "proto3";\n\n${imports}${message}`
}

function protoMessage(fields: ReadonlyMap<string, SampledField>, name: string, indent: string): string {
  const inner = `${indent}  `
  const names = new Set<string>([name])
  const messages: string[] = []
  const typeOf = (shape: Shape, key: string): string => {
    const { items } = shape
    const scalars = widenIntegers(shape.scalars).filter((scalar) => scalar !== 'null')
    const [scalar] = scalars
    if (scalars.length + (items === null ? 0 : 1) + (shape.fields === null ? 0 : 1) !== 1) return ANY_VALUE
    if (scalar !== undefined) return PROTO_SCALARS[scalar]
    if (shape.fields === null) return ANY_VALUE
    const messageName = uniqueName(typeName(key), names)
    messages.push(protoMessage(shape.fields, messageName, inner))
    return messageName
  }
  const fieldNames = new Set<string>()
  const lines = [...fields].map(([key, { shape }], index) => {
    const fieldName = uniqueName(fieldNameOf(key), fieldNames)
    const { items } = shape
    const onlyList = items !== null && shape.fields === null && shape.scalars.size === 0
    const isMapField =
      shape.fields !== null && isMap(shape.fields) && items === null && shape.scalars.size === 0
    const type = onlyList
      ? `repeated ${typeOf(items, key)}`
      : isMapField
        ? `map<string, ${typeOf(valuesOfMap(shape.fields ?? new Map()), key)}>`
        : typeOf(shape, key)
    return `${inner}${type} ${fieldName} = ${index + 1};\n`
  })
  return `${indent}message ${name} {\n${messages.join('')}${lines.join('')}${indent}}\n`
}

/** For example `OrderItems` for `order-items`. */
function typeName(text: string): string {
  const words = text.match(/[A-Za-z0-9]+/g) ?? []
  const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('')
  return /^[A-Za-z]/.test(name) ? name : `Record${name}`
}

/** Avro and Protobuf allow only letters, digits and underscores. */
function fieldNameOf(key: string): string {
  const name = key.replace(/\W/g, '_')
  return /^[A-Za-z]/.test(name) ? name : `field_${name}`
}

/** Adds a number to a name that is already in use. */
function uniqueName(name: string, used: Set<string>): string {
  let result = name
  for (let number = 2; used.has(result); number += 1) result = `${name}${number}`
  used.add(result)
  return result
}
