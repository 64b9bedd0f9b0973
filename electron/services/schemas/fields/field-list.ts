/** The fields of a schema in any format, for lists and comparisons. */
import type { SchemaField } from '#contract/schemas'

/** Maximum number of fields in a list. Schemas with unions of records can have millions of paths. */
export const MAX_FIELDS = 5_000

/** Maximum nesting depth of fields. */
export const MAX_FIELD_DEPTH = 20

/** A field, with the properties needed to match it across versions. */
export interface ListedField extends SchemaField {
  /** The full type, for example with all symbols of an enum. Two types with the same signature are equal. */
  readonly signature: string
  /** Other paths that identify the field after a rename: Avro aliases, or the path of Protobuf field numbers. */
  readonly aliases: readonly string[]
  /** True if data without the field cannot be read. */
  readonly isRequired: boolean
}

/** Joins the alternatives of a union: `string or null`. */
export function unionText(types: readonly string[]): string {
  const others = types.filter((type) => type !== 'null')
  return [...others, ...(others.length < types.length ? ['null'] : [])].join(' or ')
}
