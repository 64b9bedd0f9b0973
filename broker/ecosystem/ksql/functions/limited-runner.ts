import { limitCalls } from '../../../system/index.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** How long one call of a pattern or user function may take. */
export const CALL_LIMIT_MS = 1_000

/** Returns a function that runs the code of `owner` under the time limit. It throws KsqlError after a timeout. */
export function createLimitedRunner(owner: string): <Result>(task: () => Result) => Result {
  return limitCalls(
    CALL_LIMIT_MS,
    (isStopped) =>
      new KsqlError(
        `${owner} took longer than ${CALL_LIMIT_MS} ms.${isStopped ? ' This query does not run it again.' : ''}`,
      ),
  )
}
