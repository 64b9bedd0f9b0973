/** A client for the REST API of Kafka Connect. Java workers and the built-in runtime share it. */
import { z } from 'zod'
import { systemRuntime } from '#broker'
import { delay } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import { HttpClient, type HttpEndpoint, type HttpResponse } from '#broker/http/http-client'
import { getJsonProperty, parseJsonNode } from '#broker/serde/json-text/json-node'
import type { ConnectorConfig, ConnectorOffset, ConnectWorker } from '#contract/connect'
import { AppError, type AppErrorCode } from '#contract/errors'
import { asSentence } from '../runtime/sentence.ts'

/** Long, because a worker contacts the database of a connector before it accepts the config. */
const REQUEST_TIMEOUT_MS = 30_000
/** A worker answers 409 during a rebalance, and has then changed nothing. */
const MAX_REBALANCE_ATTEMPTS = 5
const REBALANCE_DELAY_MS = 500

/** Calls share the connections to a worker, because pages poll it. */
const httpClients = new Map<string, HttpClient>()
const MAX_HTTP_CLIENTS = 64

const ERROR_CODES: Readonly<Record<number, AppErrorCode>> = { 400: 'invalid-input', 404: 'not-found' }

const State = z.object({ state: z.string(), worker_id: z.string().nullish(), trace: z.string().nullish() })

export const StatusReply = z.object({ connector: State, tasks: z.array(State.extend({ id: z.number() })) })

/** Java keeps settings whose value is null. They have no effect. */
export const ConfigReply = z
  .record(z.string(), z.string().nullable())
  .transform(
    (config): ConnectorConfig =>
      Object.fromEntries(
        Object.entries(config).flatMap(([name, value]) => (value === null ? [] : [[name, value]])),
      ),
  )

export interface ConnectEndpoint extends HttpEndpoint {
  /** True for the runtime in this app, which resolves `${loupe:NAME}` itself. */
  readonly isBuiltIn?: boolean
}

interface ConnectRequest {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  readonly path: string
  /** A string is sent as it is. */
  readonly body?: object | string | undefined
}

export function connectorPath(name: string, suffix = ''): string {
  return `connectors/${encodeURIComponent(name)}${suffix}`
}

/** Serves one call of a service. All methods throw `AppError`. */
export class ConnectClient {
  readonly endpoint: ConnectEndpoint
  readonly #http: HttpClient
  readonly #signal: AbortSignal

  constructor(endpoint: ConnectEndpoint, signal: AbortSignal) {
    this.endpoint = endpoint
    this.#http = getHttpClient(endpoint)
    this.#signal = signal
  }

  async request<Reply extends z.ZodType>(schema: Reply, request: ConnectRequest): Promise<z.output<Reply>> {
    const { data, success } = schema.safeParse(parseJson(await this.send(request)))
    if (success) return data
    throw new AppError(
      'broker-error',
      `${this.endpoint.url} did not answer like Kafka Connect. Check the URL in the connection settings.`,
    )
  }

  /** Returns the body of a successful response. */
  async send(request: ConnectRequest): Promise<string> {
    for (let attempt = 1; ; attempt += 1) {
      const response = await this.#sendOnce(request)
      if (response.isOk) return response.text
      const isRebalancing = response.status === 409 && !/already exists/.test(response.text)
      if (!isRebalancing || attempt === MAX_REBALANCE_ATTEMPTS) throw this.#toError(response)
      await delay(systemRuntime.clock, REBALANCE_DELAY_MS * attempt, this.#signal)
    }
  }

  async describeWorker(): Promise<ConnectWorker> {
    const Reply = z.object({ version: z.string(), commit: z.string() })
    const { version, commit } = await this.request(Reply, { path: '' })
    return { url: this.endpoint.url, version, isLoupe: commit === 'loupe' }
  }

  /** Returns null if the connector does not exist. */
  readConfig(name: string): Promise<ConnectorConfig | null> {
    return this.request(ConfigReply, { path: connectorPath(name, '/config') }).catch(nullIfMissing)
  }

  /** Returns null if the connector has no status, as just after its creation. */
  readStatus(name: string): Promise<z.output<typeof StatusReply> | null> {
    return this.request(StatusReply, { path: connectorPath(name, '/status') }).catch(nullIfMissing)
  }

  async readOffsets(name: string): Promise<ConnectorOffset[]> {
    const text = await this.send({ path: connectorPath(name, '/offsets') })
    const list = parseJson(text) === undefined ? undefined : getJsonProperty(parseJsonNode(text), 'offsets')
    if (list?.kind !== 'array') throw new AppError('broker-error', 'Kafka Connect returned no offsets.')
    const offsets = list.items.map((item) => {
      const [partition, offset] = ['partition', 'offset'].map((key) => {
        const node = getJsonProperty(item, key)
        return node === undefined || node.kind === 'null' ? null : text.slice(node.start, node.end)
      })
      return { partition: partition ?? '{}', offset: offset ?? null }
    })
    return offsets.sort((a, b) => a.partition.localeCompare(b.partition, 'en', { numeric: true }))
  }

  async #sendOnce({ method = 'GET', path, body }: ConnectRequest): Promise<HttpResponse> {
    const timeout = AbortSignal.timeout(REQUEST_TIMEOUT_MS)
    try {
      return await this.#http.send({
        method,
        path,
        headers: { accept: 'application/json', 'content-type': 'application/json' },
        body: typeof body === 'object' ? JSON.stringify(body) : body,
        signal: AbortSignal.any([this.#signal, timeout]),
      })
    } catch (cause) {
      const reason = timeout.aborted ? `No answer in ${REQUEST_TIMEOUT_MS / 1_000} s` : describeError(cause)
      throw new AppError(
        timeout.aborted ? 'timeout' : 'not-connected',
        `Kafka Connect at ${this.endpoint.url} is not reachable: ${asSentence(reason)}`,
        { cause },
      )
    }
  }

  #toError({ status, text }: HttpResponse): AppError {
    const message = z.object({ message: z.string() }).safeParse(parseJson(text)).data?.message
    if (status === 401 || status === 403)
      return new AppError(
        'broker-error',
        `Kafka Connect does not accept the credentials (HTTP ${status}). Check the Connect user name and password of the connection. ${message ?? ''}`.trim(),
      )
    if (message === undefined)
      return new AppError('broker-error', `${this.endpoint.url} answered with HTTP ${status}.`)
    const shortMessage = message.replace(/\nYou can also find the above list.*/s, '')
    return new AppError(ERROR_CODES[status] ?? 'broker-error', asSentence(shortMessage))
  }
}

function getHttpClient(endpoint: ConnectEndpoint): HttpClient {
  const key = JSON.stringify(endpoint)
  if (httpClients.size >= MAX_HTTP_CLIENTS) httpClients.clear()
  const client = httpClients.get(key) ?? new HttpClient(systemRuntime, endpoint)
  httpClients.set(key, client)
  return client
}

function nullIfMissing(error: unknown): null {
  if (error instanceof AppError && error.code === 'not-found') return null
  throw error
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined // the caller reports it
  }
}
