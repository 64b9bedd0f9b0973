/** The conditions that select records, in scans, copies and resets. */
import { z } from 'zod'

/** The names that lead to a field (see `broker/data/paths/value-view.ts`). */
export const FieldPath = z.array(z.string().max(4_096)).min(1).max(100)

/** The part of a record that a filter compares. */
export const FilterTarget = z.discriminatedUnion('type', [
  /** Key, value and headers. */
  z.object({ type: z.literal('any') }),
  z.object({ type: z.literal('key') }),
  z.object({ type: z.literal('value') }),
  z.object({ type: z.literal('header'), name: z.string().max(4_096) }),
  /** A field of a JSON value. */
  z.object({ type: z.literal('field'), path: FieldPath }),
  /** A field of a JSON key. */
  z.object({ type: z.literal('keyField'), path: FieldPath }),
  /** `isExplicit` is true for a name such as `_timestamp`, which cannot mean a field; see `shadowed-names.ts`. */
  z.object({ type: z.enum(['partition', 'offset', 'time']), isExplicit: z.boolean().optional() }),
])
export type FilterTarget = z.infer<typeof FilterTarget>

/** The comparison of a record filter. `matches` uses a regular expression. */
export const FilterOperator = z.enum([
  'contains',
  'equals',
  'less',
  'atMost',
  'greater',
  'atLeast',
  'matches',
  'exists',
])
export type FilterOperator = z.infer<typeof FilterOperator>

const Nanoseconds = z.string().regex(/^-?\d{1,30}$/)

const FilterTime = z.object({ instantNs: Nanoseconds, wallClockNs: Nanoseconds })

const Comparison = z.object({
  target: FilterTarget,
  operator: FilterOperator,
  /**
   * The value to compare with. If both this value and the record's value are numbers, they are compared as numbers,
   * without rounding. Otherwise they are compared as text. For the target `time`, the value is in Unix milliseconds.
   * For the operator `matches`, it is a regular expression.
   */
  value: z.string().max(10_000),
  /** Selects the records that do not satisfy the condition. */
  isNegated: z.boolean(),
  isCaseSensitive: z.boolean(),
  /**
   * Set if `value` is a time. A record's time with a zone is compared with `instantNs`, and one without a zone with
   * `wallClockNs`. Both count nanoseconds since 1970. With `end`, every time before that end is equal to it, as for a whole day.
   */
  time: FilterTime.extend({ end: FilterTime.optional() }).optional(),
  /** For `equals`: the number that `value` stands for if it has separators, as `861,6` has. The text itself matches too. */
  number: z.string().max(10_000).optional(),
  /** For `exists`: true if a null counts as missing. */
  skipsNull: z.boolean().optional(),
  /** True if `value` was in quotation marks. A text of the record is then equal only to the same text. */
  isText: z.boolean().optional(),
  /** The condition as it was typed. A record that lacks the field can match by this text; see `typed-text.ts`. */
  typedText: z.string().max(10_000).optional(),
})

/** Maximum number of alternatives of one filter. */
export const MAX_FILTER_ALTERNATIVES = 100

/**
 * A filter condition. A record satisfies it if it satisfies the comparison, or one of the alternatives in `or`. A record
 * matches a list of filters if it satisfies all of them.
 */
export const RecordFilter = Comparison.extend({
  or: z.array(Comparison).max(MAX_FILTER_ALTERNATIVES).optional(),
})
export type RecordFilter = z.infer<typeof RecordFilter>

/** Returns a filter for records that contain a text in the key, the value or a header. */
export function createSearchFilter(value: string, isCaseSensitive = false): RecordFilter {
  return { target: { type: 'any' }, operator: 'contains', value, isNegated: false, isCaseSensitive }
}
