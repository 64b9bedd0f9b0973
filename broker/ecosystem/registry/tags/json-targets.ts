/** Finds the tag targets in Avro and JSON schemas. A tag target is a record or field that can have tags. */
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../../data/index.ts'
import { walkAvroNames } from '../formats/avro/avro-outline.ts'
import { jsonTagAccessors, type TagTarget } from './tag-target.ts'

/**
 * Returns the tag targets of an Avro schema. Their entity paths are full names, such as `shop.Order` and
 * `shop.Order.total`.
 */
export function avroTargets(text: string): readonly TagTarget[] {
  return [...walkAvroNames(parseJsonNode(text))].flatMap(({ role, fullName, node }): TagTarget[] =>
    node.kind === 'object' && (role === 'record' || role === 'field')
      ? [{ entityPath: fullName, entityType: `sr_${role}`, ...jsonTagAccessors(node) }]
      : [],
  )
}

/**
 * Returns the tag targets of a JSON Schema. Their entity paths consist of types and property names, such as
 * `object.items.array.object.price`.
 */
export function jsonSchemaTargets(text: string): readonly TagTarget[] {
  return [...findJsonSchemaTargets(parseJsonNode(text), '')]
}

function* findJsonSchemaTargets(node: JsonNode, prefix: string): Generator<TagTarget> {
  if (node.kind !== 'object') return
  const properties = getJsonProperty(node, 'properties')
  if (properties?.kind === 'object') {
    yield { entityPath: `${prefix}object`, entityType: 'sr_record', ...jsonTagAccessors(node) }
    for (const { key, value } of properties.entries) {
      const entityPath = `${prefix}object.${key}`
      if (value.kind === 'object') yield { entityPath, entityType: 'sr_field', ...jsonTagAccessors(value) }
      yield* findJsonSchemaTargets(value, `${entityPath}.`)
    }
  }
  for (const { key, value } of node.entries)
    for (const [pathSegment, schema] of subschemas(key, value))
      yield* findJsonSchemaTargets(schema, `${prefix}${pathSegment}.`)
}

function subschemas(keyword: string, node: JsonNode): readonly (readonly [string, JsonNode])[] {
  if (keyword === 'items') return [['array', node]]
  if (keyword === 'not') return [[keyword, node]]
  if (['if', 'then', 'else'].includes(keyword)) return [[`conditional.${keyword}`, node]]
  if (['allOf', 'anyOf', 'oneOf'].includes(keyword) && node.kind === 'array')
    return node.items.map((item, index) => [`${keyword.toLowerCase()}.${index}`, item])
  if (['definitions', '$defs'].includes(keyword) && node.kind === 'object')
    return node.entries.map(({ key, value }) => [`${keyword}.${key}`, value])
  return []
}
