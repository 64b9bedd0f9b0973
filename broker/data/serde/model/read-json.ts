/** Reads values and schemas from the JSON of Kafka's JsonConverter. No number is rounded. */
import { toInt64 } from '../../../protocol/index.ts'
import { getJsonProperty, type JsonNode } from '../../json/json-node.ts'
import { Decimal } from '../values/decimal.ts'
import { DataError } from './data-error.ts'
import { formatJavaFloat } from './java-text.ts'
import { reportLoss } from './read-losses.ts'
import { findField, LOGICAL_NAMES, type PrimitiveType, type Schema, Struct, type Value } from './schema.ts'

const INTEGER_BITS: Readonly<Record<string, number>> = { int8: 8, int16: 16, int32: 32, int64: 64 }
const TYPES_BY_NAME = new Map<string, PrimitiveType>([
  ...(['int8', 'int16', 'int32', 'int64', 'boolean', 'string', 'bytes'] as const).map(
    (type) => [type, type] as const,
  ),
  ['float', 'float32'],
  ['double', 'float64'],
])

/** Reads JSON that has no schema. A number that a `number` would change, such as 1.0 or 30 digits, becomes a `Decimal`. */
export function readSchemalessJson(node: JsonNode): Value {
  switch (node.kind) {
    case 'null':
      return null
    case 'array':
      return node.items.map(readSchemalessJson)
    case 'object':
      return new Map(node.entries.map(({ key, value }) => [key, readSchemalessJson(value)]))
    case 'number': {
      const value = Number(node.text)
      if (!/^-?\d+$/.test(node.text)) return readFloat(node.text, value)
      if (Number.isSafeInteger(value)) return value
      const integer = BigInt(node.text)
      return BigInt.asIntN(64, integer) === integer ? integer : new Decimal(integer, 0)
    }
    default:
      return node.value
  }
}

/** The result is never written as an integer, because the next reader would infer another type. */
function readFloat(text: string, value: number): number | Decimal {
  if (!Number.isSafeInteger(value) && (String(value) === text || formatJavaFloat(value) === text))
    return value
  const decimal = Decimal.parse(text)
  return decimal.withScale(Math.max(1, decimal.scale))
}

/** Java turns a value of the wrong type into 0 or null. Loupe refuses it, because data would be lost. @throws DataError. */
export function readJsonValue(schema: Schema, node: JsonNode | undefined, replacesNull = true): Value {
  if (node === undefined || node.kind === 'null') {
    const defaultValue = replacesNull || node === undefined ? (schema.defaultValue ?? null) : null
    if (defaultValue === null && schema.optional !== true)
      throw new DataError('A required value is null or missing.')
    return defaultValue
  }
  const value = readTypedValue(schema, node, replacesNull)
  if (value === undefined)
    throw new DataError(`A value of the type ${schema.type} was expected, not this ${node.kind}.`)
  return value
}

function readTypedValue(schema: Schema, node: JsonNode, replacesNull: boolean): Value | undefined {
  const read = (partSchema: Schema, part: JsonNode | undefined) =>
    readJsonValue(partSchema, part, replacesNull)
  switch (schema.type) {
    case 'string':
    case 'boolean':
      return node.kind === schema.type ? node.value : undefined
    case 'float32':
    case 'float64': {
      const isSpecial = node.kind === 'string' && /^(NaN|-?Infinity)$/.test(node.value)
      const value = node.kind === 'number' ? Number(node.text) : isSpecial ? Number(node.value) : undefined
      return schema.type === 'float32' && value !== undefined ? Math.fround(value) : value
    }
    case 'bytes': {
      const scale = schema.name === LOGICAL_NAMES.decimal ? Number(schema.parameters?.['scale'] ?? 0) : null
      if (node.kind === 'number' && scale !== null) return Decimal.parse(node.text).withScale(scale)
      const bytes = node.kind === 'string' ? Buffer.from(node.value, 'base64') : undefined
      return bytes === undefined || scale === null ? bytes : Decimal.fromBytes(bytes, scale)
    }
    case 'array':
      return node.kind === 'array' ? node.items.map((item) => read(schema.items, item)) : undefined
    case 'map':
      if (node.kind === 'object')
        return new Map(node.entries.map(({ key, value }) => [key, read(schema.values, value)]))
      if (node.kind !== 'array') return undefined
      return new Map(
        node.items.map((pair) => {
          const [key, value] = pair.kind === 'array' ? pair.items : []
          return [read(schema.keys, key), read(schema.values, value)]
        }),
      )
    case 'struct': {
      if (node.kind !== 'object') return undefined
      const nodes: JsonNode[] = []
      for (const { key, value } of node.entries) {
        const index = findField(schema, key)
        if (index >= 0) nodes[index] = value
        else if (value.kind !== 'null') reportLoss('undeclared', key)
      }
      const values = schema.fields.map((field, index) => {
        try {
          return read(field.schema, nodes[index])
        } catch (error) {
          throw error instanceof DataError ? new DataError(`Field ${field.name}: ${error.message}`) : error
        }
      })
      return new Struct(schema, values)
    }
    default:
      return node.kind === 'number' ? parseInteger(node.text, schema.type) : undefined
  }
}

/** Returns undefined if the text is no integer of that type. */
export function parseInteger(text: string, type: string): number | bigint | undefined {
  const bits = INTEGER_BITS[type] ?? 64
  if (!/^[+-]?\d{1,25}$/.test(text)) return undefined
  const value = Number(text) + 0 // turns -0 into 0
  if (Number.isSafeInteger(value))
    return value >= -(2 ** (bits - 1)) && value < 2 ** (bits - 1) ? value : undefined
  return bits === 64 && BigInt.asIntN(64, BigInt(text)) === BigInt(text) ? toInt64(BigInt(text)) : undefined
}

/** Reads the `schema` part of the envelope. @throws DataError. */
export function readJsonSchema(node: JsonNode | undefined): Schema {
  if (node?.kind !== 'object') throw new DataError('A schema must be a JSON object.')
  const property = (name: string) => getJsonProperty(node, name)
  const text = (name: string) => {
    const value = property(name)
    return value?.kind === 'string' ? value.value : undefined
  }
  const [optional, version, parameters, defaultNode] = ['optional', 'version', 'parameters', 'default'].map(
    property,
  )
  const schema: Schema = {
    ...readSchemaType(text('type') ?? '', property),
    optional: optional?.kind === 'boolean' && optional.value,
    name: text('name'),
    version: version?.kind === 'number' ? Number(version.text) : undefined,
    doc: text('doc'),
    parameters:
      parameters?.kind === 'object'
        ? Object.fromEntries(
            parameters.entries.map(({ key, value }) => [key, value.kind === 'string' ? value.value : '']),
          )
        : undefined,
  }
  return defaultNode === undefined ? schema : { ...schema, defaultValue: readJsonValue(schema, defaultNode) }
}

function readSchemaType(name: string, property: (name: string) => JsonNode | undefined): Schema {
  const primitiveType = TYPES_BY_NAME.get(name)
  if (primitiveType !== undefined) return { type: primitiveType }
  if (name === 'array') return { type: name, items: readJsonSchema(property('items')) }
  if (name === 'map')
    return { type: name, keys: readJsonSchema(property('keys')), values: readJsonSchema(property('values')) }
  const fieldNodes = property('fields')
  if (name !== 'struct' || fieldNodes?.kind !== 'array')
    throw new DataError(`The schema has the unknown or incomplete type "${name}".`)
  const fields = fieldNodes.items.map((item) => {
    const fieldName = getJsonProperty(item, 'field')
    if (fieldName?.kind !== 'string') throw new DataError('A field of the schema has no name.')
    return { name: fieldName.value, schema: readJsonSchema(item) }
  })
  return { type: name, fields }
}
