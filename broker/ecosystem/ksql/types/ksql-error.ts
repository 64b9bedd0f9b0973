/** A part of a statement, as offsets in its text. `end` is exclusive. */
export interface Span {
  readonly start: number
  readonly end: number
}

/** A mistake in a statement or in a record. The message is a sentence for the user. */
export class KsqlError extends Error {
  override name = 'KsqlError'
  readonly span: Span | undefined

  constructor(message: string, span?: Span, options?: ErrorOptions) {
    super(message, options)
    this.span = span
  }
}

/** Reports the failure of another service as that of the statement. */
export function toKsqlError(cause: Error): KsqlError {
  return new KsqlError(cause.message, undefined, { cause })
}
