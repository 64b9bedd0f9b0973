/** Builds an `ObjectShape` or an `ArrayShape` from the keywords of a schema. */
import { entriesOf, type JsonObject, stringsOf } from '../../../../data/serde/index.ts'
import type { ArrayShape, ObjectShape } from './schema-node.ts'
import type { SubschemaReader } from './subschema-reader.ts'

/** Parses the object keywords of a schema, such as `properties` and `required`. */
export function parseObjectShape(keywords: JsonObject, reader: SubschemaReader): ObjectShape {
  const { isModernDraft } = reader
  const dependencies = entriesOf(isModernDraft ? keywords.dependentRequired : keywords.dependencies)
  return {
    kind: 'object',
    properties: new Map(reader.schemas('properties')),
    patternProperties: reader.schemas('patternProperties'),
    required: stringsOf(keywords.required),
    additionalProperties: reader.additionalSchema('additionalProperties'),
    unevaluatedProperties: isModernDraft ? reader.schema('unevaluatedProperties') : null,
    dependentRequired: new Map(
      dependencies
        .map(([name, names]) => [name, stringsOf(names)] as const)
        .filter(([, names]) => names.size > 0),
    ),
    dependentSchemas: new Map(reader.schemas(isModernDraft ? 'dependentSchemas' : 'dependencies')),
  }
}

/** Parses the array keywords of a schema, such as `items` and `contains`. */
export function parseArrayShape(keywords: JsonObject, reader: SubschemaReader): ArrayShape {
  const { minContains, maxContains } = keywords
  const hasContains = !reader.isModernDraft || keywords.contains !== undefined
  const commonFields = {
    kind: 'array',
    // Since draft 2019-09, `minContains` defaults to 1.
    minContains: hasContains ? (minContains ?? (reader.isModernDraft ? 1 : undefined)) : undefined,
    maxContains: hasContains ? maxContains : undefined,
    unevaluatedItems: reader.isModernDraft ? reader.schema('unevaluatedItems') : null,
  } as const
  if (!reader.isModernDraft || Array.isArray(keywords.items)) {
    const isTuple = Array.isArray(keywords.items)
    return {
      ...commonFields,
      items: isTuple ? null : reader.schema('items'),
      prefixItems: isTuple ? reader.schemas('items').map(([, schema]) => schema) : [],
      additionalItems: reader.additionalSchema('additionalItems'),
    }
  }
  const prefixItems = reader.schemas('prefixItems').map(([, schema]) => schema)
  const additionalItems = reader.additionalSchema('items')
  const isForAllItems = prefixItems.length === 0 && typeof additionalItems === 'object'
  return {
    ...commonFields,
    items: isForAllItems ? additionalItems : null,
    prefixItems,
    additionalItems: isForAllItems || additionalItems,
  }
}
