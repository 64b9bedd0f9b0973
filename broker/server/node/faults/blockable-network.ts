/**
 * Simulates a network partition between this node and other nodes, as if a switch had failed: open connections stay
 * open but receive no data, and new connection attempts time out. Nodes are identified by their ports. A node blocks
 * only the connections that it has opened, so the nodes on both sides of the network partition must block each other.
 * When the network partition ends, connections that have lost data are closed.
 */

import type { Clock } from '../../../base/index.ts'
import {
  type ConnectionHandler,
  ForwardingConnection,
  type Network,
  type NetworkConnection,
  NetworkError,
} from '../../../base/runtime/index.ts'

/** A network whose connections to some ports can be blocked. */
export class BlockableNetwork implements Network {
  readonly #network: Network
  readonly #clock: Pick<Clock, 'after'>
  readonly #connections = new Set<BlockableConnection>()
  #blockedPorts: ReadonlySet<number> = new Set()
  readonly #unblockListeners = new Set<() => void>()

  constructor(network: Network, clock: Pick<Clock, 'after'>) {
    this.#network = network
    this.#clock = clock
  }

  /** Blocks the connections to these ports and unblocks all other connections. */
  setBlockedPorts(ports: ReadonlySet<number>): void {
    this.#blockedPorts = ports
    for (const connection of Array.from(this.#connections))
      connection.setBlocked(ports.has(connection.remotePort))
    for (const listener of Array.from(this.#unblockListeners)) listener()
  }

  listen(options: Parameters<Network['listen']>[0]): ReturnType<Network['listen']> {
    return this.#network.listen(options)
  }

  async connect(options: Parameters<Network['connect']>[0]): Promise<NetworkConnection> {
    if (this.#blockedPorts.has(options.port)) await this.#waitUntilUnblocked(options)
    const connection = await this.#network.connect(options)
    const blockableConnection = new BlockableConnection(connection, () =>
      this.#connections.delete(blockableConnection),
    )
    blockableConnection.setBlocked(this.#blockedPorts.has(options.port))
    this.#connections.add(blockableConnection)
    return blockableConnection
  }

  /**
   * Resolves when the port is unblocked. Rejects with a `NetworkError` after the timeout, or with the abort reason of
   * the signal.
   */
  #waitUntilUnblocked(options: Parameters<Network['connect']>[0]): Promise<void> {
    const { host, port, timeoutMs, signal } = options
    return new Promise((resolve, reject) => {
      const settle = (settlePromise: () => void) => {
        cancelTimer()
        signal?.removeEventListener('abort', onAbort)
        this.#unblockListeners.delete(resolveIfUnblocked)
        settlePromise()
      }
      const cancelTimer = this.#clock.after(timeoutMs, () =>
        settle(() =>
          reject(new NetworkError('TIMED_OUT', `No connection to ${host}:${port} within ${timeoutMs} ms`)),
        ),
      )
      const onAbort = () => settle(() => reject(signal?.reason))
      const resolveIfUnblocked = () => {
        if (!this.#blockedPorts.has(port)) settle(resolve)
      }
      this.#unblockListeners.add(resolveIfUnblocked)
      signal?.addEventListener('abort', onAbort, { once: true })
      if (signal?.aborted) onAbort()
    })
  }
}

class BlockableConnection extends ForwardingConnection {
  readonly #onSocketClosed: () => void
  #isBlocked = false
  #hasLostData = false
  /** True between calls of `pause` and `resume`. */
  #isPaused = false
  #handler: ConnectionHandler | null = null
  /** True after the handler's `onClose` was called. */
  #hasNotifiedClose = false

  constructor(connection: NetworkConnection, onSocketClosed: () => void) {
    super(connection)
    this.#onSocketClosed = onSocketClosed
  }

  setBlocked(isBlocked: boolean): void {
    if (isBlocked === this.#isBlocked) return
    this.#isBlocked = isBlocked
    if (isBlocked) return this.inner.pause()
    if (this.#hasLostData) return this.inner.destroy()
    if (!this.#isPaused) this.inner.resume()
  }

  setHandler(handler: ConnectionHandler): void {
    this.#handler = handler
    this.inner.setHandler({
      onData: (chunk) => {
        // Data that was in flight when the network partition began is lost.
        if (this.#isBlocked) this.#hasLostData = true
        else handler.onData(chunk)
      },
      getReadBuffer: () => (this.#isBlocked ? null : (handler.getReadBuffer?.() ?? null)),
      onDrain: () => handler.onDrain(),
      onClose: (error) => {
        this.#onSocketClosed()
        this.#notifyClosed(error)
      },
    })
  }

  override write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    if (!this.#isBlocked) return this.inner.write(chunks, onFlushed)
    this.#hasLostData = true
    if (onFlushed !== undefined) queueMicrotask(onFlushed)
    return true
  }

  override pause(): void {
    this.#isPaused = true
    this.inner.pause()
  }

  override resume(): void {
    this.#isPaused = false
    if (!this.#isBlocked) this.inner.resume()
  }

  override close(): void {
    if (this.#isBlocked) this.#closeWhenUnblocked()
    else this.inner.close()
  }

  override destroy(): void {
    if (this.#isBlocked) this.#closeWhenUnblocked()
    else this.inner.destroy()
  }

  /**
   * Reports the close to the handler now, but keeps the real connection open until the port is unblocked. Otherwise,
   * the other node would notice the close despite the network partition.
   */
  #closeWhenUnblocked(): void {
    this.#hasLostData = true
    queueMicrotask(() => this.#notifyClosed(null))
  }

  #notifyClosed(error: NetworkError | null): void {
    if (this.#hasNotifiedClose) return
    this.#hasNotifiedClose = true
    this.#handler?.onClose(error)
  }
}
