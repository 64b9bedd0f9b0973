/** The errors of connectors, converters and transforms. Their names follow those of Kafka Connect's exceptions. */
import { describeError } from '../../base/logger.ts'
import { fieldsOf } from '../../base/objects.ts'
import { ConnectError } from '../../serde/model/data-error.ts'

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

/** Limits the causes in a trace, which can also form a cycle. */
const MAX_CAUSES = 8

/** Formats an error like a Java stack trace, with one `Caused by:` per cause, because tools look for that. */
export function formatTrace(error: unknown): string {
  const parts: string[] = []
  for (let cause = error; cause !== undefined && parts.length < MAX_CAUSES; ) {
    const isError = cause instanceof Error
    const frames = (cause instanceof Error ? cause.stack : '')?.match(/^ +at .*/gm) ?? []
    const title = cause instanceof Error ? `${cause.name}: ${cause.message}` : describeError(cause)
    parts.push([title, ...frames.map((frame) => `\t${frame.trim()}`)].join('\n'))
    cause = isError ? fieldsOf(cause)['cause'] : undefined
  }
  return parts.join('\nCaused by: ')
}
