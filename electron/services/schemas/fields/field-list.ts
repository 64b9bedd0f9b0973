/** A format-independent description of schema fields, used to list and compare them. */
import { countOf } from '#broker/base'
import { incomplete, type WithCaveats } from '#contract/caveat'
import type { SchemaField } from '#contract/kafka/schemas'

/** Maximum number of fields in a list of more than one level. Schemas with unions of records can have millions of paths. */
const MAX_FIELDS = 50_000

/** Maximum nesting depth of fields. */
export const MAX_FIELD_DEPTH = 20

/** Tells a lister where to stop, and remembers whether it has left fields out. */
export class FieldLimit {
  readonly maxDepth: number
  hasDeeperFields = false
  hasTooManyFields = false

  constructor(maxDepth: number) {
    this.maxDepth = maxDepth
  }

  /** Returns true if a field with `depth` parents may join a list that has `fieldCount` fields. */
  admits({ depth, fieldCount }: Readonly<Record<'depth' | 'fieldCount', number>>): boolean {
    this.hasDeeperFields ||= depth >= this.maxDepth
    this.hasTooManyFields ||= this.maxDepth > 1 && fieldCount >= MAX_FIELDS
    return depth < this.maxDepth && !this.hasTooManyFields
  }
}

/**
 * Runs `list` with as many whole levels as fit. Two lists that ended after a number of fields would end at different fields, and
 * their comparison would invent changes.
 */
export function listWholeLevels<Lists>(list: (limit: FieldLimit) => Lists): WithCaveats<Lists> {
  const attempt = (maxDepth: number) => {
    const limit = new FieldLimit(maxDepth)
    return { limit, value: list(limit) }
  }
  let best = attempt(MAX_FIELD_DEPTH)
  if (best.limit.hasTooManyFields)
    for (let next = attempt(1); !next.limit.hasTooManyFields; next = attempt(best.limit.maxDepth + 1))
      best = next
  const { maxDepth, hasDeeperFields } = best.limit
  const reason =
    maxDepth === MAX_FIELD_DEPTH
      ? 'The schema is nested too deeply'
      : `The schema has more than ${countOf(MAX_FIELDS, 'path')}`
  const message = `${reason}, so the fields and their changes are incomplete: Loupe lists only the first ${countOf(maxDepth, 'level')}.`
  return { value: best.value, caveats: hasDeeperFields ? [incomplete('limited', message)] : [] }
}

/** A field, with the properties needed to match it across versions. */
export interface ListedField extends SchemaField {
  /** The full type, for example with all symbols of an enum. Two types with the same signature are equal. */
  readonly signature: string
  /** The paths that Avro's aliases give the field. */
  readonly aliases: readonly string[]
  /** For Protobuf: the field's number, its path written with numbers, and its path in the decoded JSON. */
  readonly wire?: { readonly number: number; readonly path: string; readonly jsonPath: string }
  /** True if a record must contain the field to be valid for the schema. */
  readonly isRequired: boolean
}

/** Returns the entry for a value that is more than its fields, such as a string or a union. */
export function describeRoot(type: Pick<ListedField, 'type' | 'signature' | 'doc'>): ListedField {
  return { ...type, path: '', defaultValue: null, aliases: [], isRequired: true }
}

/** Formats the types of a union with `null` last, for example `string or null`. */
export function formatUnionType(types: readonly string[]): string {
  const nonNullTypes = types.filter((type) => type !== 'null')
  return [...nonNullTypes, ...(nonNullTypes.length < types.length ? ['null'] : [])].join(' or ')
}
