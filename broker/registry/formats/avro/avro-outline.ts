/** Finds the type names and field names in a valid Avro schema, with their positions in the text. */
import { type JsonNode, memberOf } from '../../../serde/json-node.ts'

/** The definition of a named type, a field of a record, or a reference to a type. */
export interface AvroName {
  readonly role: 'record' | 'enum' | 'fixed' | 'field' | 'use'
  readonly fullName: string
  readonly node: JsonNode
}

/**
 * Returns the names in the order in which a parser reads them. A primitive type name also counts as a type reference.
 */
export function* avroOutline(node: JsonNode | undefined, namespace = ''): Generator<AvroName> {
  if (node?.kind === 'string') yield { role: 'use', fullName: qualify(node.value, namespace), node }
  if (node?.kind === 'array') for (const branch of node.items) yield* avroOutline(branch, namespace)
  if (node?.kind !== 'object') return
  const type = stringMember(node, 'type')
  const role = type === 'error' ? 'record' : type
  if (role !== 'record' && role !== 'enum' && role !== 'fixed') {
    yield* avroOutline(
      memberOf(node, type === 'array' ? 'items' : type === 'map' ? 'values' : 'type'),
      namespace,
    )
    return
  }
  const fullName = qualify(stringMember(node, 'name') ?? '', stringMember(node, 'namespace') ?? namespace)
  yield { role, fullName, node }
  const fields = memberOf(node, 'fields')
  for (const field of fields?.kind === 'array' ? fields.items : []) {
    yield { role: 'field', fullName: `${fullName}.${stringMember(field, 'name')}`, node: field }
    yield* avroOutline(memberOf(field, 'type'), namespaceOf(fullName))
  }
}

/** Returns `shop` for `shop.Order`. */
export function namespaceOf(fullName: string): string {
  return fullName.split('.').slice(0, -1).join('.')
}

function qualify(name: string, namespace: string): string {
  return name.includes('.') || namespace === '' ? name : `${namespace}.${name}`
}

function stringMember(node: JsonNode, key: string): string | undefined {
  const value = memberOf(node, key)
  return value?.kind === 'string' ? value.value : undefined
}
