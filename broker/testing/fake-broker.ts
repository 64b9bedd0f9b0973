/**
 * Scripted brokers on an in-memory network, for client tests. They use the real framing and codecs. A test defines the
 * responses with a script: a handler function for one API.
 */
import { assert } from '../base/assert.ts'
import {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
  type NetworkListener,
} from '../base/runtime/network.ts'
import { MIB } from '../base/units.ts'
import type { AnyApiCodec, ApiCodec } from '../protocol/codec.ts'
import { decodeRequestHeader } from '../protocol/decode-request-header.ts'
import { FrameAssembler, withLengthPrefix } from '../protocol/frame.ts'
import { apiVersions } from '../protocol/generated/api-versions.ts'
import { apiByKey } from '../protocol/generated/table.ts'
import { encodeResponseHeader } from '../protocol/header.ts'
import { errorCode } from '../protocol/kafka-error.ts'
import { Reader } from '../protocol/reader.ts'
import { Writer } from '../protocol/writer.ts'

/** A script returns this value to close the connection. */
export const CLOSE_CONNECTION = Symbol('close the connection')
/** A script returns this value to leave the request unanswered. */
export const NO_RESPONSE = Symbol('no response')

/** Supported versions by API name. */
export type ApiVersionRanges = Readonly<Record<string, readonly [min: number, max: number]>>

/** A request that a scripted broker has received. */
export interface ReceivedRequest {
  readonly api: string
  readonly version: number
  readonly request: unknown
}

type Script = (request: never, version: number) => unknown

/** A broker with scripted responses. */
export class FakeBroker {
  readonly brokerId: number
  readonly host: string
  readonly port: number
  readonly requests: ReceivedRequest[] = []
  readonly versionRanges: ApiVersionRanges
  /**
   * How to handle an ApiVersions request with an unsupported version: `answer` returns UNSUPPORTED_VERSION, and
   * `hangUp` closes the connection.
   */
  unsupportedApiVersionsBehavior: 'answer' | 'hangUp' = 'answer'
  isDown = false
  readonly connections = new Set<FakeConnection>()
  readonly #scripts = new Map<number, Script>()

  constructor(options: {
    readonly brokerId: number
    readonly host?: string
    readonly port?: number
    readonly versionRanges?: ApiVersionRanges
  }) {
    this.brokerId = options.brokerId
    this.host = options.host ?? `broker-${options.brokerId}`
    this.port = options.port ?? 9092
    this.versionRanges = options.versionRanges ?? ALL_VERSIONS
  }

  /** Sets the script that responds to requests of an API. */
  on<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    script: (request: Req, version: number) => ResInput | symbol | Promise<ResInput | symbol>,
  ): this {
    this.#scripts.set(api.key, script as Script) // safe cast: the script only receives requests of this API
    return this
  }

  /** All requests of one API, in order. */
  requestsForApi<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
  ): { readonly version: number; readonly request: Req }[] {
    return this.requests
      .filter((receivedRequest) => receivedRequest.api === api.name)
      .map(({ version, request }) => ({ version, request: request as Req })) // safe cast: the codec of this API decoded these requests
  }

  /** Refuses new connections and closes the open connections. */
  goDown(): void {
    this.isDown = true
    for (const connection of this.connections) connection.reset()
  }

  /**
   * Returns the frame of one response, or null if the broker must not respond. Returns `CLOSE_CONNECTION` if the script
   * returns it, the API has no script, or the version is not supported. ApiVersions is an exception: it needs no
   * script, and `unsupportedApiVersionsBehavior` applies to it.
   */
  async respond(frame: Buffer): Promise<Uint8Array[] | null | typeof CLOSE_CONNECTION> {
    const reader = new Reader(frame)
    const header = decodeRequestHeader(reader)
    const api: AnyApiCodec | undefined = apiByKey.get(header.apiKey)
    const versionRange = api === undefined ? undefined : this.versionRanges[api.name]
    if (api === undefined || versionRange === undefined) return CLOSE_CONNECTION
    if (header.apiVersion < versionRange[0] || header.apiVersion > versionRange[1]) {
      if (api.key !== apiVersions.key || this.unsupportedApiVersionsBehavior === 'hangUp')
        return CLOSE_CONNECTION
      return this.#encodeResponse(
        api,
        { ...header, apiVersion: 0 },
        { errorCode: errorCode('UNSUPPORTED_VERSION'), apiKeys: [] },
      )
    }
    const request = api.request.decode(reader, header.apiVersion)
    this.requests.push({ api: api.name, version: header.apiVersion, request })
    const script = this.#scripts.get(api.key)
    if (script === undefined) {
      return api.key === apiVersions.key
        ? this.#encodeResponse(api, header, this.#apiVersionsResponse())
        : CLOSE_CONNECTION
    }
    // The script was registered for this API, so the types match.
    const responseValue = await script(request as never, header.apiVersion)
    if (responseValue === CLOSE_CONNECTION) return CLOSE_CONNECTION
    return responseValue === NO_RESPONSE ? null : this.#encodeResponse(api, header, responseValue)
  }

  #apiVersionsResponse() {
    return {
      errorCode: 0,
      apiKeys: Object.entries(this.versionRanges).flatMap(([name, [minVersion, maxVersion]]) => {
        const api = [...apiByKey.values()].find((candidate) => candidate.name === name)
        return api === undefined ? [] : [{ apiKey: api.key, minVersion, maxVersion }]
      }),
    }
  }

  #encodeResponse(
    api: AnyApiCodec,
    header: ReturnType<typeof decodeRequestHeader>,
    responseValue: unknown,
  ): Uint8Array[] {
    const writer = new Writer()
    encodeResponseHeader(writer, api, header)
    api.response.encode(writer, responseValue, header.apiVersion)
    return withLengthPrefix(writer.finish())
  }
}

const ALL_VERSIONS: ApiVersionRanges = Object.fromEntries(
  [...apiByKey.values()].map((api) => [api.name, [api.minVersion, api.maxVersion] as const]),
)

/** A network that contains only scripted brokers. */
export class FakeNetwork implements Network {
  /** All connection attempts, as `host:port`. */
  readonly connectionAttempts: string[] = []
  readonly #brokers: readonly FakeBroker[]

  constructor(brokers: readonly FakeBroker[]) {
    this.#brokers = brokers
  }

  listen(): Promise<NetworkListener> {
    return Promise.reject(new NetworkError('OTHER', 'a fake network does not support listening'))
  }

  connect(options: { readonly host: string; readonly port: number }): Promise<NetworkConnection> {
    const address = `${options.host}:${options.port}`
    this.connectionAttempts.push(address)
    const broker = this.#brokers.find(({ host, port }) => host === options.host && port === options.port)
    if (broker === undefined) {
      return Promise.reject(new NetworkError('UNKNOWN_HOST', `${address} does not resolve`))
    }
    if (broker.isDown) return Promise.reject(new NetworkError('REFUSED', `${address} refused the connection`))
    const connection = new FakeConnection(broker)
    broker.connections.add(connection)
    return Promise.resolve(connection)
  }
}

/** The client side of a connection to a scripted broker. Responses are sent in the order of the requests. */
export class FakeConnection implements NetworkConnection {
  readonly remoteHost: string
  readonly remotePort: number
  readonly peerName = null
  readonly localPort = 0
  readonly queuedBytes = 0
  readonly #broker: FakeBroker
  readonly #assembler = new FrameAssembler({ maxFrameBytes: 128 * MIB })
  #handler: ConnectionHandler | null = null
  #responseQueue: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(broker: FakeBroker) {
    this.#broker = broker
    this.remoteHost = broker.host
    this.remotePort = broker.port
  }

  setHandler(handler: ConnectionHandler): void {
    assert(this.#handler === null, 'the handler of a connection must be set only once')
    this.#handler = handler
  }

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    if (onFlushed !== undefined) queueMicrotask(onFlushed)
    if (this.#isClosed) return false
    this.#assembler.push(Buffer.concat(chunks), (frame) => {
      const frameCopy = Buffer.from(frame)
      this.#responseQueue = this.#responseQueue.then(() => this.#sendResponse(frameCopy))
    })
    return true
  }

  cork(): void {}
  uncork(): void {}
  pause(): void {}
  resume(): void {}

  close(): void {
    this.destroy()
  }

  destroy(): void {
    this.#closeWithError(null)
  }

  /** Closes the connection from the broker's side. */
  reset(): void {
    this.#closeWithError(
      new NetworkError('RESET', `${this.remoteHost}:${this.remotePort} reset the connection`),
    )
  }

  async #sendResponse(frame: Buffer): Promise<void> {
    if (this.#isClosed) return
    const responseFrame = await this.#broker.respond(frame)
    if (this.#isClosed || responseFrame === null) return
    if (responseFrame === CLOSE_CONNECTION) this.#closeWithError(null)
    else this.#handler?.onData(Buffer.concat(responseFrame))
  }

  #closeWithError(error: NetworkError | null): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#broker.connections.delete(this)
    queueMicrotask(() => this.#handler?.onClose(error))
  }
}
