/** The HTTP client for ksqlDB, Flink's SQL Gateway and Flink's web UI. All methods throw `AppError`. */
import { z } from 'zod'
import { systemRuntime } from '#broker'
import { describeError } from '#broker/base/logger'
import { HttpClient, type HttpEndpoint } from '#broker/http/http-client'
import { AppError } from '#contract/errors'
import { asSentence } from '../runtime/sentence.ts'
import { findCause } from './find-cause.ts'

/** Long, because ksqlDB answers only when a statement has run. */
const REQUEST_TIMEOUT_MS = 60_000
const MAX_ERROR_CHARACTERS = 1_000_000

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

export interface EngineRequest extends Limits {
  /** Default: POST with a body, and otherwise GET. */
  readonly method?: 'DELETE'
  readonly path: string
  readonly body?: object
}

export class EngineClient {
  readonly #service: EngineService
  readonly #url: string
  readonly #http: HttpClient

  constructor(service: EngineService, endpoint: HttpEndpoint) {
    this.#service = service
    this.#url = endpoint.url
    this.#http = new HttpClient(systemRuntime, endpoint)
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

  async request<Reply extends z.ZodType>(schema: Reply, request: EngineRequest): Promise<z.output<Reply>> {
    return this.parse(schema, await this.send(request))
  }

  parse<Reply extends z.ZodType>(schema: Reply, text: string): z.output<Reply> {
    const { data, success } = schema.safeParse(parseJson(text))
    if (success) return data
    throw this.#unexpectedAnswer('')
  }

  /** Returns the body of a successful response. */
  async send(request: EngineRequest): Promise<string> {
    const { signal, timeoutMs = REQUEST_TIMEOUT_MS } = request
    const timeout = AbortSignal.timeout(timeoutMs)
    const response = await this.#http
      .send({ ...this.#toHttp(request), signal: signal ? AbortSignal.any([signal, timeout]) : timeout })
      .catch((cause: unknown) => {
        signal?.throwIfAborted()
        if (!timeout.aborted) throw this.#unreachable(cause)
        throw new AppError('timeout', `${this.#name} gave no answer in ${timeoutMs / 1_000} s.`, { cause })
      })
    if (response.isOk) return response.text
    throw this.#toError(response)
  }

  /** Returns the lines of a response that may never end. */
  async *readLines(request: EngineRequest & { readonly signal: AbortSignal }): AsyncGenerator<string> {
    try {
      const { status, lines } = await this.#http.openLines({
        ...this.#toHttp(request),
        signal: request.signal,
      })
      if (status === 200) return yield* lines
      let text = ''
      for await (const line of lines) if ((text += line).length > MAX_ERROR_CHARACTERS) break
      throw this.#toError({ status, text })
    } catch (error) {
      throw error instanceof AppError || request.signal.aborted ? error : this.#unreachable(error)
    }
  }

  get #name(): string {
    return `${LABELS[this.#service]} at ${this.#url}`
  }

  #toHttp({ method, path, body }: EngineRequest) {
    const type = this.#service === 'ksqlDb' ? KSQL_JSON : 'application/json'
    return {
      method: method ?? (body === undefined ? 'GET' : 'POST'),
      path,
      headers: { accept: type, 'content-type': type },
      body: body && JSON.stringify(body),
    }
  }

  #unreachable(cause: unknown): AppError {
    const message = `${this.#name} is not reachable: ${asSentence(describeError(cause))}`
    return new AppError('not-connected', message, { cause })
  }

  #unexpectedAnswer(detail: string): AppError {
    const message = `${this.#name} gave an unexpected answer${detail}. Check the URL in the connection settings.`
    return new AppError('broker-error', message)
  }

  #toError({ status, text }: { readonly status: number; readonly text: string }): AppError {
    const message = ErrorReply.safeParse(parseJson(text)).data
    if (status === 401 || status === 403)
      return new AppError(
        'broker-error',
        `${this.#name} refuses the request (HTTP ${status}). Check its user name and password in the connection settings. ${message ?? ''}`.trim(),
      )
    if (message === undefined || status === 404) return this.#unexpectedAnswer(` (HTTP ${status})`)
    return new AppError('invalid-input', asSentence(message))
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined // the caller reports it
  }
}
