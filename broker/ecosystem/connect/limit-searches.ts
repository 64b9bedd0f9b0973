import { DataError } from '../../serde/model/data-error.ts'
import type { SearchLimiter } from '../../serde/values/java-regex.ts'
import { TimeLimitError, TimeLimiter } from '../time-limit.ts'

const SEARCH_LIMIT_MS = 1_000
/** After this many timeouts the pattern fails at once, so that it cannot block its thread for every record. */
const MAX_TIMEOUTS = 3

let limiter: TimeLimiter | undefined

/**
 * Limits the time of the pattern in a setting. All connectors share one thread, and the app's services run the patterns
 * of a mirror. A search throws DataError after a timeout.
 */
export function limitSearches(setting: string): SearchLimiter {
  let timeoutCount = 0
  return <Result>(search: () => Result) => {
    const results: Result[] = []
    try {
      limiter ??= new TimeLimiter()
      if (timeoutCount < MAX_TIMEOUTS) limiter.run(SEARCH_LIMIT_MS, () => results.push(search()))
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error
      timeoutCount += 1
    }
    for (const result of results) return result
    throw new DataError(
      `The pattern in ${setting} takes longer than ${SEARCH_LIMIT_MS} ms. Avoid a repetition inside a repetition.`,
    )
  }
}
