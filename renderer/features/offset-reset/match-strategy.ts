import type { ResetStrategy } from '#contract/kafka/offsets'
import type { Condition } from '#contract/types/condition'
import type { RecordFilter } from '#contract/types/record-filter'
import { toRecordFilters } from '#logic/filter/condition'
import type { TimeZone } from '../../lib/format-time.ts'

/** Relative times such as `2 h ago` are resolved against this context. */
export interface MatchContext {
  readonly timeZone: TimeZone
  readonly nowMs: number
}

export interface MatchConditions {
  readonly conditions: readonly Condition[]
  readonly isCaseSensitive: boolean
  readonly predicate: string
}

type MatchStrategy = Extract<ResetStrategy, { type: 'match' }>

/**
 * Builds the `match` reset strategy from the conditions. Returns null if there is no condition or a condition is
 * invalid.
 */
export function buildMatchStrategy(match: MatchConditions, context: MatchContext): MatchStrategy | null {
  const { conditions, isCaseSensitive, predicate } = match
  if (conditions.length === 0 && predicate === '') return null
  const filters: RecordFilter[] = []
  for (const filter of toRecordFilters(conditions, { ...context, isCaseSensitive })) {
    if (typeof filter === 'string') return null
    filters.push(filter)
  }
  return { type: 'match', filters, predicate, fromMs: earliestMatchMs(filters) }
}

/** Returns the reason why the conditions are invalid, or null. */
export function validateMatchConditions(match: MatchConditions, context: MatchContext): string | null {
  const { conditions, isCaseSensitive } = match
  const filtersOrErrors = toRecordFilters(conditions, { ...context, isCaseSensitive })
  return filtersOrErrors.find((result) => typeof result === 'string') ?? null
}

/**
 * Returns the earliest timestamp that the filters allow, or null if no filter sets a lower time bound. The search
 * starts at this timestamp.
 */
function earliestMatchMs(filters: readonly RecordFilter[]): number | null {
  const lowerBoundsMs = filters
    .filter(
      ({ target, operator, isNegated, or }) =>
        or === undefined &&
        target.type === 'time' &&
        !isNegated &&
        ['atLeast', 'greater', 'equals'].includes(operator),
    )
    .map(({ value }) => Number(value))
  return lowerBoundsMs.length === 0 ? null : Math.max(0, ...lowerBoundsMs)
}
