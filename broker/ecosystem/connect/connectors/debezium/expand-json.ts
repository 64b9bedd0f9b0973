/** Turns the JSON text of an outbox into data with a schema, which Avro and Protobuf need. */
import { BoundedCache } from '../../../../base/index.ts'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../../../data/index.ts'
import {
  type Data,
  fitsDouble,
  parseInteger,
  readJsonValue,
  readSchemalessJson,
  type Schema,
} from '../../../../data/serde/index.ts'

const MAX_CACHED_SCHEMAS = 1_000

interface ExpandOptions {
  /** What the settings tell Java to keep. Loupe keeps both in any case. */
  readonly keepsNull: boolean
  readonly keepsEmptyArray: boolean
  /** Is called for a payload that Java would change. */
  readonly onDifference: () => void
}

/** JSON gets no schema if none holds it exactly. As in Debezium, text that is not JSON stays text. */
export function createJsonExpander(options: ExpandOptions): (payload: Data) => Data {
  // Converters cache by the identity of a schema.
  const schemas = new BoundedCache<string, Schema>(MAX_CACHED_SCHEMAS)
  return (payload) => {
    if (typeof payload.value !== 'string') return payload
    let node: JsonNode
    try {
      node = parseJsonNode(payload.value)
    } catch {
      return payload
    }
    const inferred = inferSchema([node], 'payload', options.keepsNull ? 'bytes' : 'string')
    if (inferred === null || !payload.value.startsWith('{') || changesOnJava(node, options))
      options.onDifference()
    if (inferred === null) return { schema: null, value: readSchemalessJson(node) }
    const key = JSON.stringify(inferred)
    const schema = schemas.get(key) ?? inferred
    schemas.set(key, schema)
    return { schema, value: readJsonValue(schema, node) }
  }
}

/** Debezium takes the type of an array's numbers from one of them, and leaves the payload as text if another does not fit. */
function changesOnJava(node: JsonNode, options: ExpandOptions): boolean {
  if (node.kind === 'object')
    return node.entries.some(({ value }) =>
      value.kind === 'null' ? !options.keepsNull : changesOnJava(value, options),
    )
  if (node.kind !== 'array') return false
  if (node.items.length === 0) return !options.keepsEmptyArray
  const items = node.items.filter(({ kind }) => kind !== 'null')
  const shapes = new Set(items.map((item) => JSON.stringify(inferSchema([item], '', 'bytes'))))
  return shapes.size !== 1 || items.some((item) => changesOnJava(item, options))
}

/** Returns a schema that fits all of the values, or null. */
function inferSchema(
  allNodes: readonly JsonNode[],
  name: string,
  nullType: 'string' | 'bytes',
): Schema | null {
  const nodes = allNodes.filter((node) => node.kind !== 'null')
  const kind = nodes[0]?.kind
  if (kind === undefined) return { type: allNodes.length === 0 ? 'string' : nullType, optional: true }
  if (nodes.some((node) => node.kind !== kind)) return null
  if (kind === 'number') {
    const texts = nodes.flatMap((node) => (node.kind === 'number' ? node.text : []))
    const type = (['int32', 'int64'] as const).find((each) =>
      texts.every((text) => /^-?\d+$/.test(text) && parseInteger(text, each) !== undefined),
    )
    return type !== undefined || texts.every(fitsDouble) ? { type: type ?? 'float64', optional: true } : null
  }
  if (kind === 'array') {
    const items = inferSchema(
      nodes.flatMap((node) => (node.kind === 'array' ? node.items : [])),
      name,
      nullType,
    )
    return items && { type: 'array', items, optional: true }
  }
  if (kind !== 'object') return { type: kind === 'boolean' ? kind : 'string', optional: true }
  const keys = new Set(
    nodes.flatMap((node) => (node.kind === 'object' ? node.entries.map(({ key }) => key) : [])),
  )
  const fields = [...keys].flatMap((key) => {
    const schema = inferSchema(
      nodes.flatMap((node) => getJsonProperty(node, key) ?? []),
      `${name}.${key}`,
      nullType,
    )
    return schema === null ? [] : { name: key, schema }
  })
  return fields.length === keys.size ? { type: 'struct', name, fields, optional: true } : null
}
