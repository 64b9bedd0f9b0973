/** Runs a client application. As under a process manager, an application that fails or is killed starts again. */
import type { KafkaClient } from '../../../client/index.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import type { Dice } from '../world/dice.ts'
import type { Machine, SimulatedProcess } from '../world/simulated-process.ts'

const RESTART_DELAY_MS = 400

/** One run of an application. */
export interface Session {
  readonly client: KafkaClient
  readonly owner: SimulatedProcess
  readonly dice: Dice
  /** Unique among all runs of all applications. */
  readonly name: string
  /** True once the faults have ended. A writer then ends after its next success. */
  readonly isFinishing: () => boolean
}

/** An application. If it rejects with a `KafkaError`, it is restarted. Any other error fails the run. */
export type Application = (session: Session) => Promise<void>

/** Applications, and the checks of what they have seen. */
export interface Workload {
  /** Applications that must end by themselves after the faults. */
  readonly writers?: readonly Application[]
  /** Applications that run until `findBacklog` returns nothing. */
  readonly readers?: readonly Application[]
  /** Describes work that the readers have not done yet. */
  readonly findBacklog?: () => string | undefined
  /** Runs when all applications have ended and the cluster has settled. */
  readonly check?: (client: KafkaClient) => void | Promise<void>
}

/** A machine with one application. */
export class ClientMachine implements Machine {
  readonly host: string
  clockOffsetMs = 0
  isFinishing = false
  isDone = false
  process: SimulatedProcess | null = null
  readonly #cluster: SimulatedCluster
  readonly #application: Application
  readonly #dice: Dice
  #client: KafkaClient | null = null
  #startCount = 0

  constructor(cluster: SimulatedCluster, host: string, application: Application) {
    this.#cluster = cluster
    this.host = host
    this.#application = application
    this.#dice = cluster.world.dice.fork()
  }

  start(): void {
    if (this.process !== null || this.isDone) return
    const { world } = this.#cluster
    const owner = world.startProcess(this, this.#dice)
    this.process = owner
    const name = `${this.host}.${this.#startCount++}`
    const client = this.#cluster.connect(owner)
    this.#client = client
    owner.spawn(async () => {
      try {
        await this.#application({
          client,
          owner,
          dice: owner.dice,
          name,
          isFinishing: () => this.isFinishing,
        })
        if (owner.isAlive) this.end()
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        if (!owner.isAlive) return
        world.trace(`${name} fails with ${error.errorName}: ${error.message}`)
        this.kill()
        world.director.after(RESTART_DELAY_MS, () => this.start())
      }
    })
  }

  kill(): void {
    if (this.process !== null) this.#cluster.world.network.kill(this.process)
    this.process = null
    // Nothing reaches the network any more. But Node would keep the abort listeners, and with them the whole run.
    void this.#client?.close()
  }

  /** Kills the application for good. */
  end(): void {
    this.isDone = true
    this.kill()
  }
}

/** Resolves with the result of a call, or with null if the call fails with a `KafkaError`, as calls do under faults. */
export async function attempt<Result>(call: Promise<Result>): Promise<Result | null> {
  try {
    return await call
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return null
  }
}
