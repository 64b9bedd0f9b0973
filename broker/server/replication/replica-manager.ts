/**
 * Manages all replicas of this broker. Handlers and coordinators append and read records only through the manager. The
 * manager applies metadata image changes in the background, because opening and deleting many logs takes seconds. If a
 * request needs a partition with a pending change, the manager applies that change immediately.
 */

import {
  assert,
  type CancelTimer,
  type Clock,
  describeError,
  type Logger,
  runInSlices,
} from '../../base/index.ts'
import { KafkaError, type Uuid } from '../../protocol/index.ts'
import type { FailedDirectory, LogDirectories } from '../log/directories/log-directories.ts'
import type { AppendOrigin, AppendResult } from '../log/log-types.ts'
import { findFullDiskError } from '../log/storage-error.ts'
import { isDirectoryOnline } from '../metadata/brokers.ts'
import type { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { directoryOf, isLastResortReplica, type PartitionImage, type TopicImage } from '../metadata/topics.ts'
import { AlterPartitionSender } from './alter-partition-sender.ts'
import { CountFlusher } from './count-flusher.ts'
import { DirectoryAssignments, type UnreportedReplica } from './directory-assignments.ts'
import type { FollowerFetch } from './followers.ts'
import { type BacklogItem, ImageBacklog } from './image-backlog.ts'
import { OfflineReplicas } from './offline-replicas.ts'
import { type CommitState, Partition, type PartitionServices, type PartitionSettings } from './partition.ts'
import { Purgatory, type WaitingOperation } from './purgatory.ts'
import { ReplicaFetcherManager } from './replica-fetcher-manager.ts'
import type { ReplicaManagerOptions, ThrottledReplicas, TopicSettings } from './replica-manager-options.ts'
import { ReplicaMetrics } from './replica-metrics.ts'
import { ReplicaMoves } from './replica-moves.ts'
import { ReplicationQuota } from './replication-quota.ts'
import { quotaLimitsOf } from './replication-settings.ts'

/** Minimum interval between the checks that remove lagging followers from the ISR. */
const MIN_ISR_CHECK_INTERVAL_MS = 100

/** Receives leadership changes. Coordinators use them to load and unload their partitions. */
export interface LeadershipListener {
  onLeader(partition: Partition): void
  /** Called when this broker loses the leadership of a partition, or when its replica is deleted or goes offline. */
  onNotLeader(topic: string, partition: number): void
}

/** An append that waits for acknowledgement. */
export interface PendingCommit {
  readonly partition: Partition
  /** With acks=1, the append waits only for the leader. With any other value, it waits for all in-sync replicas. */
  readonly acks?: number
  /** The leader epoch of the append. After a new election, the records may have been truncated. */
  readonly leaderEpoch: number
  readonly lastOffset: number
}

/** Creates, updates and deletes the replicas of this broker. */
export class ReplicaManager {
  readonly metrics: ReplicaMetrics
  readonly brokerId: number
  readonly #clock: Clock
  readonly #logs: LogDirectories
  readonly #remoteLogs: ReplicaManagerOptions['remoteLogs']
  readonly #moves: ReplicaMoves
  readonly #assignments: DirectoryAssignments
  readonly #logger: Logger
  readonly #topicSettings: (topic: string) => TopicSettings
  readonly #purgatory: Purgatory
  readonly #alterPartitionSender: AlterPartitionSender
  readonly #fetchers: ReplicaFetcherManager
  readonly #services: PartitionServices
  readonly #cancelIsrCheck: CancelTimer
  /**
   * The leader replication quota. It counts the bytes that followers fetch from this broker's throttled replicas.
   */
  readonly leaderQuota: ReplicationQuota
  readonly #replicasByTopic = new Map<string, Map<number, Partition>>()
  readonly #offlineReplicas: OfflineReplicas
  readonly #flusher: CountFlusher
  readonly #backlog: ImageBacklog
  #isApplyingBacklog = false
  #upToDate = Promise.withResolvers<void>()
  #cancelBacklogTask: CancelTimer = () => {}
  #listeners: LeadershipListener[] = []
  #image: ClusterImage
  /** Number of records that clients have appended since the broker started. Used for metrics. */
  recordsIn = 0

  constructor(options: ReplicaManagerOptions) {
    const { brokerId, runtime, image, logger, settings, brokerEpoch, onFatal } = options
    this.brokerId = brokerId
    this.#logs = options.logs
    this.#remoteLogs = options.remoteLogs
    this.#logger = logger
    this.#image = image
    this.#clock = runtime.clock
    this.#offlineReplicas = new OfflineReplicas(runtime.clock, (changes) => this.apply(changes))
    this.#backlog = new ImageBacklog(image)
    this.#topicSettings = options.topicSettings
    this.#purgatory = new Purgatory(runtime.clock)
    this.#flusher = new CountFlusher({
      clock: runtime.clock,
      logger,
      onFlushed: (partition) => this.wake(partition),
      onFatal,
    })
    this.#alterPartitionSender = new AlterPartitionSender({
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
    this.#fetchers = new ReplicaFetcherManager({
      quota: new ReplicationQuota(runtime.clock, () => quotaLimitsOf(settings(), 'followerThrottledRate')),
      runtime,
      brokerId,
      brokerEpoch,
      image,
      settings,
      logger,
      onMovedToRemote: (partition, leader) => this.#remoteLogs?.rebuildFollower(partition, leader),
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
      quota: new ReplicationQuota(runtime.clock, () =>
        quotaLimitsOf(settings(), 'alterLogDirsBytesPerSecond'),
      ),
      onMoved: (partition) => {
        this.#purgatory.wake(partition.watchers)
        this.#flusher.flushIfDue(partition)
        this.#assignments.scheduleReport()
      },
      onFatal,
    })
    this.metrics = new ReplicaMetrics(runtime.clock)
    this.#services = {
      metrics: this.metrics,
      remoteReader: options.remoteLogs?.reader,
      clock: runtime.clock,
      maxLagTimeMs: () => settings().replicaLagTimeMaxMs,
      getBroker: (id) => image.brokers.get(id),
      proposeIsr: (partition, proposal) => this.#alterPartitionSender.propose(partition, proposal),
    }
    // The interval is half of replica.lag.time.max.ms, as in Kafka. A stopped follower therefore leaves the ISR after
    // at most 1.5 times replica.lag.time.max.ms.
    const isrCheckIntervalMs = Math.max(MIN_ISR_CHECK_INTERVAL_MS, settings().replicaLagTimeMaxMs / 2)
    this.#cancelIsrCheck = runtime.clock.every(isrCheckIntervalMs, () => {
      for (const partition of this.partitions()) partition.shrinkIsr()
    })
  }

  /** Stops fetchers, ISR proposals and timers. Waiting requests complete when they time out. */
  stop(): void {
    this.#cancelIsrCheck()
    this.#cancelBacklogTask()
    this.#upToDate.resolve()
    this.#fetchers.stop()
    this.#alterPartitionSender.stop()
    this.#offlineReplicas.stop()
    this.#moves.stop()
    this.#assignments.stop()
  }

  addListener(listener: LeadershipListener): void {
    this.#listeners = [...this.#listeners, listener]
  }

  get waitingCount(): number {
    return this.#purgatory.waitingCount
  }

  get offlineReplicaCount(): number {
    return this.#offlineReplicas.size
  }

  get minFetchRate(): number {
    return this.#fetchers.minFetchRate
  }

  /** All replicas of this broker. */
  *partitions(): Generator<Partition> {
    for (const partitions of this.#replicasByTopic.values()) yield* partitions.values()
  }

  /** The replica of a partition on this broker, or undefined. */
  find(topic: string, partition: number): Partition | undefined {
    if (!this.#backlog.isEmpty) this.#applyPendingChange(topic, partition)
    return this.#findOpenReplica(topic, partition)
  }

  #findOpenReplica(topic: string, partition: number): Partition | undefined {
    return this.#replicasByTopic.get(topic)?.get(partition)
  }

  /** Returns the name of a topic, or undefined if the topic does not exist. */
  topicName(topicId: Uuid): string | undefined {
    return this.#image.topics.getById(topicId)?.name
  }

  /**
   * Returns this broker's replica of a partition. @throws KafkaError UNKNOWN_TOPIC_OR_PARTITION,
   * NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR.
   */
  get(topic: string, partition: number): Partition {
    const replica = this.find(topic, partition)
    if (replica !== undefined) return replica
    if (this.#offlineReplicas.get(topic, partition) !== undefined) {
      throw new KafkaError('KAFKA_STORAGE_ERROR', 'The log directory of the replica is offline')
    }
    if (this.#image.topics.get(topic)?.partitions[partition] === undefined) {
      throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    }
    throw new KafkaError('NOT_LEADER_OR_FOLLOWER')
  }

  /**
   * Applies metadata image changes to the replicas. Works synchronously for one time slice, and applies any remaining
   * changes in the background.
   */
  apply(changes: ImageChanges): void {
    this.#backlog.add(changes)
    if (this.#isApplyingBacklog) return
    this.#isApplyingBacklog = true
    this.#upToDate = Promise.withResolvers()
    this.#cancelBacklogTask = runInSlices(this.#clock, () => this.#applyBacklogStep())
  }

  get isUpToDate(): boolean {
    return !this.#isApplyingBacklog
  }

  /** Resolves when all replicas match the metadata image, or when the broker stops. */
  whenUpToDate(): Promise<void> {
    return this.#isApplyingBacklog ? this.#upToDate.promise : Promise.resolve()
  }

  #applyBacklogStep(): boolean {
    const item = this.#backlog.next()
    if (item !== null) {
      this.#applyBacklogItem(item)
      return true
    }
    this.#isApplyingBacklog = false
    this.#fetchers.refresh()
    this.#assignments.scheduleReport()
    this.#upToDate.resolve()
    return false
  }

  #applyBacklogItem(item: BacklogItem): void {
    if (item.kind === 'changed') {
      this.#reconcileReplica(item.topic, item.partition)
      return
    }
    const { topic } = item
    for (const partition of this.#replicasByTopic.get(topic.name)?.values() ?? []) {
      if (partition.topicId !== topic.topicId) continue
      this.#deleteReplica(partition)
      return
    }
    this.#offlineReplicas.deleteTopic(topic.topicId)
    this.#backlog.markRemoved(topic)
  }

  /** Applies the pending change of a partition immediately, because a request needs it. */
  #applyPendingChange(topicName: string, partition: number): void {
    const topic = this.#image.topics.get(topicName)
    const image = topic?.partitions[partition]
    const existingReplica = this.#findOpenReplica(topicName, partition)
    if (topic !== undefined && image !== undefined) {
      if (existingReplica?.image !== image) this.#reconcileReplica(topic, image)
    } else if (existingReplica !== undefined) this.#deleteReplica(existingReplica)
  }

  /**
   * Moves the replica to another log directory of this broker. If the broker does not host the partition yet, this
   * method stores the directory for the time when the replica is created, and throws REPLICA_NOT_AVAILABLE. @throws
   * KafkaError LOG_DIR_NOT_FOUND, KAFKA_STORAGE_ERROR, UNKNOWN_TOPIC_OR_PARTITION, REPLICA_NOT_AVAILABLE.
   */
  moveToDirectory(topic: string, partition: number, path: string): void {
    this.#logs.getByPath(path)
    if (this.find(topic, partition) === undefined && this.#image.topics.get(topic) !== undefined) {
      this.#logs.setRequestedDirectory({ topic, partition, path })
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
    const partitions = this.#replicasByTopic.get(topic)
    if (partitions === undefined) return
    const settings = this.#topicSettings(topic)
    for (const partition of partitions.values()) {
      partition.log.applyConfig(settings.logConfig)
      partition.applySettings(this.#partitionSettings(settings, partition.partition))
      this.#remoteLogs?.update(partition)
    }
  }

  /** Deletes the logs of replicas that were deleted or reassigned while this broker was stopped. */
  removeStrayReplicas(): void {
    for (const { topic, partition } of this.#logs.storedPartitions()) {
      if (this.#findOpenReplica(topic, partition) !== undefined) continue
      const knownTopic = this.#image.topics.get(topic)
      if (knownTopic !== undefined && this.#isAssignedToThisBroker(knownTopic, partition)) continue // still assigned, but its log could not be opened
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
    const appendResult = this.#appendAsLeader(partition, records, options)
    const recordCount = appendResult.isDuplicate ? 0 : appendResult.lastOffset - appendResult.firstOffset + 1
    this.metrics.topics.countAppend(partition.topic, recordCount, appendResult.sizeBytes)
    if (!appendResult.isDuplicate) {
      this.recordsIn += recordCount
      this.#purgatory.wake(partition.watchers)
      this.#flusher.flushIfDue(partition)
    }
    return appendResult
  }

  /**
   * Appends records. If the disk is full and another replica can become the leader, this method takes the log directory
   * offline, as Kafka does.
   */
  #appendAsLeader(partition: Partition, ...appendArguments: Parameters<Partition['append']>): AppendResult {
    try {
      return partition.append(...appendArguments)
    } catch (error) {
      const fullDiskError = findFullDiskError(error)
      const hasOtherInSyncReplica = partition.image.inSyncReplicas.some(
        (replica) => replica !== this.brokerId,
      )
      if (fullDiskError !== null && hasOtherInSyncReplica)
        this.#logs.failFullDirectory(partition.log, fullDiskError)
      throw error
    }
  }

  /** Stores the follower's fetch offset and notifies waiting requests. @throws KafkaError. */
  handleFollowerFetch(partition: Partition, fetch: FollowerFetch): void {
    if (partition.handleFollowerFetch(fetch)) this.#purgatory.wake(partition.watchers)
  }

  /** Returns the state of an append that waits for acknowledgement. */
  commitState({ partition, acks, leaderEpoch, lastOffset }: PendingCommit): CommitState {
    return acks === 1 ? partition.fsyncState(lastOffset) : partition.commitState(leaderEpoch, lastOffset)
  }

  /**
   * Checks the requests that wait for a partition, and completes those that are ready. `append` does this
   * automatically. Call this method after any other change to the partition.
   */
  wake(partition: Partition): void {
    this.#purgatory.wake(partition.watchers)
  }

  /**
   * Puts `operation` into the purgatory. The purgatory checks the operation again whenever one of `partitions` changes.
   * The wait ends when the operation completes or times out, when `signal` aborts, or by the returned function.
   */
  wait(
    operation: WaitingOperation,
    options: {
      readonly partitions: readonly Partition[]
      readonly maxWaitMs: number
      readonly signal?: AbortSignal
    },
  ): () => void {
    return this.#purgatory.wait(operation, {
      watchLists: options.partitions.map((partition) => partition.watchers),
      maxWaitMs: options.maxWaitMs,
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    })
  }

  #reconcileReplica(topic: TopicImage, image: PartitionImage): void {
    const existingReplica = this.#findOpenReplica(topic.name, image.partition)
    if (!image.replicas.includes(this.brokerId)) {
      if (existingReplica !== undefined) this.#deleteReplica(existingReplica)
      this.#offlineReplicas.delete(topic.name, image.partition)
      return
    }
    if (this.#offlineReplicas.get(topic.name, image.partition)?.topicId === topic.topicId) return
    if (existingReplica === undefined || existingReplica.topicId !== topic.topicId)
      this.#openReplica(topic, image)
    else this.#applyPartitionImage(existingReplica, image)
  }

  #applyPartitionImage(partition: Partition, image: PartitionImage): void {
    const wasLeader = partition.isLeader
    if (partition.image === image) return
    const hasBecomeLeader = partition.update(image)
    if (hasBecomeLeader) this.#startLeading(partition)
    if (hasBecomeLeader) this.#remoteLogs?.update(partition)
    if (wasLeader && !partition.isLeader) this.#notifyNotLeader(partition)
    this.#fetchers.update(partition)
    this.#purgatory.wake(partition.watchers)
  }

  #openReplica(topic: TopicImage, image: PartitionImage): void {
    const existingReplica = this.#findOpenReplica(topic.name, image.partition)
    if (existingReplica !== undefined) this.#deleteReplica(existingReplica)
    this.#offlineReplicas.delete(topic.name, image.partition)
    const settings = this.#topicSettings(topic.name)
    const isLastResort = isLastResortReplica(
      image,
      this.brokerId,
      this.#image.restore.record.firstLeaderEpoch,
    )
    let partition: Partition
    try {
      const log = this.#logs.open({
        topic: topic.name,
        partition: image.partition,
        topicId: topic.topicId,
        config: settings.logConfig,
        directoryId: directoryOf(image, this.brokerId),
        isLastResort,
        canRefetch: image.leaderId >= 0 && !isLastResort && !image.inSyncReplicas.includes(this.brokerId),
      })
      partition = new Partition({
        topic: topic.name,
        topicId: topic.topicId,
        brokerId: this.brokerId,
        image,
        log,
        settings: this.#partitionSettings(settings, image.partition),
        services: this.#services,
      })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#logger.error('opening a replica failed', {
        topic: topic.name,
        partition: image.partition,
        error: describeError(error),
      })
      const isDiskFull = findFullDiskError(error) !== null
      this.#offlineReplicas.add({
        topic: topic.name,
        topicId: topic.topicId,
        partition: image.partition,
        // The controller does not elect a replica that is reported in a failed directory.
        directoryId: isLastResort && !isDiskFull ? (this.#logs.failedIds[0] ?? null) : null,
        isDiskFull,
      })
      return
    }
    const partitions = this.#replicasByTopic.get(topic.name) ?? new Map<number, Partition>()
    partitions.set(image.partition, partition)
    this.#replicasByTopic.set(topic.name, partitions)
    this.#remoteLogs?.update(partition)
    if (this.#logs.all.length > 1) this.#moves.resume(partition)
    if (partition.isLeader) this.#startLeading(partition)
    this.#fetchers.update(partition)
  }

  #deleteReplica(partition: Partition): void {
    this.#moves.cancel(partition)
    this.#closeReplica(partition)
    this.#logs.delete(partition.topic, partition.partition)
  }

  #closeReplica(partition: Partition): void {
    const partitions = this.#replicasByTopic.get(partition.topic)
    assert(partitions !== undefined, 'the partition to close must be open')
    partitions.delete(partition.partition)
    if (partitions.size === 0) this.#replicasByTopic.delete(partition.topic)
    this.#fetchers.remove(partition)
    partition.idleFollowers.endAllIdle()
    this.#remoteLogs?.remove(partition)
    this.#notifyNotLeader(partition)
    this.#purgatory.wake(partition.watchers)
  }

  /** Marks the replicas in a failed directory as offline, until the broker restarts. */
  markDirectoryOffline({ path, directoryId, logs }: FailedDirectory): void {
    const failedPartitions = [...this.partitions()].filter(({ log }) => logs.has(log))
    this.#moves.cancelAfterDirectoryFailure((partition) => failedPartitions.includes(partition))
    for (const partition of failedPartitions) {
      const { topic, topicId } = partition
      this.#offlineReplicas.add({ topic, topicId, partition: partition.partition, directoryId })
      partition.markOffline()
      this.#closeReplica(partition)
    }
    this.#fetchers.refresh()
    this.#assignments.scheduleReport()
    this.#logger.error('log directory failed; its replicas are offline', {
      path,
      count: failedPartitions.length,
    })
  }

  /**
   * Yields the replicas whose log directory has not been reported to the controller. With only one log directory,
   * the controller needs a report only after the disk was replaced, because it takes the old directory for offline.
   */
  *#unreportedReplicas(): Generator<UnreportedReplica> {
    const broker = this.#image.brokers.get(this.brokerId)
    for (const { topicId, partition, image, log } of this.partitions()) {
      if (this.#logs.all.length === 1 && isDirectoryOnline(broker, directoryOf(image, this.brokerId)))
        continue
      const directoryId = this.#logs.directoryOf(log)?.directoryId ?? null
      if (directoryId === null || directoryOf(image, this.brokerId) === directoryId) continue
      yield { topicId, partition, directoryId }
    }
    for (const { topicId, partition, directoryId } of this.#offlineReplicas.values()) {
      const image = this.#image.topics.getById(topicId)?.partitions[partition]
      if (image === undefined || directoryId === null || !image.replicas.includes(this.brokerId)) continue
      if (directoryOf(image, this.brokerId) !== directoryId) yield { topicId, partition, directoryId }
    }
  }

  #startLeading(partition: Partition): void {
    // Recovered records count as unsynced, so `flush.messages` would hide them until the next append.
    this.#flusher.flushIfDue(partition)
    for (const listener of this.#listeners) listener.onLeader(partition)
  }

  #notifyNotLeader(partition: Partition): void {
    for (const listener of this.#listeners) listener.onNotLeader(partition.topic, partition.partition)
  }

  #partitionSettings(settings: TopicSettings, partition: number): PartitionSettings {
    const replica = `${partition}:${this.brokerId}`
    const includesThisReplica = (replicas: ThrottledReplicas) => replicas === 'all' || replicas.has(replica)
    return {
      minInSyncReplicas: settings.minInSyncReplicas,
      isThrottledAsLeader: includesThisReplica(settings.leaderThrottledReplicas),
      isThrottledAsFollower: includesThisReplica(settings.followerThrottledReplicas),
    }
  }

  #isAssignedToThisBroker(topic: TopicImage, partition: number): boolean {
    return topic.partitions[partition]?.replicas.includes(this.brokerId) ?? false
  }
}
