/** A machine that runs a real broker or controller. Like the supervisor, it restarts a node that has stopped. */
import { assert } from '../../base/assert.ts'
import { describeError } from '../../base/logger.ts'
import { DiskError } from '../../base/runtime/disk.ts'
import type { KafkaRelease } from '../../model/kafka-releases.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { startBrokerNode } from '../../server/node/broker-node.ts'
import { startCombinedNode } from '../../server/node/combined-node.ts'
import { startControllerNode } from '../../server/node/controller-node.ts'
import type { NodeOptions, NodeParts, RunningNode } from '../../server/node/node-options.ts'
import { RunningClock } from '../../server/node/running-clock.ts'
import type { Dice } from './world/dice.ts'
import { SimulatedDisk } from './world/simulated-disk.ts'
import type { Machine, SimulatedProcess } from './world/simulated-process.ts'
import type { World } from './world/world.ts'

/** Time until a node that has stopped by itself starts again. */
const RESTART_DELAY_MS = 1_500

/** Time after a clean stop within which a node must have closed its files and sockets. */
const CLOSE_TIMEOUT_MS = 3_000

const LAUNCHERS = { broker: startBrokerNode, controller: startControllerNode, combined: startCombinedNode }

/** The role and the start options of a node. */
export interface NodePlan extends Omit<NodeOptions, 'onFatal' | 'onStorageLost'> {
  readonly role: keyof typeof LAUNCHERS
}

/** One node of a simulated cluster, across its restarts. */
export class SimulatedNode implements Machine {
  readonly plan: NodePlan
  readonly host: string
  readonly disk = new SimulatedDisk()
  clockOffsetMs = 0
  /** The release that the next start advertises. */
  release: KafkaRelease
  /** Null while the node is down. */
  process: SimulatedProcess | null = null
  /** Null until the node serves requests. */
  running: RunningNode | null = null
  /** Empty while the node is down. */
  parts: NodeParts = {}
  isStopping = false
  /** The metadata offset at the last power failure that could lose acknowledged records, or -1. */
  damagedAtOffset = -1
  /** Called after each event of the node, and at its death. */
  inspect: () => void = () => {}
  readonly #world: World
  readonly #dice: Dice
  #hasLostPower = false

  constructor(world: World, plan: NodePlan) {
    this.#world = world
    this.#dice = world.dice.fork()
    this.plan = plan
    this.host = plan.host
    this.release = plan.release
  }

  /** Starts the node if it is down. */
  start(): void {
    if (this.process !== null) return
    const world = this.#world
    if (this.#hasLostPower) this.disk.files = this.disk.files.afterPowerLoss(this.#dice)
    this.#hasLostPower = false
    // Recovery would truncate the log at the damaged batch, which is the same as a power failure.
    this.disk.flippedBit = null

    const owner = world.startProcess(this, this.#dice)
    this.process = owner
    owner.afterEvent = () => this.inspect()
    owner.onCrash = (error) => {
      // As in Kafka, a controller stops if it cannot store a vote or a record.
      if (this.plan.role !== 'broker' && this.disk.faults.size > 0 && isStorageError(error))
        this.#exit(owner, error)
      else world.scheduler.fail(error)
    }
    world.trace(`${this.host} starts`)
    owner.spawn(() => this.#launch(owner))
  }

  /** Ends the process at once. After a power loss, the next start finds only a part of the unsynced data. */
  kill({ isPowerLoss } = { isPowerLoss: false }): void {
    this.#world.trace(`${this.host} ${isPowerLoss ? 'loses power' : 'ends'}`)
    this.#hasLostPower ||= isPowerLoss
    if (this.process !== null) this.#world.network.kill(this.process, { isPowerLoss })
    this.process = null
    this.inspect()
    this.parts = {}
    this.running = null
    this.isStopping = false
  }

  /** Begins a clean stop. `process` is null once it is complete. */
  stop({ checksLeaks } = { checksLeaks: false }): void {
    const { process: owner, running } = this
    if (owner === null || running === null) return this.kill()
    if (this.isStopping) return
    this.isStopping = true
    this.#world.trace(`${this.host} stops`)
    owner.spawn(async () => {
      await running.stop()
      if (!owner.isAlive) return
      this.running = null
      if (checksLeaks) await this.#checkLeaks(owner)
      this.kill()
    })
  }

  async #launch(owner: SimulatedProcess): Promise<void> {
    const network = this.#world.network.viewOf(owner)
    const runtime = {
      clock: new RunningClock(owner),
      random: owner.dice.fork(),
      network,
      disk: this.disk.viewOf(owner),
      objectStore: this.#world.store.viewOf(owner),
    }
    const options: NodeOptions = {
      ...this.plan,
      release: this.release,
      onCreated: (parts) => {
        if (owner.isAlive) this.parts = { ...this.parts, ...parts }
      },
      onFatal: (error) => owner.onUncaught(error),
      onStorageLost: (error) => this.#exit(owner, error),
    }
    try {
      const running = await LAUNCHERS[this.plan.role](runtime, options, this.#world.loggerOf(owner))
      if (owner.isAlive) this.running = running
    } catch (error) {
      if (!(error instanceof KafkaError || error instanceof DiskError)) throw error
      this.#exit(owner, error)
    }
  }

  #exit(owner: SimulatedProcess, error: unknown): void {
    if (!owner.isAlive) return
    this.#world.trace(`${this.host} exits: ${describeError(error)}`)
    this.kill()
    this.#world.director.after(RESTART_DELAY_MS, () => this.start())
  }

  async #checkLeaks(owner: SimulatedProcess): Promise<void> {
    await owner.sleep(CLOSE_TIMEOUT_MS)
    const { host } = this
    const peers = this.#world.network
      .socketsOf(owner)
      .map((socket) => `${socket.remoteHost}:${socket.remotePort}`)
    assert(peers.length === 0, 'a stopped node has no open socket', { host, peers })
    assert(this.disk.files.openFileCount === 0, 'a stopped node has no open file', { host })
    // The tick of the running clock belongs to the thread.
    assert(owner.intervalCount === 1, 'a stopped node has no periodic timer', { host })
    for (const { openLeaseCount } of this.parts.responsePools ?? [])
      assert(openLeaseCount === 0, 'a stopped node has released the buffers of all responses', {
        host,
        openLeaseCount,
      })
  }
}

function isStorageError(error: unknown): boolean {
  return (
    error instanceof DiskError || (error instanceof KafkaError && error.errorName === 'KAFKA_STORAGE_ERROR')
  )
}
