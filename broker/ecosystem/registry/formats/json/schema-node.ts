/**
 * The normalized form of a JSON Schema that the compatibility rules compare. Each node has one shape, such as string,
 * object or enum. A schema with keywords of several shapes, such as `enum` and `type`, becomes an `allOf` with one
 * member per shape.
 */

import type { JsonObject, JsonValue } from '../../../../data/serde/index.ts'

/** One schema or subschema in normalized form. */
export interface SchemaNode {
  /** A JSON pointer. In a referenced schema, it starts with the name of the reference and `#`. */
  readonly pointer: string
  /** The keywords of this node. */
  readonly keywords: JsonObject
  /** True if the schema has a `default`, which applies when the property is missing. */
  readonly hasDefault: boolean
  readonly shape: SchemaShape
}

/** The kind of values that a node accepts, with the parsed keywords for that kind. */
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

/** A schema that combines member schemas with `allOf`, `anyOf` or `oneOf`. */
export interface CombinedShape {
  readonly kind: 'combined'
  readonly criterion: CombinedCriterion
  readonly members: readonly SchemaNode[]
  /**
   * True for an implicit `allOf` that the loader created from the keywords of one schema (draft 2019-09 or later). If
   * such an `allOf` is a member of another combined schema, it is flattened into that schema.
   */
  readonly isImplicit?: boolean
}

/** The keyword that combines the member schemas. */
export type CombinedCriterion = 'allOf' | 'anyOf' | 'oneOf'

/** The parsed keywords of an object schema. */
export interface ObjectShape {
  readonly kind: 'object'
  readonly properties: ReadonlyMap<string, SchemaNode>
  readonly patternProperties: readonly (readonly [pattern: string, schema: SchemaNode])[]
  readonly required: ReadonlySet<string>
  /**
   * The schema of the properties that neither `properties` nor `patternProperties` covers. True if they can have any
   * value, false if they are not allowed.
   */
  readonly additionalProperties: SchemaNode | boolean
  readonly unevaluatedProperties: SchemaNode | null
  readonly dependentRequired: ReadonlyMap<string, ReadonlySet<string>>
  readonly dependentSchemas: ReadonlyMap<string, SchemaNode>
}

/** The parsed keywords of an array or tuple schema. */
export interface ArrayShape {
  readonly kind: 'array'
  /** The schema that every item must match, or null if there is none. */
  readonly items: SchemaNode | null
  /** The schemas of the leading items of a tuple, by position. */
  readonly prefixItems: readonly SchemaNode[]
  /**
   * The schema of the items after `prefixItems`. True if they can have any value, false if they are not
   * allowed.
   */
  readonly additionalItems: SchemaNode | boolean
  readonly unevaluatedItems: SchemaNode | null
  /** `minContains` and `maxContains` limit the number of items that match `contains`. */
  readonly minContains: JsonValue | undefined
  readonly maxContains: JsonValue | undefined
}

/**
 * Follows references and returns the final target. Assumes that there are no reference cycles, because `SchemaLoader`
 * rejects them.
 */
export function followReferences(node: SchemaNode): SchemaNode {
  let target = node
  while (target.shape.kind === 'reference') target = target.shape.target
  return target
}
