import type { Uuid } from '../../protocol/index.ts'
import { type BrokerImage, isDirectoryOnline, UNASSIGNED_DIRECTORY } from './brokers.ts'

/** The leader id of a partition without a leader, in records and in the protocol. */
export const NO_LEADER = -1

/** The state of a partition. The object is immutable: `replay` replaces it on every change. */
export interface PartitionImage {
  readonly partition: number
  readonly replicas: readonly number[]
  /** Log directory of each replica, in the order of `replicas`. */
  readonly directories: readonly Uuid[]
  readonly inSyncReplicas: readonly number[]
  readonly removingReplicas: readonly number[]
  readonly addingReplicas: readonly number[]
  /**
   * Replicas whose removal left the ISR smaller than `min.insync.replicas`. They still contain
   * every committed record (KIP-966).
   */
  readonly eligibleLeaderReplicas: readonly number[]
  /**
   * Contains the last leader if both the ISR and `eligibleLeaderReplicas` are empty. Kafka calls this list
   * `LastKnownElr`.
   */
  readonly lastKnownLeaders: readonly number[]
  /** The id of the leader, or `NO_LEADER`. */
  readonly leaderId: number
  /** Increases with every new leader. */
  readonly leaderEpoch: number
  /** Increases with every change of the partition. */
  readonly partitionEpoch: number
}

/**
 * Returns the log directory of a replica. Returns `UNASSIGNED_DIRECTORY` if the broker has no replica of this
 * partition.
 */
export function directoryOf(
  partition: Pick<PartitionImage, 'replicas' | 'directories'>,
  brokerId: number,
): Uuid {
  return partition.directories[partition.replicas.indexOf(brokerId)] ?? UNASSIGNED_DIRECTORY
}

/** Returns the replicas whose broker is fenced or not registered, or whose directory has failed. */
export function offlineReplicas(
  partition: PartitionImage,
  brokers: ReadonlyMap<number, BrokerImage>,
): number[] {
  return partition.replicas.filter((replica) => {
    const broker = brokers.get(replica)
    return broker?.isFenced !== false || !isDirectoryOnline(broker, directoryOf(partition, replica))
  })
}

/** A topic. If a topic is deleted and re-created, it gets a new id. */
export interface TopicImage {
  readonly name: string
  readonly topicId: Uuid
  readonly partitions: readonly PartitionImage[]
}

/** Topics by name and by id. */
export class TopicsImage {
  readonly #byName = new Map<string, TopicImage>()
  readonly #byId = new Map<Uuid, TopicImage>()

  get count(): number {
    return this.#byName.size
  }

  get(name: string): TopicImage | undefined {
    return this.#byName.get(name)
  }

  getById(topicId: Uuid): TopicImage | undefined {
    return this.#byId.get(topicId)
  }

  all(): IterableIterator<TopicImage> {
    return this.#byName.values()
  }

  /** Replaces all topics with the topics of another image. Used only to load a snapshot. */
  replaceWith(newTopics: TopicsImage): void {
    this.#byName.clear()
    this.#byId.clear()
    for (const topic of newTopics.all()) this.put(topic)
  }

  /** Called only by replay. */
  put(topic: TopicImage): void {
    this.#byName.set(topic.name, topic)
    this.#byId.set(topic.topicId, topic)
  }

  /** Called only by replay. */
  remove(topic: TopicImage): void {
    this.#byName.delete(topic.name)
    this.#byId.delete(topic.topicId)
  }
}

/**
 * Returns true if the controller may elect the replica of a restarted broker before it has caught up. A restart changes
 * the leader epoch, which tells the last member of an ISR from the only replica of a partition that was just created.
 */
export function isLastResortReplica(
  partition: PartitionImage,
  brokerId: number,
  firstLeaderEpoch: number,
): boolean {
  const { inSyncReplicas, leaderEpoch } = partition
  const lastInSync = leaderEpoch > firstLeaderEpoch && inSyncReplicas.length === 1 ? inSyncReplicas : []
  return [lastInSync, partition.eligibleLeaderReplicas, partition.lastKnownLeaders].some((ids) =>
    ids.includes(brokerId),
  )
}
