/**
 * The connections of one client. A broker responds to the requests on a connection in order, so long polls (fetches,
 * group membership) use separate connections. A connection is identified by its broker and a name. The pool opens
 * connections on demand and removes closed connections.
 */
import { describeError } from '../base/logger.ts'
import { NetworkError } from '../base/network.ts'
import type { Runtime } from '../base/runtime.ts'
import { ClientConnection } from '../net/client-connection.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { CallScope } from './call-scope.ts'
import { UnreachableError } from './failures.ts'
import { negotiate, type OpenConnection } from './version-negotiation.ts'

/** Maximum number of connections of one client. */
const MAX_CONNECTIONS = 1_024

/** Name of the connection for requests without a long poll. */
export const SHARED_CONNECTION = 'ordinary'

/** The address of a broker. */
export interface Endpoint {
  readonly host: string
  readonly port: number
}

interface PooledConnection {
  readonly opening: Promise<OpenConnection>
  open: OpenConnection | null
}

/** The connections of one client, by broker and connection name. */
export class ConnectionPool {
  readonly #options: {
    readonly clientId: string
    readonly runtime: Pick<Runtime, 'clock' | 'network'>
    readonly connectTimeoutMs: number
    readonly requestTimeoutMs: number
  }
  readonly #connections = new Map<string, PooledConnection>()
  readonly #closeController = new AbortController()

  constructor(options: {
    readonly clientId: string
    readonly runtime: Pick<Runtime, 'clock' | 'network'>
    readonly connectTimeoutMs: number
    readonly requestTimeoutMs: number
  }) {
    this.#options = options
  }

  /** Returns true if the connection with this name is open. */
  isOpen(endpoint: Endpoint, connectionName: string): boolean {
    return this.#connections.get(keyOf(endpoint, connectionName))?.open?.connection.isClosed === false
  }

  /**
   * Returns the connection with this name, and opens it if necessary. Rejects with UnreachableError if it cannot be
   * opened before the call times out.
   */
  async acquire(endpoint: Endpoint, connectionName: string, scope: CallScope): Promise<OpenConnection> {
    this.#closeController.signal.throwIfAborted()
    const key = keyOf(endpoint, connectionName)
    const existing = this.#connections.get(key)
    const open = existing?.open?.connection.isClosed === false ? existing.open : null
    if (open !== null && !open.connection.isOutdated) return open
    open?.connection.closeWhenIdle()
    const connection =
      existing !== undefined && existing.open === null ? existing : this.#start(key, endpoint)
    return scope.race(connection.opening, `Connecting to ${endpoint.host}:${endpoint.port}`)
  }

  /** Closes the connections with this name to all brokers. */
  closeNamed(connectionName: string): void {
    for (const [key, connection] of this.#connections) {
      if (key.endsWith(`/${connectionName}`)) this.#drop(key, connection)
    }
  }

  /** Closes all connections, including connections that are being opened. Pending requests fail with `reason`. */
  close(reason: KafkaError): void {
    this.#closeController.abort(reason)
    for (const [key, connection] of this.#connections) this.#drop(key, connection)
  }

  #start(key: string, endpoint: Endpoint): PooledConnection {
    if (this.#connections.size >= MAX_CONNECTIONS) {
      throw new KafkaError('NETWORK_EXCEPTION', `The client already has ${MAX_CONNECTIONS} connections`)
    }
    const connection: PooledConnection = { opening: this.#open(endpoint), open: null }
    this.#connections.set(key, connection)
    const removeFromPool = () => {
      if (this.#connections.get(key) === connection) this.#connections.delete(key)
    }
    connection.opening.then((openConnection) => {
      connection.open = openConnection
      if (this.#connections.get(key) !== connection) openConnection.connection.close()
      else openConnection.connection.onClose(removeFromPool)
    }, removeFromPool)
    return connection
  }

  async #open(endpoint: Endpoint): Promise<OpenConnection> {
    const { runtime, clientId, connectTimeoutMs, requestTimeoutMs } = this.#options
    const { signal } = this.#closeController
    try {
      return await negotiate({
        open: () => ClientConnection.open(runtime, { ...endpoint, clientId, connectTimeoutMs, signal }),
        timeoutMs: Math.min(connectTimeoutMs, requestTimeoutMs),
        signal,
      })
    } catch (error) {
      signal.throwIfAborted()
      if (error instanceof KafkaError && !error.isRetriable) throw error
      if (error instanceof NetworkError && error.cause instanceof KafkaError && !error.cause.isRetriable) {
        // Another attempt with the same credentials would fail, and could lock the user's account.
        throw new KafkaError(error.cause.errorName, error.message, { cause: error })
      }
      const target = `${endpoint.host}:${endpoint.port}`
      const message = describeError(error)
      throw new UnreachableError(message.includes(target) ? message : `${target}: ${message}`, {
        cause: error,
      })
    }
  }

  #drop(key: string, connection: PooledConnection): void {
    this.#connections.delete(key)
    connection.open?.connection.close()
  }
}

function keyOf(endpoint: Endpoint, connectionName: string): string {
  return `${endpoint.host}:${endpoint.port}/${connectionName}`
}
