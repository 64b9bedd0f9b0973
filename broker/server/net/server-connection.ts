/**
 * The connection of one client to a broker. Requests start in the order in which they arrive, and their
 * responses are sent in the same order. Kafka processes one request per connection at a time. This broker pipelines
 * consecutive Produce requests. The record order is preserved, because each request appends its records as soon as it
 * starts. Any other request waits until all earlier requests have responses. The number of waiting requests and the
 * size of unsent responses are limited. If a limit is exceeded, the broker stops reading from the socket.
 */
import {
  assert,
  BoundedQueue,
  type Clock,
  describeError,
  type Logger,
  MIB,
  SLICE_MS,
} from '../../base/index.ts'
import type { NetworkConnection } from '../../base/runtime/index.ts'
import { type BufferPool, FrameAssembler, KafkaError, MIN_POOLED_BYTES } from '../../protocol/index.ts'

/** Maximum number of requests that wait to start. Above this limit, the broker stops reading from the socket. */
export const MAX_WAITING_FRAMES = 128

/** Maximum number of requests in progress. */
export const MAX_IN_FLIGHT_REQUESTS = 64

/** Maximum size of unsent responses in bytes. Above this limit, no further request starts. */
export const MAX_UNSENT_BYTES = 4 * MIB

/** The result of a request. */
export interface Response {
  /** The parts of a complete response frame. Null if the client expects no response (acks=0). */
  readonly chunks: readonly Uint8Array[] | null
  /** Called exactly once, when the chunks were sent or dropped. Their memory can then be reused. */
  readonly onSent: (() => void) | null
  /** Called just before the response is written. `nowMs` is the monotonic time. */
  readonly onSending?: (nowMs: number) => void
}

/** Processes a request frame and returns the response. An exception or a rejection closes the connection. */
export interface FrameProcessor {
  /**
   * Returns true if the request appends its records before `process` returns its promise. The next pipelined request
   * can then start before this request has a response.
   */
  isPipelined(frame: Buffer): boolean
  process(frame: Buffer, connection: ServerConnection, receivedMs: number): Response | Promise<Response>
}

/** A received request frame. */
interface Frame {
  readonly receivedMs: number
  readonly bytes: Buffer
  /** Returns the frame's buffer to the pool. Null if the buffer is not pooled. */
  readonly release: (() => void) | null
}

interface RequestInFlight {
  readonly isPipelined: boolean
  readonly release: (() => void) | null
  /** Null until the response is available. */
  response: Response | null
}

/** Counters for the broker's metrics. */
export interface ConnectionCounters {
  bytesIn: number
  bytesOut: number
  requests: number
}

const TLS_CLIENT_MESSAGE =
  'The client uses TLS, but this listener does not: set security.protocol of the client to PLAINTEXT or SASL_PLAINTEXT'

/** Returns true if the bytes start a TLS handshake: content type 22, major version 3. */
function isTlsHandshake(chunk: Buffer): boolean {
  return chunk[0] === 22 && chunk[1] === 3
}

/** The server side of one connection. */
export class ServerConnection {
  readonly id: number
  readonly remoteHost: string
  readonly remotePort: number
  /** This signal is aborted when the connection closes, which cancels long polls. */
  readonly closeSignal: AbortSignal
  lastActiveMs: number
  readonly #abortController = new AbortController()
  readonly #connection: NetworkConnection
  readonly #processor: FrameProcessor
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #counters: ConnectionCounters
  readonly #buffers: BufferPool
  readonly #assembler: FrameAssembler
  readonly #maxRequestBytes: number
  readonly #waitingFrames = new BoundedQueue<Frame>(MAX_WAITING_FRAMES)
  #inFlightRequests: RequestInFlight[] = []
  #isPaused = false
  #isClosed = false
  /** True after `end` or `destroy` was called. No further requests start. */
  #isClosing = false
  #ignoresRequests = false
  /**
   * Non-null while the client is throttled. The timer callback unmutes the connection without checking the clock. A
   * timer can fire early, and a clock check would then leave the connection muted forever.
   */
  #cancelMute: (() => void) | null = null
  readonly #overflowFrames: Frame[] = []
  /** Milliseconds spent on requests since this connection last gave way to the others. */
  #usedMs = 0
  #isYielding = false

  constructor(options: {
    readonly id: number
    readonly connection: NetworkConnection
    readonly processor: FrameProcessor
    readonly clock: Clock
    readonly logger: Logger
    readonly maxRequestBytes: number
    /** The request size limit that applies until `allowLargeRequests` is called. Default: `maxRequestBytes`. */
    readonly initialMaxRequestBytes?: number | undefined
    /** The buffer pool for large requests. */
    readonly buffers: BufferPool
    readonly counters: ConnectionCounters
    readonly onClose: (connection: ServerConnection) => void
  }) {
    this.id = options.id
    this.#connection = options.connection
    this.#processor = options.processor
    this.#clock = options.clock
    this.#logger = options.logger
    this.#counters = options.counters
    this.remoteHost = options.connection.remoteHost
    this.remotePort = options.connection.remotePort
    this.closeSignal = this.#abortController.signal
    this.lastActiveMs = options.clock.monotonicMs()
    this.#buffers = options.buffers
    this.#maxRequestBytes = options.maxRequestBytes
    this.#assembler = new FrameAssembler({
      maxFrameBytes: options.initialMaxRequestBytes ?? options.maxRequestBytes,
      pool: options.buffers,
    })
    options.connection.setHandler({
      onData: (chunk) => this.#receive(chunk),
      getReadBuffer: () => this.#assembler.freeSpace,
      onDrain: () => this.#startWaitingRequests(),
      onClose: () => {
        this.#isClosed = true
        this.#cancelMute?.()
        this.#assembler.end()
        for (const { release } of [...this.#waitingFrames.drain(), ...this.#overflowFrames]) release?.()
        this.#overflowFrames.length = 0
        this.#dropUnsentResponses()
        this.#abortController.abort(new KafkaError('NETWORK_EXCEPTION', 'The client closed the connection'))
        options.onClose(this)
      },
    })
  }

  /** True while a request is waiting or in progress. The listener does not close a busy connection as idle. */
  get isBusy(): boolean {
    return this.#inFlightRequests.length > 0 || (this.#waitingFrames.size > 0 && !this.#ignoresRequests)
  }

  /**
   * The number of requests that have not started, and the number of responses that are queued behind an earlier
   * response.
   */
  get queueSizes(): { readonly requests: number; readonly responses: number } {
    return {
      requests: this.#waitingFrames.size + this.#overflowFrames.length,
      responses: this.#inFlightRequests.filter(({ response }) => response !== null).length,
    }
  }

  /** The distinguished name in the client certificate, or null. */
  get peerName(): string | null {
    return this.#connection.peerName
  }

  /** Stops reading for `durationMs`, to throttle a client that has exceeded its quota (KIP-219). */
  mute(durationMs: number): void {
    if (this.#isClosed) return
    this.#cancelMute?.()
    this.#cancelMute = this.#clock.after(durationMs, () => {
      this.#cancelMute = null
      this.#startWaitingRequests()
    })
  }

  /** Starts no further request. The requests in progress still get their responses. */
  ignoreFurtherRequests(): void {
    this.#ignoresRequests = true
  }

  /** Raises the request size limit to `maxRequestBytes`. Call this when the client is authenticated. */
  allowLargeRequests(): void {
    this.#assembler.maxFrameBytes = this.#maxRequestBytes
  }

  /**
   * Flushes the responses that were already written to the socket, then closes the connection. No further request
   * starts.
   */
  end(): void {
    this.#isClosing = true
    this.#connection.close()
  }

  /** Closes the connection immediately. Requests in progress get no response. */
  destroy(): void {
    this.#isClosing = true
    this.#connection.destroy()
  }

  #receive(chunk: Buffer): void {
    if (this.#isClosing || this.#ignoresRequests) return
    this.#counters.bytesIn += chunk.length
    this.lastActiveMs = this.#clock.monotonicMs()
    try {
      this.#assembler.push(chunk, (bytes, release) =>
        this.#enqueue(
          release === null ? this.#copyFrame(bytes) : { bytes, release, receivedMs: this.lastActiveMs },
        ),
      )
    } catch (error) {
      this.#closeWithError(isTlsHandshake(chunk) ? TLS_CLIENT_MESSAGE : 'malformed frame', error)
      return
    }
    this.#connection.cork()
    this.#startWaitingRequests()
    this.#connection.uncork()
  }

  /** Copies a frame, because the next socket read overwrites the chunk that contains it. */
  #copyFrame(bytes: Buffer): Frame {
    const receivedMs = this.lastActiveMs
    if (bytes.length < MIN_POOLED_BYTES) return { bytes: Buffer.from(bytes), release: null, receivedMs }
    const lease = this.#buffers.lease()
    const copy = lease.allocate(bytes.length)
    bytes.copy(copy)
    return { bytes: copy, release: lease.release, receivedMs }
  }

  /**
   * Queues a frame. A chunk may contain more small frames than the queue can hold. The remaining frames wait in
   * `#overflowFrames`, while the socket is paused.
   */
  #enqueue(frame: Frame): void {
    if (this.#overflowFrames.length > 0 || !this.#waitingFrames.push(frame)) this.#overflowFrames.push(frame)
  }

  #startWaitingRequests(): void {
    while (!this.#isClosing && !this.#isClosed && this.#canStartNext()) {
      const frame = this.#waitingFrames.shift()
      if (frame === undefined) break
      this.#moveOverflowToQueue()
      const startedMs = this.#clock.monotonicMs()
      this.#start(frame)
      this.#usedMs += this.#clock.monotonicMs() - startedMs
      if (this.#usedMs >= SLICE_MS) this.#yield()
    }
    this.#updatePause()
  }

  /** Lets the event loop serve the other connections, so that a client with a long pipeline does not delay them. */
  #yield(): void {
    this.#usedMs = 0
    this.#isYielding = true
    this.#clock.after(0, () => {
      this.#isYielding = false
      this.#startWaitingRequests()
    })
  }

  #moveOverflowToQueue(): void {
    while (this.#overflowFrames.length > 0 && !this.#waitingFrames.isFull) {
      const frame = this.#overflowFrames.shift()
      if (frame !== undefined) this.#waitingFrames.push(frame)
    }
  }

  #canStartNext(): boolean {
    const frame = this.#waitingFrames.peek()
    if (frame === undefined) return false
    if (this.#cancelMute !== null || this.#ignoresRequests) return false
    // A Produce request must not wait: with acks=0, the client may close the connection right after it.
    if (this.#isYielding && !this.#processor.isPipelined(frame.bytes)) return false
    if (this.#connection.queuedBytes > MAX_UNSENT_BYTES) return false
    if (this.#inFlightRequests.length === 0) return true
    if (this.#inFlightRequests.length >= MAX_IN_FLIGHT_REQUESTS) return false
    return (
      this.#inFlightRequests.every((request) => request.isPipelined) &&
      this.#processor.isPipelined(frame.bytes)
    )
  }

  /**
   * Starts a request. A pipelined request keeps its pooled buffer until its response is ready. Other requests are
   * copied out of the pool, because their handlers might keep references to the bytes.
   */
  #start({ bytes, release, receivedMs }: Frame): void {
    this.#counters.requests += 1
    const isPipelined = this.#processor.isPipelined(bytes)
    const request: RequestInFlight = { isPipelined, release: isPipelined ? release : null, response: null }
    const needsCopy = release !== null && !isPipelined
    const frame = needsCopy ? Buffer.from(bytes) : bytes
    if (needsCopy) release()
    this.#inFlightRequests.push(request)
    try {
      const result = this.#processor.process(frame, this, receivedMs)
      if (result instanceof Promise) this.#finishWhenSettled(request, result)
      else this.#finish(request, result)
    } catch (error) {
      this.#failRequest(request, error)
    }
  }

  /** Closes the connection after `process` has thrown or rejected. */
  #failRequest(request: RequestInFlight, error: unknown): void {
    request.release?.()
    this.#closeWithError('request rejected', error)
  }

  #finishWhenSettled(request: RequestInFlight, responsePromise: Promise<Response>): void {
    responsePromise.then(
      (response) => {
        this.#finish(request, response)
        this.#startWaitingRequests()
      },
      (error: unknown) => this.#failRequest(request, error),
    )
  }

  #finish(request: RequestInFlight, response: Response): void {
    assert(request.response === null, 'a request must not get a second response')
    request.response = response
    request.release?.()
    if (this.#isClosed) {
      this.#dropUnsentResponses()
      return
    }
    let sentCount = 0
    for (const queuedRequest of this.#inFlightRequests) {
      if (queuedRequest.response === null) break
      sentCount += 1
      this.#send(queuedRequest.response)
    }
    if (sentCount > 0) this.#inFlightRequests = this.#inFlightRequests.slice(sentCount)
  }

  #send({ chunks, onSent, onSending }: Response): void {
    if (chunks === null) {
      onSent?.()
      return
    }
    for (const chunk of chunks) this.#counters.bytesOut += chunk.length
    this.lastActiveMs = this.#clock.monotonicMs()
    onSending?.(this.lastActiveMs)
    this.#connection.cork()
    this.#connection.write(chunks, onSent ?? undefined)
    this.#connection.uncork()
  }

  /** Releases the responses that were not sent before the connection closed. */
  #dropUnsentResponses(): void {
    const completedRequests = this.#inFlightRequests.filter((request) => request.response !== null)
    this.#inFlightRequests = this.#inFlightRequests.filter((request) => request.response === null)
    for (const { response } of completedRequests) response?.onSent?.()
  }

  #updatePause(): void {
    const shouldPause =
      (this.#waitingFrames.isFull && !this.#ignoresRequests) ||
      this.#connection.queuedBytes > MAX_UNSENT_BYTES
    if (shouldPause === this.#isPaused || this.#isClosed) return
    this.#isPaused = shouldPause
    if (shouldPause) this.#connection.pause()
    else this.#connection.resume()
  }

  #closeWithError(message: string, error: unknown): void {
    if (this.#isClosing || this.#isClosed) return
    this.#logger.warn(message, {
      remote: `${this.remoteHost}:${this.remotePort}`,
      error: describeError(error),
    })
    this.destroy()
  }
}
