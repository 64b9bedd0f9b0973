/**
 * An in-memory network. Bytes arrive in the next microtask, ordered and lossless as with TCP. When the reader pauses,
 * the writer's queue grows.
 */
import { unreachable } from '../base/assert.ts'
import {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
  type NetworkListener,
} from '../base/network.ts'

const FIRST_FREE_PORT = 40_000

/** The writer must wait if more than this many bytes are queued. */
const HIGH_WATER_BYTES = 64 * 1024

/** Overwrites reused memory with this byte. */
const OVERWRITTEN_BYTE = 0xee

/** The network as one machine sees it. The machine can be disconnected. */
export interface NetworkView extends Network {
  /** Closes all connections of this machine. New connections from and to this machine fail until `heal` is called. */
  cut(): void
  heal(): void
}

/** Connects servers and clients in one process. */
export class MemoryNetwork implements Network {
  readonly #listeners = new Map<number, (connection: NetworkConnection) => void>()
  #nextPort = FIRST_FREE_PORT

  /** Creates the network of one machine. */
  view(): NetworkView {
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
      replaceIdentity: () => unreachable('the network in memory has no TLS'),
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
    const [local, remote] = MemoryConnection.pair(options.port, this.#nextPort++)
    if (options.reusesMemory === true) local.reuseMemory()
    remote.reuseMemory()
    accept(remote)
    return Promise.resolve(local)
  }
}

class MachineView implements NetworkView {
  readonly #network: MemoryNetwork
  readonly #connections = new Set<NetworkConnection>()
  #isCut = false

  constructor(network: MemoryNetwork) {
    this.#network = network
  }

  listen(options: Parameters<Network['listen']>[0]): Promise<NetworkListener> {
    return this.#network.listen({
      ...options,
      onConnection: (connection) => {
        if (this.#isCut) connection.destroy()
        else options.onConnection(this.#track(connection))
      },
    })
  }

  async connect(options: Parameters<Network['connect']>[0]): Promise<NetworkConnection> {
    if (this.#isCut) throw new NetworkError('REFUSED', 'this machine is disconnected')
    return this.#track(await this.#network.connect(options))
  }

  cut(): void {
    this.#isCut = true
    for (const connection of this.#connections) connection.destroy()
    this.#connections.clear()
  }

  heal(): void {
    this.#isCut = false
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
  #isFull = false
  #reusesMemory = false
  /** The last chunk passed to the handler. It is overwritten when the next chunk arrives. */
  #reusedChunk = Buffer.alloc(0)

  static pair(serverPort: number, clientPort: number): [MemoryConnection, MemoryConnection] {
    const local = new MemoryConnection(serverPort, clientPort)
    const remote = new MemoryConnection(clientPort, serverPort)
    local.#peer = remote
    remote.#peer = local
    return [local, remote]
  }

  private constructor(remotePort: number, localPort: number) {
    this.remotePort = remotePort
    this.localPort = localPort
  }

  /** Overwrites each chunk when the next chunk arrives, because the real network reuses its memory. */
  reuseMemory(): void {
    this.#reusesMemory = true
  }

  get queuedBytes(): number {
    return this.#peer === null ? 0 : this.#peer.#inbox.reduce((sum, chunk) => sum + chunk.length, 0)
  }

  handle(handler: ConnectionHandler): void {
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
    this.#isFull = this.queuedBytes > HIGH_WATER_BYTES
    return !this.#isFull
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
    this.#end()
    const peer = this.#peer
    if (peer !== null) queueMicrotask(() => peer.#end())
  }

  #deliverSoon(): void {
    queueMicrotask(() => this.#deliver())
  }

  #deliver(): void {
    while (this.#handler !== null && !this.#isPaused && !this.#isClosed) {
      const chunk = this.#inbox.shift()
      if (chunk === undefined) break
      this.#handler.onData(this.#reusesMemory ? this.#reuseChunk(chunk) : chunk)
    }
    const writer = this.#peer
    if (this.#inbox.length > 0 || writer === null || !writer.#isFull) return
    writer.#isFull = false
    writer.#handler?.onDrain()
  }

  #reuseChunk(chunk: Buffer): Buffer {
    this.#reusedChunk.fill(OVERWRITTEN_BYTE)
    this.#reusedChunk = Buffer.from(chunk)
    return this.#reusedChunk
  }

  #end(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    queueMicrotask(() => this.#handler?.onClose(null))
  }
}
