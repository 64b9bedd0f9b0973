/** Makes a change that is no `ClusterChange`, and writes its outcome to the activity log. */

import { randomUUID } from 'node:crypto'
import { assert, type Clock, describeError } from '#broker/base'
import { asSentence } from '#broker/data'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import type { ClusterAccess, NewActivityEntry, SentRequest } from '../cluster/index.ts'
import { carryOut } from './carry-out.ts'
import { describeOutcome, mayHaveEffect, type Outcome, toOutcome } from './outcome.ts'
import { type DirectRequest, readBack } from './read-back.ts'

/** The outcome of an entry that is stored ahead. It is seen only if Loupe ends before it has the real one. */
export const UNANSWERED: Outcome = {
  state: 'unknown',
  doubt: 'late',
  reason: 'Loupe had received no response when it last wrote this entry.',
}

export interface LoggedChange<T> {
  readonly connectionId: ConnectionId
  readonly objectName: string
  readonly log: {
    readonly action: string
    /** Describes the result for the log. It must set `error` if part of the change failed, or may have. */
    readonly outcome: (
      result: T,
    ) => Pick<NewActivityEntry, 'after'> & Partial<Pick<NewActivityEntry, 'error' | 'doubt'>>
  }
}

/** Returns the fields of an entry that tell its outcome. `request` is null if no reading can tell it later. */
export function toOutcomeFields(
  outcome: Outcome,
  request: SentRequest | null,
): Pick<NewActivityEntry, 'error' | 'doubt'> {
  if (outcome.state !== 'unknown') return { error: describeOutcome(outcome), doubt: undefined }
  const doubt = request === null ? 'lasting' : outcome.doubt
  return {
    error: describeOutcome({ ...outcome, doubt }),
    doubt: {
      request: doubt === 'lasting' ? null : request,
      reason: outcome.reason,
      isLate: doubt === 'late',
    },
  }
}

/**
 * For a change that cannot be read back, such as a produced record.
 * @throws the error of a refusal, or AppError with code `outcome-unknown`.
 */
export async function runLoggedChange<T>(
  access: ClusterAccess,
  { connectionId, objectName, log }: LoggedChange<T>,
  run: () => Promise<T>,
): Promise<T> {
  const entry = {
    connectionId,
    action: log.action,
    objectName,
    before: null,
    after: null,
    error: null,
    command: null,
  }
  try {
    const result = await run()
    access.recordActivity({ ...entry, ...log.outcome(result) })
    return result
  } catch (cause) {
    const { error, doubt } = toOutcomeFields(toOutcome(cause, log.action), null)
    access.recordActivity({ ...entry, error, doubt })
    // The error of a produced record says by itself that the record may have been written.
    if (doubt === undefined || (cause instanceof AppError && cause.detail['mayBeWritten'] === true))
      throw cause
    throw new AppError('outcome-unknown', String(error), { cause })
  }
}

export interface CheckedRequest {
  readonly clock: Clock
  readonly signal: AbortSignal
  /** The entry of the applied change. */
  readonly entry: Omit<NewActivityEntry, 'error'>
  readonly request: DirectRequest
  /** Replaces `entry.after` if the change is known to have taken effect. */
  readonly describeResult?: () => string
  /** Sends the request once. */
  readonly send: () => Promise<Outcome>
}

/** For a change that can be read back. */
export async function runCheckedRequest(access: ClusterAccess, change: CheckedRequest): Promise<Outcome> {
  const { request, signal } = change
  signal.throwIfAborted()
  const entry = { ...change.entry, key: randomUUID() }
  const client = access.client(entry.connectionId)
  await access.recordAhead([{ ...entry, ...toOutcomeFields(UNANSWERED, request) }])
  const [outcome] = await carryOut([request], {
    ...change,
    client,
    operationName: entry.action,
    send: async () => [await change.send()],
    readBack: (_, lateSignal) => readBack(client, request, lateSignal),
  })
  assert(outcome !== undefined, 'the request has an outcome')
  const undo = mayHaveEffect(outcome) ? (entry.undo ?? null) : null
  const after =
    outcome.state !== 'unknown' && mayHaveEffect(outcome)
      ? (change.describeResult?.() ?? entry.after)
      : entry.after
  access.recordActivity({ ...entry, after, undo, ...toOutcomeFields(outcome, request) })
  return outcome
}

export interface WriteFailure {
  readonly message: string
  readonly mayBeWritten?: boolean
}

/** Describes the failure of records that the broker may have stored although the producer got no answer. */
export function describeWriteFailure(error: unknown, mayBeWritten: boolean): WriteFailure {
  const message = describeError(error)
  const warning = 'It is unknown whether the broker has written it. Check the topic before you send it again.'
  return { message: mayBeWritten ? `${asSentence(message)} ${warning}` : message, mayBeWritten }
}

/** Returns the fields of an entry for many records, from the failure that matters most. */
export function toBatchOutcomeFields(
  failure: WriteFailure | undefined,
): Pick<NewActivityEntry, 'error' | 'doubt'> {
  const doubt = failure?.mayBeWritten ? { request: null, reason: failure.message, isLate: false } : undefined
  return { error: failure?.message ?? null, doubt }
}
