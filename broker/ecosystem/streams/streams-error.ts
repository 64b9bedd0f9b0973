/** The causes of a `StreamsError`. */
export type StreamsErrorCode =
  | 'invalid-topology'
  | 'invalid-option'
  | 'invalid-value'
  | 'invalid-timestamp'
  | 'missing-topic'
  | 'not-co-partitioned'
  | 'record-failed'
  | 'state-too-large'
  | 'state-unavailable'
  | 'cluster-failed'

/** An error that the user of the library can correct. */
export class StreamsError extends Error {
  readonly code: StreamsErrorCode

  constructor(code: StreamsErrorCode, message: string, options?: { readonly cause?: unknown }) {
    super(message, options)
    this.name = 'StreamsError'
    this.code = code
  }
}

/** Creates the error for a query on a store that does not exist. */
export function unknownStoreError(name: string, storeNames: readonly string[]): StreamsError {
  const hint = storeNames.length === 0 ? 'It has no stores' : `Its stores are ${storeNames.join(', ')}`
  return new StreamsError('invalid-option', `The topology has no store named ${name}. ${hint}`)
}
