import { vi } from 'vitest'
import { fieldsOf } from '../base/index.ts'
import { errorNameOf } from '../protocol/kafka-error.ts'
import { WAIT_TIMEOUT_MS } from './time-limits.ts'

type ErrorName = ReturnType<typeof errorNameOf>

const RETRY_INTERVAL_MS = 10
const LOST_CONNECTION = ['NetworkError', 'ConnectionClosedError', 'ECONNREFUSED', 'ECONNRESET']

/** A coordinator returns these errors until it has loaded its partition. */
export const COORDINATOR_NOT_READY: readonly ErrorName[] = [
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
]

/**
 * Repeats a request as a Kafka client does, but only after one of these errors. `send` returns the error code of the response.
 * Returns the name of the first other outcome, which is `NONE` for a success.
 */
export function retryOn(
  retriableErrors: readonly ErrorName[],
  send: () => Promise<number | undefined>,
): Promise<ErrorName> {
  return vi.waitUntil(
    async () => {
      const errorName = errorNameOf((await send()) ?? -1)
      return !retriableErrors.includes(errorName) && errorName
    },
    { timeout: WAIT_TIMEOUT_MS, interval: RETRY_INTERVAL_MS },
  )
}

/** For the `catch` of a read that waits for a node. Rethrows every error except a lost connection and Kafka's retriable errors. */
export function nullIfUnavailable(error: unknown): null {
  const { name, code, isRetriable } = fieldsOf(error)
  if (isRetriable === true || LOST_CONNECTION.some((each) => each === name || each === code)) return null
  throw error
}
