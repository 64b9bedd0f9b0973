/** Notices a database that has stopped answering without closing the connection. */
import { RetriableError } from '../errors.ts'
import type { SourceContext } from '../plugin.ts'

/** A slow query looks like a silent server, so the task warns long before it gives up. */
const WARN_AFTER_MS = 60_000
/** Debezium's default for `database.query.timeout.ms`. */
export const QUERY_TIMEOUT_MS = 600_000

/** The connection closes when `signal` is aborted. Without a clock, only the signal limits a query. */
export type SessionContext = Pick<SourceContext, 'signal'> & Partial<Pick<SourceContext, 'clock' | 'warn'>>

/** Waits for an answer. A timeout of 0 means none. @throws RetriableError after `drop` has closed the connection. */
export function watchAnswer<Answer>(
  answer: Promise<Answer>,
  { clock, warn }: SessionContext,
  server: { readonly name: string; readonly timeoutMs: number | undefined; readonly drop: () => void },
): Promise<Answer> {
  if (clock === undefined) return answer
  const { name, timeoutMs = QUERY_TIMEOUT_MS, drop } = server
  const describe = (waitMs: number) => `${name} has left a query unanswered for ${waitMs / 1_000} s.`
  return new Promise((resolve, reject) => {
    const giveUp = () => {
      reject(new RetriableError(describe(timeoutMs)))
      drop()
    }
    const cancelWarning = clock.after(WARN_AFTER_MS, () => warn?.(describe(WARN_AFTER_MS)))
    const cancelTimeout = timeoutMs > 0 ? clock.after(timeoutMs, giveUp) : null
    answer
      .finally(() => {
        cancelWarning()
        cancelTimeout?.()
      })
      .then(resolve, reject)
  })
}
