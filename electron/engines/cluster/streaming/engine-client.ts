/** The HTTP client for ksqlDB, Flink's SQL Gateway and Flink's web UI. All methods throw `AppError`. */
import { z } from 'zod'
import { asSentence } from '#broker/data'
import { type HttpEndpoint, ServiceClient, type ServiceError, systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { fromServiceError } from '../../../runtime/service-failure.ts'
import { findCause } from './find-cause.ts'

/** Long, because ksqlDB answers only when a statement has run. */
const REQUEST_TIMEOUT_MS = 60_000

const LABELS = { ksqlDb: 'ksqlDB', flink: 'The Flink SQL Gateway', flinkWeb: 'The Flink web UI' } as const
const KSQL_JSON = 'application/vnd.ksql.v1+json'

export type EngineService = keyof typeof LABELS

const ErrorReply = z.union([
  z.object({ message: z.string() }).transform(({ message }) => message),
  z.object({ errors: z.array(z.string()).min(1) }).transform(({ errors }) => findCause(errors.at(-1) ?? '')),
])

interface Limits {
  readonly signal?: AbortSignal | undefined
  readonly timeoutMs?: number
}

export class EngineClient extends ServiceClient {
  readonly #service: EngineService

  constructor(service: EngineService, endpoint: HttpEndpoint) {
    const type = service === 'ksqlDb' ? KSQL_JSON : 'application/json'
    super(systemRuntime, endpoint, {
      name: LABELS[service],
      timeoutMs: REQUEST_TIMEOUT_MS,
      headers: { accept: type, 'content-type': type },
      // Flink answers a mistake in a statement with 500.
      triesOnce: true,
    })
    this.#service = service
  }

  /** Returns a line for the connection test. */
  async describe(limits: Limits): Promise<string> {
    if (this.#service === 'ksqlDb') {
      const Info = z.object({ KsqlServerInfo: z.object({ version: z.string(), ksqlServiceId: z.string() }) })
      const { KsqlServerInfo: info } = await this.request(Info, { ...limits, path: 'info' })
      return `Version ${info.version}, service id ${info.ksqlServiceId}`
    }
    if (this.#service === 'flinkWeb') {
      const Overview = z.object({ 'slots-total': z.number(), 'slots-available': z.number() })
      const overview = await this.request(Overview, { ...limits, path: 'overview' })
      return `${overview['slots-available']} of ${overview['slots-total']} task slots are free`
    }
    const Info = z.object({ productName: z.string(), version: z.string() })
    const { productName, version } = await this.request(Info, { ...limits, path: 'v1/info' })
    return `${productName} ${version}`
  }

  protected override toError(cause: ServiceError): AppError {
    const { failure, status, reply } = cause
    if (failure !== 'refused') return fromServiceError(cause)
    const message = ErrorReply.safeParse(reply).data
    if (status === 401 || status === 403)
      return new AppError(
        'broker-error',
        `${this.label} rejected the request (HTTP ${status}). Check its user name and password in the connection settings. ${message ?? ''}`.trim(),
        { cause },
      )
    if (message === undefined || status === 404)
      return new AppError(
        'broker-error',
        `${this.label} returned an unexpected response (HTTP ${status}). Check the URL in the connection settings.`,
        { cause },
      )
    return new AppError('invalid-input', asSentence(message), { cause })
  }
}
