/** The ways in which a broker fails a laptop. */

import type { NetworkErrorCode } from '#broker/base/runtime/network'
import { KafkaClient } from '#broker/client'
import { BROKER_PORT } from '#broker/testing/simulation/scenario'
import { isLaptop, type SickCluster } from './sick-cluster.ts'
import { TOPIC } from './sick-topic.ts'

export interface SickFault {
  /** The brokers that do not answer the laptop. */
  readonly brokerIds: readonly number[]
  /** The followers that must not be trusted, because they have left the ISR. */
  readonly staleIds?: readonly number[]
  /** The cluster fences these brokers after some seconds, and elects other leaders. */
  readonly isRepairedByCluster?: boolean
  /** A slow broker is asked again for what no other broker knows, so such a job can take longer. */
  readonly isSlow?: boolean
  readonly lacksController?: boolean
  /** The fault is no broker's. Jobs wait for it, or fail at their timeouts. */
  readonly isOfLink?: boolean
  /** Starts the fault. */
  begin(): void
}

type CreateFault = (sick: SickCluster, brokerId: number) => SickFault | Promise<SickFault>

const hostOf = (nodeId: number) => `node-${nodeId}`

const touchesLaptop = (from: string, to: string) => isLaptop(from) || isLaptop(to)

function isBetweenLaptopAnd(brokerIds: readonly number[]) {
  const hosts = new Set(brokerIds.map(hostOf))
  return (from: string, to: string) => (isLaptop(from) && hosts.has(to)) || (isLaptop(to) && hosts.has(from))
}

function dropPackets({ world }: SickCluster, brokerIds: readonly number[]): SickFault {
  return {
    brokerIds,
    begin: () => void world.network.addFault({ affects: isBetweenLaptopAnd(brokerIds), isBlocked: true }),
  }
}

function failConnections(code: NetworkErrorCode): CreateFault {
  return (sick, brokerId) => ({
    brokerIds: [brokerId],
    begin: () => {
      sick.connectErrors.set(hostOf(brokerId), code)
      for (const socket of sick.world.network.sockets)
        if (socket.owner.machine.host === hostOf(brokerId) && isLaptop(socket.remoteHost)) socket.close()
    },
  })
}

/** Cuts a broker off from the other brokers, and with `isAlone` from the controller too. */
function cutOff({ world, cluster }: SickCluster, brokerId: number, isAlone: boolean): () => void {
  const host = hostOf(brokerId)
  const peers = new Set((isAlone ? cluster.nodes : cluster.brokers).map((node) => node.host))
  const affects = (from: string, to: string) =>
    (from === host && peers.has(to)) || (to === host && peers.has(from))
  return world.network.addFault({ affects, isBlocked: true })
}

function findPartition({ cluster }: SickCluster, partition: number) {
  return cluster.image.topics.get(TOPIC)?.partitions[partition]
}

export const FAULTS = {
  'dropped packets': (sick, brokerId) => dropPackets(sick, [brokerId]),
  'a refused connection': failConnections('REFUSED'),
  'an unknown host name': failConnections('UNKNOWN_HOST'),
  'a frozen broker': ({ cluster }, brokerId) => ({
    brokerIds: [brokerId],
    isRepairedByCluster: true,
    begin: () => cluster.brokers[brokerId - 1]?.process?.pause(600_000),
  }),
  'a slow broker': ({ world }, brokerId) => {
    const delayMs = world.dice.pick([1_500, 2_000, 4_000])
    return {
      brokerIds: [brokerId],
      isSlow: true,
      begin: () =>
        void world.network.addFault({ affects: isBetweenLaptopAnd([brokerId]), delayMs: () => delayMs }),
    }
  },
  'a whole rack': (sick, brokerId) =>
    dropPackets(
      sick,
      sick.cluster.brokers.map(({ plan }) => plan.nodeId).filter((id) => id % 3 === brokerId % 3),
    ),
  'a slow VPN': ({ world }) => {
    const maxDelayMs = world.dice.pick([300, 700, 1_200])
    // Each write has its own delay, as on a congested link.
    const delayMs = () => maxDelayMs * (0.5 + world.dice.next() / 2)
    return {
      brokerIds: [],
      isOfLink: true,
      begin: () => void world.network.addFault({ affects: touchesLaptop, delayMs }),
    }
  },
  'a dropped VPN': ({ world }) => ({
    brokerIds: [],
    isOfLink: true,
    begin: () =>
      void world.director.after(
        world.dice.spread(1_000, 12_000),
        world.network.addFault({ affects: touchesLaptop, isBlocked: true }),
      ),
  }),
  'a lost controller': ({ cluster }) => ({
    brokerIds: [],
    lacksController: true,
    begin: () => cluster.controllers[0]?.process?.pause(600_000),
  }),
  // The first follower of the silent leader has left the ISR, and lacks the newest records.
  'a follower that lags': async (sick, brokerId) => {
    const [, followerId] = sick.replicasOf(brokerId - 1)
    if (followerId === undefined) return dropPackets(sick, [brokerId])
    cutOff(sick, followerId, false)
    await sick.topic.write(2)
    return { ...dropPackets(sick, [brokerId]), staleIds: [followerId] }
  },
  // A former leader has records that were never committed. It truncates them while the new leader is silent.
  'a follower that truncates': async (sick, brokerId) => {
    const { cluster, world } = sick
    const partition = brokerId - 1
    if (sick.replicationFactor === 1) return dropPackets(sick, [brokerId])
    const client = new KafkaClient({
      bootstrapServers: [`${hostOf(brokerId)}:${BROKER_PORT}`],
      clientId: 'careless',
      runtime: {
        clock: world.director,
        random: world.dice.fork(),
        network: world.network.viewOf(world.director),
      },
    })
    const producer = client.producer({ acks: 1, isIdempotent: false, lingerMs: 0 })
    const heal = cutOff(sick, brokerId, true)
    for (let count = 0; count < 5; count += 1)
      await producer.send({ topic: TOPIC, partition, key: null, value: Buffer.from('{"total":-1}') })
    await client.close()
    await cluster.eventually('another broker leads', () =>
      findPartition(sick, partition)?.leaderId === brokerId ? 'no election' : undefined,
    )
    await world.director.sleep(500)
    heal()
    // Until then, the former leader would answer every client with its old metadata.
    await cluster.eventually('the former leader learns of its successor', () =>
      cluster.brokers[partition]?.parts.image?.lastOffset === cluster.image.lastOffset
        ? undefined
        : 'old metadata',
    )
    await sick.topic.write(1)
    return { ...dropPackets(sick, [findPartition(sick, partition)?.leaderId ?? 0]), staleIds: [brokerId] }
  },
} as const satisfies Record<string, CreateFault>
