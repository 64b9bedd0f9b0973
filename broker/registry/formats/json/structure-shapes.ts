/** The shapes of objects and arrays. */
import { entriesOf, type JsonObject, stringsOf } from './json-reader.ts'
import type { ArrayShape, ObjectShape } from './schema-node.ts'
import type { SubschemaReader } from './subschema-reader.ts'

export function objectShape(keywords: JsonObject, reader: SubschemaReader): ObjectShape {
  const { isModern } = reader
  const dependencies = entriesOf(isModern ? keywords.dependentRequired : keywords.dependencies)
  return {
    kind: 'object',
    properties: new Map(reader.schemas('properties')),
    patternProperties: reader.schemas('patternProperties'),
    required: stringsOf(keywords.required),
    additionalProperties: reader.remainder('additionalProperties'),
    unevaluatedProperties: isModern ? reader.schema('unevaluatedProperties') : null,
    requiredByProperty: new Map(
      dependencies
        .map(([name, names]) => [name, stringsOf(names)] as const)
        .filter(([, names]) => names.size > 0),
    ),
    schemaByProperty: new Map(reader.schemas(isModern ? 'dependentSchemas' : 'dependencies')),
  }
}

export function arrayShape(keywords: JsonObject, reader: SubschemaReader): ArrayShape {
  const { minContains, maxContains } = keywords
  const hasContains = !reader.isModern || keywords.contains !== undefined
  const common = {
    kind: 'array',
    // Since draft 2019-09, `minContains` defaults to 1.
    minContains: hasContains ? (minContains ?? (reader.isModern ? 1 : undefined)) : undefined,
    maxContains: hasContains ? maxContains : undefined,
    unevaluatedItems: reader.isModern ? reader.schema('unevaluatedItems') : null,
  } as const
  if (!reader.isModern || Array.isArray(keywords.items)) {
    const hasTuple = Array.isArray(keywords.items)
    return {
      ...common,
      items: hasTuple ? null : reader.schema('items'),
      prefixItems: hasTuple ? reader.schemas('items').map(([, schema]) => schema) : [],
      additionalItems: reader.remainder('additionalItems'),
    }
  }
  const prefixItems = reader.schemas('prefixItems').map(([, schema]) => schema)
  const remainder = reader.remainder('items')
  const isForAllItems = prefixItems.length === 0 && typeof remainder === 'object'
  return {
    ...common,
    items: isForAllItems ? remainder : null,
    prefixItems,
    additionalItems: isForAllItems || remainder,
  }
}
