/** Finds the type names and field names in a valid Avro schema, with their positions in the text. */

import { getJsonProperty, type JsonNode } from '../../../../data/index.ts'
import { toFullName } from '../../../../data/serde/index.ts'

/** The definition of a named type, a field of a record, or a reference to a type. */
export interface AvroName {
  readonly role: 'record' | 'enum' | 'fixed' | 'field' | 'use'
  readonly fullName: string
  readonly node: JsonNode
}

/**
 * Returns the names in the order in which a parser reads them. A primitive type name also counts as a type reference.
 */
export function* walkAvroNames(node: JsonNode | undefined, namespace = ''): Generator<AvroName> {
  if (node?.kind === 'string') yield { role: 'use', fullName: toFullName(node.value, namespace), node }
  if (node?.kind === 'array') for (const branch of node.items) yield* walkAvroNames(branch, namespace)
  if (node?.kind !== 'object') return
  const type = getStringProperty(node, 'type')
  const role = type === 'error' ? 'record' : type
  if (role !== 'record' && role !== 'enum' && role !== 'fixed') {
    yield* walkAvroNames(
      getJsonProperty(node, type === 'array' ? 'items' : type === 'map' ? 'values' : 'type'),
      namespace,
    )
    return
  }
  const fullName = toFullName(
    getStringProperty(node, 'name') ?? '',
    getStringProperty(node, 'namespace') ?? namespace,
  )
  yield { role, fullName, node }
  const fields = getJsonProperty(node, 'fields')
  for (const field of fields?.kind === 'array' ? fields.items : []) {
    yield { role: 'field', fullName: `${fullName}.${getStringProperty(field, 'name')}`, node: field }
    yield* walkAvroNames(getJsonProperty(field, 'type'), namespaceOf(fullName))
  }
}

/** Returns `shop` for `shop.Order`. */
export function namespaceOf(fullName: string): string {
  return fullName.split('.').slice(0, -1).join('.')
}

function getStringProperty(node: JsonNode, key: string): string | undefined {
  const value = getJsonProperty(node, key)
  return value?.kind === 'string' ? value.value : undefined
}
