/** A search as the user has typed it, which a view stores. `electron/logic/` converts it to the filters and the range of a scan. */
import { z } from 'zod'
import { FilterOperator, FilterTarget, MAX_FILTER_ALTERNATIVES } from './record-filter.ts'

/** Maximum number of characters of a value or a search text. */
export const MAX_VALUE_LENGTH = 10_000

const Comparison = z.object({
  target: FilterTarget,
  operator: FilterOperator,
  /** The value as the user entered it, but see `pinTime`. A time such as `2 h ago` is converted when the scan starts. */
  value: z.string().max(MAX_VALUE_LENGTH),
  isNegated: z.boolean(),
  /** See `RecordFilter` for these two. */
  isText: z.boolean().optional(),
  typedText: z.string().max(MAX_VALUE_LENGTH).optional(),
})
/** Compares one part of a record with a value. */
export type Comparison = z.infer<typeof Comparison>

/** One chip of the filter field: a comparison, and the alternatives of which a record can satisfy any instead. */
export const Condition = Comparison.extend({
  or: z.array(Comparison).max(MAX_FILTER_ALTERNATIVES).optional(),
})
export type Condition = z.infer<typeof Condition>

/** An empty `from` means the beginning of the log, and an empty `to` its end. */
export const Range = z.object({ from: z.string().max(1_100), to: z.string().max(100) })
export type Range = z.infer<typeof Range>

/** All records. */
export const WHOLE_LOG: Range = { from: '', to: '' }
