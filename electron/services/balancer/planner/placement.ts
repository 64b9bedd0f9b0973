/** The replicas of a cluster while a plan takes shape. Every change goes through this class, which keeps the sums. */
import type { BalanceRequest } from '#contract/kafka/balancer'

export interface BrokerFacts {
  readonly id: number
  readonly rack: string | null
  readonly isUp: boolean
  /** Null before Kafka 3.3. */
  readonly disk: { readonly totalBytes: number; readonly usedBytes: number } | null
}

export interface PartitionFacts {
  readonly topic: string
  readonly topicId: string | null
  readonly partition: number
  readonly replicas: readonly number[]
  readonly inSyncReplicas: readonly number[]
  readonly sizeBytes: number
  /** True if the partition has no leader. `sizeBytes` is then 0, or the size of a replica that is behind. */
  readonly isSizePartial?: boolean
  /** Why the partition cannot change now, or null. It completes "The partition …". */
  readonly obstacle: string | null
}

/** With this obstacle, `replicas` contains both the old and the new brokers, so it proves no result. */
export const BEING_REASSIGNED = 'is already being reassigned'

/** `brokers` includes every broker that has a replica. */
export interface ClusterFacts {
  readonly brokers: readonly BrokerFacts[]
  readonly partitions: readonly PartitionFacts[]
}

export interface Broker extends BrokerFacts {
  /** Its position in `Placement.brokers`. */
  readonly index: number
  readonly isDrained: boolean
  /** True if it is up and stays. Only such brokers count for the averages. */
  readonly isActive: boolean
  readonly canReceive: boolean
  replicaCount: number
  sizeBytes: number
  incomingBytes: number
  /** The replicas that may move, by rising size. */
  readonly movable: Partition[]
}

export interface Partition {
  readonly facts: PartitionFacts
  readonly sizeBytes: number
  readonly isSelected: boolean
  readonly obstacle: string | null
  /** True if the soft goals may change it. */
  readonly isMovable: boolean
  /** The replicas of its topic on each broker, by the broker's index. All partitions of a topic share it. */
  readonly topicCounts: Int32Array
  replicas: Broker[]
  reason: string | null
}

export class Placement {
  readonly brokers: readonly Broker[]
  readonly partitions: readonly Partition[]
  /** 0 if racks play no part. */
  readonly rackCount: number
  readonly #diskLimit: number
  readonly #brokersById: ReadonlyMap<number, Broker>

  constructor(facts: ClusterFacts, request: BalanceRequest) {
    const { task, ontoBrokerIds } = request
    this.#diskLimit = request.diskLimitPercent / 100
    this.brokers = facts.brokers.map((broker, index) => {
      const isDrained = task.type === 'drain' && task.brokerIds.includes(broker.id)
      const isActive = broker.isUp && !isDrained
      const canReceive = isActive && (ontoBrokerIds.length === 0 || ontoBrokerIds.includes(broker.id))
      return {
        ...broker,
        index,
        isDrained,
        isActive,
        canReceive,
        replicaCount: 0,
        sizeBytes: 0,
        incomingBytes: 0,
        movable: [],
      }
    })
    this.#brokersById = new Map(this.brokers.map((broker) => [broker.id, broker]))
    const hasRacks = !request.ignoresRacks && facts.brokers.every(({ rack, isUp }) => rack !== null || !isUp)
    this.rackCount = hasRacks ? new Set(facts.brokers.flatMap(({ rack }) => rack ?? [])).size : 0
    const topics = new Set(request.topics)
    const pinned = new Set(request.pinned.map(nameOf))
    const countsByTopic = new Map<string, Int32Array>()
    this.partitions = facts.partitions
      .map((partition): Partition => {
        const replicas = this.brokersOf(partition.replicas)
        const isSelected = topics.size === 0 || topics.has(partition.topic)
        const obstacle =
          pinned.size > 0 && pinned.has(nameOf(partition)) ? 'is kept in place' : partition.obstacle
        const isMovable = isSelected && obstacle === null && replicas.every(({ isUp }) => isUp)
        const topicCounts = countsByTopic.get(partition.topic) ?? new Int32Array(this.brokers.length)
        countsByTopic.set(partition.topic, topicCounts)
        for (const { index } of replicas) topicCounts[index] = (topicCounts[index] ?? 0) + 1
        return {
          facts: partition,
          topicCounts,
          sizeBytes: partition.sizeBytes,
          isSelected,
          obstacle,
          isMovable,
          replicas,
          reason: null,
        }
      })
      .sort((first, second) => first.sizeBytes - second.sizeBytes)
    for (const partition of this.partitions)
      for (const broker of partition.replicas) {
        broker.replicaCount += 1
        broker.sizeBytes += partition.sizeBytes
        if (partition.isMovable) broker.movable.push(partition)
      }
  }

  /** Leaves out unknown ids. */
  brokersOf(ids: readonly number[]): Broker[] {
    return ids.flatMap((id) => this.#brokersById.get(id) ?? [])
  }

  /** Returns in how many racks the replicas are. A broker that is down may have an unknown rack, which counts as its own. */
  spreadOf(replicas: readonly Broker[]): number {
    if (this.rackCount === 0) return 0
    return Math.min(this.rackCount, new Set(replicas.map(({ rack, id }) => rack ?? id)).size)
  }

  /** Old replicas are deleted only after a wave, so the space that a plan frees does not count. */
  hasRoom({ disk, incomingBytes, id }: Broker, { sizeBytes, facts }: Partition): boolean {
    if (disk === null || sizeBytes === 0 || facts.replicas.includes(id)) return true
    return disk.usedBytes + incomingBytes + sizeBytes <= this.#diskLimit * disk.totalBytes
  }

  /** True if the replica can move without breaking a hard goal. */
  canMove(partition: Partition, from: Broker, to: Broker): boolean {
    const { replicas } = partition
    if (replicas.includes(to) || !this.hasRoom(to, partition)) return false
    if (!to.canReceive && !(to.isActive && partition.facts.replicas.includes(to.id))) return false
    if (this.rackCount === 0 || from.rack === to.rack) return true
    const hasOtherIn = (rack: string | null) =>
      replicas.some((broker) => broker !== from && broker.rack === rack)
    return !hasOtherIn(to.rack) || hasOtherIn(from.rack)
  }

  move(partition: Partition, { from, to, reason }: { from: Broker; to: Broker; reason: string }): void {
    this.set(
      partition,
      partition.replicas.map((broker) => (broker === from ? to : broker)),
      reason,
    )
  }

  set(partition: Partition, replicas: Broker[], reason: string): void {
    for (const broker of partition.replicas) if (!replicas.includes(broker)) count(broker, partition, -1)
    for (const broker of replicas) if (!partition.replicas.includes(broker)) count(broker, partition, 1)
    partition.replicas = replicas
    partition.reason ??= reason
  }
}

export function nameOf({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${topic}-${partition}`
}

/** Returns the index of the first partition with at least this size. */
export function findBySize(partitions: readonly Partition[], sizeBytes: number): number {
  let [low, high] = [0, partitions.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((partitions[middle]?.sizeBytes ?? 0) < sizeBytes) low = middle + 1
    else high = middle
  }
  return low
}

function count(broker: Broker, partition: Partition, sign: 1 | -1): void {
  const { sizeBytes, facts, isMovable, topicCounts } = partition
  topicCounts[broker.index] = (topicCounts[broker.index] ?? 0) + sign
  broker.replicaCount += sign
  broker.sizeBytes += sign * sizeBytes
  if (!facts.replicas.includes(broker.id)) broker.incomingBytes += sign * sizeBytes
  if (!isMovable) return
  const index = findBySize(broker.movable, sizeBytes)
  if (sign > 0) broker.movable.splice(index, 0, partition)
  else broker.movable.splice(broker.movable.indexOf(partition, index), 1)
}
