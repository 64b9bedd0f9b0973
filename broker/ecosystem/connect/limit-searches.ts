import { DataError, type SearchLimiter } from '../../data/serde/index.ts'
import { limitCalls } from '../../system/index.ts'

const SEARCH_LIMIT_MS = 1_000

/**
 * Limits the time of the pattern in a setting. All connectors share one thread, and the app's services run the patterns
 * of a mirror. A search throws DataError after a timeout.
 */
export function limitSearches(setting: string): SearchLimiter {
  return limitCalls(
    SEARCH_LIMIT_MS,
    () =>
      new DataError(
        `The pattern in ${setting} takes longer than ${SEARCH_LIMIT_MS} ms. Avoid a repetition inside a repetition.`,
      ),
  )
}
