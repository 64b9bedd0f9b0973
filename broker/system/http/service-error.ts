/** The failure of a call to an HTTP service, and the one rule for which failures can end by themselves. */
import { fieldsOf } from '../../base/index.ts'

const MAX_CAUSE_DEPTH = 8

/** True for a timeout, too many requests, and the errors of a server, except for "not implemented". */
export function isTemporaryStatus(status: number): boolean {
  return status === 408 || status === 429 || (status >= 500 && status !== 501 && status !== 505)
}

/** `refused` is an answer with an error status. `unexpected` is a successful answer that cannot be used. */
export type ServiceFailure = 'unreachable' | 'timeout' | 'refused' | 'unexpected'

/** Each part wraps this error in its own kind of error, and keeps it as the `cause`. */
export class ServiceError extends Error {
  override readonly name = 'ServiceError'
  readonly failure: ServiceFailure
  /** 0 unless the call was refused. */
  readonly status: number
  /** The fields of the JSON with which the call was refused. */
  readonly reply: Readonly<Record<string, unknown>>
  /** How long the service has asked the caller to wait with `Retry-After`, or 0. */
  readonly retryAfterMs: number

  constructor(
    failure: ServiceFailure,
    message: string,
    {
      status = 0,
      reply,
      retryAfterMs = 0,
      ...options
    }: ErrorOptions & {
      readonly status?: number
      readonly reply?: unknown
      readonly retryAfterMs?: number
    } = {},
  ) {
    super(message, options)
    this.failure = failure
    this.status = status
    this.retryAfterMs = retryAfterMs
    this.reply = fieldsOf(reply)
  }

  get isTemporary(): boolean {
    return this.failure === 'unreachable' || this.failure === 'timeout' || isTemporaryStatus(this.status)
  }
}

/** Returns the failed call that has caused an error, or null. */
export function findServiceError(error: unknown): ServiceError | null {
  let cause = error
  for (let depth = 0; depth < MAX_CAUSE_DEPTH && cause instanceof Error; depth += 1) {
    if (cause instanceof ServiceError) return cause
    cause = cause.cause
  }
  return null
}

/** Returns null if the service refuses the call with one of these statuses. */
export async function nullIfStatus<Value>(
  statuses: readonly number[],
  call: Promise<Value>,
): Promise<Value | null> {
  try {
    return await call
  } catch (error) {
    if (statuses.includes(findServiceError(error)?.status ?? 0)) return null
    throw error
  }
}

/** Returns null if the service answers with 404. */
export function nullIfNotFound<Value>(call: Promise<Value>): Promise<Value | null> {
  return nullIfStatus([404], call)
}
