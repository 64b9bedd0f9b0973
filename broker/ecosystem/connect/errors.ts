/** The errors of connectors, converters and transforms. Their names follow those of Kafka Connect's exceptions. */

import { describeError, fieldsOf } from '../../base/index.ts'
import { NetworkError } from '../../base/runtime/index.ts'
import { PayloadError, quoteForeign } from '../../data/index.ts'
import { ConnectError } from '../../data/serde/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { ServiceError } from '../../system/index.ts'

/** The cause can end by itself, like a server that is down. The task starts again at its committed offsets. */
export class RetriableError extends ConnectError {
  override name = 'RetriableException'
}

/** A setting has an invalid value. */
export class ConfigError extends ConnectError {
  override name = 'ConfigException'
  readonly setting: string

  constructor(setting: string, message: string, options?: ErrorOptions) {
    super(message, options)
    this.setting = setting
  }
}

/** A setting is valid in Java's Connect, but the built-in plugin cannot follow it. */
export class UnsupportedError extends ConfigError {
  /** The class of the Java connector that can, if the config names another one. */
  readonly originalClass: string | undefined

  constructor(setting: string, message: string, originalClass?: string) {
    super(setting, message)
    this.originalClass = originalClass
  }
}

/** The SQL states for connections, logins, names, rights and resources. Their messages quote no row. */
const HARMLESS_SQL_STATE = /^(08|28|3D|3F|42|53|55|57)\w{3}$/
const HARMLESS_HTTP_STATUSES = [401, 403, 404]
const OWN_ERRORS = [ConnectError, KafkaError, NetworkError, PayloadError, ServiceError]

const errorsWithoutRecords = new WeakSet<Error>()

/** Runs a step that has seen no record yet, so that masking leaves its error readable. */
export async function beforeRecords<Result>(run: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await run()
  } catch (error) {
    if (error instanceof Error) errorsWithoutRecords.add(error)
    throw error
  }
}

/** Returns the message of an error. That of a database, a library or a user's plugin can quote a record, and is marked. */
export function describeCause(error: unknown): string {
  const { syscall, sqlState, code } = fieldsOf(error)
  const message = describeError(error)
  // A server can echo the record that it refuses.
  if (error instanceof ServiceError && !HARMLESS_HTTP_STATUSES.includes(error.status ?? 0))
    return message.replace(/(?<= answered \d{3}: ).*/s, quoteForeign)
  const isHarmless =
    OWN_ERRORS.some((type) => error instanceof type) ||
    (error instanceof Error && errorsWithoutRecords.has(error)) ||
    syscall !== undefined ||
    HARMLESS_SQL_STATE.test(String(sqlState ?? code))
  return isHarmless || message === '' ? message : quoteForeign(message)
}

/** Limits the causes in a trace, which can also form a cycle. */
const MAX_CAUSES = 8

/** Formats an error like a Java stack trace, with one `Caused by:` per cause, because tools look for that. */
export function formatTrace(error: unknown): string {
  const parts: string[] = []
  for (let cause = error; cause !== undefined && parts.length < MAX_CAUSES;) {
    const isError = cause instanceof Error
    const frames =
      (cause instanceof Error ? cause.stack?.replace(cause.message, '') : '')?.match(/^ +at .*/gm) ?? []
    const title = cause instanceof Error ? `${cause.name}: ${describeCause(cause)}` : describeCause(cause)
    parts.push([title, ...frames.map((frame) => `\t${frame.trim()}`)].join('\n'))
    cause = isError ? fieldsOf(cause)['cause'] : undefined
  }
  return parts.join('\nCaused by: ')
}
