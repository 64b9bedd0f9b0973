/**
 * Paces the logins to a broker that limits its rate of new connections. Amazon MSK allows four a second on its smallest
 * brokers with IAM, and reports more as a failed login. Such a refusal says nothing about the credentials.
 */
import { type Clock, delay } from '../../base/index.ts'
import { type Network, NetworkError } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'

const LOGIN_INTERVAL_MS = 300
/** The wait doubles after each refusal, so these take 4.5 s. */
const MAX_RETRY_COUNT = 4
// Words of managed services.
const TEMPORARY_REFUSAL = /too many connect|\]: internal error|throttl|rate exceeded/i

/** `isLimited` paces from the start. Otherwise, the first refusal starts the pacing for that broker. */
export function paceLogins(network: Network, clock: Clock, isLimited: boolean): Network {
  const nextTurnMsByAddress = new Map<string, number>()
  return {
    listen: (options) => network.listen(options),
    async connect(options) {
      const address = `${options.host}:${options.port}`
      const deadlineMs = clock.monotonicMs() + options.timeoutMs
      if (isLimited && !nextTurnMsByAddress.has(address)) nextTurnMsByAddress.set(address, -Infinity)
      for (let retryCount = 0; ; retryCount += 1) {
        const waitMs = (nextTurnMsByAddress.get(address) ?? -Infinity) - clock.monotonicMs()
        if (nextTurnMsByAddress.has(address))
          nextTurnMsByAddress.set(address, clock.monotonicMs() + Math.max(0, waitMs) + LOGIN_INTERVAL_MS)
        if (waitMs > 0) await delay(clock, waitMs, options.signal)
        try {
          return await network.connect(options)
        } catch (error) {
          const cause = error instanceof NetworkError ? error.cause : null
          if (!(cause instanceof KafkaError && TEMPORARY_REFUSAL.test(cause.message))) throw error
          const turnMs =
            clock.monotonicMs() + LOGIN_INTERVAL_MS * 2 ** Math.min(retryCount, MAX_RETRY_COUNT - 1)
          nextTurnMsByAddress.set(address, Math.max(turnMs, nextTurnMsByAddress.get(address) ?? turnMs))
          // Without a cause, callers retry this error as they do for an unreachable broker.
          if (retryCount === MAX_RETRY_COUNT || turnMs > deadlineMs)
            throw new NetworkError('REFUSED', `${address} accepts no login at the moment: ${cause.message}`)
        }
      }
    },
  }
}
