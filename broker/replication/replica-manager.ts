/**
 * Manages all replicas of this broker. It applies changes of the metadata image. Handlers and coordinators
 * append and read records only through the manager. Opening and deleting many logs takes seconds, so this
 * happens in the background. If a request uses a partition, the pending change of this partition is applied
 * first.
 */

import { assert } from '../base/assert.ts'
import { runInSlices } from '../base/background-work.ts'
import type { CancelTimer, Clock } from '../base/clock.ts'
import { deferred } from '../base/deferred.ts'
import type { LogConfig } from '../base/log-config.ts'
import { describeError, type Logger } from '../base/logger.ts'
import type { Runtime } from '../base/runtime.ts'
import type { FailedDirectory, LogDirectories } from '../log/log-directories.ts'
import type { AppendOrigin, AppendResult } from '../log/log-types.ts'
import { partitionDirectoryName } from '../log/segment-names.ts'
import { findFullDiskError } from '../log/storage-error.ts'
import type { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { directoryOf, type PartitionImage, type TopicImage } from '../metadata/topics.ts'
import type { AlterPartitionRequestInput, AlterPartitionResponse } from '../wire/generated/alter-partition.ts'
import type {
  AssignReplicasToDirsRequestInput,
  AssignReplicasToDirsResponse,
} from '../wire/generated/assign-replicas-to-dirs.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { Uuid } from '../wire/reader.ts'
import { DirectoryAssignments, type UnreportedReplica } from './directory-assignments.ts'
import type { FollowerFetch } from './followers.ts'
import { type BacklogItem, ImageBacklog } from './image-backlog.ts'
import { IsrChanges } from './isr-changes.ts'
import { type CommitState, Partition, type PartitionServices, type PartitionSettings } from './partition.ts'
import { Purgatory, type WaitingOperation } from './purgatory.ts'
import { ReplicaFetchers } from './replica-fetchers.ts'
import { ReplicaMetrics } from './replica-metrics.ts'
import { ReplicaMoves } from './replica-moves.ts'
import { ReplicationQuota } from './replication-quota.ts'
import { quotaLimitsOf, type ReplicationSettings } from './replication-settings.ts'

/** The topic settings that replicas use. */
export interface TopicSettings {
  readonly logConfig: LogConfig
  readonly minInSyncReplicas: number
  readonly leaderThrottledReplicas: ThrottledReplicas
  readonly followerThrottledReplicas: ThrottledReplicas
}

/** All replicas of a topic, or a list of `partition:broker`. */
type ThrottledReplicas = 'all' | ReadonlySet<string>

/** Minimum interval between two ISR checks. */
const MIN_ISR_CHECK_MS = 100

/** Receives leadership changes. Coordinators use them to load and unload their partitions. */
export interface LeadershipListener {
  onLeader(partition: Partition): void
  /** Called when another broker becomes the leader, or when the topic is deleted. */
  onNotLeader(topic: string, partition: number): void
}

/** An append that waits for acknowledgement. */
export interface PendingCommit {
  readonly partition: Partition
  /** 1 waits only for the leader. All other values wait for all in-sync replicas. */
  readonly acks?: number
  /** The leader epoch of the append. After a new election, the records may have been truncated. */
  readonly leaderEpoch: number
  readonly lastOffset: number
}

/** The logs, the metadata image, the settings and the connection to the controller. */
export interface ReplicaManagerOptions {
  readonly brokerId: number
  readonly runtime: Pick<Runtime, 'clock' | 'network'>
  readonly logs: LogDirectories
  readonly logger: Logger
  readonly image: ClusterImage
  readonly topicSettings: (topic: string) => TopicSettings
  readonly settings: () => ReplicationSettings
  /** The current broker epoch, or -1 before the registration. */
  readonly brokerEpoch: () => number
  /** Rejects with KafkaError if the controller cannot be reached. */
  readonly alterPartition: (request: AlterPartitionRequestInput) => Promise<AlterPartitionResponse>
  /** Rejects with KafkaError if the controller cannot be reached. */
  readonly assignReplicas: (
    request: AssignReplicasToDirsRequestInput,
  ) => Promise<AssignReplicasToDirsResponse>
  /** Called after an unexpected error, which is a bug. */
  readonly onFatal: (error: unknown) => void
}

/** An offline replica: its directory has failed, or its log could not be opened. */
interface OfflineReplica {
  readonly topicId: Uuid
  readonly topic: string
  readonly partition: number
  /** Null if the directory is unknown. */
  readonly directoryId: Uuid | null
}

/** Creates, updates and deletes the replicas of this broker. */
export class ReplicaManager {
  readonly metrics: ReplicaMetrics
  readonly brokerId: number
  readonly #clock: Clock
  readonly #logs: LogDirectories
  readonly #moves: ReplicaMoves
  readonly #assignments: DirectoryAssignments
  readonly #logger: Logger
  readonly #topicSettings: (topic: string) => TopicSettings
  readonly #purgatory: Purgatory
  readonly #isrChanges: IsrChanges
  readonly #fetchers: ReplicaFetchers
  readonly #services: PartitionServices
  readonly #cancelIsrCheck: CancelTimer
  /** Counts the bytes that followers of throttled replicas fetch from this broker. */
  readonly leaderQuota: ReplicationQuota
  readonly #byTopic = new Map<string, Map<number, Partition>>()
  /** Offline replicas by directory name, for example `orders-3`. */
  readonly #offline = new Map<string, OfflineReplica>()
  readonly #syncing = new Set<Partition>()
  readonly #backlog: ImageBacklog
  #isCatchingUp = false
  #upToDate = deferred<void>()
  #cancelCatchUp: CancelTimer = () => {}
  readonly #onFatal: (error: unknown) => void
  #listeners: LeadershipListener[] = []
  #image: ClusterImage
  /** Number of records that clients have appended since the start, for metrics. */
  recordsIn = 0

  constructor(options: ReplicaManagerOptions) {
    const { brokerId, runtime, image, logger, settings, brokerEpoch, onFatal } = options
    this.brokerId = brokerId
    this.#logs = options.logs
    this.#logger = logger
    this.#image = image
    this.#clock = runtime.clock
    this.#backlog = new ImageBacklog(image)
    this.#topicSettings = options.topicSettings
    this.#purgatory = new Purgatory(runtime.clock)
    this.#onFatal = onFatal
    this.#isrChanges = new IsrChanges({
      brokerId,
      brokerEpoch,
      clock: runtime.clock,
      logger,
      send: options.alterPartition,
      onFatal,
    })
    this.leaderQuota = new ReplicationQuota(runtime.clock, () =>
      quotaLimitsOf(settings(), 'leaderThrottledRate'),
    )
    this.#fetchers = new ReplicaFetchers({
      quota: new ReplicationQuota(runtime.clock, () => quotaLimitsOf(settings(), 'followerThrottledRate')),
      runtime,
      brokerId,
      brokerEpoch,
      image,
      settings,
      logger,
      onRecordsAvailable: (partition) => this.#purgatory.wake(partition.watchers),
      onFatal,
    })
    this.#assignments = new DirectoryAssignments({
      clock: runtime.clock,
      logger,
      brokerId,
      brokerEpoch,
      unreportedReplicas: () => this.#unreportedReplicas(),
      send: options.assignReplicas,
      onFatal,
    })
    this.#moves = new ReplicaMoves({
      clock: runtime.clock,
      logger,
      logs: this.#logs,
      quota: new ReplicationQuota(runtime.clock, () => quotaLimitsOf(settings(), 'alterLogDirsRate')),
      onMoved: (partition) => {
        this.#purgatory.wake(partition.watchers)
        if (partition.log.isSyncDue) this.#sync(partition).catch(onFatal)
        this.#assignments.check()
      },
      onFatal,
    })
    this.metrics = new ReplicaMetrics(runtime.clock)
    this.#services = {
      metrics: this.metrics,
      clock: runtime.clock,
      lagTimeMs: () => settings().replicaLagTimeMaxMs,
      brokerOf: (id) => image.brokers.get(id),
      proposeIsr: (partition, proposal) => this.#isrChanges.propose(partition, proposal),
    }
    // Half of replica.lag.time.max.ms, as in Kafka. A stopped follower therefore leaves the ISR after at most
    // 1.5 times replica.lag.time.max.ms.
    const checkMs = Math.max(MIN_ISR_CHECK_MS, settings().replicaLagTimeMaxMs / 2)
    this.#cancelIsrCheck = runtime.clock.every(checkMs, () => {
      for (const partition of this.partitions()) partition.shrinkIsr()
    })
  }

  /** Stops fetchers, ISR proposals and timers. Waiting requests complete when they time out. */
  stop(): void {
    this.#cancelIsrCheck()
    this.#cancelCatchUp()
    this.#upToDate.resolve()
    this.#fetchers.stop()
    this.#isrChanges.stop()
    this.#moves.stop()
    this.#assignments.stop()
  }

  addListener(listener: LeadershipListener): void {
    this.#listeners = [...this.#listeners, listener]
  }

  get waitingCount(): number {
    return this.#purgatory.waitingCount
  }

  get offlineCount(): number {
    return this.#offline.size
  }

  get minFetchRate(): number {
    return this.#fetchers.minFetchRate
  }

  /** All replicas of this broker. */
  *partitions(): Generator<Partition> {
    for (const partitions of this.#byTopic.values()) yield* partitions.values()
  }

  /** The replica of a partition on this broker, or undefined. */
  find(topic: string, partition: number): Partition | undefined {
    if (!this.#backlog.isEmpty) this.#applyPending(topic, partition)
    return this.#findOpenReplica(topic, partition)
  }

  #findOpenReplica(topic: string, partition: number): Partition | undefined {
    return this.#byTopic.get(topic)?.get(partition)
  }

  /** Returns the name of a topic, or undefined if the topic does not exist. */
  topicName(topicId: Uuid): string | undefined {
    return this.#image.topics.getById(topicId)?.name
  }

  /** @throws KafkaError UNKNOWN_TOPIC_OR_PARTITION, NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR. */
  get(topic: string, partition: number): Partition {
    const replica = this.find(topic, partition)
    if (replica !== undefined) return replica
    if (this.#offline.has(partitionDirectoryName(topic, partition))) {
      throw new KafkaError('KAFKA_STORAGE_ERROR', 'The log directory of the replica is offline')
    }
    if (this.#image.topics.get(topic)?.partitions[partition] === undefined) {
      throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    }
    throw new KafkaError('NOT_LEADER_OR_FOLLOWER')
  }

  /**
   * Applies image changes to the replicas: as many as fit into one time slice immediately, the rest in the background.
   */
  apply(changes: ImageChanges): void {
    this.#backlog.add(changes)
    if (this.#isCatchingUp) return
    this.#isCatchingUp = true
    this.#upToDate = deferred()
    this.#cancelCatchUp = runInSlices(this.#clock, () => this.#catchUpStep())
  }

  /** Resolves when all replicas match the image, or when the broker stops. */
  whenUpToDate(): Promise<void> {
    return this.#isCatchingUp ? this.#upToDate.promise : Promise.resolve()
  }

  #catchUpStep(): boolean {
    const item = this.#backlog.next()
    if (item !== null) {
      this.#applyOne(item)
      return true
    }
    this.#isCatchingUp = false
    this.#fetchers.refresh()
    this.#assignments.check()
    this.#upToDate.resolve()
    return false
  }

  #applyOne(item: BacklogItem): void {
    if (item.kind === 'changed') {
      this.#update(item.topic, item.partition)
      return
    }
    const { topic } = item
    for (const partition of this.#byTopic.get(topic.name)?.values() ?? []) {
      if (partition.topicId !== topic.topicId) continue
      this.#remove(partition)
      return
    }
    for (const [name, offline] of this.#offline) {
      if (offline.topicId === topic.topicId) this.#offline.delete(name)
    }
    this.#backlog.markRemoved(topic)
  }

  /** Applies the pending change of a partition immediately, because a request needs it. */
  #applyPending(name: string, partition: number): void {
    const topic = this.#image.topics.get(name)
    const image = topic?.partitions[partition]
    const existing = this.#findOpenReplica(name, partition)
    if (topic !== undefined && image !== undefined) {
      if (existing?.image !== image) this.#update(topic, image)
    } else if (existing !== undefined) this.#remove(existing)
  }

  /**
   * Moves the replica to another log directory of this broker. If the broker does not host the partition yet, it
   * remembers the directory for when it does. @throws KafkaError LOG_DIR_NOT_FOUND, KAFKA_STORAGE_ERROR,
   * UNKNOWN_TOPIC_OR_PARTITION, REPLICA_NOT_AVAILABLE.
   */
  move(topic: string, partition: number, path: string): void {
    this.#logs.at(path)
    if (this.find(topic, partition) === undefined && this.#image.topics.get(topic) !== undefined) {
      this.#logs.requestDirectory({ topic, partition, path })
    }
    let replica: Partition
    try {
      replica = this.get(topic, partition)
    } catch (error) {
      if (!(error instanceof KafkaError) || error.errorName !== 'NOT_LEADER_OR_FOLLOWER') throw error
      throw new KafkaError('REPLICA_NOT_AVAILABLE', 'The broker does not have this replica yet', {
        cause: error,
      })
    }
    this.#moves.begin(replica, path)
  }

  /** Applies changed topic configs to the logs of the topic. */
  applySettings(topic: string): void {
    const partitions = this.#byTopic.get(topic)
    if (partitions === undefined) return
    const settings = this.#topicSettings(topic)
    for (const partition of partitions.values()) {
      partition.log.applyConfig(settings.logConfig)
      partition.applySettings(this.#settingsOf(settings, partition.partition))
    }
  }

  /** Deletes the directories of replicas that were removed while this broker was stopped. */
  removeStrays(): void {
    for (const { topic, partition } of this.#logs.storedPartitions()) {
      if (this.#findOpenReplica(topic, partition) !== undefined) continue
      const knownTopic = this.#image.topics.get(topic)
      if (knownTopic !== undefined && this.#isReplica(knownTopic, partition)) continue // still assigned, but its log could not be opened
      this.#logger.info('deleting a replica that no longer belongs to this broker', { topic, partition })
      this.#logs.delete(topic, partition)
    }
  }

  /** Appends records and notifies waiting requests. @throws KafkaError. */
  append(
    partition: Partition,
    records: Buffer,
    options: { readonly acks: number; readonly origin: AppendOrigin },
  ): AppendResult {
    const result = this.#appendAsLeader(partition, records, options)
    const recordCount = result.isDuplicate ? 0 : result.lastOffset - result.firstOffset + 1
    this.metrics.topics.countAppend(partition.topic, recordCount, result.sizeBytes)
    if (!result.isDuplicate) {
      this.recordsIn += recordCount
      this.#purgatory.wake(partition.watchers)
      if (partition.log.isSyncDue) this.#sync(partition).catch(this.#onFatal)
    }
    return result
  }

  /** As in Kafka, a full disk takes the directory offline if another replica can become the leader. */
  #appendAsLeader(partition: Partition, ...append: Parameters<Partition['append']>): AppendResult {
    try {
      return partition.append(...append)
    } catch (error) {
      const fullDisk = findFullDiskError(error)
      const canMove = partition.image.inSyncReplicas.some((replica) => replica !== this.brokerId)
      if (fullDisk !== null && canMove) this.#logs.failFullDirectory(partition.log, fullDisk)
      throw error
    }
  }

  /** Syncs the records if flush.messages requires it. Appends during a sync share the next sync. */
  async #sync(partition: Partition): Promise<void> {
    if (this.#syncing.has(partition)) return
    this.#syncing.add(partition)
    let { log } = partition
    try {
      while (partition.log.isSyncDue) {
        log = partition.log
        await log.flush()
        partition.recordSync(true)
        this.#purgatory.wake(partition.watchers)
      }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      if (partition.log !== log) return // the replica was moved to another directory, where all records are synced
      this.#logger.error('sync failed', {
        topic: partition.topic,
        partition: partition.partition,
        error: describeError(error),
      })
      partition.recordSync(false)
      this.#purgatory.wake(partition.watchers)
    } finally {
      this.#syncing.delete(partition)
    }
  }

  /** Records the follower's fetch offset and notifies waiting requests. @throws KafkaError. */
  recordFetch(partition: Partition, fetch: FollowerFetch): void {
    if (partition.recordFetch(fetch)) this.#purgatory.wake(partition.watchers)
  }

  /** Returns the state of an append that waits for acknowledgement. */
  commitState({ partition, acks, leaderEpoch, lastOffset }: PendingCommit): CommitState {
    return acks === 1 ? partition.syncState(lastOffset) : partition.commitState(leaderEpoch, lastOffset)
  }

  /** Checks waiting requests again after a change other than an append. */
  wake(partition: Partition): void {
    this.#purgatory.wake(partition.watchers)
  }

  /** `operation` waits for a change of `partitions`, until it times out or `signal` aborts. */
  wait(
    operation: WaitingOperation,
    options: {
      readonly partitions: readonly Partition[]
      readonly maxWaitMs: number
      readonly signal?: AbortSignal
    },
  ): void {
    this.#purgatory.wait(operation, {
      lists: options.partitions.map((partition) => partition.watchers),
      maxWaitMs: options.maxWaitMs,
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    })
  }

  #update(topic: TopicImage, image: PartitionImage): void {
    const existing = this.#findOpenReplica(topic.name, image.partition)
    if (!image.replicas.includes(this.brokerId)) {
      if (existing !== undefined) this.#remove(existing)
      this.#offline.delete(partitionDirectoryName(topic.name, image.partition))
      return
    }
    if (this.#isOffline(topic, image.partition)) return
    if (existing === undefined || existing.topicId !== topic.topicId) this.#openReplica(topic, image)
    else this.#applyPartitionImage(existing, image)
  }

  #applyPartitionImage(partition: Partition, image: PartitionImage): void {
    const wasLeader = partition.isLeader
    if (partition.image === image) return
    const hasBecomeLeader = partition.update(image)
    if (hasBecomeLeader) for (const listener of this.#listeners) listener.onLeader(partition)
    if (wasLeader && !partition.isLeader) this.#notifyNotLeader(partition)
    this.#fetchers.update(partition)
    this.#purgatory.wake(partition.watchers)
  }

  #openReplica(topic: TopicImage, image: PartitionImage): void {
    const existing = this.#findOpenReplica(topic.name, image.partition)
    if (existing !== undefined) this.#remove(existing)
    this.#offline.delete(partitionDirectoryName(topic.name, image.partition))
    const settings = this.#topicSettings(topic.name)
    let partition: Partition
    try {
      const log = this.#logs.open({
        topic: topic.name,
        partition: image.partition,
        topicId: topic.topicId,
        config: settings.logConfig,
        directoryId: directoryOf(image, this.brokerId),
      })
      partition = new Partition({
        topic: topic.name,
        topicId: topic.topicId,
        brokerId: this.brokerId,
        image,
        log,
        settings: this.#settingsOf(settings, image.partition),
        services: this.#services,
      })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#logger.error('opening a replica failed', {
        topic: topic.name,
        partition: image.partition,
        error: describeError(error),
      })
      this.#markOffline({
        topic: topic.name,
        topicId: topic.topicId,
        partition: image.partition,
        directoryId: null,
      })
      return
    }
    const partitions = this.#byTopic.get(topic.name) ?? new Map<number, Partition>()
    partitions.set(image.partition, partition)
    this.#byTopic.set(topic.name, partitions)
    if (this.#logs.all.length > 1) this.#moves.resume(partition)
    if (partition.isLeader) for (const listener of this.#listeners) listener.onLeader(partition)
    this.#fetchers.update(partition)
  }

  #remove(partition: Partition): void {
    this.#moves.cancel(partition)
    this.#release(partition)
    this.#logs.delete(partition.topic, partition.partition)
  }

  #release(partition: Partition): void {
    const partitions = this.#byTopic.get(partition.topic)
    assert(partitions !== undefined, 'a removed partition exists')
    partitions.delete(partition.partition)
    if (partitions.size === 0) this.#byTopic.delete(partition.topic)
    this.#fetchers.remove(partition)
    this.#notifyNotLeader(partition)
    this.#purgatory.wake(partition.watchers)
  }

  /** Marks the replicas in a failed directory as offline, until the broker restarts. */
  markDirectoryOffline({ path, directoryId, logs }: FailedDirectory): void {
    const failedPartitions = [...this.partitions()].filter(({ log }) => logs.has(log))
    this.#moves.cancelAfterDirectoryFailure((partition) => failedPartitions.includes(partition))
    for (const partition of failedPartitions) {
      const { topic, topicId } = partition
      this.#markOffline({ topic, topicId, partition: partition.partition, directoryId })
      partition.markOffline()
      this.#release(partition)
    }
    this.#fetchers.refresh()
    this.#assignments.check()
    this.#logger.error('log directory failed; its replicas are offline', {
      path,
      count: failedPartitions.length,
    })
  }

  #markOffline(replica: OfflineReplica): void {
    this.#offline.set(partitionDirectoryName(replica.topic, replica.partition), replica)
  }

  #isOffline(topic: TopicImage, partition: number): boolean {
    return this.#offline.get(partitionDirectoryName(topic.name, partition))?.topicId === topic.topicId
  }

  /** Replicas whose directory is unknown to the controller. Empty with only one log directory. */
  *#unreportedReplicas(): Generator<UnreportedReplica> {
    if (this.#logs.all.length === 1) return
    for (const { topicId, partition, image, log } of this.partitions()) {
      const directoryId = this.#logs.directoryOf(log)?.directoryId ?? null
      if (directoryId === null || directoryOf(image, this.brokerId) === directoryId) continue
      yield { topicId, partition, directoryId }
    }
    for (const { topicId, partition, directoryId } of this.#offline.values()) {
      const image = this.#image.topics.getById(topicId)?.partitions[partition]
      if (image === undefined || directoryId === null || !image.replicas.includes(this.brokerId)) continue
      if (directoryOf(image, this.brokerId) !== directoryId) yield { topicId, partition, directoryId }
    }
  }

  #notifyNotLeader(partition: Partition): void {
    for (const listener of this.#listeners) listener.onNotLeader(partition.topic, partition.partition)
  }

  #settingsOf(settings: TopicSettings, partition: number): PartitionSettings {
    const replica = `${partition}:${this.brokerId}`
    const matchesList = (replicas: ThrottledReplicas) => replicas === 'all' || replicas.has(replica)
    return {
      minInSyncReplicas: settings.minInSyncReplicas,
      isThrottledAsLeader: matchesList(settings.leaderThrottledReplicas),
      isThrottledAsFollower: matchesList(settings.followerThrottledReplicas),
    }
  }

  #isReplica(topic: TopicImage, partition: number): boolean {
    return topic.partitions[partition]?.replicas.includes(this.brokerId) ?? false
  }
}
