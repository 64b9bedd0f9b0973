/** The keywords that belong to each type. If a schema has no `type`, its keywords determine its shape. */

import { isModernDraft, type SchemaDraft } from '../../../serde/json/schema-draft.ts'
import type { JsonObject } from './json-reader.ts'

export type KeywordGroup = 'array' | 'object' | 'number' | 'string'

type KeywordGroups = Readonly<Record<KeywordGroup, readonly string[]>>

const ARRAY = ['items', 'additionalItems', 'minItems', 'maxItems', 'uniqueItems', 'contains']
const OBJECT = [
  'properties',
  'required',
  'minProperties',
  'maxProperties',
  'patternProperties',
  'additionalProperties',
]
const NUMBER = ['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum', 'multipleOf']
const STRING = ['minLength', 'maxLength', 'pattern']

/**
 * As in Confluent's registry, `format` counts as a string keyword before draft 2019-09, even with `"type": "integer"`.
 */
const GROUPS_BEFORE_2019: KeywordGroups = {
  array: ARRAY,
  object: [...OBJECT, 'propertyNames', 'dependencies'],
  number: NUMBER,
  string: [...STRING, 'format'],
}

const GROUPS_SINCE_2019: KeywordGroups = {
  array: [...ARRAY, 'prefixItems', 'minContains', 'maxContains', 'unevaluatedItems'],
  object: [...OBJECT, 'propertyNames', 'dependentRequired', 'dependentSchemas', 'unevaluatedProperties'],
  number: NUMBER,
  string: STRING,
}

const GROUP_OF_TYPE: ReadonlyMap<string, KeywordGroup> = new Map([
  ['array', 'array'],
  ['object', 'object'],
  ['number', 'number'],
  ['integer', 'number'],
  ['string', 'string'],
])

/** Returns the groups with at least one keyword in the schema, except the groups of `types`. */
export function untypedGroups(
  schema: JsonObject,
  types: readonly string[],
  draft: SchemaDraft,
): KeywordGroup[] {
  const groups: readonly KeywordGroup[] = ['array', 'object', 'number', 'string']
  const typedGroups = new Set(types.map((type) => GROUP_OF_TYPE.get(type)))
  const keywords = groupsOf(draft)
  return groups.filter(
    (group) => !typedGroups.has(group) && keywords[group].some((keyword) => keyword in schema),
  )
}

/** Returns only the keywords that belong to a type. */
export function keywordsOfType(schema: JsonObject, type: string, draft: SchemaDraft): JsonObject {
  const group = GROUP_OF_TYPE.get(type)
  return group === undefined ? {} : keywordsOfGroup(schema, group, draft)
}

export function keywordsOfGroup(schema: JsonObject, group: KeywordGroup, draft: SchemaDraft): JsonObject {
  return Object.fromEntries(
    groupsOf(draft)[group].flatMap((keyword) => {
      const value = schema[keyword]
      return value === undefined ? [] : [[keyword, value]]
    }),
  )
}

function groupsOf(draft: SchemaDraft): KeywordGroups {
  return isModernDraft(draft) ? GROUPS_SINCE_2019 : GROUPS_BEFORE_2019
}
