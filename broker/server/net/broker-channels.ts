/**
 * Connections from this broker to other brokers. There is one connection per broker. It is opened on demand and
 * reopened after a failure. A connection sends its requests in order, so a slow response delays all later
 * responses. Requests that must not wait for other requests need their own `BrokerChannels` instance.
 */

import { SECOND_MS } from '../../base/index.ts'
import { NetworkError, type Runtime } from '../../base/runtime/index.ts'
import { ClientConnection } from '../../client/index.ts'
import { type ApiCodec, KafkaError } from '../../protocol/index.ts'

const CONNECT_TIMEOUT_MS = 2 * SECOND_MS

/** The settings of a broker's connections to other brokers. */
export interface BrokerChannelsOptions {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>
  readonly clientId: string
  /** Returns the address of a broker, or null if it is unknown. */
  readonly addressOf: (brokerId: number) => { readonly host: string; readonly port: number } | null
}

/** A set of connections to other nodes, used for one purpose, such as elections or transaction markers. */
export class BrokerChannels {
  readonly #options: BrokerChannelsOptions
  readonly #connections = new Map<number, Promise<ClientConnection>>()
  #isClosed = false

  constructor(options: BrokerChannelsOptions) {
    this.#options = options
  }

  /**
   * Sends a request to a broker. Rejects with KafkaError BROKER_NOT_AVAILABLE, NETWORK_EXCEPTION or REQUEST_TIMED_OUT.
   */
  async send<Req, ReqInput, Res, ResInput>(
    brokerId: number,
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: { readonly body: ReqInput; readonly version: number; readonly timeoutMs: number },
  ): Promise<Res> {
    const connection = await this.#getOrConnect(brokerId)
    try {
      return await connection.send(api, request.body, {
        version: request.version,
        timeoutMs: request.timeoutMs,
      })
    } catch (error) {
      // A timeout can mean that the connection is dead. Close it, so that the next request reconnects.
      if (error instanceof KafkaError && error.errorName === 'REQUEST_TIMED_OUT') connection.close()
      throw error
    }
  }

  close(): void {
    this.#isClosed = true
    for (const connectionPromise of this.#connections.values()) {
      connectionPromise.then((connection) => connection.close()).catch(() => {}) // a failed attempt has no connection to close
    }
    this.#connections.clear()
  }

  async #getOrConnect(brokerId: number): Promise<ClientConnection> {
    if (this.#isClosed) throw new KafkaError('BROKER_NOT_AVAILABLE', 'This broker is stopping')
    const existingConnectionPromise = this.#connections.get(brokerId)
    const connectionPromise = existingConnectionPromise ?? this.#connect(brokerId)
    try {
      return await connectionPromise
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      throw new KafkaError('NETWORK_EXCEPTION', `Broker ${brokerId} cannot be reached`, { cause: error })
    }
  }

  #connect(brokerId: number): Promise<ClientConnection> {
    const address = this.#options.addressOf(brokerId)
    if (address === null) {
      return Promise.reject(new KafkaError('BROKER_NOT_AVAILABLE', `Broker ${brokerId} is not registered`))
    }
    const connectionPromise = ClientConnection.open(this.#options.runtime, {
      ...address,
      clientId: this.#options.clientId,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
    })
    this.#connections.set(brokerId, connectionPromise)
    const removeConnection = () => {
      if (this.#connections.get(brokerId) === connectionPromise) this.#connections.delete(brokerId)
    }
    connectionPromise.then((connection) => connection.onClose(removeConnection), removeConnection)
    return connectionPromise
  }
}
