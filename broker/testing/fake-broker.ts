/**
 * Scripted brokers on an in-memory network, for client tests. Frames and codecs are real. The tests define the
 * responses.
 */
import { assert } from '../base/assert.ts'
import {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
  type NetworkListener,
} from '../base/network.ts'
import { MIB } from '../base/units.ts'
import type { AnyApiCodec, ApiCodec } from '../wire/codec.ts'
import { FrameAssembler, frameOf } from '../wire/frame.ts'
import { apiVersions } from '../wire/generated/api-versions.ts'
import { apiByKey } from '../wire/generated/table.ts'
import { decodeRequestHeader, encodeResponseHeader } from '../wire/header.ts'
import { errorCode } from '../wire/kafka-error.ts'
import { Reader } from '../wire/reader.ts'
import { Writer } from '../wire/writer.ts'

/** A script returns this value to close the connection. */
export const CLOSE_CONNECTION = Symbol('close the connection')
/** A script returns this value to leave the request unanswered. */
export const NO_RESPONSE = Symbol('no response')

/** Supported versions by API name. */
export type ServedRanges = Readonly<Record<string, readonly [min: number, max: number]>>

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
  readonly ranges: ServedRanges
  /** Whether an unsupported ApiVersions version gets UNSUPPORTED_VERSION or a closed connection. */
  onUnknownApiVersions: 'answer' | 'hangUp' = 'answer'
  isDown = false
  readonly connections = new Set<FakeConnection>()
  readonly #scripts = new Map<number, Script>()

  constructor(options: {
    readonly brokerId: number
    readonly host?: string
    readonly port?: number
    readonly ranges?: ServedRanges
  }) {
    this.brokerId = options.brokerId
    this.host = options.host ?? `broker-${options.brokerId}`
    this.port = options.port ?? 9092
    this.ranges = options.ranges ?? ALL_VERSIONS
  }

  /** Sets the script that responds to requests of an API. */
  on<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    script: (request: Req, version: number) => ResInput | symbol | Promise<ResInput | symbol>,
  ): this {
    this.#scripts.set(api.key, script as Script) // the script receives the values that the codec of this API has decoded
    return this
  }

  /** All requests of one API, in order. */
  requestsOf<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
  ): { readonly version: number; readonly request: Req }[] {
    return this.requests
      .filter((row) => row.api === api.name)
      .map(({ version, request }) => ({ version, request: request as Req })) // the codec of this API has decoded the values
  }

  /** Refuses new connections and closes the open connections. */
  goDown(): void {
    this.isDown = true
    for (const connection of this.connections) connection.reset()
  }

  /**
   * Returns the frame of one response, or null if the broker must not respond. Closes the connection if the API has
   * no script or the version is not supported.
   */
  async respond(frame: Buffer): Promise<Uint8Array[] | null | typeof CLOSE_CONNECTION> {
    const reader = new Reader(frame)
    const header = decodeRequestHeader(reader)
    const api: AnyApiCodec | undefined = apiByKey.get(header.apiKey)
    const range = api === undefined ? undefined : this.ranges[api.name]
    if (api === undefined || range === undefined) return CLOSE_CONNECTION
    if (header.apiVersion < range[0] || header.apiVersion > range[1]) {
      if (api.key !== apiVersions.key || this.onUnknownApiVersions === 'hangUp') return CLOSE_CONNECTION
      return this.#frame(
        api,
        { ...header, apiVersion: 0 },
        { errorCode: errorCode('UNSUPPORTED_VERSION'), apiKeys: [] },
      )
    }
    const request = api.request.decode(reader, header.apiVersion)
    this.requests.push({ api: api.name, version: header.apiVersion, request })
    const script = this.#scripts.get(api.key)
    if (script === undefined) {
      return api.key === apiVersions.key ? this.#frame(api, header, this.#versions()) : CLOSE_CONNECTION
    }
    // The script was registered for this API, so the types match.
    const responseValue = await script(request as never, header.apiVersion)
    if (responseValue === CLOSE_CONNECTION) return CLOSE_CONNECTION
    return responseValue === NO_RESPONSE ? null : this.#frame(api, header, responseValue)
  }

  #versions() {
    return {
      errorCode: 0,
      apiKeys: Object.entries(this.ranges).flatMap(([name, [minVersion, maxVersion]]) => {
        const api = [...apiByKey.values()].find((candidate) => candidate.name === name)
        return api === undefined ? [] : [{ apiKey: api.key, minVersion, maxVersion }]
      }),
    }
  }

  #frame(
    api: AnyApiCodec,
    header: ReturnType<typeof decodeRequestHeader>,
    responseValue: unknown,
  ): Uint8Array[] {
    const writer = new Writer()
    encodeResponseHeader(writer, api, header)
    api.response.encode(writer, responseValue, header.apiVersion)
    return frameOf(writer.finish())
  }
}

const ALL_VERSIONS: ServedRanges = Object.fromEntries(
  [...apiByKey.values()].map((api) => [api.name, [api.minVersion, api.maxVersion] as const]),
)

/** A network that contains only scripted brokers. */
export class FakeNetwork implements Network {
  /** All connection attempts, as `host:port`. */
  readonly attempts: string[] = []
  readonly #brokers: readonly FakeBroker[]

  constructor(brokers: readonly FakeBroker[]) {
    this.#brokers = brokers
  }

  listen(): Promise<NetworkListener> {
    return Promise.reject(new NetworkError('OTHER', 'a fake network does not support listening'))
  }

  connect(options: { readonly host: string; readonly port: number }): Promise<NetworkConnection> {
    const target = `${options.host}:${options.port}`
    this.attempts.push(target)
    const broker = this.#brokers.find(({ host, port }) => host === options.host && port === options.port)
    if (broker === undefined) {
      return Promise.reject(new NetworkError('UNKNOWN_HOST', `${target} does not resolve`))
    }
    if (broker.isDown) return Promise.reject(new NetworkError('REFUSED', `${target} refused the connection`))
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

  handle(handler: ConnectionHandler): void {
    assert(this.#handler === null, 'a connection has one handler')
    this.#handler = handler
  }

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    if (onFlushed !== undefined) queueMicrotask(onFlushed)
    if (this.#isClosed) return false
    this.#assembler.push(Buffer.concat(chunks), (frame) => {
      const copy = Buffer.from(frame)
      this.#responseQueue = this.#responseQueue.then(() => this.#sendResponse(copy))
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
    this.#end(null)
  }

  /** Closes the connection from the broker's side. */
  reset(): void {
    this.#end(new NetworkError('RESET', `${this.remoteHost}:${this.remotePort} reset the connection`))
  }

  async #sendResponse(frame: Buffer): Promise<void> {
    if (this.#isClosed) return
    const responseValue = await this.#broker.respond(frame)
    if (this.#isClosed || responseValue === null) return
    if (responseValue === CLOSE_CONNECTION) this.#end(null)
    else this.#handler?.onData(Buffer.concat(responseValue))
  }

  #end(error: NetworkError | null): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#broker.connections.delete(this)
    queueMicrotask(() => this.#handler?.onClose(error))
  }
}
