/** The reverse of `connect-envelope.ts`: writes a readable payload as Connect's JsonConverter would. */
import { fieldsOf } from '../../base/objects.ts'
import { parseTime } from '../avro/logical-time.ts'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../json-text/json-node.ts'
import { PayloadError } from '../payload-error.ts'
import { Decimal } from '../values/decimal.ts'
import { toConnectType } from './connect-envelope.ts'
import { DataError } from './data-error.ts'

/** The JSON type of each type of Connect. The others are numbers, except for a map, which has two forms. */
const JSON_KINDS: Readonly<Record<string, JsonNode['kind']>> = {
  string: 'string',
  bytes: 'string',
  boolean: 'boolean',
  struct: 'object',
  array: 'array',
}

/**
 * Returns the envelope `model` with another payload. Its fields get the order of the schema, because a key must have the
 * same bytes every time. @throws PayloadError if the payload does not fit the schema.
 */
export function writeEnvelope(model: string, payloadText: string): string {
  const root = parseJsonNode(model)
  const [schemaNode, oldPayload] = ['schema', 'payload'].map((name) => getJsonProperty(root, name))
  if (!schemaNode || !oldPayload) throw new PayloadError('The envelope lacks its schema or its payload.')
  const rootSchema: unknown = JSON.parse(model.slice(schemaNode.start, schemaNode.end))
  // The table shows a string without its quotation marks.
  const isBareString = fieldsOf(rootSchema)['type'] === 'string' && !payloadText.startsWith('"')
  const text = isBareString ? JSON.stringify(payloadText) : payloadText
  const write = (node: JsonNode, schema: unknown, oldNode: JsonNode | undefined): string => {
    const { type, fields, items, values, optional, default: fallback } = fieldsOf(schema)
    if (node.kind === 'null' && (optional !== false || fallback !== undefined)) return 'null'
    const logicalText = writeLogical(node, schema, oldNode)
    if (logicalText !== null) return logicalText
    if (typeof type === 'string' && type !== 'map' && node.kind !== (JSON_KINDS[type] ?? 'number'))
      throw new PayloadError(`The schema asks for the type ${type}.`, node)
    if (node.kind === 'array')
      return `[${node.items.map((item) => write(item, items, oldNode?.kind === 'array' ? oldNode.items[0] : undefined)).join()}]`
    if (node.kind !== 'object') return text.slice(node.start, node.end)
    const schemas = new Map<string, unknown>(
      Array.isArray(fields)
        ? fields.map((field: unknown) => [String(fieldsOf(field)['field']), field])
        : node.entries.map(({ key }) => [key, values]),
    )
    const unknownEntry = node.entries.find(({ key }) => !schemas.has(key))
    if (unknownEntry)
      throw new PayloadError(`The schema has no field ${unknownEntry.key}.`, unknownEntry.value)
    const members = [...schemas].flatMap(([name, fieldSchema]) => {
      const child = getJsonProperty(node, name)
      const { optional: isOptional, default: fieldDefault } = fieldsOf(fieldSchema)
      if (child === undefined && isOptional === false && fieldDefault === undefined)
        throw new PayloadError(`The field ${name} is missing.`, node)
      const oldChild = oldNode && getJsonProperty(oldNode, name)
      return `${JSON.stringify(name)}:${child ? write(child, fieldSchema, oldChild) : 'null'}`
    })
    return `{${members.join()}}`
  }
  const payload = write(parseJsonNode(text), rootSchema, oldPayload)
  return model.slice(0, oldPayload.start) + payload + model.slice(oldPayload.end)
}

/** Returns null unless the node is a time or a decimal in its readable form. */
function writeLogical(node: JsonNode, schema: unknown, oldNode: JsonNode | undefined): string | null {
  const type = node.kind === 'string' || node.kind === 'number' ? toConnectType(schema) : null
  if (type?.kind === 'time' && node.kind === 'string') {
    const time = parseTime(node.value, type.time)
    if (time === null) throw new PayloadError(`${node.text} is no valid ${type.time.kind}.`, node)
    return String(time)
  }
  if (node.kind !== 'number' || (type?.kind !== 'decimal' && type?.kind !== 'variableDecimal')) return null
  try {
    const decimal = Decimal.parse(node.text)
    if (type.kind === 'variableDecimal')
      return `{"scale":${decimal.scale},"value":"${decimal.toBytes().toString('base64')}"}`
    // With `decimal.format=NUMERIC`, the converter writes numbers.
    return oldNode?.kind === 'number'
      ? node.text
      : `"${decimal.withScale(type.scale).toBytes().toString('base64')}"`
  } catch (error) {
    throw error instanceof DataError ? new PayloadError(error.message, node) : error
  }
}
