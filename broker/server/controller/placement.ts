/** Assigns replicas to brokers. Distributes leaders and followers evenly, and alternates the racks. */
import { assert, type Random } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { type BrokerImage, isCordoned } from '../metadata/brokers.ts'

/** The partitions to place and the brokers of the cluster. */
export interface PlacementRequest {
  /** All registered brokers. */
  readonly brokers: readonly BrokerImage[]
  /** Index of the first partition to place. */
  readonly firstPartition: number
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly random: Random
}

/**
 * Returns the list of replicas for each partition. The first replica is the preferred leader. The leaders are
 * assigned round-robin, starting with a random broker. The followers vary between partitions, so that the leadership of
 * a failed broker is spread over several brokers. Fenced brokers receive replicas only if there are too few unfenced
 * brokers, and are never the preferred leader. Source: Kafka's StripedReplicaPlacer.
 * @throws KafkaError INVALID_REPLICATION_FACTOR if there are fewer brokers than replicas, or if all brokers are fenced.
 */
export function placeReplicas(request: PlacementRequest): number[][] {
  const { replicationFactor, partitionCount, random } = request
  assert(partitionCount > 0, 'at least one partition is placed')
  const brokers = request.brokers.filter((broker) => !isCordoned(broker))
  if (replicationFactor > brokers.length) {
    const condition =
      brokers.length < request.brokers.length ? ' with a log directory that is not cordoned' : ''
    throw new KafkaError(
      'INVALID_REPLICATION_FACTOR',
      `Replication factor ${replicationFactor} is larger than the number of registered brokers${condition} (${brokers.length})`,
    )
  }
  const orderedBrokerIds = alternateRacks(brokers.filter(({ isFenced }) => !isFenced))
  if (orderedBrokerIds.length === 0)
    throw new KafkaError('INVALID_REPLICATION_FACTOR', 'All brokers are fenced')
  const fencedBrokerIds = alternateRacks(brokers.filter(({ isFenced }) => isFenced))
  const startIndex = random.below(orderedBrokerIds.length)
  let followerShift = orderedBrokerIds.length > 1 ? random.below(orderedBrokerIds.length - 1) : 0
  const assignments: number[][] = []
  for (let index = 0; index < partitionCount; index += 1) {
    const partition = request.firstPartition + index
    if (partition > 0 && partition % orderedBrokerIds.length === 0) followerShift += 1
    const unfencedReplicas = selectReplicas(orderedBrokerIds, {
      firstIndex: (startIndex + partition) % orderedBrokerIds.length,
      followerShift,
      replicationFactor: Math.min(replicationFactor, orderedBrokerIds.length),
    })
    const fencedReplicas = selectReplicas(fencedBrokerIds, {
      firstIndex: partition,
      followerShift: 0,
      replicationFactor: replicationFactor - unfencedReplicas.length,
    })
    assignments.push([...unfencedReplicas, ...fencedReplicas])
  }
  return assignments
}

function selectReplicas(
  orderedBrokerIds: readonly number[],
  options: {
    readonly firstIndex: number
    readonly followerShift: number
    readonly replicationFactor: number
  },
): number[] {
  const brokerCount = orderedBrokerIds.length
  const replicas: number[] = []
  for (let replicaIndex = 0; replicaIndex < options.replicationFactor; replicaIndex += 1) {
    const distance =
      replicaIndex === 0 ? 0 : 1 + ((options.followerShift + replicaIndex - 1) % (brokerCount - 1))
    const brokerId = orderedBrokerIds[(options.firstIndex + distance) % brokerCount]
    assert(brokerId !== undefined, 'every replica has a broker')
    replicas.push(brokerId)
  }
  assert(new Set(replicas).size === replicas.length, 'the replicas of a partition are on different brokers')
  return replicas
}

/** Sorts the broker ids so that consecutive brokers are in different racks if possible. */
function alternateRacks(brokers: readonly BrokerImage[]): number[] {
  const brokerIdsByRack = new Map<string, number[]>()
  for (const broker of [...brokers].sort((a, b) => a.brokerId - b.brokerId)) {
    const rack = broker.rack ?? ''
    brokerIdsByRack.set(rack, [...(brokerIdsByRack.get(rack) ?? []), broker.brokerId])
  }
  const brokerIdsOfRacks = [...brokerIdsByRack.values()]
  const largestRackSize = Math.max(0, ...brokerIdsOfRacks.map((rack) => rack.length))
  const orderedBrokerIds: number[] = []
  for (let index = 0; index < largestRackSize; index += 1) {
    for (const rack of brokerIdsOfRacks) {
      const brokerId = rack[index]
      if (brokerId !== undefined) orderedBrokerIds.push(brokerId)
    }
  }
  return orderedBrokerIds
}
