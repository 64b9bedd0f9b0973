/**
 * Calls an HTTP service with a timeout, a few quick retries, and errors that know whether they are temporary. Work that
 * must outlast an outage adds `waitOutOutage`.
 */
import type { z } from 'zod'
import { backoffMs, delay, describeError, fieldsOf, SECOND_MS, tryParseJson } from '../../base/index.ts'
import { NetworkError, type Runtime } from '../../base/runtime/index.ts'
import { splitUrls } from '../../model/index.ts'
import { HttpClient, type HttpEndpoint, type HttpResponse, type OutgoingRequest } from './http-client.ts'
import type { RequestPacer } from './request-pacer.ts'
import { ServerOrder } from './server-order.ts'
import { ServiceError } from './service-error.ts'

const DEFAULT_TIMEOUT_MS = 30 * SECOND_MS
/** Six attempts span about 8 s if the service does not ask for a longer wait. */
const FIRST_RETRY_DELAY_MS = 250
const MAX_RETRY_DELAY_MS = 10 * SECOND_MS
const MAX_BUSY_ATTEMPTS = 6
const MAX_FAILED_ATTEMPTS = 3
const MAX_QUOTED_CHARACTERS = 500
const MAX_ERROR_CHARACTERS = 1_000_000
const TOO_MANY_REQUESTS = 429
const UNSENT_CODES = ['REFUSED', 'UNKNOWN_HOST']
const JSON_HEADERS = { accept: 'application/json', 'content-type': 'application/json' }

/** What a client needs of its thread. */
export type ServiceRuntime = Pick<Runtime, 'clock' | 'network' | 'random'>

/** What differs between services. */
export interface ServiceOptions {
  /** Starts a sentence, like "The schema registry". */
  readonly name: string
  /** For each attempt. Default: 30 s. */
  readonly timeoutMs?: number | undefined
  /** The headers of every request. Default: those for JSON. */
  readonly headers?: Readonly<Record<string, string>>
  /** Default: true. */
  readonly followsRedirects?: boolean
  /** Turns the retries off, for a caller that has its own schedule. */
  readonly triesOnce?: boolean
  readonly firstRetryDelayMs?: number
  /** True if the URL of the endpoint can be a list of equal servers. `send` then asks the next if one fails. */
  readonly failsOver?: boolean
  readonly pacer?: RequestPacer | undefined
  /** The connections to the servers of the endpoint. Clients with equal endpoints can share them. */
  readonly httpByUrl?: Map<string, HttpClient>
  /** True for an answer besides 429 which says that nothing was done, and that the caller should ask again. */
  readonly isBusy?: (response: HttpResponse) => boolean
  /** Returns the error to throw instead. It must have the argument as its `cause`. */
  readonly toError?: (error: ServiceError) => Error
}

/** One call. */
export interface ServiceRequest
  extends Pick<OutgoingRequest, 'path' | 'headers' | 'isRepeatable' | 'maxResponseBytes' | 'onText'> {
  /** Default: POST with a body, and otherwise GET. */
  readonly method?: string
  /** Text and bytes are sent as they are, and other values as JSON. */
  readonly body?: unknown
  /** Statuses that `send` returns like a success. */
  readonly expectedStatuses?: readonly number[]
  readonly timeoutMs?: number
  readonly signal?: AbortSignal | undefined
}

/** An answer with an error status. */
export type Refusal = Pick<HttpResponse, 'status' | 'text'> & Partial<Pick<HttpResponse, 'headers'>>

/** All methods reject with a `ServiceError` or what `toError` makes of it, or with the reason of the signal. */
export class ServiceClient {
  /** The name and the origin. The rest of a URL can contain a secret. */
  readonly label: string
  readonly #runtime: ServiceRuntime
  readonly #options: ServiceOptions
  readonly #servers: ServerOrder
  readonly #httpByUrl: Map<string, HttpClient>
  readonly #endpoint: HttpEndpoint

  constructor(runtime: ServiceRuntime, endpoint: HttpEndpoint, options: ServiceOptions) {
    const urls = options.failsOver ? splitUrls(endpoint.url) : [endpoint.url]
    const origins = urls.map((url) => (URL.canParse(url) ? new URL(url).origin : 'an invalid URL'))
    this.label = `${options.name} at ${origins.join(' or ')}`
    this.#runtime = runtime
    this.#options = options
    this.#endpoint = endpoint
    this.#httpByUrl = options.httpByUrl ?? new Map()
    this.#servers = new ServerOrder(urls)
  }

  /** Returns the checked JSON of the answer. */
  async request<Reply extends z.ZodType>(schema: Reply, request: ServiceRequest): Promise<z.output<Reply>> {
    return this.parse(schema, (await this.send(request)).text)
  }

  parse<Reply extends z.ZodType>(schema: Reply, text: string): z.output<Reply> {
    const { data, success } = schema.safeParse(tryParseJson(text))
    if (success) return data
    throw this.toError(
      new ServiceError('unexpected', `${this.label} gave an unexpected answer. Check the URL.`),
    )
  }

  async send(request: ServiceRequest): Promise<HttpResponse> {
    const { pacer, triesOnce = false, firstRetryDelayMs = FIRST_RETRY_DELAY_MS } = this.#options
    const { clock, random } = this.#runtime
    const { signal, isRepeatable = methodOf(request) === 'GET' } = request
    for (let attempt = 1; ; attempt += 1) {
      await pacer?.waitForTurn(signal)
      const response = await this.#sendToAny({ ...request, isRepeatable })
      const isThrottled = response.status === TOO_MANY_REQUESTS
      if (!isThrottled) pacer?.recordAccepted()
      if (response.isOk || request.expectedStatuses?.includes(response.status)) return response
      const error = this.describeRefusal(response, request.path)
      // After an error of a server or its gateway, a write may have been applied.
      const maxFailedAttempts = isRepeatable && error.isTemporary ? MAX_FAILED_ATTEMPTS : 1
      const maxAttempts =
        isThrottled || this.#options.isBusy?.(response) ? MAX_BUSY_ATTEMPTS : maxFailedAttempts
      if (triesOnce || attempt >= maxAttempts) throw this.toError(error)
      const pauseMs = Math.max(
        backoffMs({ firstMs: firstRetryDelayMs, maxMs: MAX_RETRY_DELAY_MS }, attempt - 1, random),
        Math.min(error.retryAfterMs, MAX_RETRY_DELAY_MS),
      )
      if (isThrottled) pacer?.recordRefused(pauseMs)
      await delay(clock, pauseMs, signal)
    }
  }

  /** Returns the lines of an answer that may never end, so there is no timeout and no retry. */
  async *readLines(request: ServiceRequest & { readonly signal: AbortSignal }): AsyncGenerator<string> {
    try {
      const { status, lines } = await this.#httpFor(this.#endpoint.url).openLines(
        this.#toHttp(request, request.signal),
      )
      if (status === 200) return yield* lines
      let text = ''
      for await (const line of lines) if ((text += line).length > MAX_ERROR_CHARACTERS) break
      throw this.describeRefusal({ status, text })
    } catch (error) {
      if (request.signal.aborted) throw error
      throw this.toError(error instanceof ServiceError ? error : this.#unreachable(error))
    }
  }

  describeRefusal({ status, text, headers }: Refusal, _path = ''): ServiceError {
    const reply = tryParseJson(text)
    const { message } = fieldsOf(reply)
    const quote = (typeof message === 'string' ? message : text)
      .replace(/\s+/g, ' ')
      .trim()
      .slice(0, MAX_QUOTED_CHARACTERS)
    return new ServiceError(
      'refused',
      `${this.label} answered ${status}${quote === '' ? '.' : `: ${quote}`}`,
      { status, reply, retryAfterMs: readRetryAfterMs(headers, this.#runtime.clock.nowMs()) },
    )
  }

  protected toError(error: ServiceError): Error {
    return this.#options.toError?.(error) ?? error
  }

  /** A write goes to the next server only if it has not reached this one. */
  async #sendToAny(request: ServiceRequest): Promise<HttpResponse> {
    const { urls } = this.#servers
    for (let index = 0; ; index += 1) {
      const url = urls[index] ?? ''
      const result = await this.#sendOnce(url, request)
      const isError = result instanceof ServiceError
      if (!isError && !this.#isOutage(result, request.path)) return result
      this.#servers.recordFailure(url)
      const isUnsent =
        isError && result.cause instanceof NetworkError && UNSENT_CODES.includes(result.cause.code)
      if (index + 1 < urls.length && (request.isRepeatable || isUnsent)) continue
      if (isError) throw this.toError(result)
      return result
    }
  }

  /** Asks `describeRefusal`, because a client can know more than the status, such as that a proxy has answered. */
  #isOutage(response: HttpResponse, path: string | undefined): boolean {
    if (response.isOk || response.status === TOO_MANY_REQUESTS) return false
    return this.describeRefusal(response, path).isTemporary
  }

  async #sendOnce(url: string, request: ServiceRequest): Promise<HttpResponse | ServiceError> {
    const { signal, timeoutMs = this.#options.timeoutMs ?? DEFAULT_TIMEOUT_MS } = request
    const timeout = AbortSignal.timeout(timeoutMs)
    try {
      return await this.#httpFor(url).send(
        this.#toHttp(request, signal ? AbortSignal.any([signal, timeout]) : timeout),
      )
    } catch (cause) {
      signal?.throwIfAborted()
      return timeout.aborted
        ? new ServiceError('timeout', `${this.label} gave no answer in ${timeoutMs / SECOND_MS} s.`, {
            cause,
          })
        : this.#unreachable(cause)
    }
  }

  #httpFor(url: string): HttpClient {
    const http = this.#httpByUrl.get(url) ?? new HttpClient(this.#runtime, { ...this.#endpoint, url })
    this.#httpByUrl.set(url, http)
    return http
  }

  #toHttp(request: ServiceRequest, signal: AbortSignal): OutgoingRequest {
    const { headers = JSON_HEADERS, followsRedirects = true } = this.#options
    const { body } = request
    return {
      ...request,
      method: methodOf(request),
      headers: { ...headers, ...request.headers },
      body:
        body === undefined || typeof body === 'string' || body instanceof Uint8Array
          ? body
          : JSON.stringify(body),
      followsRedirects,
      signal,
    }
  }

  #unreachable(cause: unknown): ServiceError {
    return new ServiceError('unreachable', `${this.label} cannot be reached: ${describeError(cause)}`, {
      cause,
    })
  }
}

function methodOf({ method, body }: ServiceRequest): string {
  return method ?? (body === undefined ? 'GET' : 'POST')
}

/** The header has seconds, or a date by the clock of the server. */
function readRetryAfterMs(headers: Refusal['headers'], nowMs: number): number {
  const text = headers?.['retry-after'] ?? ''
  const waitMs = Number(text) * SECOND_MS
  const serverNowMs = Date.parse(headers?.date ?? '') || nowMs
  return Math.max(0, Number.isNaN(waitMs) ? Date.parse(text) - serverNowMs || 0 : waitMs)
}
