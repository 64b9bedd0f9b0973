/**
 * An in-memory network. Bytes arrive in the next microtask. As with TCP, they arrive in order and are never lost. When
 * the reader pauses, the writer's queue grows.
 */
import { unreachable } from '../base/assert.ts'
import {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
  type NetworkListener,
} from '../base/runtime/network.ts'

const FIRST_FREE_PORT = 40_000

/** The writer must wait for `onDrain` if more than this many bytes are queued. */
const MAX_QUEUED_BYTES = 64 * 1024

/** A delivered chunk is overwritten with this byte, to simulate a reused read buffer. */
const OVERWRITE_BYTE = 0xee

/** One simulated machine's access to the network. A test can disconnect the machine from all others. */
export interface NetworkView extends Network {
  /**
   * Closes all connections of this machine. New connections to or from this machine fail until `reconnect` is called.
   */
  isolate(): void
  reconnect(): void
}

/** Connects servers and clients in one process. */
export class MemoryNetwork implements Network {
  readonly #listeners = new Map<number, (connection: NetworkConnection) => void>()
  #nextPort = FIRST_FREE_PORT

  /** Creates a `NetworkView` for a new simulated machine. */
  createView(): NetworkView {
    return new MachineView(this)
  }

  listen(options: {
    readonly host: string
    readonly port: number
    readonly onConnection: (connection: NetworkConnection) => void
  }): Promise<NetworkListener> {
    const port = options.port === 0 ? this.#nextPort++ : options.port
    if (this.#listeners.has(port)) {
      return Promise.reject(
        new NetworkError('ADDRESS_IN_USE', `${options.host}:${port} is in use by another program`),
      )
    }
    this.#listeners.set(port, options.onConnection)
    return Promise.resolve({
      port,
      replaceIdentity: () => unreachable('the in-memory network does not support TLS'),
      close: () => {
        this.#listeners.delete(port)
        return Promise.resolve()
      },
    })
  }

  connect(options: {
    readonly host: string
    readonly port: number
    readonly reusesMemory?: boolean
  }): Promise<NetworkConnection> {
    const accept = this.#listeners.get(options.port)
    if (accept === undefined) {
      return Promise.reject(
        new NetworkError('REFUSED', `${options.host}:${options.port} refused the connection`),
      )
    }
    const [clientSide, serverSide] = MemoryConnection.createPair(options.port, this.#nextPort++)
    if (options.reusesMemory === true) clientSide.reuseMemory()
    serverSide.reuseMemory()
    accept(serverSide)
    return Promise.resolve(clientSide)
  }
}

class MachineView implements NetworkView {
  readonly #network: MemoryNetwork
  readonly #connections = new Set<NetworkConnection>()
  #isIsolated = false

  constructor(network: MemoryNetwork) {
    this.#network = network
  }

  listen(options: Parameters<Network['listen']>[0]): Promise<NetworkListener> {
    return this.#network.listen({
      ...options,
      onConnection: (connection) => {
        if (this.#isIsolated) connection.destroy()
        else options.onConnection(this.#track(connection))
      },
    })
  }

  async connect(options: Parameters<Network['connect']>[0]): Promise<NetworkConnection> {
    if (this.#isIsolated) throw new NetworkError('REFUSED', 'this machine is disconnected')
    return this.#track(await this.#network.connect(options))
  }

  isolate(): void {
    this.#isIsolated = true
    for (const connection of this.#connections) connection.destroy()
    this.#connections.clear()
  }

  reconnect(): void {
    this.#isIsolated = false
  }

  #track(connection: NetworkConnection): NetworkConnection {
    this.#connections.add(connection)
    return connection
  }
}

class MemoryConnection implements NetworkConnection {
  readonly remoteHost = '127.0.0.1'
  readonly peerName = null
  readonly remotePort: number
  readonly localPort: number
  #peer: MemoryConnection | null = null
  #handler: ConnectionHandler | null = null
  #inbox: Buffer[] = []
  #isPaused = false
  #isClosed = false
  #needsDrain = false
  #reusesMemory = false
  /** The last chunk passed to the handler. It is overwritten when the next chunk arrives. */
  #reusedChunk = Buffer.alloc(0)

  static createPair(serverPort: number, clientPort: number): [MemoryConnection, MemoryConnection] {
    const clientSide = new MemoryConnection(serverPort, clientPort)
    const serverSide = new MemoryConnection(clientPort, serverPort)
    clientSide.#peer = serverSide
    serverSide.#peer = clientSide
    return [clientSide, serverSide]
  }

  private constructor(remotePort: number, localPort: number) {
    this.remotePort = remotePort
    this.localPort = localPort
  }

  /**
   * Makes the connection overwrite each chunk when the next one arrives. This simulates the real network, which reuses
   * its read buffer.
   */
  reuseMemory(): void {
    this.#reusesMemory = true
  }

  get queuedBytes(): number {
    return this.#peer === null ? 0 : this.#peer.#inbox.reduce((sum, chunk) => sum + chunk.length, 0)
  }

  setHandler(handler: ConnectionHandler): void {
    this.#handler = handler
    if (this.#isClosed)
      queueMicrotask(() => handler.onClose(null)) // the connection closed before a handler was set
    else this.#deliverSoon()
  }

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    if (onFlushed !== undefined) queueMicrotask(onFlushed)
    const peer = this.#peer
    if (this.#isClosed || peer === null) return true
    peer.#inbox.push(Buffer.concat(chunks))
    peer.#deliverSoon()
    this.#needsDrain = this.queuedBytes > MAX_QUEUED_BYTES
    return !this.#needsDrain
  }

  cork(): void {}

  uncork(): void {}

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#deliverSoon()
  }

  close(): void {
    queueMicrotask(() => this.destroy())
  }

  destroy(): void {
    if (this.#isClosed) return
    this.#markClosed()
    const peer = this.#peer
    if (peer !== null) queueMicrotask(() => peer.#markClosed())
  }

  #deliverSoon(): void {
    queueMicrotask(() => this.#deliver())
  }

  #deliver(): void {
    while (this.#handler !== null && !this.#isPaused && !this.#isClosed) {
      const chunk = this.#inbox.shift()
      if (chunk === undefined) break
      this.#handler.onData(this.#reusesMemory ? this.#overwritePreviousChunk(chunk) : chunk)
    }
    const writer = this.#peer
    if (this.#inbox.length > 0 || writer === null || !writer.#needsDrain) return
    writer.#needsDrain = false
    writer.#handler?.onDrain()
  }

  #overwritePreviousChunk(chunk: Buffer): Buffer {
    this.#reusedChunk.fill(OVERWRITE_BYTE)
    this.#reusedChunk = Buffer.from(chunk)
    return this.#reusedChunk
  }

  #markClosed(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    queueMicrotask(() => this.#handler?.onClose(null))
  }
}
