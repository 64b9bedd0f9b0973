/** Infers a draft schema from JSON values. */

import type { JsonNode } from '#broker/data'
import { inferShape, Kind, NUMBER_KINDS, numberTypeOf, type Shape } from '#broker/data/serde'
import type { SchemaType } from '#contract/kafka/schemas'

type Scalar = 'null' | 'boolean' | 'integer' | 'number' | 'string'

/**
 * Returns the text of a schema that describes `values`. The name of the root type is derived from `name`, which is
 * usually the topic name.
 */
export function inferSchemaText(
  values: readonly JsonNode[],
  { name, type }: { readonly name: string; readonly type: SchemaType },
): string {
  const shape = inferShape(values, { isRecord: type === 'PROTOBUF' })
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

function scalarsOf({ kinds }: Shape): Scalar[] {
  const scalars: Scalar[] = []
  if (kinds & Kind.null) scalars.push('null')
  if (kinds & Kind.boolean) scalars.push('boolean')
  if (kinds & NUMBER_KINDS) scalars.push(kinds & Kind.fraction ? 'number' : 'integer')
  if (kinds & Kind.text) scalars.push('string')
  return scalars
}

/** Returns the items of the lists, the values of the maps and the fields of the other objects, each null if there are none. */
function partsOf({ kinds, hint, items, fields }: Shape) {
  return hint === 'map'
    ? { items: null, values: items, fields: null }
    : { items, values: null, fields: kinds & Kind.object ? fields : null }
}

function toAvroScalar(scalar: Scalar, shape: Shape): unknown {
  if ((scalar !== 'integer' && scalar !== 'number') || numberTypeOf(shape) !== 'decimal')
    return AVRO_SCALARS[scalar]
  return { type: 'bytes', logicalType: 'decimal', precision: shape.digits + shape.scale, scale: shape.scale }
}

const AVRO_SCALARS = { null: 'null', boolean: 'boolean', integer: 'long', number: 'double', string: 'string' }

class AvroTypeBuilder {
  readonly #usedTypeNames = new Set<string>()

  typeOf(shape: Shape, name: string): unknown {
    const { items, values, fields } = partsOf(shape)
    const scalars = scalarsOf(shape).map((scalar) => toAvroScalar(scalar, shape))
    const types: unknown[] = [
      ...scalars,
      ...(items === null ? [] : [{ type: 'array', items: this.typeOf(items, name) }]),
      ...(values === null ? [] : [{ type: 'map', values: this.typeOf(values, name) }]),
      ...(fields === null ? [] : [this.#recordType(fields, name)]),
    ]
    if (types.length === 0) return 'null'
    return types.length === 1 ? types[0] : types
  }

  #recordType(fields: readonly Shape[], name: string): object {
    const recordName = reserveUniqueName(name, this.#usedTypeNames)
    const fieldNames = new Set<string>()
    return {
      type: 'record',
      name: recordName,
      fields: fields.map((shape) => {
        const key = shape.name
        const fieldName = reserveUniqueName(toFieldName(key), fieldNames)
        const type = this.typeOf(shape, toTypeName(key))
        if (!(shape.kinds & (Kind.missing | Kind.null))) return { name: fieldName, type }
        const nonNullTypes = (Array.isArray(type) ? type : [type]).filter(
          (branch: unknown) => branch !== 'null',
        )
        return { name: fieldName, type: ['null', ...nonNullTypes], default: null }
      }),
    }
  }
}

function buildJsonSchema(shape: Shape): object {
  const { items, values, fields } = partsOf(shape)
  const types = [
    ...scalarsOf(shape),
    ...(items === null ? [] : ['array']),
    ...(shape.kinds & Kind.object ? ['object'] : []),
  ]
  return {
    ...(types.length === 0 ? {} : { type: types.length === 1 ? types[0] : types }),
    ...(items === null ? {} : { items: buildJsonSchema(items) }),
    ...(values === null ? {} : { additionalProperties: buildJsonSchema(values) }),
    ...(fields === null ? {} : buildObjectKeywords(fields)),
  }
}

function buildObjectKeywords(fields: readonly Shape[]): object {
  const requiredNames = fields.filter(({ kinds }) => !(kinds & Kind.missing)).map(({ name }) => name)
  return {
    properties: Object.fromEntries(fields.map((shape) => [shape.name, buildJsonSchema(shape)])),
    ...(requiredNames.length === 0 ? {} : { required: requiredNames }),
  }
}

const PROTO_SCALARS = { boolean: 'bool', integer: 'int64', number: 'double', string: 'string' }

/** Values with several types, arrays of arrays, and maps of arrays become a `google.protobuf.Value`. */
const PROTO_VALUE_TYPE = 'google.protobuf.Value'

function formatProtoFile(shape: Shape, name: string): string {
  const message = formatProtoMessage(partsOf(shape).fields ?? [{ ...shape, name: 'value' }], name, '')
  const imports = message.includes(PROTO_VALUE_TYPE) ? 'import "google/protobuf/struct.proto";\n\n' : ''
  return `syntax = "proto3";\n\n${imports}${message}`
}

function formatProtoMessage(fields: readonly Shape[], name: string, indent: string): string {
  const innerIndent = `${indent}  `
  const usedMessageNames = new Set<string>([name])
  const messages: string[] = []
  const typeOf = (shape: Shape, key: string): string => {
    const { items } = shape
    const scalars = scalarsOf(shape).filter((scalar) => scalar !== 'null')
    const [scalar] = scalars
    if (scalars.length + (items === null ? 0 : 1) + (partsOf(shape).fields === null ? 0 : 1) !== 1)
      return PROTO_VALUE_TYPE
    if (scalar !== undefined) return PROTO_SCALARS[scalar]
    if (items !== null) return PROTO_VALUE_TYPE
    const messageName = reserveUniqueName(toTypeName(key), usedMessageNames)
    messages.push(formatProtoMessage(shape.fields, messageName, innerIndent))
    return messageName
  }
  const fieldNames = new Set<string>()
  const lines = fields.map((shape, index) => {
    const fieldName = reserveUniqueName(toFieldName(shape.name), fieldNames)
    const kinds = shape.kinds & ~Kind.missing
    const items = kinds === Kind.list || kinds === Kind.object ? shape.items : null
    const itemType = typeOf(items ?? shape, shape.name)
    const type =
      items === null ? itemType : kinds === Kind.list ? `repeated ${itemType}` : `map<string, ${itemType}>`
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
