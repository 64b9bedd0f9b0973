/** A part of a statement, as offsets in its text. `end` is exclusive. */
export interface Span {
  readonly start: number
  readonly end: number
}

/** `overflow` stops every query. `wrong-total` is the error of an aggregate function or its input, and stops the query too.
 * So does `advised`, whose message says how to continue. `inexact` is a decimal with too many digits after the point. */
type KsqlErrorCode = 'exists' | 'unknown-function' | 'overflow' | 'wrong-total' | 'advised' | 'inexact'

/** A mistake in a statement or in a record. The message is a sentence for the user. */
export class KsqlError extends Error {
  override name = 'KsqlError'
  readonly span: Span | undefined
  /** Set for the errors that a caller treats in a special way. */
  readonly code: KsqlErrorCode | undefined

  constructor(message: string, span?: Span, options?: ErrorOptions & { readonly code?: KsqlErrorCode }) {
    super(message, options)
    this.span = span
    this.code = options?.code
  }
}

/** Marks an error as one that would make a total wrong. */
export function toWrongTotal(cause: KsqlError): KsqlError {
  return cause.code === undefined || cause.code === 'inexact'
    ? new KsqlError(cause.message, cause.span, { cause, code: 'wrong-total' })
    : cause
}

/** Reports the failure of another service as that of the statement. */
export function toKsqlError(cause: Error): KsqlError {
  return new KsqlError(cause.message, undefined, { cause })
}
