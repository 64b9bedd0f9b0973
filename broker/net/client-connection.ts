/**
 * The client side of one connection to a broker: sends requests, matches responses by correlation id, and fails
 * all pending requests when the connection ends. `broker/client` handles retries, metadata and version
 * negotiation.
 *
 * Byte fields of a response are views of the received data. As long as a byte field is referenced, the whole
 * response stays in memory. A connection with `buffers` reuses this memory for the next response, so use the
 * byte fields before you send the next request.
 */
import { assert } from '../base/assert.ts'
import type { BufferPool } from '../base/buffer-pool.ts'
import type { NetworkConnection } from '../base/network.ts'
import type { Runtime } from '../base/runtime.ts'
import { MIB } from '../base/units.ts'
import type { ApiCodec } from '../wire/codec.ts'
import { FrameAssembler, frameOf } from '../wire/frame.ts'
import { decodeResponseHeader, encodeRequestHeader, type HeaderApi } from '../wire/header.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { Reader } from '../wire/reader.ts'
import { Writer } from '../wire/writer.ts'

/** Maximum size of a response. With the default configs, all fetch responses are smaller. */
export const MAX_RESPONSE_BYTES = 128 * MIB

/**
 * A response up to this size is read directly into a buffer of its final size. Growing the buffer would allocate twice
 * as much memory, and collecting this garbage is the main cost of a large fetch.
 */
const MAX_PREALLOCATED_BYTES = 32 * MIB

/** Maximum number of pending requests on one connection. */
export const MAX_PENDING_REQUESTS = 256

/**
 * A request can outlive its timeout while its response is still arriving. Data must then arrive every
 * `TRANSFER_CHECK_MS`, and the response must be complete within `MAX_TRANSFER_MS`.
 */
const TRANSFER_CHECK_MS = 2_000
const MAX_TRANSFER_MS = 120_000

/** A connection is replaced after this fraction of its SASL session lifetime. Kafka's clients use 85 to 95 %. */
const RECONNECT_LIFETIME_FRACTION = 0.85

interface PendingRequest {
  readonly decode: (reader: Reader) => unknown
  readonly api: HeaderApi
  readonly version: number
  readonly resolve: (response: unknown) => void
  readonly reject: (error: unknown) => void
}

/** The limits of one request. */
export interface SendOptions {
  readonly version: number
  /** Milliseconds after which the request fails with REQUEST_TIMED_OUT, unless its response is arriving. */
  readonly timeoutMs: number
  readonly signal?: AbortSignal
}

/** A connection to a broker. */
export class ClientConnection {
  readonly #connection: NetworkConnection
  readonly #runtime: Pick<Runtime, 'clock'>
  readonly #clientId: string
  readonly #pending = new Map<number, PendingRequest>()
  readonly #assembler: FrameAssembler
  /** Callbacks that return the buffers of received responses to the pool. They run when the next request is sent. */
  #releases: (() => void)[] = []
  readonly #closeListeners: (() => void)[] = []
  #nextCorrelationId = 1
  #closeReason: KafkaError | null = null
  /** The time at which the connection should be replaced. Null if the credentials do not expire. */
  readonly #outdatedAtMs: number | null
  #closesWhenIdle = false

  /** Opens a connection. Rejects with `NetworkError` or the signal's reason. */
  static async open(
    runtime: Pick<Runtime, 'clock' | 'network'>,
    options: {
      readonly host: string
      readonly port: number
      readonly clientId: string
      readonly connectTimeoutMs: number
      readonly signal?: AbortSignal
      /** A buffer pool for large responses. Their byte fields are then valid only until the next request. */
      readonly buffers?: BufferPool
    },
  ): Promise<ClientConnection> {
    const connection = await runtime.network.connect({
      host: options.host,
      port: options.port,
      timeoutMs: options.connectTimeoutMs,
      reusesMemory: true,
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    })
    return new ClientConnection(runtime, connection, options)
  }

  private constructor(
    runtime: Pick<Runtime, 'clock'>,
    connection: NetworkConnection,
    { clientId, buffers }: { readonly clientId: string; readonly buffers?: BufferPool },
  ) {
    this.#runtime = runtime
    this.#connection = connection
    this.#clientId = clientId
    const { expiresAtMs = null } = connection
    const nowMs = runtime.clock.nowMs()
    this.#outdatedAtMs =
      expiresAtMs === null ? null : nowMs + (expiresAtMs - nowMs) * RECONNECT_LIFETIME_FRACTION
    this.#assembler = new FrameAssembler({
      maxFrameBytes: MAX_RESPONSE_BYTES,
      pool: buffers,
      firstBodyBytes: MAX_PREALLOCATED_BYTES,
      copiesFrames: buffers === undefined,
    })
    connection.handle({
      onData: (chunk) => this.#receive(chunk),
      onSpace: () => this.#assembler.space,
      onDrain: () => {},
      onClose: (error) => this.#end(error?.message ?? 'The broker closed the connection'),
    })
  }

  get isClosed(): boolean {
    return this.#closeReason !== null
  }

  /** True shortly before the credentials expire. Use a new connection for the next request. */
  get isOutdated(): boolean {
    return this.#outdatedAtMs !== null && this.#runtime.clock.nowMs() >= this.#outdatedAtMs
  }

  get pendingCount(): number {
    return this.#pending.size
  }

  /** Calls `listener` when the connection ends, or immediately if the connection has already ended. */
  onClose(listener: () => void): void {
    if (this.isClosed) listener()
    else this.#closeListeners.push(listener)
  }

  /**
   * Sends one request and resolves with its response. Rejects with KafkaError NETWORK_EXCEPTION if the
   * connection ends first, REQUEST_TIMED_OUT after `timeoutMs`, or with the signal's reason.
   */
  send<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    options: SendOptions,
  ): Promise<Res> {
    if (this.#closeReason !== null) return Promise.reject(this.#closeReason)
    if (options.signal?.aborted) return Promise.reject(options.signal.reason)
    if (this.#pending.size >= MAX_PENDING_REQUESTS) {
      return Promise.reject(
        new KafkaError('NETWORK_EXCEPTION', 'Too many requests are pending on one connection'),
      )
    }
    if (this.#releases.length > 0) for (const release of this.#releases.splice(0)) release()
    const correlationId = this.#nextCorrelationId
    this.#nextCorrelationId = (this.#nextCorrelationId + 1) & 0x7fff_ffff
    let chunks: Uint8Array[]
    try {
      chunks = this.#encode(api, request, options.version, correlationId)
    } catch (error) {
      return Promise.reject(error)
    }
    return new Promise<Res>((resolve, reject) => {
      const { clock } = this.#runtime
      const lastCheckMs = clock.monotonicMs() + options.timeoutMs + MAX_TRANSFER_MS
      let knownBytes = 0
      const onTimeout = () => {
        // A large response can take longer on a slow connection.
        const { bufferedBytes } = this.#assembler
        const isArriving = bufferedBytes > 0 && bufferedBytes !== knownBytes
        knownBytes = bufferedBytes
        if (isArriving && clock.monotonicMs() < lastCheckMs) {
          cancelTimer = clock.after(TRANSFER_CHECK_MS, onTimeout)
          return
        }
        const limitMs = Math.round(options.timeoutMs)
        fail(new KafkaError('REQUEST_TIMED_OUT', `No response to ${api.name} within ${limitMs} ms`))
      }
      let cancelTimer = clock.after(options.timeoutMs, onTimeout)
      const onAbort = () => fail(options.signal?.reason)
      const settle = () => {
        cancelTimer()
        options.signal?.removeEventListener('abort', onAbort)
        this.#pending.delete(correlationId)
        if (this.#closesWhenIdle && this.#pending.size === 0) this.close()
      }
      const fail = (error: unknown) => {
        settle()
        reject(error)
      }
      options.signal?.addEventListener('abort', onAbort, { once: true })
      this.#pending.set(correlationId, {
        api,
        version: options.version,
        decode: (reader) => api.response.decode(reader, options.version),
        resolve: (response) => {
          settle()
          resolve(response as Res) // the decoder of this API has returned this type
        },
        reject: fail,
      })
      this.#connection.write(chunks)
    })
  }

  /** Sends a request without a response (Produce with acks=0). */
  sendOneWay<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    version: number,
  ): void {
    if (this.#closeReason !== null) throw this.#closeReason
    this.#connection.write(this.#encode(api, request, version, 0))
  }

  /** Closes the connection. Pending requests fail with NETWORK_EXCEPTION. */
  close(): void {
    this.#end('The connection was closed')
    this.#connection.destroy()
  }

  /** Closes the connection when all pending requests have ended. */
  closeWhenIdle(): void {
    this.#closesWhenIdle = true
    if (this.#pending.size === 0) this.close()
  }

  #encode<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    version: number,
    correlationId: number,
  ): Uint8Array[] {
    assert(version >= api.minVersion, 'the API supports the request version')
    assert(version <= api.maxVersion, 'the API supports the request version')
    const writer = new Writer()
    encodeRequestHeader(writer, api, { apiVersion: version, correlationId, clientId: this.#clientId })
    api.request.encode(writer, request, version)
    return frameOf(writer.finish())
  }

  #receive(chunk: Buffer): void {
    try {
      this.#assembler.push(chunk, (frame, release) => {
        if (release !== null) this.#releases.push(release)
        this.#settleResponse(frame)
      })
    } catch (error) {
      this.#end(error instanceof KafkaError ? error.message : 'The broker sent an invalid response')
      this.#connection.destroy()
      if (!(error instanceof KafkaError)) throw error
    }
  }

  #settleResponse(frame: Buffer): void {
    if (frame.length < 4) throw new KafkaError('CORRUPT_MESSAGE', 'A response has no correlation id')
    const request = this.#pending.get(frame.readInt32BE(0))
    if (request === undefined) return // the request timed out or was cancelled
    try {
      const reader = new Reader(frame)
      decodeResponseHeader(reader, request.api, request.version)
      request.resolve(request.decode(reader))
    } catch (error) {
      request.reject(error)
    }
  }

  #end(reason: string): void {
    if (this.#closeReason !== null) return
    this.#closeReason = new KafkaError('NETWORK_EXCEPTION', reason)
    this.#assembler.end()
    for (const request of this.#pending.values()) request.reject(this.#closeReason)
    for (const listener of this.#closeListeners) listener()
  }
}
