/**
 * The share partitions of this broker. A share partition is created by the first fetch of a group. It is closed when
 * this broker stops being the partition leader, or when no member of the group has a session with this broker.
 */
import type { Clock, Logger } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { Partition } from '../replication/partition.ts'
import type { LeadershipListener, ReplicaManager } from '../replication/replica-manager.ts'
import { type DeadLetterWriter } from './dead-letter-writer.ts'
import type { ShareGroupConfig } from './group-config.ts'
import { MAX_SHARE_PARTITIONS } from './limits.ts'
import { SharePartition } from './share-partition.ts'
import { type ShareSession, ShareSessions } from './share-sessions.ts'
import type { SharePartitionKey, ShareStateStore } from './state-store.ts'

/** The dependencies of `SharePartitionManager`. */
export interface SharePartitionManagerOptions {
  readonly clock: Clock
  readonly logger: Logger
  readonly replicas: Pick<ReplicaManager, 'get' | 'find' | 'topicName' | 'wake'>
  readonly store: ShareStateStore
  readonly deadLetters: Pick<DeadLetterWriter, 'write'>
  readonly getGroupConfig: (groupId: string) => ShareGroupConfig
  /** group.share.max.share.sessions */
  readonly maxSessions: () => number
  /** Called with an unexpected error. */
  readonly onFatal: (error: unknown) => void
}

/** Opens and closes the share partitions of one broker. */
export class SharePartitionManager implements LeadershipListener {
  readonly sessions: ShareSessions
  readonly #options: SharePartitionManagerOptions
  /** Share partitions, keyed by `topic/partition` and then by group id. */
  readonly #partitions = new Map<string, Map<string, SharePartition>>()
  #count = 0
  #isStopped = false

  constructor(options: SharePartitionManagerOptions) {
    this.#options = options
    this.sessions = new ShareSessions(options.maxSessions, (session) => {
      this.releaseSessionRecords(session).catch((error: unknown) => options.onFatal(error))
    })
  }

  /** Number of open share partitions. */
  get count(): number {
    return this.#count
  }

  onLeader(partition: Partition): void {
    this.#closeForPartition(partition.topic, partition.partition)
  }

  onNotLeader(topic: string, partition: number): void {
    this.#closeForPartition(topic, partition)
  }

  stop(): void {
    this.#isStopped = true
    for (const partitionsByGroup of Array.from(this.#partitions.values())) {
      for (const sharePartition of Array.from(partitionsByGroup.values())) sharePartition.close()
    }
  }

  /**
   * Returns the share partition, and loads it if necessary.
   * @throws KafkaError UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION, NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR.
   */
  open(key: SharePartitionKey): SharePartition {
    const partition = this.#requireLeaderPartition(key)
    const partitionKey = `${partition.topic}/${partition.partition}`
    const partitionsByGroup = this.#partitions.get(partitionKey) ?? new Map<string, SharePartition>()
    const existingPartition = partitionsByGroup.get(key.groupId)
    if (existingPartition !== undefined && existingPartition.key.topicId === key.topicId)
      return existingPartition
    existingPartition?.close()
    if (this.#isStopped || this.#count >= MAX_SHARE_PARTITIONS) throw new KafkaError('NOT_LEADER_OR_FOLLOWER')
    const { clock, logger, store, deadLetters, getGroupConfig, replicas, onFatal } = this.#options
    const sharePartition = new SharePartition({
      key,
      partition,
      store,
      deadLetters,
      clock,
      logger,
      config: () => getGroupConfig(key.groupId),
      onChange: () => replicas.wake(partition),
      onClosed: (closedPartition) => this.#remove(partitionKey, closedPartition),
      onFatal,
    })
    this.#partitions.set(partitionKey, partitionsByGroup)
    partitionsByGroup.set(key.groupId, sharePartition)
    this.#count += 1
    return sharePartition
  }

  /** Returns the start offsets of a group. The stored ones can be behind, and are missing before the first delivery. */
  listStarted(
    groupId: string,
  ): { readonly topic: string; readonly partition: number; readonly offset: number }[] {
    return [...this.#partitions.values()]
      .flatMap((partitionsByGroup) => partitionsByGroup.get(groupId) ?? [])
      .flatMap(({ partition: { topic, partition }, inFlight }) =>
        inFlight === null ? [] : [{ topic, partition, offset: inFlight.startOffset }],
      )
  }

  /** Returns the share partition if it is open, otherwise undefined. @throws the same errors as `open`. */
  find(key: SharePartitionKey): SharePartition | undefined {
    const partition = this.#requireLeaderPartition(key)
    return this.#partitions.get(`${partition.topic}/${partition.partition}`)?.get(key.groupId)
  }

  /**
   * Releases all records of a member whose session has ended. If the release fails, the records remain acquired until
   * their locks expire.
   */
  async releaseSessionRecords(session: ShareSession): Promise<void> {
    await Promise.all(
      [...session.partitions.values()].map(async ({ topicId, partition }) => {
        try {
          await this.find({ groupId: session.groupId, topicId, partition })?.release(session.memberId)
        } catch (error) {
          if (!(error instanceof KafkaError)) throw error // a KafkaError is expected, for example after a leader change
        }
      }),
    ) // the number of promises is limited by MAX_SESSION_PARTITIONS
    if (!this.sessions.hasSessionsForGroup(session.groupId)) this.#closeGroup(session.groupId)
  }

  #requireLeaderPartition({ topicId, partition }: SharePartitionKey): Partition {
    const topic = this.#options.replicas.topicName(topicId)
    if (topic === undefined) throw new KafkaError('UNKNOWN_TOPIC_ID')
    const replica = this.#options.replicas.get(topic, partition)
    replica.checkLeadership()
    return replica
  }

  /**
   * Closes the share partitions of a group that has no sessions. An admin might reset the offsets while the group is
   * empty, so the next session must reload the state.
   */
  #closeGroup(groupId: string): void {
    for (const partitionsByGroup of Array.from(this.#partitions.values()))
      partitionsByGroup.get(groupId)?.close()
  }

  #closeForPartition(topic: string, partition: number): void {
    const partitionsByGroup = this.#partitions.get(`${topic}/${partition}`)
    if (partitionsByGroup === undefined) return
    for (const sharePartition of Array.from(partitionsByGroup.values())) sharePartition.close()
  }

  #remove(partitionKey: string, closedPartition: SharePartition): void {
    const partitionsByGroup = this.#partitions.get(partitionKey)
    if (partitionsByGroup?.get(closedPartition.key.groupId) !== closedPartition) return
    partitionsByGroup.delete(closedPartition.key.groupId)
    this.#count -= 1
    if (partitionsByGroup.size === 0) this.#partitions.delete(partitionKey)
  }
}
