import { TimeLimitError, TimeLimiter } from '../../../system/index.ts'

const RULE_LIMIT_MS = 1_000

let limiter: TimeLimiter | undefined

/**
 * Limits the time of the rules that map a certificate or a Kerberos principal to a user, because they have the
 * operator's patterns. Kafka waits for ever. Loupe finds no user after the limit, because a broker has only one thread.
 */
export function limitNameRule<Args extends readonly unknown[]>(
  rule: (...args: Args) => string | null,
): (...args: Args) => string | null {
  return (...args) => {
    let name: string | null = null
    try {
      limiter ??= new TimeLimiter()
      limiter.run(RULE_LIMIT_MS, () => {
        name = rule(...args)
      })
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error
    }
    return name
  }
}
