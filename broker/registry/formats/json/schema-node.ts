/**
 * A JSON Schema as the compatibility rules see it: each schema has one shape, such as string, object or enum. A schema
 * with keywords of several shapes, such as `enum` beside `type`, is an `allOf` of them.
 */
import type { JsonValue } from '../../../serde/exact-json.ts'
import type { JsonObject } from './json-reader.ts'

export interface SchemaNode {
  /** A JSON pointer. In a referenced schema, it starts with the name of the reference and `#`. */
  readonly pointer: string
  /** The keywords of this node. */
  readonly keywords: JsonObject
  /** True when the schema has a default value for a missing property. */
  readonly hasDefault: boolean
  readonly shape: SchemaShape
}

export type SchemaShape =
  | { readonly kind: 'any' | 'never' | 'boolean' | 'null' | 'string' | 'condition' }
  | { readonly kind: 'number'; readonly isInteger: boolean }
  | { readonly kind: 'const'; readonly value: string }
  | { readonly kind: 'enum'; readonly values: ReadonlySet<string> }
  | { readonly kind: 'not'; readonly schema: SchemaNode }
  | { readonly kind: 'reference'; readonly target: SchemaNode }
  | CombinedShape
  | ObjectShape
  | ArrayShape

export interface CombinedShape {
  readonly kind: 'combined'
  readonly criterion: CombinedCriterion
  readonly members: readonly SchemaNode[]
  /**
   * True for an implicit `allOf` that the loader created from the keywords of one schema (draft 2019-09 or later). An
   * enclosing union replaces it with its members.
   */
  readonly isUnwrapped?: boolean
}

export type CombinedCriterion = 'allOf' | 'anyOf' | 'oneOf'

export interface ObjectShape {
  readonly kind: 'object'
  readonly properties: ReadonlyMap<string, SchemaNode>
  readonly patternProperties: readonly (readonly [pattern: string, schema: SchemaNode])[]
  readonly required: ReadonlySet<string>
  /** The schema of all other properties. True if they can have any value, false if they are not allowed. */
  readonly additionalProperties: SchemaNode | boolean
  readonly unevaluatedProperties: SchemaNode | null
  readonly requiredByProperty: ReadonlyMap<string, ReadonlySet<string>>
  readonly schemaByProperty: ReadonlyMap<string, SchemaNode>
}

export interface ArrayShape {
  readonly kind: 'array'
  /** The schema of all items. */
  readonly items: SchemaNode | null
  /** The schemas of the first items. */
  readonly prefixItems: readonly SchemaNode[]
  /**
   * The schema of the items after `prefixItems`. True if they can have any value, false if they are not
   * allowed.
   */
  readonly additionalItems: SchemaNode | boolean
  readonly unevaluatedItems: SchemaNode | null
  /** The limits for the number of items that match `contains`. */
  readonly minContains: JsonValue | undefined
  readonly maxContains: JsonValue | undefined
}

/** Follows references. The parser has rejected references that form a loop. */
export function targetOf(node: SchemaNode): SchemaNode {
  let target = node
  while (target.shape.kind === 'reference') target = target.shape.target
  return target
}
