/**
 * Simulates a network partition between this node and other nodes, as if a switch had failed: connections are
 * accepted, but no data arrives. Nodes are identified by their ports. A node blocks only the connections that
 * it has opened, so the nodes on both sides of the partition must block each other. When the network partition
 * ends, connections that have lost data are closed.
 */
import type { Clock } from '../base/clock.ts'
import {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
} from '../base/network.ts'

/** A network whose connections to some ports can be blocked. */
export class CuttableNetwork implements Network {
  readonly #network: Network
  readonly #clock: Pick<Clock, 'after'>
  readonly #connections = new Set<CuttableConnection>()
  #cutPorts: ReadonlySet<number> = new Set()
  readonly #waiting = new Set<() => void>()

  constructor(network: Network, clock: Pick<Clock, 'after'>) {
    this.#network = network
    this.#clock = clock
  }

  /** Blocks the connections to these ports and unblocks all other connections. */
  cut(ports: ReadonlySet<number>): void {
    this.#cutPorts = ports
    for (const connection of Array.from(this.#connections))
      connection.setCut(ports.has(connection.remotePort))
    for (const check of Array.from(this.#waiting)) check()
  }

  listen(options: Parameters<Network['listen']>[0]): ReturnType<Network['listen']> {
    return this.#network.listen(options)
  }

  async connect(options: Parameters<Network['connect']>[0]): Promise<NetworkConnection> {
    if (this.#cutPorts.has(options.port)) await this.#waitUntilUnblocked(options)
    const connection = await this.#network.connect(options)
    const cuttable = new CuttableConnection(connection, () => this.#connections.delete(cuttable))
    cuttable.setCut(this.#cutPorts.has(options.port))
    this.#connections.add(cuttable)
    return cuttable
  }

  /** Resolves when the port is unblocked. Rejects after the timeout, or with the signal's reason. */
  #waitUntilUnblocked(options: Parameters<Network['connect']>[0]): Promise<void> {
    const { host, port, timeoutMs, signal } = options
    return new Promise((resolve, reject) => {
      const settle = (act: () => void) => {
        cancelTimer()
        signal?.removeEventListener('abort', onAbort)
        this.#waiting.delete(check)
        act()
      }
      const cancelTimer = this.#clock.after(timeoutMs, () =>
        settle(() =>
          reject(new NetworkError('TIMED_OUT', `No connection to ${host}:${port} within ${timeoutMs} ms`)),
        ),
      )
      const onAbort = () => settle(() => reject(signal?.reason))
      const check = () => {
        if (!this.#cutPorts.has(port)) settle(resolve)
      }
      this.#waiting.add(check)
      signal?.addEventListener('abort', onAbort, { once: true })
      if (signal?.aborted) onAbort()
    })
  }
}

class CuttableConnection implements NetworkConnection {
  readonly #connection: NetworkConnection
  readonly #onEnd: () => void
  #isCut = false
  #hasLostData = false
  /** True while the owner has paused the connection. */
  #isPaused = false
  #handler: ConnectionHandler | null = null
  /** True after the owner was notified that the connection has ended. */
  #hasEnded = false

  constructor(connection: NetworkConnection, onEnd: () => void) {
    this.#connection = connection
    this.#onEnd = onEnd
  }

  get remoteHost(): string {
    return this.#connection.remoteHost
  }

  get remotePort(): number {
    return this.#connection.remotePort
  }

  get localPort(): number {
    return this.#connection.localPort
  }

  get peerName(): string | null {
    return this.#connection.peerName
  }

  get queuedBytes(): number {
    return this.#connection.queuedBytes
  }

  setCut(isCut: boolean): void {
    if (isCut === this.#isCut) return
    this.#isCut = isCut
    if (isCut) return this.#connection.pause()
    if (this.#hasLostData) return this.#connection.destroy()
    if (!this.#isPaused) this.#connection.resume()
  }

  handle(handler: ConnectionHandler): void {
    this.#handler = handler
    this.#connection.handle({
      onData: (chunk) => {
        // Data that was in flight when the network partition began is lost.
        if (this.#isCut) this.#hasLostData = true
        else handler.onData(chunk)
      },
      onSpace: () => (this.#isCut ? null : (handler.onSpace?.() ?? null)),
      onDrain: () => handler.onDrain(),
      onClose: (error) => {
        this.#onEnd()
        this.#notifyEnd(error)
      },
    })
  }

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    if (!this.#isCut) return this.#connection.write(chunks, onFlushed)
    this.#hasLostData = true
    if (onFlushed !== undefined) queueMicrotask(onFlushed)
    return true
  }

  cork(): void {
    this.#connection.cork()
  }

  uncork(): void {
    this.#connection.uncork()
  }

  pause(): void {
    this.#isPaused = true
    this.#connection.pause()
  }

  resume(): void {
    this.#isPaused = false
    if (!this.#isCut) this.#connection.resume()
  }

  close(): void {
    if (this.#isCut) this.#closeWhenUnblocked()
    else this.#connection.close()
  }

  destroy(): void {
    if (this.#isCut) this.#closeWhenUnblocked()
    else this.#connection.destroy()
  }

  /**
   * Keeps the real connection open until the port is unblocked. Otherwise, the other node would detect that
   * this node has closed the connection.
   */
  #closeWhenUnblocked(): void {
    this.#hasLostData = true
    queueMicrotask(() => this.#notifyEnd(null))
  }

  #notifyEnd(error: NetworkError | null): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#handler?.onClose(error)
  }
}
