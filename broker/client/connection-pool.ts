/**
 * The connections of one client. A broker responds to the requests on a connection in order, so long polls (fetches,
 * group membership) use separate connections. A connection is identified by its broker and a name. The pool opens
 * connections on demand and removes closed connections.
 */
import { describeError } from '../base/index.ts'
import { NetworkError, type Runtime } from '../base/runtime/index.ts'
import { KafkaError } from '../protocol/index.ts'
import type { CallScope } from './call-scope.ts'
import type { LinkPace } from './client-types.ts'
import { ClientConnection } from './connection/client-connection.ts'
import { LoginRefusedError, UnreachableError } from './failures.ts'
import { addressOf, type BrokerMonitor } from './health/broker-monitor.ts'
import { negotiateVersions, type OpenConnection } from './version-negotiation.ts'

/** Maximum number of connections of one client. */
const MAX_CONNECTIONS = 1_024

/** On a link on which a connection takes longer to open, the shared connection is handed over when it has been idle this long. */
const HANDOVER_MS = 40

/** Name of the connection that is shared by all requests except long polls. */
export const SHARED_CONNECTION = 'ordinary'

/** The address of a broker. */
export interface Endpoint {
  readonly host: string
  readonly port: number
}

/** An open connection, and the address of its broker. */
export interface BrokerConnection extends OpenConnection {
  readonly address: string
  readonly endpoint: Endpoint
}

interface PoolOptions {
  readonly clientId: string
  readonly runtime: Pick<Runtime, 'clock' | 'network'>
  readonly connectTimeoutMs: number
  readonly requestTimeoutMs: number
  readonly linkPace?: LinkPace | null
  readonly monitor?: BrokerMonitor | null
}

interface PooledConnection {
  readonly openPromise: Promise<BrokerConnection>
  open: BrokerConnection | null
  /** The time that it took to open the connection, or 0 if it must not be handed over again. */
  connectMs: number
  /** A caller that has just acquired the connection may not have sent its request yet. */
  acquiredAtMs: number
  /** Ends the wait of all callers, while the connection is being opened. */
  readonly abandon: (reason: KafkaError) => void
}

/** The connections of one client, by broker and connection name. */
export class ConnectionPool {
  readonly #options: PoolOptions
  readonly #connections = new Map<string, PooledConnection>()
  /** Connections that have left the pool, and close after their last response. */
  readonly #retiredConnections = new Set<BrokerConnection>()
  readonly #closeController = new AbortController()

  constructor(options: PoolOptions) {
    this.#options = options
  }

  /** Returns true if the connection with this name is open. */
  isOpen(endpoint: Endpoint, connectionName: string): boolean {
    return this.#connections.get(connectionKey(endpoint, connectionName))?.open?.connection.isClosed === false
  }

  /**
   * Returns the connection with this name, and opens it if necessary. Rejects with UnreachableError if the broker is
   * unreachable, or with REQUEST_TIMED_OUT if the call times out first.
   */
  async acquire(endpoint: Endpoint, connectionName: string, scope: CallScope): Promise<BrokerConnection> {
    this.#closeController.signal.throwIfAborted()
    this.#options.monitor?.admit(addressOf(endpoint), { isOpen: this.isOpen(endpoint, connectionName) })
    const key = connectionKey(endpoint, connectionName)
    const existingConnection = this.#connections.get(key) ?? this.#takeOverShared(key, endpoint)
    if (existingConnection) existingConnection.acquiredAtMs = this.#options.runtime.clock.monotonicMs()
    const openConnection =
      existingConnection?.open?.connection.isClosed === false ? existingConnection.open : null
    if (openConnection !== null && !openConnection.connection.shouldBeReplaced) return openConnection
    openConnection?.connection.closeWhenIdle()
    const pooledConnection =
      existingConnection !== undefined && existingConnection.open === null
        ? existingConnection
        : this.#addConnection(key, endpoint)
    return scope.race(pooledConnection.openPromise, `Connecting to ${endpoint.host}:${endpoint.port}`)
  }

  /** Opens a connection outside the pool, and closes it. Rejects like `acquire`. */
  async probe(endpoint: Endpoint): Promise<void> {
    const { connection } = await this.#open(endpoint)
    connection.close()
  }

  /** Gives up the connections to a silent broker. A write that is under way can still get its response. */
  abandon(address: string, reason: KafkaError): void {
    for (const [key, connection] of this.#connections) {
      if (!key.startsWith(`${address}/`)) continue
      this.#connections.delete(key)
      connection.abandon(reason)
      connection.open?.connection.failReads(reason)
      if (connection.open !== null) this.retire(connection.open)
    }
  }

  /** Closes every connection that has this name, regardless of the broker. */
  closeByName(connectionName: string): void {
    for (const [key, connection] of this.#connections) {
      if (key.endsWith(`/${connectionName}`)) this.#closeAndRemove(key, connection)
    }
  }

  /** Closes all connections, including connections that are being opened. Pending requests fail with `reason`. */
  close(reason: KafkaError): void {
    this.#closeController.abort(reason)
    for (const [key, connection] of this.#connections) this.#closeAndRemove(key, connection)
    for (const { connection } of this.#retiredConnections) connection.close()
  }

  /** Closes a connection after its last response. The next request opens another connection. */
  retire(open: BrokerConnection): void {
    this.#setAside(open)
    open.connection.closeWhenIdle()
  }

  /** Leaves a connection open without using it. Its reads fail with `reason`, so that they are sent on another connection. */
  keepAside(open: BrokerConnection, reason: KafkaError): void {
    this.#setAside(open)
    open.connection.failReads(reason)
  }

  /** Returns the shared connection to a broker, if it is open. */
  findShared(address: string): BrokerConnection | undefined {
    const open = this.#connections.get(`${address}/${SHARED_CONNECTION}`)?.open
    return open?.connection.isClosed === false ? open : undefined
  }

  #setAside(open: BrokerConnection): void {
    for (const [key, pooled] of this.#connections) if (pooled.open === open) this.#connections.delete(key)
    this.#retiredConnections.add(open)
    open.connection.onClose(() => this.#retiredConnections.delete(open))
  }

  /**
   * Far from a broker, a connection costs up to six round trips. The first fetch or write therefore takes the shared connection,
   * if that is idle, and another shared connection is opened meanwhile.
   */
  #takeOverShared(key: string, endpoint: Endpoint): PooledConnection | undefined {
    const sharedKey = connectionKey(endpoint, SHARED_CONNECTION)
    const shared = this.#connections.get(sharedKey)
    if (!this.#options.linkPace || !shared?.open || shared.connectMs < HANDOVER_MS) return undefined
    const { connection } = shared.open
    const idleMs = this.#options.runtime.clock.monotonicMs() - shared.acquiredAtMs
    if (idleMs < HANDOVER_MS || connection.pendingCount > 0 || connection.shouldBeReplaced) return undefined
    this.#addConnection(sharedKey, endpoint).openPromise.catch(() => {
      // A broker that accepts no further connection must still get the ordinary requests.
      if (this.#connections.get(key) !== shared || this.#connections.has(sharedKey)) return
      this.#connections.delete(key)
      this.#connections.set(sharedKey, shared)
      shared.connectMs = 0
    })
    this.#connections.set(key, shared)
    return shared
  }

  #addConnection(key: string, endpoint: Endpoint): PooledConnection {
    if (this.#connections.size >= MAX_CONNECTIONS) {
      throw new KafkaError('NETWORK_EXCEPTION', `The client already has ${MAX_CONNECTIONS} connections`)
    }
    this.#options.monitor?.admitLogin()
    const { promise: openPromise, resolve, reject } = Promise.withResolvers<BrokerConnection>()
    openPromise.catch(() => {}) // each caller of `acquire` gets the error
    const { clock } = this.#options.runtime
    const startedAtMs = clock.monotonicMs()
    const connection: PooledConnection = {
      openPromise,
      open: null,
      abandon: reject,
      connectMs: 0,
      acquiredAtMs: startedAtMs,
    }
    this.#connections.set(key, connection)
    const removeFromPool = () => {
      for (const [currentKey, pooled] of this.#connections)
        if (pooled === connection) this.#connections.delete(currentKey)
    }
    this.#openWatched(endpoint).then(
      (openConnection) => {
        connection.open = openConnection
        connection.acquiredAtMs = clock.monotonicMs()
        connection.connectMs = connection.acquiredAtMs - startedAtMs
        if (this.#connections.get(key) !== connection) openConnection.connection.close()
        else openConnection.connection.onClose(removeFromPool)
        resolve(openConnection)
      },
      (error: unknown) => {
        removeFromPool()
        reject(error)
      },
    )
    return connection
  }

  #openWatched(endpoint: Endpoint): Promise<BrokerConnection> {
    const { monitor, runtime } = this.#options
    const whenOpen = this.#open(endpoint)
    if (!monitor) return whenOpen
    const sinceMs = runtime.clock.monotonicMs()
    const endWatch = monitor.watch(addressOf(endpoint))
    whenOpen.then(endWatch, (error: unknown) => {
      endWatch()
      monitor.noteFailure(addressOf(endpoint), { error, sinceMs })
    })
    return whenOpen
  }

  async #open(endpoint: Endpoint): Promise<BrokerConnection> {
    const { runtime, clientId, linkPace } = this.#options
    const adapt = (timeoutMs: number) => linkPace?.adaptLimitMs(timeoutMs) ?? timeoutMs
    const connectTimeoutMs = adapt(this.#options.connectTimeoutMs)
    const { signal } = this.#closeController
    const address = addressOf(endpoint)
    const contact = this.#options.monitor?.states.contactOf(address)
    const onData = contact && (() => void (contact.answeredAtMs = runtime.clock.monotonicMs()))
    const startedAtMs = runtime.clock.monotonicMs()
    try {
      const openConnection = await negotiateVersions({
        open: () =>
          ClientConnection.open(runtime, { ...endpoint, clientId, connectTimeoutMs, signal, onData }),
        timeoutMs: Math.min(connectTimeoutMs, adapt(this.#options.requestTimeoutMs)),
        signal,
      })
      if (contact) contact.connectMs = runtime.clock.monotonicMs() - startedAtMs
      return { ...openConnection, address, endpoint }
    } catch (error) {
      signal.throwIfAborted()
      if (error instanceof KafkaError && !error.isRetriable) throw error
      if (error instanceof NetworkError && error.cause instanceof KafkaError && !error.cause.isRetriable) {
        // Do not retry an authentication failure. Another attempt with the same credentials would fail, and could lock
        // the user's account.
        const { errorName, cause } = error.cause
        // With a cause, the client could not get its credentials, and the broker has not seen them.
        throw errorName === 'SASL_AUTHENTICATION_FAILED' && cause === undefined
          ? new LoginRefusedError(error.message, { cause: error })
          : new KafkaError(errorName, error.message, { cause: error })
      }
      const message = describeError(error)
      throw new UnreachableError(message.includes(address) ? message : `${address}: ${message}`, {
        cause: error,
      })
    }
  }

  #closeAndRemove(key: string, connection: PooledConnection): void {
    this.#connections.delete(key)
    connection.open?.connection.close()
  }
}

function connectionKey(endpoint: Endpoint, connectionName: string): string {
  return `${addressOf(endpoint)}/${connectionName}`
}
