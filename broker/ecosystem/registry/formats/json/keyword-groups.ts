/** The keywords that belong to each type. If a schema has no `type`, its keywords determine its shape. */

import { isModernDraft, type JsonObject, type SchemaDraft } from '../../../../data/serde/index.ts'

/** The JSON types that have their own keywords, such as `maxLength` for strings. */
export type KeywordGroup = 'array' | 'object' | 'number' | 'string'

type KeywordGroups = Readonly<Record<KeywordGroup, readonly string[]>>

const ARRAY_KEYWORDS = ['items', 'additionalItems', 'minItems', 'maxItems', 'uniqueItems', 'contains']
const OBJECT_KEYWORDS = [
  'properties',
  'required',
  'minProperties',
  'maxProperties',
  'patternProperties',
  'additionalProperties',
]
const NUMBER_KEYWORDS = ['minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum', 'multipleOf']
const STRING_KEYWORDS = ['minLength', 'maxLength', 'pattern']

/**
 * As in Confluent's registry, `format` counts as a string keyword before draft 2019-09, even with `"type": "integer"`.
 */
const GROUPS_BEFORE_2019: KeywordGroups = {
  array: ARRAY_KEYWORDS,
  object: [...OBJECT_KEYWORDS, 'propertyNames', 'dependencies'],
  number: NUMBER_KEYWORDS,
  string: [...STRING_KEYWORDS, 'format'],
}

const GROUPS_SINCE_2019: KeywordGroups = {
  array: [...ARRAY_KEYWORDS, 'prefixItems', 'minContains', 'maxContains', 'unevaluatedItems'],
  object: [
    ...OBJECT_KEYWORDS,
    'propertyNames',
    'dependentRequired',
    'dependentSchemas',
    'unevaluatedProperties',
  ],
  number: NUMBER_KEYWORDS,
  string: STRING_KEYWORDS,
}

const GROUP_OF_TYPE: ReadonlyMap<string, KeywordGroup> = new Map([
  ['array', 'array'],
  ['object', 'object'],
  ['number', 'number'],
  ['integer', 'number'],
  ['string', 'string'],
])

/** Returns each group whose keywords appear in the schema but whose type is not in `types`. */
export function findUndeclaredGroups(
  schema: JsonObject,
  types: readonly string[],
  draft: SchemaDraft,
): KeywordGroup[] {
  const groups: readonly KeywordGroup[] = ['array', 'object', 'number', 'string']
  const typedGroups = new Set(types.map((type) => GROUP_OF_TYPE.get(type)))
  return groups.filter(
    (group) => !typedGroups.has(group) && Object.keys(keywordsOfGroup(schema, group, draft)).length > 0,
  )
}

/** Returns a copy of `schema` with only the keywords that belong to `type`. */
export function keywordsOfType(schema: JsonObject, type: string, draft: SchemaDraft): JsonObject {
  const group = GROUP_OF_TYPE.get(type)
  return group === undefined ? {} : keywordsOfGroup(schema, group, draft)
}

/** Returns only the keywords of `schema` that apply to the type `group`. */
export function keywordsOfGroup(schema: JsonObject, group: KeywordGroup, draft: SchemaDraft): JsonObject {
  const groups = isModernDraft(draft) ? GROUPS_SINCE_2019 : GROUPS_BEFORE_2019
  return Object.fromEntries(
    groups[group].flatMap((keyword) => {
      const value = schema[keyword]
      return value === undefined ? [] : [[keyword, value]]
    }),
  )
}
