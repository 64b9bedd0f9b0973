/** A format-independent description of schema fields, used to list and compare them. */
import type { SchemaField } from '#contract/schemas'

/** Maximum number of fields in a list. Schemas with unions of records can have millions of paths. */
export const MAX_FIELDS = 5_000

/** Maximum nesting depth of fields. */
export const MAX_FIELD_DEPTH = 20

/** A field, with the properties needed to match it across versions. */
export interface ListedField extends SchemaField {
  /** The full type, for example with all symbols of an enum. Two types with the same signature are equal. */
  readonly signature: string
  /**
   * Alternative paths that identify the field after a rename: its Avro aliases, or its path written with Protobuf field
   * numbers.
   */
  readonly aliases: readonly string[]
  /** True if a record must contain the field to be valid for the schema. */
  readonly isRequired: boolean
}

/** Formats the types of a union with `null` last, for example `string or null`. */
export function formatUnionType(types: readonly string[]): string {
  const nonNullTypes = types.filter((type) => type !== 'null')
  return [...nonNullTypes, ...(nonNullTypes.length < types.length ? ['null'] : [])].join(' or ')
}
