/**
 * The group coordinator of one broker. It passes each request to the shard that stores the group, and deletes expired
 * offsets and the offsets of deleted topics.
 */

import { describeError, type Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import type { ConsumerPositions } from '../../model/index.ts'
import type { ConsumerGroupDescribeResponseGroupInput } from '../../protocol/generated/consumer-group-describe.ts'
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseInput,
} from '../../protocol/generated/consumer-group-heartbeat.ts'
import type { HeartbeatRequest } from '../../protocol/generated/heartbeat.ts'
import type { JoinGroupRequest } from '../../protocol/generated/join-group.ts'
import type { ShareGroupDescribeResponseDescribedGroupInput } from '../../protocol/generated/share-group-describe.ts'
import type {
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponseInput,
} from '../../protocol/generated/share-group-heartbeat.ts'
import { type StreamsGroupHeartbeatRequest } from '../../protocol/generated/streams-group-heartbeat.ts'
import type { SyncGroupRequest } from '../../protocol/generated/sync-group.ts'
import { type ErrorName, type Int64, KafkaError } from '../../protocol/index.ts'
import type { BrokerGroupSettings } from '../config/broker-settings.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import type { CoordinatorReplicas } from '../coordinator/shard-log.ts'
import { ShardManager } from '../coordinator/shard-manager.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { RestoreImage } from '../metadata/restore.ts'
import { Meter } from '../metrics/meter.ts'
import type { Partition } from '../replication/partition.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import type { LeadershipListener } from '../replication/replica-manager.ts'
import type { ShareStateStore } from '../share/state-store.ts'
import type { JoiningClient } from './classic/join.ts'
import type { JoinResponse, SyncResponse } from './classic/member.ts'
import type { LeavingMember } from './classic/member-request-handler.ts'
import { heartbeat, join, type LeaveOutcome, leave, sync } from './classic-requests.ts'
import type { ConsumerClient } from './consumer/consumer-requests.ts'
import { DeletedTopics } from './deleted-topics.ts'
import { type DescribedGroup, describeClassicGroup } from './describe.ts'
import type { Committer, GroupsContext, ListedGroup, OffsetFetcher } from './groups-of-type.ts'
import { DELETED_TOPICS_CHECK_INTERVAL_MS, MAX_GROUPS, MAX_NAME_LENGTH } from './limits.ts'
import { createMemberIdGenerator } from './member-id.ts'
import { type GroupClient, JOIN_EPOCH } from './modern/membership.ts'
import {
  decideCommit,
  decideOffsetDelete,
  decideTopicOffsetsRemoval,
  type FetchedTopic,
  type OffsetDecision,
  type OffsetToCommit,
  readOffsets,
  type TopicPartitions,
} from './offsets.ts'
import { OFFSETS_TOPIC } from './offsets-topic.ts'
import type { TransactionalProducer } from './records.ts'
import { type CommittingClient, FormerMembers, findRestoreRefusal } from './restore-refusal.ts'
import { GroupShard } from './shard.ts'
import type { ShareRequestHandler } from './share/share-requests.ts'
import { type HeartbeatResult } from './streams/streams-requests.ts'

/** The dependencies of `GroupCoordinator`. */
export interface GroupCoordinatorOptions {
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
  readonly replicas: CoordinatorReplicas
  readonly image: ClusterImage
  readonly settings: () => BrokerGroupSettings
  /** The settings of one group. Group configs override broker configs. */
  readonly groupSettings: (groupId: string) => GroupSettings
  readonly logger: Logger
  readonly onMemberTimeout?: GroupsContext['onMemberTimeout']
  /** Access to the share coordinator's state of share partitions. */
  readonly shareStates: ShareStateStore
}

/** An OffsetCommit request without the offsets. */
export interface CommitRequest extends Committer {
  readonly groupId: string
  /** How long the offsets are retained, in milliseconds. -1 means the broker's default. */
  readonly retentionTimeMs: number
  readonly client?: CommittingClient
}

/** The group coordinator of one broker. */
export class GroupCoordinator implements LeadershipListener {
  readonly formerMembers = new FormerMembers(() => this.listMembers())
  readonly commits: Meter
  /** Completed rebalances of classic groups. */
  readonly rebalances: Meter
  readonly #options: GroupCoordinatorOptions
  readonly #shards: ShardManager<GroupShard>
  readonly #deletedTopics: DeletedTopics
  #isExpiringOffsets = false

  constructor(options: GroupCoordinatorOptions) {
    const { clock, random } = options.runtime
    const { replicas, logger, image, settings } = options
    this.#options = options
    this.commits = new Meter(clock)
    this.rebalances = new Meter(clock)
    this.#deletedTopics = new DeletedTopics(image.topics)
    const newMemberId = createMemberIdGenerator(random)
    const runInBackground = (task: Promise<void>) => this.#runInBackground(task)
    this.#shards = new ShardManager({
      topic: OFFSETS_TOPIC,
      partitionForKey: (groupId) => partitionForKey(image, OFFSETS_TOPIC, groupId),
      replicas,
      clock,
      logger,
      commitTimeoutMs: () => settings().offsetsCommitTimeoutMs,
      createShard: (log) => new GroupShard(log, { ...options, clock, newMemberId, runInBackground }),
      survivesReelection: true,
      periodicTasks: [
        { intervalMs: DELETED_TOPICS_CHECK_INTERVAL_MS, run: () => this.#checkForDeletedTopics() },
        {
          intervalMs: settings().offsetsRetentionCheckIntervalMs,
          run: () => this.#runInBackground(this.#expireOffsets()),
        },
      ],
    })
  }

  onLeader(partition: Partition): void {
    this.#shards.onLeader(partition)
  }

  onNotLeader(topic: string, partition: number): void {
    this.#shards.onNotLeader(topic, partition)
  }

  /** Cancels all timers and rejects waiting requests with NOT_COORDINATOR. */
  stop(): void {
    this.#shards.stop()
  }

  /** Measures how long the partitions of `__consumer_offsets` take to load. */
  get loadTimer() {
    return this.#shards.loadTimer
  }

  /** Number of committed offsets in the loaded partitions. */
  get offsetCount(): number {
    let count = 0
    for (const { state } of this.#shards.loadedShards())
      for (const groupId of state.offsets.groups()) count += state.offsets.offsetCountOf(groupId)
    return count
  }

  /** The committed offsets of the groups that have no members. */
  listCommitsWithoutMembers(): ConsumerPositions['commits'] {
    return this.#shards.loadedShards().flatMap((shard) => shard.listCommitsWithoutMembers())
  }

  /** The members of the groups that this broker coordinates, without those of a snapshot. */
  listMembers(): ConsumerPositions['members'] {
    return this.#shards.loadedShards().flatMap((shard) =>
      [...shard.groupIds()]
        .filter((groupId) => !shard.hasRestoredMembers(groupId))
        .flatMap((groupId) =>
          (shard.groupsContaining(groupId)?.listClientIds(groupId) ?? []).map((clientId) => ({
            groupId,
            clientId,
          })),
        ),
    )
  }

  /**
   * Handles a JoinGroup request. If a classic group rebalances, resolves when the join phase ends. On failure, rejects
   * with KafkaError.
   */
  async joinGroup(request: JoinGroupRequest, client: JoiningClient): Promise<JoinResponse> {
    const shard = this.shardOf(request.groupId, 'named')
    return join(shard, request, {
      client,
      checkGroupLimit: () => this.#checkGroupLimit(shard, request.groupId),
    })
  }

  /**
   * Handles a SyncGroup request and resolves with the member's assignment. The group leader's request contains the
   * assignments of all members. On failure, rejects with a KafkaError.
   */
  async syncGroup(request: SyncGroupRequest, connectionClosed: AbortSignal): Promise<SyncResponse> {
    const response = await sync(this.shardOf(request.groupId, 'named'), request, connectionClosed)
    // Only the group leader sends assignments, once per rebalance, so this counts each rebalance once.
    if (response.errorCode === 0 && request.assignments.length > 0) this.rebalances.mark()
    return response
  }

  /** @throws KafkaError REBALANCE_IN_PROGRESS, UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION and others. */
  heartbeat(request: HeartbeatRequest): void {
    heartbeat(this.shardOf(request.groupId, 'named'), request)
  }

  /**
   * Removes members from a group. For a consumer group, resolves when the change is committed. Fails with
   * KafkaError NOT_COORDINATOR and others.
   */
  leaveGroup(groupId: string, members: readonly LeavingMember[]): LeaveOutcome[] | Promise<LeaveOutcome[]> {
    return leave(this.shardOf(groupId, 'named'), groupId, members)
  }

  /**
   * Handles a heartbeat of a consumer group (KIP-848): a client joins the group, leaves it or remains a member. The
   * caller must validate the request first. On failure, rejects with a KafkaError. The caller puts its error code in
   * the response.
   */
  async consumerHeartbeat(
    request: ConsumerGroupHeartbeatRequest,
    client: ConsumerClient,
  ): Promise<ConsumerGroupHeartbeatResponseInput> {
    const shard = this.shardOf(request.groupId, 'named')
    this.#checkHeartbeat(shard, request)
    return shard.consumerRequests.heartbeat(request, client)
  }

  /** Names of the assignors of consumer groups; the first is the default. */
  get consumerAssignors(): readonly string[] {
    return this.#options.settings().consumer.assignors
  }

  /** Describes a consumer group and its members. Rejects with KafkaError GROUP_ID_NOT_FOUND and others. */
  async describeConsumerGroup(groupId: string): Promise<ConsumerGroupDescribeResponseGroupInput> {
    const shard = this.shardOf(groupId, 'named')
    return shard.read(() => shard.consumerRequests.describe(groupId))
  }

  /**
   * Returns the object that handles the requests of this share group.
   * @throws KafkaError NOT_COORDINATOR and others.
   */
  shareRequestHandlerOf(groupId: string): ShareRequestHandler {
    return this.shardOf(groupId).shareRequests
  }

  /**
   * Handles a heartbeat of a share group (KIP-932): a client joins the group, leaves it or remains a member. The caller
   * must validate the request first. On failure, rejects with a KafkaError.
   */
  async shareHeartbeat(
    request: ShareGroupHeartbeatRequest,
    client: GroupClient,
  ): Promise<ShareGroupHeartbeatResponseInput> {
    const shard = this.shardOf(request.groupId, 'named')
    this.#checkHeartbeat(shard, request)
    return shard.shareRequests.heartbeat(request, client)
  }

  /** Handles a validated heartbeat of a Streams group (KIP-1071). On failure, rejects with a KafkaError. */
  async streamsHeartbeat(
    request: StreamsGroupHeartbeatRequest,
    client: GroupClient,
  ): Promise<HeartbeatResult> {
    const shard = this.shardOf(request.groupId, 'named')
    this.#checkHeartbeat(shard, request)
    return shard.streamsRequests.heartbeat(request, client)
  }

  /** Describes a share group and its members. Rejects with KafkaError GROUP_ID_NOT_FOUND and others. */
  async describeShareGroup(groupId: string): Promise<ShareGroupDescribeResponseDescribedGroupInput> {
    const shard = this.shardOf(groupId, 'named')
    return shard.read(() => shard.shareRequests.describe(groupId))
  }

  /**
   * Commits offsets. Returns one error name for each offset (`NONE` on success). Rejects with KafkaError if the member
   * is not allowed to commit.
   */
  async commitOffsets(
    request: CommitRequest,
    offsets: readonly OffsetToCommit[],
  ): Promise<readonly ErrorName[]> {
    const shard = this.shardOf(request.groupId)
    checkCommit(shard, request, this.#withValidMetadata(offsets))
    this.#removeOffsetsOfDeletedTopics(new Set(offsets.map(({ topic }) => topic)))
    const { records, outcomes } = this.#decideCommit(shard, request, offsets)
    if (records.length === 0) this.#createSimpleGroup(shard, request.groupId)
    await shard.write(records)
    this.commits.mark(records.length)
    return outcomes
  }

  /**
   * Stores offsets that take effect when the producer commits its transaction. Returns one error name for each offset
   * (`NONE` on success). Rejects with KafkaError if the member is not allowed to commit.
   */
  async commitInTransaction(
    request: CommitRequest,
    producer: TransactionalProducer,
    offsets: readonly OffsetToCommit[],
  ): Promise<readonly ErrorName[]> {
    const shard = this.shardOf(request.groupId)
    checkCommit(shard, request, this.#withValidMetadata(offsets))
    const { records, outcomes } = this.#decideCommit(shard, request, offsets)
    this.#createSimpleGroup(shard, request.groupId)
    await shard.writeInTransaction(producer, records)
    return outcomes
  }

  /** True if this broker has loaded the offsets partition, so that `endTransaction` can be called. */
  canEndTransaction(partition: number): boolean {
    return this.#shards.find(partition) !== undefined
  }

  /**
   * Commits or discards the offsets of a transaction in one partition of `__consumer_offsets`. Call this after the
   * transaction marker is written.
   */
  endTransaction(partition: number, producerId: Int64, isCommit: boolean): void {
    this.#shards.find(partition)?.endTransaction(producerId, isCommit)
  }

  /**
   * Returns a group's committed offsets for `topics`, or for all topics if `topics` is null. On failure, rejects with a
   * KafkaError.
   */
  async fetchOffsets(
    groupId: string,
    topics: readonly TopicPartitions[] | null,
    options: { readonly requireStable: boolean; readonly fetcher?: OffsetFetcher } = { requireStable: false },
  ): Promise<FetchedTopic[]> {
    const shard = this.shardOf(groupId)
    const { fetcher } = options
    if (fetcher !== undefined) shard.groupsContaining(groupId)?.checkOffsetFetch(groupId, fetcher)
    const topicNames = topics?.map(({ name }) => name) ?? shard.state.offsets.offsetsOf(groupId).keys()
    this.#removeOffsetsOfDeletedTopics(new Set(topicNames))
    return shard.read(() => readOffsets(shard.state, groupId, { topics, ...options }))
  }

  /**
   * Deletes committed offsets. Returns one error name for each partition (`NONE` on success). Does not delete the
   * group, even if it has no more offsets (KIP-496). Rejects with KafkaError GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP and
   * others.
   */
  async deleteOffsets(
    groupId: string,
    partitions: readonly { readonly topic: string; readonly partition: number }[],
  ): Promise<readonly ErrorName[]> {
    const shard = this.shardOf(groupId, 'named')
    const owningGroups = shard.groupsContaining(groupId)
    if (owningGroups === undefined) throw new KafkaError('GROUP_ID_NOT_FOUND')
    owningGroups.checkOffsetDelete(groupId)
    const isSubscribed = (topic: string) => owningGroups.isSubscribedTo(groupId, topic)
    const { records, outcomes } = decideOffsetDelete(shard.state, {
      group: groupId,
      partitions,
      isSubscribed,
    })
    await shard.write(records)
    return outcomes
  }

  /** Deletes an empty group. Rejects with KafkaError GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP and others. */
  async deleteGroup(groupId: string): Promise<void> {
    await this.shardOf(groupId).deleteGroup(groupId)
  }

  /**
   * Describes a classic group and its members. Returns null if the group does not exist. @throws KafkaError
   * GROUP_ID_NOT_FOUND for a group of another type, NOT_COORDINATOR and others.
   */
  describeGroup(groupId: string): DescribedGroup | null {
    const shard = this.shardOf(groupId)
    const owningGroups = shard.groupsContaining(groupId)
    if (owningGroups !== undefined && owningGroups !== shard.classic) {
      throw new KafkaError('GROUP_ID_NOT_FOUND', `Group ${groupId} is not a classic group.`)
    }
    const group = shard.classic.find(groupId)
    return group === undefined ? null : describeClassicGroup(group)
  }

  /** All groups of this coordinator. @throws KafkaError COORDINATOR_LOAD_IN_PROGRESS while a partition is loading. */
  listGroups(): ListedGroup[] {
    for (const { log } of this.#shards.all())
      if (log.isLoading) throw new KafkaError('COORDINATOR_LOAD_IN_PROGRESS')
    return this.loadedGroups()
  }

  /** The groups of all `__consumer_offsets` partitions that have finished loading. */
  loadedGroups(): ListedGroup[] {
    const allGroups: ListedGroup[] = []
    for (const shard of this.#shards.all()) {
      if (shard.log.isLoading) continue
      if (shard.log.isActive) shard.removeAllRestoredMembers()
      for (const groupId of shard.groupIds()) {
        const owningGroups = shard.groupsContaining(groupId)
        if (owningGroups !== undefined) allGroups.push(owningGroups.list(groupId))
      }
    }
    return allGroups
  }

  /**
   * Returns the shard that stores a group. If `idRule` is `named`, an empty group id is rejected. The default is `any`,
   * because some APIs, such as the offset APIs, accept an empty group id.
   * @throws KafkaError NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, INVALID_GROUP_ID.
   */
  shardOf(groupId: string, idRule: 'named' | 'any' = 'any'): GroupShard {
    if ((idRule === 'named' && groupId === '') || groupId.length > MAX_NAME_LENGTH) {
      throw new KafkaError('INVALID_GROUP_ID')
    }
    const shard = this.#shards.require(groupId)
    if (!shard.removeRestoredMembers(groupId)) throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
    return shard
  }

  /** @throws KafkaError COORDINATOR_NOT_AVAILABLE, UNKNOWN_MEMBER_ID. */
  #checkHeartbeat(
    shard: GroupShard,
    request: { readonly groupId: string; readonly memberEpoch: number },
  ): void {
    const { groupId, memberEpoch } = request
    if (memberEpoch === JOIN_EPOCH) return this.#checkGroupLimit(shard, groupId)
    if (memberEpoch < JOIN_EPOCH || this.#options.image.restore === RestoreImage.NONE) return
    // A restore can discard a group that has members. GROUP_ID_NOT_FOUND would be fatal for them; this lets them join again.
    const groups = shard.groupsContaining(groupId)
    if (groups === undefined || (groups === shard.classic && groups.isEmpty(groupId)))
      throw new KafkaError('UNKNOWN_MEMBER_ID', `The member is not in the restored group ${groupId}.`)
  }

  /** @throws KafkaError COORDINATOR_NOT_AVAILABLE when a new group would exceed `MAX_GROUPS`. */
  #checkGroupLimit(shard: GroupShard, groupId: string): void {
    if (
      shard.consumer.has(groupId) ||
      shard.share.has(groupId) ||
      shard.streams.has(groupId) ||
      shard.classic.isInMemory(groupId)
    )
      return
    let groupCount = 0
    for (const shard of this.#shards.all()) groupCount += shard.groupCount
    if (groupCount < MAX_GROUPS) return
    throw new KafkaError('COORDINATOR_NOT_AVAILABLE', `This broker already coordinates ${MAX_GROUPS} groups`)
  }

  /** As in Kafka, a commit creates its group even if no offset takes effect yet. The group expires if it stays unused. */
  #createSimpleGroup(shard: GroupShard, groupId: string): void {
    if (shard.groupsContaining(groupId) !== undefined) return
    this.#checkGroupLimit(shard, groupId)
    shard.classic.findOrCreate(groupId)
  }

  /** As in Kafka, metadata that is too large is reported before an epoch that is too old for the partition. */
  #withValidMetadata(offsets: readonly OffsetToCommit[]): OffsetToCommit[] {
    const { offsetMetadataMaxBytes } = this.#options.settings()
    return offsets.filter(({ metadata }) => metadata.length <= offsetMetadataMaxBytes)
  }

  #decideCommit(
    shard: GroupShard,
    request: CommitRequest,
    offsets: readonly OffsetToCommit[],
  ): OffsetDecision {
    return decideCommit(shard.state, {
      group: request.groupId,
      offsets,
      retentionTimeMs: request.retentionTimeMs,
      nowMs: this.#options.runtime.clock.nowMs(),
      maxMetadataBytes: this.#options.settings().offsetMetadataMaxBytes,
      findRefusal: (offset, storedOffset) =>
        findRestoreRefusal(this.#options.image, request, {
          offset,
          storedOffset,
          nowMs: this.#options.runtime.clock.nowMs(),
        }),
    })
  }

  #checkForDeletedTopics(): void {
    const topics = new Set<string>()
    for (const shard of this.#shards.loadedShards()) {
      for (const topic of shard.state.offsets.topics()) topics.add(topic)
    }
    this.#deletedTopics.retainOnly(topics)
    this.#removeOffsetsOfDeletedTopics(topics)
  }

  /**
   * Removes the offsets of deleted topics, so that a new topic with the same name starts without committed
   * offsets.
   */
  #removeOffsetsOfDeletedTopics(topics: ReadonlySet<string>): void {
    const nowMs = this.#options.runtime.clock.nowMs()
    for (const topic of topics) {
      if (!this.#deletedTopics.detectDeletion(topic, nowMs)) continue
      this.#options.logger.info('removing committed offsets of a deleted topic', { topic })
      for (const shard of this.#shards.loadedShards()) {
        this.#runInBackground(shard.write(decideTopicOffsetsRemoval(shard.state, topic)))
      }
    }
  }

  async #expireOffsets(): Promise<void> {
    if (this.#isExpiringOffsets) return
    this.#isExpiringOffsets = true
    try {
      for (const shard of this.#shards.all()) if (shard.log.isActive) await shard.expireOffsetsAndGroups()
    } finally {
      this.#isExpiringOffsets = false
    }
  }

  /**
   * Runs a background task. A KafkaError is logged, and the next periodic run retries. Any other error is a bug and
   * crashes the broker's worker thread.
   */
  #runInBackground(task: Promise<void>): void {
    task.catch((error: unknown) => {
      if (!(error instanceof KafkaError)) throw error
      this.#options.logger.warn('cannot update groups in the background', { error: describeError(error) })
    })
  }
}

/**
 * Checks that the client may commit offsets for the group. If the group does not exist, only commits
 * without a generation are valid. @throws KafkaError.
 */
function checkCommit(shard: GroupShard, request: CommitRequest, offsets: readonly OffsetToCommit[]): void {
  const owningGroups = shard.groupsContaining(request.groupId)
  if (owningGroups !== undefined) owningGroups.checkCommit(request.groupId, request, offsets)
  else if (request.generationId >= 0) {
    throw new KafkaError(request.supportsGroupErrorCodes ? 'GROUP_ID_NOT_FOUND' : 'ILLEGAL_GENERATION')
  }
}
