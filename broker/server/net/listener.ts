/**
 * The listening socket of a broker or controller, and its connections. Accepts connections up to the limits,
 * and closes idle connections.
 */

import { type Logger, MIB, SECOND_MS, toPlainIpv4 } from '../../base/index.ts'
import type {
  NetworkConnection,
  NetworkError,
  NetworkListener,
  Runtime,
  TlsIdentity,
  TlsServerOptions,
} from '../../base/runtime/index.ts'
import { BufferPool } from '../../protocol/index.ts'
import { Meter } from '../metrics/meter.ts'
import { type ConnectionCounters, type FrameProcessor, ServerConnection } from './server-connection.ts'

/** The connection limits of a listener. */
export interface ConnectionLimits {
  /** max.connections */
  readonly maxConnections: number
  /** max.connections.per.ip */
  readonly maxConnectionsPerIp: number
  /** max.connections.per.ip.overrides, by IP address. */
  readonly maxConnectionsPerIpOverrides: ReadonlyMap<string, number>
}

/** The settings of a listener. */
export interface ListenerOptions {
  readonly host: string
  /** 0 selects a free port. */
  readonly port: number
  /** socket.request.max.bytes */
  readonly maxRequestBytes: number
  /** Maximum request size before authentication (sasl.server.max.receive.size). Default: `maxRequestBytes`. */
  readonly maxBytesBeforeAuthentication?: number | undefined
  /** connections.max.idle.ms */
  readonly maxIdleMs: number
  /** Returns the current limits from the configuration. */
  readonly limits: () => ConnectionLimits
  /** Returns the number of connections on other listeners that count towards max.connections. Default: none. */
  readonly otherConnectionCount?: () => number
  /**
   * Counts a new connection towards the `connection_creation_rate` quota of its IP address. Returns false if the
   * address exceeds its connection creation rate. Default: no limit.
   */
  readonly mayConnect?: (address: string) => boolean
  /**
   * Counts a new connection towards the connection rate limit. Returns how long to wait before reading the connection's
   * first request. Default: 0.
   */
  readonly connectionDelayMs?: () => number
  readonly processor: FrameProcessor
  /** The TLS settings, or null if the listener does not use TLS. */
  readonly tls?: Omit<TlsServerOptions, 'onRejected'> | null
}

/** Interval of the check for idle connections. */
const IDLE_CHECK_INTERVAL_MS = 10 * SECOND_MS

/** Minimum interval between two log lines with the same message. */
const REPEATED_LOG_INTERVAL_MS = 10 * SECOND_MS

/** Size of the buffer pool for large requests, which all connections share. */
const REQUEST_POOL_BYTES = 16 * MIB

/** The listening socket of a node. */
export class Listener {
  readonly counters: ConnectionCounters = { bytesIn: 0, bytesOut: 0, requests: 0 }
  readonly connectionCreationMeter: Meter
  readonly #options: ListenerOptions
  readonly #runtime: Pick<Runtime, 'clock' | 'network'>
  readonly #logger: Logger
  readonly #connections = new Map<number, ServerConnection>()
  readonly #connectionCountByAddress = new Map<string, number>()
  readonly #buffers = new BufferPool(REQUEST_POOL_BYTES)
  #nextId = 1
  #networkListener: NetworkListener | null = null
  #cancelIdleCheck: () => void = () => {}
  #lastHandshakeWarning = { message: '', suppressedUntilMs: 0 }

  constructor(runtime: Pick<Runtime, 'clock' | 'network'>, logger: Logger, options: ListenerOptions) {
    this.#runtime = runtime
    this.connectionCreationMeter = new Meter(runtime.clock)
    this.#logger = logger
    this.#options = options
  }

  get connectionCount(): number {
    return this.#connections.size
  }

  /** The total numbers of queued requests and of queued responses, across all connections. */
  get queueSizes(): ServerConnection['queueSizes'] {
    const total = { requests: 0, responses: 0 }
    for (const { queueSizes } of this.#connections.values()) {
      total.requests += queueSizes.requests
      total.responses += queueSizes.responses
    }
    return total
  }

  /** Opens the socket and resolves with its port. Rejects with `NetworkError` if the port is in use. */
  async open(): Promise<number> {
    const { host, port, tls = null } = this.#options
    this.#networkListener = await this.#runtime.network.listen({
      host,
      port,
      onConnection: (connection) => this.#accept(connection),
      ...(tls === null ? {} : { tls: { ...tls, onRejected: (error) => this.#logFailedHandshake(error) } }),
    })
    this.#cancelIdleCheck = this.#runtime.clock.every(IDLE_CHECK_INTERVAL_MS, () =>
      this.#closeIdleConnections(),
    )
    return this.#networkListener.port
  }

  /** Replaces the certificate for new connections. @throws NetworkError TLS if the certificate is invalid. */
  replaceIdentity(identity: TlsIdentity): void {
    this.#networkListener?.replaceIdentity(identity)
  }

  /** Stops accepting connections and closes all open ones. */
  async close(): Promise<void> {
    this.#cancelIdleCheck()
    const closePromise = this.#networkListener?.close()
    for (const connection of this.#connections.values()) connection.destroy()
    await closePromise
  }

  /**
   * Logs a failed TLS handshake. Clients retry immediately, so consecutive identical messages are logged at most once
   * per `REPEATED_LOG_INTERVAL_MS`.
   */
  #logFailedHandshake({ message }: NetworkError): void {
    const nowMs = this.#runtime.clock.monotonicMs()
    if (
      message === this.#lastHandshakeWarning.message &&
      nowMs < this.#lastHandshakeWarning.suppressedUntilMs
    )
      return
    this.#lastHandshakeWarning = { message, suppressedUntilMs: nowMs + REPEATED_LOG_INTERVAL_MS }
    this.#logger.warn('TLS handshake failed', { error: message })
  }

  #accept(connection: NetworkConnection): void {
    const address = toPlainIpv4(connection.remoteHost)
    const exceededLimit = this.#findExceededLimit(address)
    if (exceededLimit !== null) {
      this.#logger.warn('connection rejected: limit reached', exceededLimit)
      connection.setHandler({ onData: () => {}, onDrain: () => {}, onClose: () => {} })
      connection.destroy()
      return
    }
    this.#connectionCountByAddress.set(address, (this.#connectionCountByAddress.get(address) ?? 0) + 1)
    const id = this.#nextId++
    this.connectionCreationMeter.mark()
    const serverConnection = new ServerConnection({
      id,
      connection,
      processor: this.#options.processor,
      clock: this.#runtime.clock,
      logger: this.#logger,
      maxRequestBytes: this.#options.maxRequestBytes,
      initialMaxRequestBytes: this.#options.maxBytesBeforeAuthentication,
      buffers: this.#buffers,
      counters: this.counters,
      onClose: () => {
        this.#connections.delete(id)
        const count = (this.#connectionCountByAddress.get(address) ?? 1) - 1
        if (count === 0) this.#connectionCountByAddress.delete(address)
        else this.#connectionCountByAddress.set(address, count)
      },
    })
    this.#connections.set(id, serverConnection)
    const delayMs = this.#options.connectionDelayMs?.() ?? 0
    if (delayMs > 0) serverConnection.mute(delayMs)
  }

  /** Returns the limit that another connection from `address` would exceed, or null. */
  #findExceededLimit(address: string): { readonly limit: number | string; readonly address?: string } | null {
    const { maxConnections, maxConnectionsPerIp, maxConnectionsPerIpOverrides } = this.#options.limits()
    const { otherConnectionCount, mayConnect } = this.#options
    const count = this.#connections.size + (otherConnectionCount?.() ?? 0)
    if (count >= maxConnections) return { limit: maxConnections }
    if (mayConnect?.(address) === false) return { limit: 'connection_creation_rate', address }
    const limit = maxConnectionsPerIpOverrides.get(address) ?? maxConnectionsPerIp
    return (this.#connectionCountByAddress.get(address) ?? 0) >= limit ? { limit, address } : null
  }

  #closeIdleConnections(): void {
    const idleCutoffMs = this.#runtime.clock.monotonicMs() - this.#options.maxIdleMs
    for (const connection of this.#connections.values()) {
      if (!connection.isBusy && connection.lastActiveMs < idleCutoffMs) connection.destroy()
    }
  }
}
