/**
 * Errors that services send to the UI. Any error that is not an `AppError` is sent with the code `internal` and a
 * correlation id. The stack trace of such an error is logged but not sent.
 */
import { z } from 'zod'

/** The kind of an `AppError`. */
export const AppErrorCode = z.enum([
  /** The input does not match the schema, or Kafka rejected it as invalid. */
  'invalid-input',
  /** The connection, topic, group, broker or record does not exist. */
  'not-found',
  'already-exists',
  /** No broker of the connection is reachable. */
  'not-connected',
  'timeout',
  /** A broker returned an error; `detail.kafkaError` contains the name of the error code. */
  'broker-error',
  /** The connection is read-only. */
  'read-only',
  /** The connection's write protection requires a confirmation, and the confirmation is missing or wrong. */
  'confirmation-required',
  /**
   * The local cluster cannot perform the action in its current state (already running, port in use, data directory
   * locked).
   */
  'cluster-error',
  /** The feature is not available in this environment. For example, native dialogs are not available in a browser. */
  'unsupported',
  'cancelled',
  /** A change was sent, and Loupe could not find out whether it was applied. Any mutation of a cluster can have it. */
  'outcome-unknown',
  /** The connection between the UI and the back end is closed. */
  'disconnected',
  'internal',
])
export type AppErrorCode = z.infer<typeof AppErrorCode>

/** An error as it is sent to the UI. */
export const WireError = z.object({
  code: AppErrorCode,
  message: z.string(),
  isRetriable: z.boolean(),
  detail: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])).optional(),
})
export type WireError = z.infer<typeof WireError>
/** Details of an error, for example Kafka's error name. */
export type ErrorDetail = NonNullable<WireError['detail']>

/**
 * The error that services throw and clients catch. The message states the problem and its effect, and suggests a fix.
 */
export class AppError extends Error {
  readonly code: AppErrorCode
  readonly isRetriable: boolean
  readonly detail: ErrorDetail

  constructor(
    code: AppErrorCode,
    message: string,
    options: { readonly isRetriable?: boolean; readonly detail?: ErrorDetail; readonly cause?: unknown } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause })
    this.name = 'AppError'
    this.code = code
    this.isRetriable = options.isRetriable ?? false
    this.detail = options.detail ?? {}
  }

  toWire(): WireError {
    return { code: this.code, message: this.message, isRetriable: this.isRetriable, detail: this.detail }
  }

  static fromWire(wire: WireError): AppError {
    return new AppError(wire.code, wire.message, {
      isRetriable: wire.isRetriable,
      ...(wire.detail === undefined ? {} : { detail: wire.detail }),
    })
  }
}
