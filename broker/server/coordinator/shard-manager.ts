/**
 * Manages the shards of the group, transaction and share coordinators. Each coordinator stores its state in
 * an internal topic. A shard is the state of one partition of this topic. The broker loads the shard when it
 * becomes the leader of the partition, and closes the shard when another broker becomes the leader.
 *
 * Invariant: there is exactly one shard for each partition of the internal topic that this broker leads.
 */

import type { CancelTimer } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { Timer } from '../metrics/histogram.ts'
import type { Partition } from '../replication/partition.ts'
import type { LeadershipListener } from '../replication/replica-manager.ts'
import type { RecordVisitor } from './log-loader.ts'
import { ShardLog, type ShardLogOptions } from './shard-log.ts'

/** The state of one partition of a coordinator. The methods of `RecordVisitor` replay stored records. */
export interface CoordinatorShard extends RecordVisitor {
  readonly log: ShardLog
  /** Called after all stored records are replayed. The shard can start its timers here. */
  onLoaded?(recordCount: number): void
  /**
   * Called after the shard is closed, for example because this broker has lost the partition leadership. The shard must
   * cancel its timers here.
   */
  onClosed?(): void
}

/** A task that a coordinator repeats, for example to delete expired state. */
export interface PeriodicTask {
  readonly intervalMs: number
  readonly run: () => void
}

/** The functions with which a coordinator creates and finds its shards. */
export interface ShardManagerOptions<Shard extends CoordinatorShard>
  extends Omit<ShardLogOptions, 'partition'> {
  /** The internal topic. */
  readonly topic: string
  /** Returns the partition that stores a key (such as a group id), or -1 if the topic does not exist. */
  readonly partitionForKey: (key: string) => number
  readonly createShard: (log: ShardLog) => Shard
  /**
   * If true, a loaded shard is kept when this broker is re-elected as the partition's leader. If false, it is reloaded.
   */
  readonly survivesReelection: boolean
  readonly periodicTasks: readonly PeriodicTask[]
}

/** All shards of one coordinator on this broker. */
export class ShardManager<Shard extends CoordinatorShard> implements LeadershipListener {
  readonly loadTimer: Timer
  readonly #options: ShardManagerOptions<Shard>
  readonly #shardsByPartition = new Map<number, Shard>()
  readonly #cancelTimerFunctions: readonly CancelTimer[]
  #isStopped = false

  constructor(options: ShardManagerOptions<Shard>) {
    this.#options = options
    this.loadTimer = new Timer(options.clock)
    this.#cancelTimerFunctions = options.periodicTasks.map(({ intervalMs, run }) =>
      options.clock.every(intervalMs, run),
    )
  }

  onLeader(partition: Partition): void {
    if (partition.topic !== this.#options.topic || this.#isStopped) return
    if (this.#tryKeepAfterReelection(partition)) return
    this.#closeShard(partition.partition)
    const log = new ShardLog({ ...this.#options, partition })
    const shard = this.#options.createShard(log)
    this.#shardsByPartition.set(partition.partition, shard)
    const stopTimer = this.loadTimer.start()
    log.load(shard, (recordCount) => {
      stopTimer()
      shard.onLoaded?.(recordCount)
    })
  }

  onNotLeader(topic: string, partition: number): void {
    if (topic === this.#options.topic) this.#closeShard(partition)
  }

  /** Closes all shards and stops periodic tasks. */
  stop(): void {
    this.#isStopped = true
    for (const cancel of this.#cancelTimerFunctions) cancel()
    for (const partition of this.#shardsByPartition.keys()) this.#closeShard(partition)
  }

  /** All shards, including shards that are loading or that failed to load. */
  all(): Iterable<Shard> {
    return this.#shardsByPartition.values()
  }

  /** The loaded shards. */
  loadedShards(): Shard[] {
    return [...this.#shardsByPartition.values()].filter(({ log }) => log.isActive)
  }

  /** The loaded shard of a partition, or undefined. */
  find(partition: number): Shard | undefined {
    const shard = this.#shardsByPartition.get(partition)
    return shard?.log.isActive === true ? shard : undefined
  }

  /**
   * Returns the shard that stores `key`. @throws KafkaError NOT_COORDINATOR or COORDINATOR_LOAD_IN_PROGRESS if that
   * shard is not loaded on this broker.
   */
  require(key: string): Shard {
    const { topic, replicas, partitionForKey } = this.#options
    const partition = partitionForKey(key)
    replicas.find(topic, partition) // Called for its side effect: it applies a pending leadership change.
    const shard = this.#shardsByPartition.get(partition)
    if (shard === undefined) throw new KafkaError('NOT_COORDINATOR')
    shard.log.requireActive()
    return shard
  }

  /**
   * Keeps the loaded shard and returns true if `survivesReelection` is set and the leader epoch has increased by
   * exactly one. In that case, no other broker can have been the leader in between, so the state in memory still
   * matches the log.
   */
  #tryKeepAfterReelection(partition: Partition): boolean {
    const log = this.find(partition.partition)?.log
    if (!this.#options.survivesReelection || log?.partition !== partition) return false
    if (partition.leaderEpoch !== log.leaderEpoch + 1) return false
    log.leaderEpoch = partition.leaderEpoch
    return true
  }

  #closeShard(partition: number): void {
    const shard = this.#shardsByPartition.get(partition)
    this.#shardsByPartition.delete(partition)
    shard?.log.close()
    shard?.onClosed?.()
  }
}
