import { type ErrorName, errors } from './schema/errors.ts'

/**
 * An error with a Kafka protocol error code. The message is used in logs and in the error message fields of
 * responses, and never contains a stack trace.
 */
export class KafkaError extends Error {
  /** The int16 error code; see `schema/errors.ts`. */
  readonly code: number
  readonly errorName: ErrorName
  /** Whether the client can send the same request again. */
  readonly isRetriable: boolean

  constructor(name: ErrorName, message?: string, options?: ErrorOptions) {
    super(message ?? errors[name].description, options)
    this.name = 'KafkaError'
    this.errorName = name
    this.code = errors[name].code
    this.isRetriable = errors[name].retriable
  }
}

/** Returns the numeric code for an error name. */
export function errorCode(name: ErrorName): number {
  return errors[name].code
}

/** Returns the name of an error code. Returns UNKNOWN_SERVER_ERROR for an unknown code. */
export function errorNameOf(code: number): ErrorName {
  return nameByCode.get(code) ?? 'UNKNOWN_SERVER_ERROR'
}

const nameByCode: ReadonlyMap<number, ErrorName> = new Map(
  // Object.entries widens the keys to string, but every key of `errors` is an `ErrorName`.
  Object.entries(errors).map(([name, definition]) => [definition.code, name as ErrorName]),
)
