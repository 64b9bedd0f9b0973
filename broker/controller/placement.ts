/** Assigns replicas to brokers. Distributes leaders and followers evenly, and alternates the racks. */
import { assert } from '../base/assert.ts'
import type { Random } from '../base/random.ts'
import type { BrokerImage } from '../metadata/brokers.ts'
import { KafkaError } from '../wire/kafka-error.ts'

/** The partitions to place and the available brokers. */
export interface PlacementRequest {
  /** Brokers that can receive replicas. */
  readonly brokers: readonly BrokerImage[]
  /** Index of the first partition to place. */
  readonly firstPartition: number
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly random: Random
}

/**
 * Returns the list of replicas for each partition. The first replica is the preferred leader. The leaders are
 * assigned round-robin, starting with a random broker. The choice of followers varies, so that a failed broker's
 * leaderships are spread over several brokers. @throws KafkaError INVALID_REPLICATION_FACTOR if there are fewer brokers
 * than replicas.
 */
export function placeReplicas(request: PlacementRequest): number[][] {
  const { replicationFactor, partitionCount, random } = request
  assert(partitionCount > 0, 'at least one partition is placed')
  if (replicationFactor > request.brokers.length) {
    throw new KafkaError(
      'INVALID_REPLICATION_FACTOR',
      `Replication factor ${replicationFactor} is larger than the number of available brokers (${request.brokers.length})`,
    )
  }
  const order = alternateRacks(request.brokers)
  const start = random.below(order.length)
  let shift = order.length > 1 ? random.below(order.length - 1) : 0
  const assignments: number[][] = []
  for (let index = 0; index < partitionCount; index += 1) {
    const position = request.firstPartition + index
    if (position > 0 && position % order.length === 0) shift += 1
    assignments.push(
      replicasAt(order, { leaderAt: (start + position) % order.length, shift, replicationFactor }),
    )
  }
  return assignments
}

function replicasAt(
  order: readonly number[],
  options: { readonly leaderAt: number; readonly shift: number; readonly replicationFactor: number },
): number[] {
  const count = order.length
  const replicas: number[] = []
  for (let replica = 0; replica < options.replicationFactor; replica += 1) {
    const distance = replica === 0 ? 0 : 1 + ((options.shift + replica - 1) % (count - 1))
    const brokerId = order[(options.leaderAt + distance) % count]
    assert(brokerId !== undefined, 'every replica has a broker')
    replicas.push(brokerId)
  }
  assert(new Set(replicas).size === replicas.length, 'the replicas of a partition are on different brokers')
  return replicas
}

/** Sorts the broker ids so that consecutive brokers are in different racks if possible. */
function alternateRacks(brokers: readonly BrokerImage[]): number[] {
  const byRack = new Map<string, number[]>()
  for (const broker of [...brokers].sort((a, b) => a.brokerId - b.brokerId)) {
    const rack = broker.rack ?? ''
    byRack.set(rack, [...(byRack.get(rack) ?? []), broker.brokerId])
  }
  const racks = [...byRack.values()]
  const longest = Math.max(0, ...racks.map((rack) => rack.length))
  const order: number[] = []
  for (let index = 0; index < longest; index += 1) {
    for (const rack of racks) {
      const brokerId = rack[index]
      if (brokerId !== undefined) order.push(brokerId)
    }
  }
  return order
}
