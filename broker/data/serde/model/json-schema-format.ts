/** Connect's data as JSON with a JSON Schema. The properties `connect.*` keep what JSON's types cannot say. */

import { isObject } from '../../../base/index.ts'
import { parseJsonNode } from '../../json/json-node.ts'
import { followPointer } from '../json-text/exact-json.ts'
import { DataError } from './data-error.ts'
import { readJsonValue, readSchemalessJson } from './read-json.ts'
import { type Field, LOGICAL_NAMES, type PrimitiveType, type Schema } from './schema.ts'
import type { SchemaFormat } from './schema-format.ts'
import { writeReadableJson } from './write-json.ts'

/** Also ends a schema that contains itself. */
const MAX_DEPTH = 32
const MAX_PARTS = 10_000

const JSON_TYPES: Readonly<Record<PrimitiveType, string>> = {
  int8: 'integer',
  int16: 'integer',
  int32: 'integer',
  int64: 'integer',
  float32: 'number',
  float64: 'number',
  boolean: 'boolean',
  string: 'string',
  bytes: 'string',
}
const CONNECT_TYPES: Readonly<Record<string, PrimitiveType>> = {
  integer: 'int64',
  number: 'float64',
  boolean: 'boolean',
  string: 'string',
}

interface JsonSchema {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly title?: string | undefined
  readonly oneOf?: readonly JsonSchema[]
  readonly anyOf?: readonly JsonSchema[]
  readonly items?: JsonSchema
  readonly properties?: Readonly<Record<string, JsonSchema>>
  readonly additionalProperties?: JsonSchema | boolean
  readonly required?: readonly string[]
  readonly 'connect.type'?: string | undefined
  readonly 'connect.index'?: number
  readonly 'connect.version'?: number | undefined
  readonly 'connect.parameters'?: Readonly<Record<string, string>> | undefined
}

/** The format. Data whose schema Connect cannot express is read without a schema. */
export const jsonSchemaFormat: SchemaFormat = {
  createWriter: (schema) => ({
    text: JSON.stringify(toJsonSchema({ ...schema, optional: false })),
    write: (value) => Buffer.from(writeReadableJson(schema, value)),
  }),
  createReader: ({ text }) => {
    const schema = parseJsonSchema(text)
    return (payload) => {
      const node = parseJsonNode(payload.toString(), { allowsDuplicateKeys: true })
      return { schema, value: schema === null ? readSchemalessJson(node) : readJsonValue(schema, node) }
    }
  },
}

/** Returns null if Connect has no schema for this JSON Schema. */
export function parseJsonSchema(text: string): Schema | null {
  const root = JSON.parse(text)
  return toSchema(root, { root, depth: 0, budget: { parts: MAX_PARTS } })
}

function toJsonSchema(schema: Schema): JsonSchema {
  if (schema.optional === true)
    return { oneOf: [{ type: 'null' }, toJsonSchema({ ...schema, optional: false })] }
  const shared = {
    title: schema.name,
    'connect.version': schema.version,
    'connect.parameters': schema.parameters,
  }
  switch (schema.type) {
    case 'array':
      return { type: 'array', items: toJsonSchema(schema.items), ...shared }
    case 'map':
      if (schema.keys.type !== 'string')
        throw new DataError('With JSON Schema, the keys of a map must be strings.')
      return {
        type: 'object',
        'connect.type': 'map',
        additionalProperties: toJsonSchema(schema.values),
        ...shared,
      }
    case 'struct': {
      const entries = schema.fields.map((field, index) => [
        field.name,
        { ...toJsonSchema(field.schema), 'connect.index': index },
      ])
      return { type: 'object', properties: Object.fromEntries(entries), ...shared }
    }
    default: {
      const type = schema.name === LOGICAL_NAMES.decimal ? 'number' : JSON_TYPES[schema.type]
      return { type, 'connect.type': type === schema.type ? undefined : schema.type, ...shared }
    }
  }
}

interface Place {
  readonly root: JsonSchema
  readonly depth: number
  readonly budget: { parts: number }
}

/** Returns null if Connect has no schema for it. */
function toSchema(json: JsonSchema | boolean | undefined, place: Place): Schema | null {
  place.budget.parts -= 1
  if (typeof json !== 'object' || place.depth > MAX_DEPTH || place.budget.parts < 0) return null
  const convert = (part: JsonSchema | boolean | undefined) =>
    toSchema(part, { ...place, depth: place.depth + 1 })
  if (json.$ref !== undefined) {
    const target = /^#(\/|$)/.test(json.$ref) ? followPointer(place.root, json.$ref) : null
    return isObject(target) ? convert(target) : null
  }
  const branches =
    typeof json.type === 'object' ? json.type.map((type) => ({ ...json, type })) : (json.oneOf ?? json.anyOf)
  if (branches !== undefined) {
    const others = branches.filter(({ type }) => type !== 'null')
    const schema = others.length === 1 ? convert(others[0]) : null
    return schema && { ...schema, optional: others.length < branches.length }
  }
  const shared = {
    name: json.title,
    version: json['connect.version'],
    parameters: json['connect.parameters'],
  }
  if (json.type === 'array') {
    const items = convert(json.items)
    return items && { type: 'array', items, ...shared }
  }
  if (json.type !== 'object') {
    const type =
      Object.keys(JSON_TYPES).find((name): name is PrimitiveType => name === json['connect.type']) ??
      CONNECT_TYPES[String(json.type)]
    return type === undefined ? null : { type, ...shared }
  }
  if (json.properties === undefined) {
    const values = convert(json.additionalProperties)
    return values && { type: 'map', keys: { type: 'string' }, values, ...shared }
  }
  const fields: Field[] = []
  const indexOf = ([, part]: [string, JsonSchema]) => part['connect.index'] ?? 0
  for (const [name, part] of Object.entries(json.properties).sort((a, b) => indexOf(a) - indexOf(b))) {
    const schema = convert(part)
    if (schema === null) return null
    const isRequired = part['connect.index'] !== undefined || json.required?.includes(name) === true
    fields.push({ name, schema: isRequired ? schema : { ...schema, optional: true } })
  }
  return { type: 'struct', fields, ...shared }
}
