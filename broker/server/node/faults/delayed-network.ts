/**
 * Simulates the distance between this node and other nodes, which are identified by their ports. A node delays both
 * directions of the connections that it has opened, so a round trip takes twice the delay. Bytes keep their order, also
 * when the delay changes.
 */
import { type CancelTimer, type Clock, MIB } from '../../../base/index.ts'
import type { ConnectionHandler, Network, NetworkConnection } from '../../../base/runtime/index.ts'

/** Maximum bytes in flight in each direction of a connection. Like a TCP window, it limits the throughput. */
export const WINDOW_BYTES = 16 * MIB

/** A network whose connections to some ports can be delayed. */
export class DelayedNetwork implements Network {
  readonly #network: Network
  readonly #clock: Clock
  #distantPorts: readonly number[] = []
  #delayMs = 0

  constructor(network: Network, clock: Clock) {
    this.#network = network
    this.#clock = clock
  }

  /** Delays open and future connections to these ports, and no others. */
  setDelay(ports: readonly number[], delayMs: number): void {
    this.#distantPorts = ports
    this.#delayMs = delayMs
  }

  listen(options: Parameters<Network['listen']>[0]): ReturnType<Network['listen']> {
    return this.#network.listen(options)
  }

  async connect(options: Parameters<Network['connect']>[0]): Promise<NetworkConnection> {
    const getDelayMs = () => (this.#distantPorts.includes(options.port) ? this.#delayMs : 0)
    const connection = await this.#network.connect(options)
    return delayConnection(connection, () => new DelayLine(this.#clock, getDelayMs))
  }
}

/** One direction of a connection. */
class DelayLine {
  sizeBytes = 0
  readonly #clock: Clock
  readonly #getDelayMs: () => number
  readonly #entries: { readonly dueMs: number; readonly sizeBytes: number; readonly deliver: () => void }[] =
    []
  #cancelTimer: CancelTimer | null = null
  #isPaused = false

  constructor(clock: Clock, getDelayMs: () => number) {
    this.#clock = clock
    this.#getDelayMs = getDelayMs
  }

  /** True if bytes can bypass this line. */
  get isDirect(): boolean {
    return this.#entries.length === 0 && this.#getDelayMs() === 0
  }

  get canAccept(): boolean {
    return !this.#isPaused && this.sizeBytes < WINDOW_BYTES
  }

  add(sizeBytes: number, deliver: () => void): void {
    this.sizeBytes += sizeBytes
    this.#entries.push({ dueMs: this.#clock.monotonicMs() + this.#getDelayMs(), sizeBytes, deliver })
    this.#schedule()
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused
    this.#schedule()
  }

  #schedule(): void {
    const [next] = this.#entries
    if (next === undefined || this.#cancelTimer !== null) return
    this.#cancelTimer = this.#clock.after(Math.max(0, next.dueMs - this.#clock.monotonicMs()), () => {
      this.#cancelTimer = null
      if (this.#isPaused) return
      this.#entries.shift()
      this.sizeBytes -= next.sizeBytes
      next.deliver()
      this.#schedule()
    })
  }
}

function delayConnection(connection: NetworkConnection, createLine: () => DelayLine): NetworkConnection {
  const [outgoing, incoming] = [createLine(), createLine()]
  const { remoteHost, remotePort, localPort, peerName } = connection
  let handler: ConnectionHandler | null = null
  let isDestroyed = false
  const updateReading = () => (incoming.canAccept ? connection.resume() : connection.pause())
  const setPaused = (isPaused: boolean) => {
    incoming.setPaused(isPaused)
    updateReading()
  }
  const delayingHandler: ConnectionHandler = {
    onData: (chunk) => {
      if (incoming.isDirect) return handler?.onData(chunk)
      const copy = Buffer.from(chunk) // the read buffer is reused
      incoming.add(copy.length, () => {
        if (!isDestroyed) handler?.onData(copy)
        updateReading()
      })
      updateReading()
    },
    getReadBuffer: () => (incoming.isDirect ? (handler?.getReadBuffer?.() ?? null) : null),
    onDrain: () => handler?.onDrain(),
    onClose: (error) => {
      if (incoming.isDirect || isDestroyed) handler?.onClose(error)
      else incoming.add(0, () => handler?.onClose(error))
    },
  }
  return {
    remoteHost,
    remotePort,
    localPort,
    peerName,
    get queuedBytes() {
      return connection.queuedBytes + outgoing.sizeBytes
    },
    setHandler: (nextHandler) => {
      handler = nextHandler
      connection.setHandler(delayingHandler)
    },
    write: (chunks, onFlushed) => {
      if (outgoing.isDirect) return connection.write(chunks, onFlushed)
      const copy = Buffer.concat(chunks)
      outgoing.add(copy.length, () => {
        if (!isDestroyed && connection.write([copy]) && outgoing.sizeBytes === 0) handler?.onDrain()
      })
      onFlushed?.()
      return outgoing.canAccept
    },
    cork: () => connection.cork(),
    uncork: () => connection.uncork(),
    pause: () => setPaused(true),
    resume: () => setPaused(false),
    close: () => (outgoing.isDirect ? connection.close() : outgoing.add(0, () => connection.close())),
    destroy: () => {
      isDestroyed = true
      incoming.setPaused(false) // the line may hold the close event
      connection.destroy()
    },
  }
}
