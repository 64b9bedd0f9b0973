/** A client for the REST API of Kafka Connect. Java workers and the built-in runtime share it. */

import { z } from 'zod'
import { BoundedCache } from '#broker/base'
import { type ConnectAbility, findConnectLack } from '#broker/client'
import { asSentence, getJsonProperty, parseJsonNode } from '#broker/data'
import { APP_TOKEN_HEADER } from '#broker/ecosystem/connect/index'
import {
  type HttpEndpoint,
  type HttpResponse,
  ServiceClient,
  type ServiceError,
  type ServiceRequest,
  systemRuntime,
} from '#broker/system'
import { AppError, type AppErrorCode } from '#contract/errors'
import type { ConnectorConfig, ConnectorOffset, ConnectWorker } from '#contract/kafka/connect'
import { fromServiceError } from '../../../runtime/service-failure.ts'
import { otherVersionError } from './other-version.ts'

/** A check can start the Java worker, and a plugin can wait long for its server before it says why. */
const BUILT_IN_TIMEOUT_MS = 120_000

const MAX_CLIENTS = 64
/** Calls share the connections to a worker, because pages poll it. */
const clients = new BoundedCache<string, ServiceClient>(MAX_CLIENTS)

const MAX_CACHED_PLUGINS = 500
/** A plugin can be replaced while the app runs. */
const PLUGIN_CACHE_MS = 60_000
const passwordsByPlugin = new BoundedCache<string, readonly string[]>(MAX_CACHED_PLUGINS)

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

export const InfoReply = z
  .object({ config: ConfigReply.in, type: z.string().nullish() })
  .transform(({ config, type }) => ({
    config: ConfigReply.parse(config),
    type,
    nullSettings: Object.keys(config).filter((setting) => config[setting] === null),
  }))

/** A connector that is being created or deleted can lack a part. */
const AllConnectors = z.record(
  z.string(),
  z.object({
    info: InfoReply.optional(),
    status: StatusReply.optional(),
    topics: z.array(z.string()).optional(),
  }),
)

export interface ConnectEndpoint extends HttpEndpoint {
  /** True for the runtime in this app, which resolves `${loupe:NAME}` itself. */
  readonly isBuiltIn?: boolean
  /** Lets a request to that runtime use the secrets of the app. */
  readonly appToken?: string
}

interface ConnectRequest extends Pick<ServiceRequest, 'method' | 'path' | 'isRepeatable'> {
  readonly body?: object | string | undefined
}

export function connectorPath(name: string, suffix = ''): string {
  return `connectors/${encodeURIComponent(name)}${suffix}`
}

/** Serves one call of a service. All methods throw `AppError`. */
export class ConnectClient {
  readonly endpoint: ConnectEndpoint
  readonly #client: ServiceClient
  readonly #signal: AbortSignal

  constructor(endpoint: ConnectEndpoint, signal: AbortSignal) {
    this.endpoint = endpoint
    this.#client = clients.getOrCreate(
      JSON.stringify(endpoint),
      () =>
        new ServiceClient(systemRuntime, endpoint, {
          name: 'Kafka Connect',
          timeoutMs: endpoint.isBuiltIn ? BUILT_IN_TIMEOUT_MS : undefined,
          isBusy: isRebalancing,
          toError,
          headers: {
            accept: 'application/json',
            'content-type': 'application/json',
            ...(endpoint.appToken && { [APP_TOKEN_HEADER]: endpoint.appToken }),
          },
        }),
    )
    this.#signal = signal
  }

  async request<Reply extends z.ZodType>(schema: Reply, request: ConnectRequest): Promise<z.output<Reply>> {
    const text = await this.send(request)
    if (!request.path?.startsWith('loupe/')) return this.#client.parse(schema, text)
    const { data, success, error } = schema.safeParse(this.#client.parse(z.unknown(), text))
    if (success) return data
    throw otherVersionError(`The worker at ${this.endpoint.url}`, error)
  }

  /** Returns the body of a successful response. */
  async send(request: ConnectRequest): Promise<string> {
    const { text } = await this.#client.send({ ...request, signal: this.#signal })
    // A worker answers with JSON or with nothing. A gateway can answer for it, with a sign-in page and the status 200.
    if (text.trim() !== '')
      this.#client.parse(
        z.unknown().refine((json) => json !== undefined),
        text,
      )
    return text
  }

  async describeWorker(): Promise<ConnectWorker> {
    const Reply = z.object({ version: z.string(), commit: z.string() })
    const { version, commit } = await this.request(Reply, { path: '' })
    return { url: this.endpoint.url, version, isLoupe: commit === 'loupe' }
  }

  /** Returns why the worker lacks an ability, or null. */
  async findLack(ability: ConnectAbility): Promise<string | null> {
    if (this.endpoint.isBuiltIn) return null
    const worker = await this.describeWorker().catch((error: unknown) => {
      if (!(error instanceof AppError) || this.#signal.aborted) throw error
      return null // a gateway can pass on only the routes of connectors
    })
    return worker && findConnectLack(ability, worker.version)
  }

  /** @throws AppError `unsupported` if the worker is too old. */
  async require(ability: ConnectAbility): Promise<void> {
    const lack = await this.findLack(ability)
    if (lack !== null) throw new AppError('unsupported', lack)
  }

  /** Reads all connectors with one request. Only Loupe's worker adds `topics`; Java ignores that expansion. */
  readAll(
    expansions: readonly ('status' | 'topics')[] = ['status'],
  ): Promise<z.output<typeof AllConnectors>> {
    const query = ['info', ...expansions].map((name) => `expand=${name}`).join('&')
    return this.request(AllConnectors, { path: `connectors?${query}` })
  }

  /** Returns the settings that are explicitly null, which `readConfig` leaves out. */
  async listNullSettings(name: string): Promise<string[]> {
    const config = await this.request(ConfigReply.in, { path: connectorPath(name, '/config') }).catch(
      nullIfMissing,
    )
    return Object.keys(config ?? {}).filter((setting) => config?.[setting] === null)
  }

  /** Returns null if the connector does not exist. */
  readConfig(name: string): Promise<ConnectorConfig | null> {
    return this.request(ConfigReply, { path: connectorPath(name, '/config') }).catch(nullIfMissing)
  }

  /** Returns the settings of a plugin that have the type PASSWORD. */
  async readPasswordSettings(className: string): Promise<readonly string[]> {
    const key = JSON.stringify([
      this.endpoint.url,
      className,
      Math.floor(systemRuntime.clock.monotonicMs() / PLUGIN_CACHE_MS),
    ])
    const cachedNames = passwordsByPlugin.get(key)
    if (cachedNames !== undefined) return cachedNames
    const Reply = z.array(z.object({ name: z.string(), type: z.string() }))
    const definitions = await this.request(Reply, {
      path: `connector-plugins/${encodeURIComponent(className)}/config`,
    }).catch((error: unknown) => {
      if (!(error instanceof AppError) || ['not-connected', 'timeout', 'cancelled'].includes(error.code))
        throw error
      return [] // the plugin is not installed, or the worker is older than Kafka 3.2
    })
    return passwordsByPlugin.getOrCreate(key, () =>
      definitions.flatMap(({ name, type }) => (type === 'PASSWORD' ? name : [])),
    )
  }

  /** Returns null if the connector has no status, as just after its creation. */
  readStatus(name: string): Promise<z.output<typeof StatusReply> | null> {
    return this.request(StatusReply, { path: connectorPath(name, '/status') }).catch(nullIfMissing)
  }

  async readOffsets(name: string): Promise<ConnectorOffset[]> {
    const text = await this.send({ path: connectorPath(name, '/offsets') }).catch(async (error: unknown) => {
      if (error instanceof AppError && error.code === 'not-found') await this.require('readOffsets')
      throw error
    })
    this.#client.parse(z.object({}), text)
    const list = getJsonProperty(parseJsonNode(text), 'offsets')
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
}

/** A worker answers 409 during a rebalance, and has then changed nothing. */
function isRebalancing({ status, text }: HttpResponse): boolean {
  // Words of Java's Connect.
  return status === 409 && !/already exists/.test(text)
}

function toError(cause: ServiceError): AppError {
  const { status, reply } = cause
  const message = z.string().safeParse(reply['message']).data
  if (status === 401 || status === 403)
    return new AppError(
      'broker-error',
      `Kafka Connect does not accept the credentials (HTTP ${status}). Check the Connect user name and password of the connection. ${message ?? ''}`.trim(),
      { cause },
    )
  if (message === undefined) return fromServiceError(cause)
  const shortMessage = message.replace(/\nYou can also find the above list.*/s, '')
  return new AppError(ERROR_CODES[status] ?? 'broker-error', asSentence(shortMessage), { cause })
}

/** A 404 without Connect's message comes from another server, and stays an error. */
function nullIfMissing(error: unknown): null {
  if (error instanceof AppError && error.code === 'not-found') return null
  throw error
}
