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
  /** Loupe cannot know which of several things the user means, and has done nothing. The error has the `choices`. */
  'refused',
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

/**
 * One way to repeat a refused request. The command shows it as a flag, the window as a button, and MCP as an argument.
 */
export const Choice = z.object({
  /** What Loupe then does, as the text of a button: `Read it as Windows-1251`. */
  label: z.string(),
  /** The name of the option in camel case. The argument of a tool has this name, and a flag has it in kebab case. */
  option: z.string(),
  value: z.union([z.string(), z.number(), z.literal(true)]),
})
export type Choice = z.infer<typeof Choice>

/** An error as it is sent to the UI. */
export const WireError = z.object({
  code: AppErrorCode,
  message: z.string(),
  isRetriable: z.boolean(),
  detail: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])).optional(),
  choices: z.array(Choice).readonly().optional(),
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
  /** Empty unless the code is `refused`. */
  readonly choices: readonly Choice[]

  constructor(
    code: AppErrorCode,
    message: string,
    options: {
      readonly isRetriable?: boolean
      readonly detail?: ErrorDetail
      readonly choices?: readonly Choice[]
      readonly cause?: unknown
    } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause })
    this.name = 'AppError'
    this.code = code
    this.isRetriable = options.isRetriable ?? false
    this.detail = options.detail ?? {}
    this.choices = options.choices ?? []
  }

  /** Returns the same error with another message, such as one that names the file. */
  withMessage(message: string): AppError {
    const { code, isRetriable, detail, choices } = this
    return new AppError(code, message, { isRetriable, detail, choices, cause: this })
  }

  toWire(): WireError {
    const { code, message, isRetriable, detail, choices } = this
    return { code, message, isRetriable, detail, ...(choices.length > 0 && { choices }) }
  }

  static fromWire(wire: WireError): AppError {
    return new AppError(wire.code, wire.message, {
      isRetriable: wire.isRetriable,
      detail: wire.detail ?? {},
      choices: wire.choices ?? [],
    })
  }
}

/**
 * Returns the error for a request that has several meanings. The message states the problem, and names no flag, argument or
 * button, because each interface shows the choices in its own way.
 */
export function refusal(message: string, choices: readonly Choice[]): AppError {
  return new AppError('refused', message, { choices })
}

/** Returns the choices of a refusal, and none for any other error. */
export function listChoices(error: unknown): readonly Choice[] {
  return error instanceof AppError ? error.choices : []
}
