/** A part of a statement, as offsets in its text. `end` is exclusive. */
export interface Span {
  readonly start: number
  readonly end: number
}

type KsqlErrorCode = 'exists' | 'unknown-function'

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

/** Reports the failure of another service as that of the statement. */
export function toKsqlError(cause: Error): KsqlError {
  return new KsqlError(cause.message, undefined, { cause })
}
