/** The row type of the compatibility test tables, and shorthands to build their schemas. */

/**
 * A test case: its name, the old schema, the new schema, the expected backward incompatibilities, and the expected
 * forward incompatibilities. An empty string means compatible.
 */
export type SchemaPairRow = readonly [
  rule: string,
  previous: Schema,
  next: Schema,
  backward: string,
  forward: string,
]

export type Schema = boolean | { readonly [keyword: string]: unknown }

export const TEXT = { type: 'string' } as const
export const NUMBER = { type: 'number' } as const
export const INTEGER = { type: 'integer' } as const
export const FLAG = { type: 'boolean' } as const
export const NULL = { type: 'null' } as const

/** An object that allows additional properties. */
export function open(properties: object, keywords: object = {}): Schema {
  return { type: 'object', properties, ...keywords }
}

/** An object that allows no additional properties. */
export function closed(properties: object, keywords: object = {}): Schema {
  return open(properties, { additionalProperties: false, ...keywords })
}

/** An object whose additional properties match a schema. */
export function partial(properties: object, additionalSchema: Schema, keywords: object = {}): Schema {
  return open(properties, { additionalProperties: additionalSchema, ...keywords })
}
