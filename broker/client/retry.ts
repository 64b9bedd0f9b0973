import { type Clock, backoffMs as computeBackoffMs, delay, type Random } from '../base/index.ts'
import { KafkaError } from '../protocol/index.ts'
import type { CallScope } from './call-scope.ts'
import {
  INCONCLUSIVE_ERRORS,
  isKafkaError,
  MISSING_TOPIC_ERRORS,
  OccupiedError,
  SilentBrokerError,
  UnreachableError,
} from './failures.ts'

/** Backoff before the first retry. */
const FIRST_BACKOFF_MS = 50
/** Maximum backoff between two attempts. */
export const MAX_BACKOFF_MS = 1_000
/** Maximum number of attempts. The time limit of the call usually ends the retries earlier. */
export const MAX_ATTEMPTS = 60
/** Maximum number of attempts if a topic is unknown. A new topic might not be in the broker's metadata yet. */
export const MAX_MISSING_TOPIC_ATTEMPTS = 4
/**
 * Maximum number of attempts if a broker cannot be reached. The number is low, because a user is waiting for the
 * result.
 */
export const MAX_UNREACHABLE_ATTEMPTS = 5
/** The second attempt finds a leader or a coordinator that has moved to another broker. */
const MAX_SILENT_BROKER_ATTEMPTS = 2

/** Milliseconds to wait before attempt `attempt + 1`: exponential backoff with a limit and +-20 % jitter. */
export function backoffMs(attempt: number, random: Random): number {
  return computeBackoffMs({ firstMs: FIRST_BACKOFF_MS, maxMs: MAX_BACKOFF_MS }, attempt, random)
}

/** Returns the maximum number of attempts for a call that fails with `error`; 1 if the error is not retriable. */
export function maxAttemptsForError(error: unknown): number {
  if (error instanceof OccupiedError) return 1
  if (error instanceof SilentBrokerError) return MAX_SILENT_BROKER_ATTEMPTS
  if (error instanceof UnreachableError) return MAX_UNREACHABLE_ATTEMPTS
  if (isKafkaError(error, MISSING_TOPIC_ERRORS)) return MAX_MISSING_TOPIC_ATTEMPTS
  return error instanceof KafkaError && error.isRetriable ? MAX_ATTEMPTS : 1
}

/** False if the call is sent once, and its change may have been made. */
export function mayRepeat(scope: CallScope, error: unknown): boolean {
  return !scope.isSentOnce || error instanceof UnreachableError || !isKafkaError(error, INCONCLUSIVE_ERRORS)
}

/**
 * Waits for the backoff and returns true. Returns false without waiting if the maximum number of attempts or the time
 * limit is reached.
 */
export async function waitBeforeRetry(
  runtime: { readonly clock: Clock; readonly random: Random },
  scope: CallScope,
  failure: { readonly error: unknown; readonly attempt: number; readonly attemptLimit?: number },
): Promise<boolean> {
  scope.signal.throwIfAborted()
  if (!mayRepeat(scope, failure.error)) return false
  if (failure.attempt + 1 >= (failure.attemptLimit ?? maxAttemptsForError(failure.error))) return false
  const pauseMs = backoffMs(failure.attempt, runtime.random)
  if (pauseMs >= scope.remainingMs) return false
  await delay(runtime.clock, pauseMs, scope.signal)
  return true
}

/**
 * Runs `attempt` until it succeeds. Rejects with the last error if that error is not retriable, or if the attempt limit
 * or time limit is reached. If the call is aborted, rejects with the abort reason. Calls `onFailure` after every
 * retriable error.
 */
export async function withRetries<T>(
  runtime: { readonly clock: Clock; readonly random: Random },
  scope: CallScope,
  operation: {
    readonly attempt: () => Promise<T>
    readonly onFailure?: (error: KafkaError) => void
    /** Overrides the maximum number of attempts for an error. */
    readonly attemptLimit?: (error: unknown) => number
  },
): Promise<T> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await operation.attempt()
    } catch (error) {
      scope.signal.throwIfAborted()
      if (error instanceof KafkaError && error.isRetriable) operation.onFailure?.(error)
      const attemptLimit = (operation.attemptLimit ?? maxAttemptsForError)(error)
      if (!(await waitBeforeRetry(runtime, scope, { error, attempt, attemptLimit }))) throw error
    }
  }
}
