/** One end of a simulated TCP connection. Bytes arrive in order, but late and in arbitrary pieces. */
import {
  type ConnectionHandler,
  type NetworkConnection,
  NetworkError,
} from '../../../base/runtime/network.ts'
import { crc32c } from '../../../protocol/values/crc32c.ts'
import type { Dice } from './dice.ts'
import type { Scheduler } from './scheduler.ts'
import type { SimulatedProcess } from './simulated-process.ts'

/** A chunk is overwritten with this byte when the next one arrives, to expose code that keeps a reused read buffer. */
const OVERWRITE_BYTE = 0xee

/** The share of the writes that arrive in two pieces. */
const SPLIT_PROBABILITY = 0.03

/** The API key follows the size of a request. */
const API_KEY_POSITION = 4

type Packet = Buffer | 'close' | 'reset'

/** Bytes on their way. */
export interface Write {
  readonly from: string
  readonly to: string
  readonly sizeBytes: number
  readonly serverPort: number
  /** The API of the last request on the connection, or -1. */
  readonly apiKey: number
  readonly isRequest: boolean
}

/** What a socket needs of its network. */
export interface Medium {
  readonly scheduler: Scheduler
  readonly dice: Dice
  readonly sockets: Set<SimulatedSocket>
  isBlocked(from: string, to: string): boolean
  shouldReset(write: Write): boolean
  latencyMs(): number
  addedDelayMs(write: Write): number
}

/** A socket of a simulated process. Its send buffer has no limit. */
export class SimulatedSocket implements NetworkConnection {
  readonly peerName = null
  readonly queuedBytes = 0
  readonly owner: SimulatedProcess
  readonly localPort: number
  peer: SimulatedSocket = this
  reusesMemory = true
  readonly #network: Medium
  readonly #inbox: { readonly packet: Packet; readonly dueMs: number }[] = []
  #handler: ConnectionHandler | null = null
  #previousChunk: Buffer | null = null
  #apiKey = -1
  #isPaused = false
  #isClosed = false
  #isDeliveryScheduled = false

  constructor(network: Medium, owner: SimulatedProcess, localPort: number) {
    this.#network = network
    this.owner = owner
    this.localPort = localPort
    network.sockets.add(this)
  }

  get remoteHost(): string {
    return this.peer.owner.machine.host
  }

  get remotePort(): number {
    return this.peer.localPort
  }

  setHandler(handler: ConnectionHandler): void {
    this.#handler = handler
    this.scheduleDelivery()
  }

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    if (!this.#isClosed) this.#send(Buffer.concat(chunks))
    onFlushed?.()
    return true
  }

  cork(): void {}

  uncork(): void {}

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.scheduleDelivery()
  }

  close(): void {
    if (this.#isClosed) return
    this.peer.#receive('close')
    this.abandon()
    this.owner.after(0, () => this.#handler?.onClose(null))
  }

  destroy(): void {
    this.close()
  }

  /** Closes this end without telling the peer, as after a power failure. The peer's next write gets a reset. */
  abandon(): void {
    this.#isClosed = true
    this.#network.sockets.delete(this)
  }

  /** Continues to deliver packets, for example after a network partition. */
  scheduleDelivery(): void {
    const [next] = this.#inbox
    if (next === undefined || this.#isDeliveryScheduled) return
    this.#isDeliveryScheduled = true
    this.#network.scheduler.at(next.dueMs, this.owner, () => this.#deliver())
  }

  #send(bytes: Buffer): void {
    const { dice, scheduler } = this.#network
    scheduler.addToHash(crc32c(bytes, 0, bytes.length))
    if (this.peer.#isClosed) return this.#receive('reset')
    const isRequest = this.localPort > this.remotePort
    if (isRequest) this.#apiKey = this.peer.#apiKey = bytes.readInt16BE(API_KEY_POSITION)
    const write = {
      from: this.owner.machine.host,
      to: this.remoteHost,
      sizeBytes: bytes.length,
      serverPort: Math.min(this.localPort, this.remotePort),
      apiKey: this.#apiKey,
      isRequest,
    }
    const isReset = this.#network.shouldReset(write)
    const splitAt = isReset || dice.chance(SPLIT_PROBABILITY) ? dice.below(bytes.length) : 0
    if (splitAt > 0) this.peer.#receive(bytes.subarray(0, splitAt))
    this.peer.#receive(isReset ? 'reset' : bytes.subarray(splitAt), this.#network.addedDelayMs(write))
    if (isReset) this.#receive('reset')
  }

  #receive(packet: Packet, addedDelayMs = 0): void {
    const delayMs = this.#network.latencyMs() + addedDelayMs
    this.#inbox.push({ packet, dueMs: this.#network.scheduler.nowMs + delayMs })
    this.scheduleDelivery()
  }

  #deliver(): void {
    this.#isDeliveryScheduled = false
    if (this.#isClosed || this.#isPaused || this.#handler === null) return
    if (this.#network.isBlocked(this.remoteHost, this.owner.machine.host)) return
    const packet = this.#inbox.shift()?.packet
    this.scheduleDelivery()
    if (Buffer.isBuffer(packet)) {
      if (this.reusesMemory) this.#previousChunk?.fill(OVERWRITE_BYTE)
      this.#previousChunk = packet
      this.#handler.onData(packet)
      return
    }
    this.abandon()
    this.#handler.onClose(packet === 'reset' ? new NetworkError('RESET', 'The connection was reset') : null)
  }
}
