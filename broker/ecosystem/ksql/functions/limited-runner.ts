import { TimeLimitError, TimeLimiter } from '../../time-limit.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** How long one call of a pattern or user function may take. */
export const CALL_LIMIT_MS = 1_000
/** After this many timeouts the code is not run again, so that it cannot block its thread for every record. */
const MAX_TIMEOUTS = 3

let limiter: TimeLimiter | undefined

/** Returns a function that runs the code of `owner` under the time limit. It throws KsqlError after a timeout. */
export function createLimitedRunner(owner: string): <Result>(task: () => Result) => Result {
  let timeoutCount = 0
  return <Result>(task: () => Result) => {
    const results: Result[] = []
    try {
      limiter ??= new TimeLimiter()
      if (timeoutCount < MAX_TIMEOUTS) limiter.run(CALL_LIMIT_MS, () => results.push(task()))
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error
      timeoutCount += 1
    }
    for (const result of results) return result
    throw new KsqlError(
      `${owner} took longer than ${CALL_LIMIT_MS} ms.${timeoutCount < MAX_TIMEOUTS ? '' : ' This query does not run it again.'}`,
    )
  }
}
