import type { AnalyzedQuery } from './analyze-query.ts'

/**
 * An outer join with a grace period emits a record without a partner when its window closes, but with its own time.
 * Returns how far such records are behind the others after the joins of a query, and of the queries before it.
 */
export function joinDelayMsOf({ names, joins }: AnalyzedQuery): number {
  let delayMs = Math.max(...names.sources.map(({ source }) => source.joinDelayMs ?? 0))
  for (const { type, within } of joins.map(({ clause }) => clause))
    if (type !== 'INNER' && within !== null && within.graceMs !== null)
      delayMs += Math.max(within.beforeMs, within.afterMs) + within.graceMs
  return delayMs
}
