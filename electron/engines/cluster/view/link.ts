/**
 * The sockets between one thread and one remote cluster. A link counts their traffic, measures the round trip, and can
 * close them. It sees Kafka's frames after TLS and the login. Its clients take their time limits from what it measures.
 */

import { BoundedCache, type Clock } from '#broker/base'
import {
  type ConnectionHandler,
  ForwardingConnection,
  type Network,
  type NetworkConnection,
  NetworkError,
} from '#broker/base/runtime'
import { BrokerStates, type KafkaClient, type StateChange } from '#broker/client'
import type { TrafficCount, TrafficPurpose } from '#contract/types/traffic'

/** The length of a frame, and the correlation id of a response. */
const RESPONSE_HEAD_BYTES = 8
/** The length of a frame, and the API key, version and correlation id of a request. */
const REQUEST_HEAD_BYTES = 12
const LENGTH_BYTES = 4

/** Produce with acks=0 gets no response, so its entries must be forgotten. */
const MAX_UNANSWERED = 512
const ROUND_TRIP_SAMPLE_COUNT = 16

/** Shorter limits suit only loopback: one lost packet or one busy broker costs seconds. */
const MIN_LIMIT_MS = 5_000
/** A call can need two new connections, each with TLS and a SCRAM login, and a request on each. */
const ROUND_TRIPS_PER_CALL = 16
/** A call can also wait for this many answers that are as slow as the slowest of late. */
const SLOW_ANSWERS_PER_CALL = 2
/** Counts until the first answer. */
const ASSUMED_ROUND_TRIP_MS = 200
const MAX_ALLOWANCE_MS = 60_000
/** A firewall or a VPN can forget a socket without closing it. One that owes an answer this long is replaced. */
const MAX_SILENCE_MS = 15_000

/** The API keys of each purpose. All others count as `metadata`. */
const API_KEYS: readonly (readonly [TrafficPurpose, readonly number[]])[] = [
  ['records', [0, 1, 22]],
  ['offsets', [2, 8, 9, 10, 15, 16, 69, 77, 89, 90]],
  ['access', [18, 29, 50, 60]],
]
const PURPOSE_BY_API_KEY = new Map(
  API_KEYS.flatMap(([purpose, keys]) => keys.map((key) => [key, purpose] as const)),
)

export type CountTraffic = (purpose: TrafficPurpose, count: TrafficCount) => void

export class Link {
  /** Which brokers do not answer. The links of all threads exchange their findings. */
  readonly brokers: BrokerStates
  readonly #clock: Clock
  readonly #count: CountTraffic
  readonly #sockets = new Set<MeteredSocket>()
  #roundTripsMs: readonly number[] = []
  #isBlocked = false
  #heardAtMs = Number.NEGATIVE_INFINITY
  #transferMs = 0
  #transferEndMs = Number.NEGATIVE_INFINITY

  constructor(clock: Clock, count: CountTraffic, publish?: (change: StateChange) => void) {
    this.brokers = new BrokerStates(clock, publish)
    this.#clock = clock
    this.#count = count
  }

  /** The shortest of the latest times from a request to the first byte of its response. Null before the first. */
  get roundTripMs(): number | null {
    return this.#roundTripsMs.length === 0 ? null : Math.min(...this.#roundTripsMs)
  }

  /** The time since the cluster last sent something. Infinite before that, and after the order `disconnect`. */
  get silenceMs(): number {
    return this.#isBlocked ? Number.POSITIVE_INFINITY : this.#clock.monotonicMs() - this.#heardAtMs
  }

  /** Notes that the cluster sent something this long ago, also to another thread. */
  noteAnswer(ageMs: number): void {
    this.#heardAtMs = Math.max(this.#heardAtMs, this.#clock.monotonicMs() - ageMs)
  }

  /** The total time during which at least one response was arriving. */
  get transferMs(): number {
    return this.#transferMs
  }

  /** Returns the limit for this link of something that may take `timeoutMs` on loopback. */
  adaptLimitMs(timeoutMs: number): number {
    const allowanceMs =
      ROUND_TRIPS_PER_CALL * (this.roundTripMs ?? ASSUMED_ROUND_TRIP_MS) +
      SLOW_ANSWERS_PER_CALL * Math.max(0, ...this.#roundTripsMs)
    return Math.max(timeoutMs, MIN_LIMIT_MS) + Math.ceil(Math.min(allowanceMs, MAX_ALLOWANCE_MS))
  }

  /** Returns a network whose connections belong to this link. */
  attach(network: Network): Network {
    const throwIfBlocked = () => {
      if (this.#isBlocked) throw new NetworkError('OTHER', 'Loupe is disconnected from this cluster')
    }
    return {
      listen: (options) => network.listen(options),
      connect: async (options) => {
        throwIfBlocked()
        const connection = await network.connect(options)
        if (this.#isBlocked) connection.destroy()
        throwIfBlocked()
        const socket = new MeteredSocket(connection, {
          clock: this.#clock,
          count: this.#count,
          onRoundTrip: (durationMs) => {
            this.#roundTripsMs = [...this.#roundTripsMs.slice(1 - ROUND_TRIP_SAMPLE_COUNT), durationMs]
          },
          onTransfer: (fromMs, toMs) => {
            this.#transferMs += toMs - Math.max(fromMs, this.#transferEndMs)
            this.#transferEndMs = toMs
          },
          link: this,
          onClose: () => this.#sockets.delete(socket),
        })
        this.#sockets.add(socket)
        return socket
      },
    }
  }

  /** `rest` closes the sockets that wait for no response. `disconnect` closes all, and opens none until `connect`. */
  apply(order: LinkOrder): void {
    if (order !== 'rest') this.#isBlocked = order === 'disconnect'
    for (const socket of this.#sockets)
      if (this.#isBlocked || (order === 'rest' && socket.isIdle)) socket.drop()
  }
}

/** Returns a signal for several calls together, which aborts after `timeoutMs` as adapted to the client's link. */
export function abortAfter({ linkPace }: Pick<KafkaClient, 'linkPace'>, timeoutMs: number): AbortSignal {
  return AbortSignal.timeout(linkPace?.adaptLimitMs(timeoutMs) ?? timeoutMs)
}

export type LinkOrder = 'rest' | 'disconnect' | 'connect'

interface SocketOptions {
  readonly clock: Clock
  readonly count: CountTraffic
  readonly onRoundTrip: (durationMs: number) => void
  /** Called with the time between two parts of one response. */
  readonly onTransfer: (fromMs: number, toMs: number) => void
  readonly link: Pick<Link, 'transferMs' | 'adaptLimitMs' | 'noteAnswer'>
  readonly onClose: () => void
}

/** Each `write` must be one request, as it is in `ClientConnection`. */
class MeteredSocket extends ForwardingConnection {
  readonly expiresAtMs: number | null | undefined
  readonly #options: SocketOptions
  readonly #unanswered = new BoundedCache<number, { purpose: TrafficPurpose; sentAtMs: number }>(
    MAX_UNANSWERED,
  )
  readonly #head = Buffer.alloc(RESPONSE_HEAD_BYTES)
  #headBytes = 0
  /** What is still missing of the current response, after its head. */
  #bodyBytes = 0
  #purpose: TrafficPurpose = 'metadata'
  #handler: ConnectionHandler | null = null
  #receivedAtMs = 0
  /** When the first request since the last data was sent, not counting the link's transfer time. */
  #silentSinceMs: number | null = null

  constructor(connection: NetworkConnection, options: SocketOptions) {
    super(connection)
    this.#options = options
    this.expiresAtMs = connection.expiresAtMs
  }

  get isIdle(): boolean {
    return this.#unanswered.size === 0 && this.#bodyBytes === 0
  }

  setHandler(handler: ConnectionHandler): void {
    this.#handler = handler
    this.inner.setHandler({
      onData: (chunk) => {
        this.#countReceived(chunk)
        this.#handler?.onData(chunk)
      },
      getReadBuffer: () => this.#handler?.getReadBuffer?.() ?? null,
      onDrain: () => this.#handler?.onDrain(),
      onClose: (error) => this.#reportClose(error),
    })
  }

  override write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    const head = Buffer.concat(chunks, REQUEST_HEAD_BYTES)
    const purpose = PURPOSE_BY_API_KEY.get(head.readInt16BE(LENGTH_BYTES)) ?? 'metadata'
    const sentAtMs = this.#options.clock.monotonicMs()
    this.#unanswered.set(head.readInt32BE(REQUEST_HEAD_BYTES - 4), { purpose, sentAtMs })
    this.#options.count(purpose, { requestCount: 1, sizeBytes: LENGTH_BYTES + head.readInt32BE(0) })
    const { link } = this.#options
    const waitingClockMs = sentAtMs - link.transferMs
    if (purpose !== 'records') this.#silentSinceMs ??= waitingClockMs
    if (waitingClockMs - (this.#silentSinceMs ?? waitingClockMs) <= link.adaptLimitMs(MAX_SILENCE_MS))
      return this.inner.write(chunks, onFlushed)
    this.drop('The broker has stopped answering on this connection')
    return false
  }

  /** Tells the owner at once, so that it sends its next request on another socket. */
  drop(reason = 'Loupe has closed the connection'): void {
    this.#reportClose(new NetworkError('OTHER', reason))
    this.destroy()
  }

  #reportClose(error: NetworkError | null): void {
    const handler = this.#handler
    this.#handler = null
    this.#options.onClose()
    handler?.onClose(error)
  }

  #countReceived(chunk: Buffer): void {
    const { clock, count, onTransfer, link } = this.#options
    const nowMs = clock.monotonicMs()
    if (this.#bodyBytes + this.#headBytes > 0) onTransfer(this.#receivedAtMs, nowMs)
    this.#receivedAtMs = nowMs
    this.#silentSinceMs = null
    link.noteAnswer(0)
    for (let position = 0; position < chunk.length;) {
      if (this.#bodyBytes > 0) {
        const sizeBytes = Math.min(this.#bodyBytes, chunk.length - position)
        this.#bodyBytes -= sizeBytes
        position += sizeBytes
        count(this.#purpose, { requestCount: 0, sizeBytes })
        continue
      }
      const copiedBytes = chunk.copy(this.#head, this.#headBytes, position)
      position += copiedBytes
      this.#headBytes += copiedBytes
      if (this.#headBytes === RESPONSE_HEAD_BYTES) this.#startResponse()
    }
  }

  #startResponse(): void {
    const { clock, count, onRoundTrip } = this.#options
    const correlationId = this.#head.readInt32BE(LENGTH_BYTES)
    const request = this.#unanswered.get(correlationId)
    this.#unanswered.delete(correlationId)
    this.#headBytes = 0
    this.#bodyBytes = Math.max(0, LENGTH_BYTES + this.#head.readInt32BE(0) - RESPONSE_HEAD_BYTES)
    this.#purpose = request?.purpose ?? 'metadata'
    count(this.#purpose, { requestCount: 0, sizeBytes: RESPONSE_HEAD_BYTES })
    // A broker holds fetches and writes back on purpose.
    if (request !== undefined && request.purpose !== 'records')
      onRoundTrip(clock.monotonicMs() - request.sentAtMs)
  }
}
