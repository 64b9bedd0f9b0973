/** A simulated cluster of 3 to 60 real brokers with records, transactions and groups, and laptops that are 80 ms away from it. */

import { delay } from '#broker/base/clock'
import { type Network, NetworkError, type NetworkErrorCode } from '#broker/base/runtime/network'
import { KafkaClient } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'
import { findUnhealthyPart } from '#broker/testing/simulation/checks/final-checks'
import { BROKER_PORT, chooseScenario } from '#broker/testing/simulation/scenario'
import { SimulatedCluster } from '#broker/testing/simulation/simulated-cluster'
import type { SimulatedProcess } from '#broker/testing/simulation/world/simulated-process'
import type { World } from '#broker/testing/simulation/world/world'
import { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import { Link } from '../../engines/cluster/view/link.ts'
import { SickTopic, TOPIC } from './sick-topic.ts'

const ONE_WAY_MS = 40

/** Kafka's own timeouts, so that a frozen broker stays a leader for nine seconds. */
const CONFIGS = {
  'broker.heartbeat.interval.ms': '2000',
  'broker.session.timeout.ms': '9000',
  'auto.leader.rebalance.enable': 'false',
  'log.roll.ms': '3600000',
  'min.insync.replicas': '1',
  'offsets.topic.num.partitions': '5',
  'replica.fetch.max.bytes': '1000000',
  'replica.lag.time.max.ms': '5000',
}

/** The main thread and the reader thread of one Loupe. */
export interface Laptop {
  readonly process: SimulatedProcess
  readonly view: ClusterView
  readonly reader: KafkaClient
  readonly countRequests: () => number
  /** The brokers that any thread has ever reported. */
  readonly blamedIds: ReadonlySet<number>
  close(): void
}

export const isLaptop = (host: string) => host.startsWith('laptop')

export class SickCluster {
  readonly world: World
  readonly cluster: SimulatedCluster
  readonly replicationFactor: number
  readonly topic: SickTopic
  /** Why laptops cannot connect to a host. */
  readonly connectErrors = new Map<string, NetworkErrorCode>()
  #laptopCount = 0

  constructor(world: World, brokerCount: number) {
    const { dice, network, director } = world
    this.world = world
    this.replicationFactor = dice.pick([1, 2, 3, 3, 3])
    const partitionCount = brokerCount + dice.below(4)
    const scenario = { ...chooseScenario(dice), brokerCount, controllerCount: 1, isCombined: false }
    this.cluster = new SimulatedCluster(world, { ...scenario, storage: 'keep' }, CONFIGS)
    const operator = new KafkaClient({
      bootstrapServers: this.#addresses,
      clientId: 'operator',
      runtime: { clock: director, random: dice.fork(), network: network.viewOf(director) },
    })
    this.topic = new SickTopic(operator, partitionCount)
    network.addFault({ affects: (from, to) => isLaptop(from) || isLaptop(to), delayMs: () => ONE_WAY_MS })
  }

  get #addresses(): string[] {
    return this.cluster.brokers.map(({ host }) => `${host}:${BROKER_PORT}`)
  }

  /** Returns the replicas of a partition, the leader first. Neighbouring ids are in different racks. */
  replicasOf(partition: number): number[] {
    const brokerCount = this.cluster.brokers.length
    return Array.from(
      { length: this.replicationFactor },
      (_, index) => ((partition + index) % brokerCount) + 1,
    )
  }

  /** Leaves a committed, an aborted and sometimes an open transaction in each partition. */
  async start(): Promise<void> {
    const { cluster, topic, world } = this
    for (const node of cluster.nodes) node.start()
    await cluster.eventually('the cluster starts', () => findUnhealthyPart(cluster))
    const assignments = topic.partitions.map((partition) => ({
      partition,
      brokerIds: this.replicasOf(partition),
    }))
    throwFirstError(
      await topic.operator.admin.createTopics([
        { name: TOPIC, partitionCount: -1, replicationFactor: -1, assignments },
      ]),
    )
    await cluster.eventually('the topic has its replicas', () => findUnhealthyPart(cluster))
    await topic.fill(() => world.dice.chance(0.3))
    await cluster.eventually('all replicas are in sync', () => findUnhealthyPart(cluster))
  }

  /** Starts a Loupe that knows nothing about the cluster. Its threads exchange their findings as the app's do. */
  openLaptop(): Laptop {
    const { world } = this
    this.#laptopCount += 1
    const process = world.startProcess({ host: `laptop-${this.#laptopCount}`, clockOffsetMs: 0 }, world.dice)
    const direct = world.network.viewOf(process)
    const network: Network = {
      ...direct,
      connect: async (options) => {
        await delay(process, 2 * ONE_WAY_MS, options.signal)
        const code = this.connectErrors.get(options.host)
        if (code !== undefined) throw new NetworkError(code, `${options.host}:${options.port} failed`)
        return direct.connect(options)
      },
    }
    let requestCount = 0
    const createLink = (other: () => Link) =>
      new Link(
        process,
        (_, count) => (requestCount += count.requestCount),
        (change) => void process.after(1, () => other().brokers.apply(change)),
      )
    const mainLink: Link = createLink(() => readerLink)
    const readerLink: Link = createLink(() => mainLink)
    const blamedIds = new Set<number>()
    mainLink.brokers.onChange(
      (change) =>
        'trouble' in change && change.trouble && blamedIds.add(this.#addresses.indexOf(change.address) + 1),
    )
    const runtime = { clock: process, random: process.dice.fork(), network }
    const options = { bootstrapServers: this.#addresses.slice(0, 3), clientId: 'loupe' }
    const view = new ClusterView({ ...options, runtime, link: mainLink })
    const reader = new KafkaClient({
      ...options,
      runtime: { ...runtime, network: readerLink.attach(network) },
      linkPace: readerLink,
      brokerStates: readerLink.brokers,
      followerUse: 'any',
    })
    const close = () => {
      void view.close()
      void reader.close()
    }
    return { process, view, reader, blamedIds, countRequests: () => requestCount, close }
  }
}
