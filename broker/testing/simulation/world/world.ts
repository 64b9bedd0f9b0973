import { createLogger, type Logger, silentLogger } from '../../../base/logger.ts'
import { Dice } from './dice.ts'
import { Scheduler } from './scheduler.ts'
import { SimulatedNetwork } from './simulated-network.ts'
import { type Machine, SimulatedProcess } from './simulated-process.ts'
import { SimulatedStore } from './simulated-store.ts'

/** The time, the network and the log of one run. */
export class World {
  readonly scheduler = new Scheduler()
  readonly dice: Dice
  readonly network: SimulatedNetwork
  readonly store: SimulatedStore
  /** The process of the simulator itself. No fault affects it. */
  readonly director: SimulatedProcess
  /** What happened how often, for the summary. */
  readonly counts: Record<string, number> = {}
  readonly begunFaults: { readonly index: number; readonly kind: string; readonly atMs: number }[] = []
  readonly #printLine: ((line: string) => void) | undefined

  constructor(seed: number, printLine?: (line: string) => void) {
    this.dice = new Dice(seed).fork()
    this.network = new SimulatedNetwork(this.scheduler, this.dice.fork())
    this.director = this.startProcess({ host: 'director', clockOffsetMs: 0 }, this.dice)
    this.store = new SimulatedStore(this.startProcess({ host: 'store', clockOffsetMs: 0 }, this.dice))
    this.#printLine = printLine
  }

  get nowMs(): number {
    return this.scheduler.nowMs
  }

  startProcess(machine: Machine, dice: Dice): SimulatedProcess {
    return new SimulatedProcess(this.scheduler, machine, dice.fork())
  }

  count(name: string, amount = 1): void {
    this.counts[name] = (this.counts[name] ?? 0) + amount
  }

  trace(text: string, fields?: object): void {
    this.#printLine?.(`${(this.nowMs / 1_000).toFixed(4)} ${text} ${fields ? JSON.stringify(fields) : ''}`)
  }

  loggerOf(owner: SimulatedProcess): Logger {
    if (this.#printLine === undefined) return silentLogger
    return createLogger({
      source: owner.machine.host,
      level: 'debug',
      nowMs: () => this.nowMs,
      sink: ({ source, message, fields }) => {
        if (owner.isAlive) this.trace(`${source}: ${message}`, fields)
      },
    })
  }
}
