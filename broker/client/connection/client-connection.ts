/**
 * The client side of one connection to a broker: sends requests, matches responses by correlation id, and fails
 * all pending requests when the connection closes. `broker/client` handles retries, metadata and version
 * negotiation.
 *
 * The byte fields of a response are not copies: they point into the buffer that received the response. As long as a
 * byte field is referenced, the whole response stays in memory. If the connection was opened with a buffer pool
 * (`buffers`), the connection reuses this memory for the next response. In that case, read the byte fields before you
 * send the next request.
 */
import { assert, MIB } from '../../base/index.ts'
import type { NetworkConnection, NetworkError, Runtime } from '../../base/runtime/index.ts'
import {
  type ApiCodec,
  type ApiHeaderInfo,
  type BufferPool,
  decodeResponseHeader,
  encodeRequestHeader,
  FrameAssembler,
  KafkaError,
  Reader,
  Writer,
  withLengthPrefix,
} from '../../protocol/index.ts'

/** Maximum size of a response. With the default configs, all fetch responses are smaller. */
export const MAX_RESPONSE_BYTES = 128 * MIB

/**
 * A response up to this size is read directly into a buffer of its final size. Growing the buffer step by step would
 * allocate twice as much memory, and garbage collection is the main cost of a large fetch.
 */
const MAX_PREALLOCATED_BYTES = 32 * MIB

/** Maximum number of pending requests on one connection. */
export const MAX_PENDING_REQUESTS = 256

/**
 * The timeout of a request is extended while its response is still arriving. Data must then arrive every
 * `TRANSFER_CHECK_MS`, and the extension is limited to `MAX_TRANSFER_MS`.
 */
const MIN_NAMED_TIMEOUT_MS = 50
const TRANSFER_CHECK_MS = 2_000
const MAX_TRANSFER_MS = 120_000

/** A connection is replaced after this fraction of its SASL session lifetime. Kafka's clients use 85 to 95 %. */
const RECONNECT_LIFETIME_FRACTION = 0.85

interface PendingRequest {
  readonly decode: (reader: Reader) => unknown
  readonly api: ApiHeaderInfo
  readonly version: number
  readonly isRead: boolean
  readonly resolve: (response: unknown) => void
  readonly reject: (error: unknown) => void
}

/** The options of one request. */
export interface SendOptions {
  readonly version: number
  /** Milliseconds after which the request fails with REQUEST_TIMED_OUT, unless its response has started to arrive. */
  readonly timeoutMs: number
  /** Called whenever the time is up. The request waits that much longer, unless the result is 0. */
  readonly getExtensionMs?: () => number
  readonly signal?: AbortSignal
  /** True if the request changes nothing, so that `failReads` may end it. */
  readonly isRead?: boolean
  /** Called when the request is sent. Its result is called at the response or the close, even if the request has failed before. */
  readonly watch?: (() => (isAnswered: boolean) => void) | undefined
}

/** A connection to a broker. */
export class ClientConnection {
  readonly #connection: NetworkConnection
  readonly #runtime: Pick<Runtime, 'clock'>
  readonly #clientId: string
  readonly #pendingRequests = new Map<number, PendingRequest>()
  readonly #endListeners = new Map<number, (isAnswered: boolean) => void>()
  readonly #assembler: FrameAssembler
  /** Callbacks that return the buffers of received responses to the pool. They run when the next request is sent. */
  #bufferReleaseCallbacks: (() => void)[] = []
  readonly #closeListeners: (() => void)[] = []
  #nextCorrelationId = 1
  #closeReason: KafkaError | null = null
  /** The time at which the connection should be replaced. Null if the credentials do not expire. */
  readonly #replaceAtMs: number | null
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
      /**
       * A buffer pool for large responses. With a pool, the byte fields of a response are valid only until the next
       * request is sent.
       */
      readonly buffers?: BufferPool
      /** Called whenever bytes arrive. */
      readonly onData?: (() => void) | undefined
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
    { clientId, buffers, onData }: Parameters<typeof ClientConnection.open>[1],
  ) {
    this.#runtime = runtime
    this.#connection = connection
    this.#clientId = clientId
    const { expiresAtMs = null } = connection
    const nowMs = runtime.clock.nowMs()
    this.#replaceAtMs =
      expiresAtMs === null ? null : nowMs + (expiresAtMs - nowMs) * RECONNECT_LIFETIME_FRACTION
    this.#assembler = new FrameAssembler({
      maxFrameBytes: MAX_RESPONSE_BYTES,
      pool: buffers,
      maxInitialBufferBytes: MAX_PREALLOCATED_BYTES,
      copiesFrames: buffers === undefined,
    })
    connection.setHandler({
      onData: (chunk) => {
        onData?.()
        this.#receive(chunk)
      },
      getReadBuffer: () => this.#assembler.freeSpace,
      onDrain: () => {},
      onClose: (error) => this.#markClosed(this.#explainClose(error)),
    })
  }

  get isClosed(): boolean {
    return this.#closeReason !== null
  }

  /**
   * Becomes true shortly before the credentials expire. The caller should then use a new connection for the next
   * request.
   */
  get shouldBeReplaced(): boolean {
    return this.#replaceAtMs !== null && this.#runtime.clock.nowMs() >= this.#replaceAtMs
  }

  get pendingCount(): number {
    return this.#pendingRequests.size
  }

  /** True while a part of a response has arrived. */
  get isReceiving(): boolean {
    return this.#assembler.bufferedBytes > 0
  }

  /** Calls `listener` when the connection closes, or immediately if it is already closed. */
  onClose(listener: () => void): void {
    if (this.isClosed) listener()
    else this.#closeListeners.push(listener)
  }

  /**
   * Sends one request and resolves with its response. Rejects with KafkaError NETWORK_EXCEPTION if the connection
   * closes first, with REQUEST_TIMED_OUT after `timeoutMs`, or with the abort reason of the signal.
   */
  send<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    options: SendOptions,
  ): Promise<Res> {
    if (this.#closeReason !== null) return Promise.reject(this.#closeReason)
    if (options.signal?.aborted) return Promise.reject(options.signal.reason)
    if (this.#pendingRequests.size >= MAX_PENDING_REQUESTS) {
      return Promise.reject(
        new KafkaError('NETWORK_EXCEPTION', 'Too many requests are pending on one connection'),
      )
    }
    if (this.#bufferReleaseCallbacks.length > 0)
      for (const release of this.#bufferReleaseCallbacks.splice(0)) release()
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
      const transferDeadlineMs = clock.monotonicMs() + options.timeoutMs + MAX_TRANSFER_MS
      let bytesAtLastCheck = 0
      let waitedMs = options.timeoutMs
      const onTimeout = () => {
        const extensionMs = options.getExtensionMs?.() ?? 0
        if (extensionMs > 0) {
          waitedMs += extensionMs
          cancelTimer = clock.after(extensionMs, onTimeout)
          return
        }
        // On a slow connection, a large response can take longer than the timeout, so keep waiting while data arrives.
        const { bufferedBytes } = this.#assembler
        const isResponseArriving = bufferedBytes > 0 && bufferedBytes !== bytesAtLastCheck
        bytesAtLastCheck = bufferedBytes
        if (isResponseArriving && clock.monotonicMs() < transferDeadlineMs) {
          cancelTimer = clock.after(TRANSFER_CHECK_MS, onTimeout)
          return
        }
        const timeoutMs = Math.round(waitedMs)
        // The last request of a call gets only the time that the earlier ones have left, which can be almost none.
        const limit = timeoutMs < MIN_NAMED_TIMEOUT_MS ? 'in time' : `within ${timeoutMs} ms`
        fail(new KafkaError('REQUEST_TIMED_OUT', `No response to ${api.name} ${limit}`))
      }
      let cancelTimer = clock.after(options.timeoutMs, onTimeout)
      const onAbort = () => fail(options.signal?.reason)
      const settle = () => {
        cancelTimer()
        options.signal?.removeEventListener('abort', onAbort)
        this.#pendingRequests.delete(correlationId)
        if (this.#closesWhenIdle && this.#pendingRequests.size === 0) this.close()
      }
      const fail = (error: unknown) => {
        settle()
        reject(error)
      }
      options.signal?.addEventListener('abort', onAbort, { once: true })
      this.#pendingRequests.set(correlationId, {
        api,
        version: options.version,
        isRead: options.isRead === true,
        decode: (reader) => api.response.decode(reader, options.version),
        resolve: (response) => {
          settle()
          resolve(response as Res) // The cast is safe, because the decoder of this API created the response.
        },
        reject: fail,
      })
      if (options.watch !== undefined) this.#endListeners.set(correlationId, options.watch())
      this.#connection.write(chunks)
    })
  }

  /** Sends a request to which the broker does not respond (Produce with acks=0). */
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
    this.#markClosed('The connection was closed')
    this.#connection.destroy()
  }

  /** Rejects the pending requests that change nothing. */
  failReads(reason: KafkaError): void {
    for (const request of this.#pendingRequests.values()) if (request.isRead) request.reject(reason)
  }

  /** Closes the connection when all pending requests have completed. */
  closeWhenIdle(): void {
    this.#closesWhenIdle = true
    if (this.#pendingRequests.size === 0) this.close()
  }

  #encode<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    version: number,
    correlationId: number,
  ): Uint8Array[] {
    assert(
      version >= api.minVersion || api.hasRemovedVersions === true,
      'the API supports the request version',
    )
    assert(version <= api.maxVersion, 'the API supports the request version')
    const writer = new Writer()
    encodeRequestHeader(writer, api, { apiVersion: version, correlationId, clientId: this.#clientId })
    api.request.encode(writer, request, version)
    return withLengthPrefix(writer.finish())
  }

  /**
   * A port with SASL answers ApiVersions, and closes the connection at any other request before a login. The close is a
   * reset if the broker has not read a further request yet.
   */
  #explainClose(error: NetworkError | null): string {
    if (error !== null && error.code !== 'RESET') return error.message
    const answeredCount = this.#nextCorrelationId - 1 - this.#pendingRequests.size
    return this.#connection.expiresAtMs === undefined && answeredCount === 1 && this.#pendingRequests.size > 0
      ? 'The broker closed the connection at the first request, as it does if it requires a login (SASL)'
      : (error?.message ?? 'The broker closed the connection')
  }

  #receive(chunk: Buffer): void {
    try {
      this.#assembler.push(chunk, (frame, release) => {
        if (release !== null) this.#bufferReleaseCallbacks.push(release)
        this.#settleResponse(frame)
      })
    } catch (error) {
      this.#markClosed(error instanceof KafkaError ? error.message : 'The broker sent an invalid response')
      this.#connection.destroy()
      if (!(error instanceof KafkaError)) throw error
    }
  }

  #settleResponse(frame: Buffer): void {
    if (frame.length < 4) throw new KafkaError('CORRUPT_MESSAGE', 'A response has no correlation id')
    const correlationId = frame.readInt32BE(0)
    const request = this.#pendingRequests.get(correlationId)
    const onEnd = this.#endListeners.get(correlationId)
    this.#endListeners.delete(correlationId)
    onEnd?.(true)
    if (request === undefined) return // the request timed out or was cancelled
    try {
      const reader = new Reader(frame)
      decodeResponseHeader(reader, request.api, request.version)
      request.resolve(request.decode(reader))
    } catch (error) {
      request.reject(error)
    }
  }

  #markClosed(reason: string): void {
    if (this.#closeReason !== null) return
    this.#closeReason = new KafkaError('NETWORK_EXCEPTION', reason)
    this.#assembler.end()
    for (const request of this.#pendingRequests.values()) request.reject(this.#closeReason)
    for (const onEnd of this.#endListeners.values()) onEnd(false)
    for (const listener of this.#closeListeners) listener()
  }
}
