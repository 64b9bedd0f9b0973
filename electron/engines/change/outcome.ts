/** The three outcomes of a change, and the one rule for which errors prove that a change was not applied. */

import { describeError } from '#broker/base'
import { INCONCLUSIVE_ERRORS, WithdrawnError } from '#broker/client'
import { asSentence } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import { ServiceError } from '#broker/system'
import { AppError } from '#contract/errors'
import { toAppError } from '../cluster/index.ts'

/**
 * Why an outcome is unknown:
 * - `lost`: the link closed, or the server lost its role. The request can be sent again.
 * - `late`: the wait ended. The request can still be under way.
 * - `unexplained`: the server answered with an error of its own, as it would to another attempt.
 * - `lasting`: the cluster was read, and its state does not tell.
 */
export type Doubt = 'lost' | 'late' | 'unexplained' | 'lasting'

export type Outcome =
  | { readonly state: 'applied' }
  | {
      readonly state: 'not-applied'
      readonly reason: string
      /** True if a change of several requests has made some of them. */
      readonly isPartial?: boolean
      readonly cause?: unknown
    }
  | {
      readonly state: 'unknown'
      readonly reason: string
      readonly doubt: Doubt
      /** True after Loupe has tried to read the cluster back. */
      readonly isChecked?: boolean
    }

export type UnknownOutcome = Extract<Outcome, { state: 'unknown' }>

export const APPLIED = { state: 'applied' } as const

const MAX_CAUSE_DEPTH = 8
const TIMEOUT_STATUSES = [408, 504]
const FIRST_SERVER_ERROR_STATUS = 500

/** For a change that was refused before any of it was sent. */
export function notApplied(reason: string): Outcome {
  return { state: 'not-applied', reason }
}

/** For a change whose call was cancelled before any of it was sent. */
export function notSent(signal: Pick<AbortSignal, 'reason'>): Outcome {
  return { state: 'not-applied', reason: 'Not sent, because the call was cancelled.', cause: signal.reason }
}

/** Returns the outcome that the reply to a request proves. The request must have been sent only once. */
export function toOutcome(error: unknown, operationName = 'The change'): Outcome {
  if (error === null || error === undefined) return APPLIED
  if (error instanceof WithdrawnError) return notSent({ reason: error.cause })
  const doubt = findDoubt(error)
  if (doubt === 'late' && isCancellation(error))
    return { state: 'unknown', reason: 'The call was cancelled while Loupe waited for the answer.', doubt }
  return doubt === null
    ? { state: 'not-applied', reason: describeError(toAppError(error, operationName)), cause: error }
    : { state: 'unknown', reason: asSentence(describeError(error)), doubt }
}

/** Returns the outcome of one request from the errors of its items, such as partitions. */
export function combineErrors(errors: readonly (Error | null)[], operationName?: string): Outcome {
  const outcomes = errors.map((error) => toOutcome(error, operationName))
  const refusal = outcomes.find((outcome) => outcome.state === 'not-applied')
  return (
    outcomes.find(({ state }) => state === 'unknown') ??
    (refusal === undefined ? APPLIED : { ...refusal, isPartial: errors.includes(null) })
  )
}

/** True if the change, or a part of it, may have taken effect. Its undo is then kept. */
export function mayHaveEffect(outcome: Outcome): boolean {
  return outcome.state !== 'not-applied' || outcome.isPartial === true
}

/** Returns null if the error is a refusal. The innermost error that knows about the request decides. */
export function findDoubt(error: unknown): Doubt | null {
  let cause = error
  for (let depth = 0; depth < MAX_CAUSE_DEPTH && cause instanceof Error; depth += 1) {
    if (cause instanceof AppError && typeof cause.detail['mayBeWritten'] === 'boolean')
      return cause.detail['mayBeWritten'] ? 'lasting' : null
    if (cause instanceof WithdrawnError) return null
    if (cause instanceof KafkaError) return findKafkaDoubt(cause)
    if (cause instanceof ServiceError) return findServiceDoubt(cause)
    cause = cause.cause
  }
  if (!(error instanceof AppError)) return 'late'
  if (error.code === 'not-connected' || error.code === 'disconnected' || 'crashedThread' in error.detail)
    return 'lost'
  return ['timeout', 'cancelled', 'outcome-unknown'].includes(error.code) ? 'late' : null
}

/** Returns the text for the user and the activity log. Null for an applied change. */
export function describeOutcome(outcome: Outcome): string | null {
  if (outcome.state === 'applied') return null
  if (outcome.state === 'not-applied')
    return outcome.isPartial === true ? `Applied only in part. ${outcome.reason}` : outcome.reason
  const advice =
    outcome.doubt === 'lasting'
      ? 'Check the cluster before you repeat the change.'
      : 'The result is added to the activity log when the cluster can be read again.'
  return `The outcome is unknown. ${outcome.reason} ${advice}`
}

/** @throws the error of the refusal, or an AppError, unless the change was applied. */
export function requireApplied(outcome: Outcome): void {
  if (outcome.state === 'applied') return
  const message = String(describeOutcome(outcome))
  if (outcome.state === 'unknown') throw new AppError('outcome-unknown', message)
  throw outcome.cause ?? new AppError('broker-error', message)
}

export function isCancellation(error: unknown): boolean {
  return error instanceof AppError && error.code === 'cancelled'
}

function findKafkaDoubt({ errorName }: KafkaError): Doubt | null {
  if (!INCONCLUSIVE_ERRORS.has(errorName)) return null
  if (errorName === 'REQUEST_TIMED_OUT') return 'late'
  return errorName === 'UNKNOWN_SERVER_ERROR' ? 'unexplained' : 'lost'
}

function findServiceDoubt({ failure, status }: ServiceError): Doubt | null {
  if (failure === 'unreachable') return 'lost'
  if (failure === 'timeout' || TIMEOUT_STATUSES.includes(status)) return 'late'
  return failure === 'unexpected' || status >= FIRST_SERVER_ERROR_STATUS ? 'unexplained' : null
}
