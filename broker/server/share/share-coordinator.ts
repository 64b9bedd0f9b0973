/**
 * The share coordinator of one broker. For each share partition, it stores the start offset and the delivery states of
 * the records from that offset onwards. It does not store members or record locks.
 *
 * Invariants: a response is sent only after the change has been committed; requests with an old leader epoch or state
 * epoch are fenced. Source: KIP-932.
 */

import { type Clock, describeError, type Logger } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CoordinatorReplicas } from '../coordinator/shard-log.ts'
import { ShardManager } from '../coordinator/shard-manager.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { Partition } from '../replication/partition.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import type { LeadershipListener } from '../replication/replica-manager.ts'
import { PRUNE_INTERVAL_MS } from './limits.ts'
import { SHARE_STATE_TOPIC } from './share-state-topic.ts'
import { StateShard } from './state-shard.ts'
import {
  type SharePartitionKey,
  type ShareStateStore,
  type StateChange,
  type StateSummary,
  type StoredState,
  toCoordinatorKey,
} from './state-store.ts'
import type { SnapshotRule } from './state-table.ts'

/** The dependencies of `ShareCoordinator`. */
export interface ShareCoordinatorOptions {
  readonly clock: Clock
  readonly replicas: CoordinatorReplicas
  readonly image: Pick<ClusterImage, 'features' | 'topics'>
  readonly logger: Logger
  /** share.coordinator.snapshot.update.records.per.snapshot */
  readonly updatesPerSnapshot: () => number
  /** share.coordinator.write.timeout.ms */
  readonly writeTimeoutMs: () => number
}

/** The share coordinator of one broker. */
export class ShareCoordinator implements LeadershipListener, ShareStateStore {
  readonly #options: ShareCoordinatorOptions
  readonly #shards: ShardManager<StateShard>

  constructor(options: ShareCoordinatorOptions) {
    this.#options = options
    const { clock, replicas, logger, image, writeTimeoutMs } = options
    this.#shards = new ShardManager({
      topic: SHARE_STATE_TOPIC,
      partitionForKey: (key) => partitionForKey(image, SHARE_STATE_TOPIC, key),
      replicas,
      clock,
      logger,
      commitTimeoutMs: writeTimeoutMs,
      createShard: (log) => new StateShard(log, clock),
      survivesReelection: false,
      periodicTasks: [{ intervalMs: PRUNE_INTERVAL_MS, run: () => this.prune() }],
    })
  }

  onLeader(partition: Partition): void {
    this.#shards.onLeader(partition)
  }

  onNotLeader(topic: string, partition: number): void {
    this.#shards.onNotLeader(topic, partition)
  }

  /** Unloads all partitions of `__share_group_state` and stops the periodic deletion of old records. */
  stop(): void {
    this.#shards.stop()
  }

  async read(key: SharePartitionKey, leaderEpoch: number): Promise<StoredState> {
    const shard = this.#requireShard(key)
    const state = shard.table.read(key, leaderEpoch)
    this.#checkPartitionExists(key)
    await shard.store(shard.table.createLeaderEpochRecord(key, leaderEpoch, this.#snapshotRule))
    return state
  }

  async write(key: SharePartitionKey, change: StateChange): Promise<void> {
    const shard = this.#requireShard(key)
    const record = shard.table.createChangeRecord(key, change, this.#snapshotRule)
    this.#checkPartitionExists(key)
    await shard.store(record)
  }

  async initialize(
    key: SharePartitionKey,
    initialState: { readonly stateEpoch: number; readonly startOffset: number },
  ): Promise<void> {
    const shard = this.#requireShard(key)
    const record = shard.table.createInitializationRecord(key, initialState, this.#options.clock.nowMs())
    this.#checkPartitionExists(key)
    await shard.store(record)
  }

  async remove(key: SharePartitionKey): Promise<void> {
    const shard = this.#requireShard(key)
    await shard.store(shard.table.createRemovalRecord(key))
  }

  async summarize(key: SharePartitionKey): Promise<StateSummary> {
    const shard = this.#requireShard(key)
    const summary = shard.table.summary(key)
    // Wait until pending writes are committed, so that the response contains only committed state.
    await shard.store(null)
    return summary
  }

  /** Deletes outdated records from the `__share_group_state` partitions that this broker leads. */
  prune(): void {
    for (const shard of this.#shards.loadedShards()) {
      try {
        shard.prune((key) => this.#options.image.topics.getById(key.topicId) === undefined)
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        this.#options.logger.warn('cannot delete old records of the share state topic', {
          partition: shard.log.partition.partition,
          error: describeError(error),
        })
      }
    }
  }

  get #snapshotRule(): SnapshotRule {
    return { updatesPerSnapshot: this.#options.updatesPerSnapshot(), nowMs: this.#options.clock.nowMs() }
  }

  #requireShard(key: SharePartitionKey): StateShard {
    if (key.groupId === '') throw new KafkaError('INVALID_REQUEST', 'The group id is empty')
    if (key.partition < 0) {
      throw new KafkaError('INVALID_REQUEST', 'The partition id cannot be a negative number.')
    }
    return this.#shards.require(toCoordinatorKey(key))
  }

  #checkPartitionExists({ topicId, partition }: SharePartitionKey): void {
    if (this.#options.image.topics.getById(topicId)?.partitions[partition] === undefined) {
      throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    }
  }
}
