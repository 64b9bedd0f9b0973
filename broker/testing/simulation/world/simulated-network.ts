import { unreachable } from '../../../base/assert.ts'
import { delay } from '../../../base/clock.ts'
import { type Network, type NetworkConnection, NetworkError } from '../../../base/runtime/network.ts'
import type { Dice } from './dice.ts'
import type { Scheduler } from './scheduler.ts'
import type { SimulatedProcess } from './simulated-process.ts'
import { type Medium, SimulatedSocket, type Write } from './simulated-socket.ts'

/** Above the ports of all servers, which tells a socket whether it is the client. */
const FIRST_CLIENT_PORT = 20_000

/** A fault of the links that `affects` selects. Each direction is a link of its own. */
export interface LinkFault {
  readonly affects: (from: string, to: string) => boolean
  /** Packets wait until the fault ends, as TCP would resend them. No connection can be opened. */
  readonly isBlocked?: boolean
  /** Returns the added delay of one write. Later writes of the connection wait behind it. */
  readonly delayMs?: (write: Write) => number
  /** Decides whether the connection is reset in the middle of a write. */
  readonly resets?: (write: Write) => boolean
}

interface OpenListener {
  readonly owner: SimulatedProcess
  readonly onConnection: (connection: NetworkConnection) => void
}

/** The network between the machines of a simulation. It exists only in memory. */
export class SimulatedNetwork implements Medium {
  readonly scheduler: Scheduler
  readonly dice: Dice
  /** The open sockets of all processes. */
  readonly sockets = new Set<SimulatedSocket>()
  readonly #listeners = new Map<string, OpenListener>()
  readonly #maxLatencyMs: number
  #faults: readonly LinkFault[] = []
  #nextPort = FIRST_CLIENT_PORT

  constructor(scheduler: Scheduler, dice: Dice) {
    this.scheduler = scheduler
    this.dice = dice
    this.#maxLatencyMs = dice.spread(4, 100)
  }

  /** Returns the network as one process uses it. */
  viewOf(owner: SimulatedProcess): Network {
    return {
      connect: (options) => this.#connect(owner, options),
      listen: async ({ host, port, onConnection }) => {
        const address = `${host}:${port}`
        this.#listeners.set(address, { owner, onConnection })
        return {
          port,
          replaceIdentity: () => unreachable('the simulated network does not support TLS'),
          close: async () => void this.#listeners.delete(address),
        }
      },
    }
  }

  /** Starts a fault, and returns the function that ends it. */
  addFault(fault: LinkFault): () => void {
    this.#faults = [...this.#faults, fault]
    return () => {
      this.#faults = this.#faults.filter((other) => other !== fault)
      for (const socket of this.sockets) socket.scheduleDelivery()
    }
  }

  socketsOf(owner: SimulatedProcess): SimulatedSocket[] {
    return [...this.sockets].filter((socket) => socket.owner === owner)
  }

  /** Ends a process. Its peers learn of it only if the operating system survives to close the sockets. */
  kill(owner: SimulatedProcess, { isPowerLoss } = { isPowerLoss: false }): void {
    owner.isAlive = false
    for (const socket of this.socketsOf(owner)) {
      if (isPowerLoss) socket.abandon()
      else socket.close()
    }
  }

  isBlocked(from: string, to: string): boolean {
    return this.#faults.some((fault) => fault.isBlocked === true && fault.affects(from, to))
  }

  shouldReset(write: Write): boolean {
    return this.#faults.some((fault) => fault.affects(write.from, write.to) && fault.resets?.(write))
  }

  /** Returns the delay of one packet on a healthy link. */
  latencyMs(): number {
    return this.dice.spread(this.#maxLatencyMs / 20, this.#maxLatencyMs)
  }

  addedDelayMs(write: Write): number {
    let delayMs = 0
    for (const fault of this.#faults)
      if (fault.affects(write.from, write.to)) delayMs += fault.delayMs?.(write) ?? 0
    return delayMs
  }

  async #connect(
    owner: SimulatedProcess,
    options: Parameters<Network['connect']>[0],
  ): Promise<NetworkConnection> {
    const { host, port, timeoutMs, signal } = options
    const from = owner.machine.host
    const isBlocked = this.isBlocked(from, host) || this.isBlocked(host, from)
    await delay(owner, isBlocked ? timeoutMs : this.latencyMs(), signal)
    if (isBlocked) throw new NetworkError('TIMED_OUT', `${host}:${port} did not answer`)
    const address = `${host}:${port}`
    const listener = this.#listeners.get(address)
    if (listener?.owner.isAlive !== true)
      throw new NetworkError('REFUSED', `${address} refused the connection`)
    const client = new SimulatedSocket(this, owner, this.#nextPort++)
    const server = new SimulatedSocket(this, listener.owner, port)
    client.peer = server
    server.peer = client
    client.reusesMemory = options.reusesMemory === true
    listener.owner.after(0, () => {
      if (this.#listeners.get(address) === listener) listener.onConnection(server)
      else server.close()
    })
    return client
  }
}
