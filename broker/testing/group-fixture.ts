/**
 * A group coordinator with real replicas, an in-memory disk and a manual clock. Requests go through the real handlers
 * and codecs. Tests call `settle` to wait for pending promises.
 */

import { assert } from '../base/assert.ts'
import { ManualClock } from '../base/clock.ts'
import { silentLogger } from '../base/logger.ts'
import { SeededRandom } from '../base/random.ts'
import type { ApiCodec } from '../protocol/codec.ts'
import { encodeConsumerSubscription } from '../protocol/consumer-protocol.ts'
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseInput,
} from '../protocol/generated/consumer-group-heartbeat.ts'
import type { JoinGroupRequest, JoinGroupResponseInput } from '../protocol/generated/join-group.ts'
import type { SyncGroupRequest, SyncGroupResponseInput } from '../protocol/generated/sync-group.ts'
import { errorNameOf, KafkaError } from '../protocol/kafka-error.ts'
import { Reader, type Uuid } from '../protocol/reader.ts'
import { splitBatches } from '../protocol/record-batch.ts'
import { decodeRecords } from '../protocol/record-batch-records.ts'
import type { Int64 } from '../protocol/values/int64.ts'
import { Writer } from '../protocol/writer.ts'
import type { BrokerGroupSettings } from '../server/config/broker-settings.ts'
import type { GroupSettings } from '../server/config/group-settings.ts'
import type { LogConfig } from '../server/config/log-config.ts'
import { GroupCoordinator } from '../server/group/coordinator.ts'
import { OFFSETS_TOPIC } from '../server/group/offsets-topic.ts'
import { type CoordinatorRecord, decodeRecord } from '../server/group/records.ts'
import { AssignmentTimes } from '../server/handlers/assignment-times.ts'
import type { AnyHandler } from '../server/handlers/handler.ts'
import type { BrokerServices } from '../server/handlers/services.ts'
import { Session } from '../server/handlers/session.ts'
import { LogDirectories } from '../server/log/directories/log-directories.ts'
import { DEFAULT_LOG_CONFIG } from '../server/log/log-types.ts'
import { UNASSIGNED_DIRECTORY } from '../server/metadata/brokers.ts'
import { ClusterImage, ImageChanges } from '../server/metadata/cluster-image.ts'
import { FEATURES } from '../server/metadata/features.ts'
import type { PartitionImage } from '../server/metadata/topics.ts'
import type { ServerConnection } from '../server/net/server-connection.ts'
import { ReplicaManager } from '../server/replication/replica-manager.ts'
import { MemoryDisk } from './memory-disk.ts'
import { MemoryShareStateStore } from './memory-share-state-store.ts'
import { standaloneReplicaManagerOptions } from './replica-fixture.ts'

const BROKER_ID = 1

/**
 * The number of microtask turns that `settle` waits. This is enough to complete every request that does not wait for a
 * timer.
 */
const SETTLE_TURNS = 30

/** Default settings of the group coordinator in tests. */
export const COORDINATOR_SETTINGS: BrokerGroupSettings = {
  minSessionTimeoutMs: 6_000,
  maxSessionTimeoutMs: 1_800_000,
  initialRebalanceDelayMs: 3_000,
  maxSize: 2_147_483_647,
  consumer: {
    maxSize: 2_147_483_647,
    assignors: ['uniform', 'range'],
    migrationPolicy: 'bidirectional',
    regexRefreshIntervalMs: 600_000,
  },
  share: { maxSize: 200, initializeRetryMs: 30_000 },
  streamsMaxSize: 100,
  offsetMetadataMaxBytes: 4_096,
  offsetsRetentionMs: 7 * 24 * 3_600_000,
  offsetsRetentionCheckIntervalMs: 600_000,
  offsetsCommitTimeoutMs: 5_000,
}

/** The value or the error of a promise, once it has settled. Tests can read both fields without `await`. */
export interface TrackedPromise<Value> {
  value: Value | null
  /** The Kafka error name if the promise was rejected, otherwise null. */
  error: string | null
}

/** Returns an object that receives the value or the error of the promise when it settles. */
export function track<Value>(promise: Promise<Value>): TrackedPromise<Value> {
  const state: TrackedPromise<Value> = { value: null, error: null }
  promise.then(
    (value) => (state.value = value),
    (error: unknown) => (state.error = error instanceof KafkaError ? error.errorName : String(error)),
  )
  return state
}

/** Returns the Kafka error name for the error code of a response. */
export function responseErrorName(response: { readonly errorCode: number } | null | undefined): string {
  return response === null || response === undefined ? 'no answer' : errorNameOf(response.errorCode)
}

/** Returns the subscription metadata of a consumer that subscribes to the topics. */
export function encodeSubscription(topics: readonly string[], userData: Buffer | null = null): Buffer {
  return encodeConsumerSubscription({ topics, userData, ownedPartitions: [] }, 1)
}

/**
 * Derives a topic id from the topic name. Pass a different `topicIdPadding` letter to get the id of a re-created topic.
 */
export function testTopicId(name: string, topicIdPadding = 'A'): Uuid {
  return (
    name
      .replaceAll(/[^a-zA-Z]/g, '')
      .padEnd(21, topicIdPadding)
      .slice(0, 21) + 'A'
  )
}

/** A group coordinator with one broker. */
export class GroupFixture {
  readonly clock: ManualClock
  readonly disk: MemoryDisk
  readonly image = new ClusterImage()
  readonly replicas: ReplicaManager
  readonly coordinator: GroupCoordinator
  readonly #logs: LogDirectories
  readonly #seed: number
  coordinatorSettings: BrokerGroupSettings
  readonly shareStates = new MemoryShareStateStore()
  perGroupSettings: GroupSettings = {
    consumerSessionTimeoutMs: 45_000,
    consumerHeartbeatIntervalMs: 5_000,
    shareSessionTimeoutMs: 45_000,
    shareHeartbeatIntervalMs: 5_000,
    streamsSessionTimeoutMs: 45_000,
    streamsHeartbeatIntervalMs: 5_000,
    streamsInitialDelayMs: 0,
    streamsStandbyCount: 0,
    streamsRecoveryLag: 10_000,
    streamsTaskOffsetIntervalMs: 60_000,
    streamsRequiredTags: [],
    assignmentIntervalMs: { consumer: 0, share: 0, streams: 0 },
  }

  constructor(
    options: {
      readonly disk?: MemoryDisk
      readonly clock?: ManualClock
      readonly seed?: number
      readonly coordinatorSettings?: Partial<BrokerGroupSettings>
      readonly inSyncReplicas?: readonly number[]
      readonly logConfig?: Partial<LogConfig>
    } = {},
  ) {
    this.clock = options.clock ?? new ManualClock()
    for (const feature of FEATURES) this.image.features.set(feature.name, feature.max)
    this.disk = options.disk ?? new MemoryDisk()
    this.coordinatorSettings = { ...COORDINATOR_SETTINGS, ...options.coordinatorSettings }
    this.#seed = options.seed ?? 1
    const random = new SeededRandom(this.#seed)
    const runtime = { clock: this.clock, disk: this.disk, random }
    this.#logs = LogDirectories.open({
      directories: [{ path: '/data', directoryId: null, problem: null }],
      runtime,
      logger: silentLogger,
    })
    this.replicas = new ReplicaManager({
      ...standaloneReplicaManagerOptions(this.clock),
      brokerId: BROKER_ID,
      logs: this.#logs,
      image: this.image,
      topicSettings: () => ({
        logConfig: { ...DEFAULT_LOG_CONFIG, ...options.logConfig },
        minInSyncReplicas: 1,
        leaderThrottledReplicas: new Set(),
        followerThrottledReplicas: new Set(),
      }),
    })
    this.coordinator = new GroupCoordinator({
      runtime,
      replicas: this.replicas,
      image: this.image,
      settings: () => this.coordinatorSettings,
      groupSettings: () => this.perGroupSettings,
      shareStates: this.shareStates,
      logger: silentLogger,
    })
    this.replicas.addListener(this.coordinator)
    this.putTopic('orders', 3)
    this.putTopic('clicks', 2)
    const inSyncReplicas = options.inSyncReplicas ?? [BROKER_ID]
    this.putPartitions(OFFSETS_TOPIC, [partitionImage(0, { inSyncReplicas })])
  }

  /** Adds a topic to the image. Its replicas are on other brokers. */
  putTopic(name: string, partitionCount: number, topicIdPadding = 'A'): void {
    const partitions = Array.from({ length: partitionCount }, (_, index) =>
      partitionImage(index, { leaderId: 9, inSyncReplicas: [9] }),
    )
    this.image.topics.put({ name, topicId: testTopicId(name, topicIdPadding), partitions })
    this.image.lastOffset += 1
  }

  removeTopic(name: string): void {
    const topic = this.image.topics.get(name)
    if (topic !== undefined) this.image.topics.remove(topic)
    this.image.lastOffset += 1
  }

  /** Replaces the partitions of a topic in the metadata image, and applies the change to the replicas. */
  putPartitions(name: string, partitions: readonly PartitionImage[]): void {
    const topicId = testTopicId(name)
    this.image.topics.put({ name, topicId, partitions })
    const changes = new ImageChanges()
    changes.topics.add(topicId)
    this.replicas.apply(changes)
  }

  /** Changes the leader of the `__consumer_offsets` partition. */
  moveCoordinator(options: Partial<PartitionImage>): void {
    this.putPartitions(OFFSETS_TOPIC, [partitionImage(0, options)])
  }

  /** Restarts this broker with the same disk. */
  async restart(): Promise<GroupFixture> {
    await this.stop()
    const restartedFixture = new GroupFixture({
      disk: this.disk,
      clock: this.clock,
      seed: this.#seed + 1,
      coordinatorSettings: this.coordinatorSettings,
    })
    await restartedFixture.advance(0)
    return restartedFixture
  }

  async stop(): Promise<void> {
    this.coordinator.stop()
    this.replicas.stop()
    await this.#logs.close()
  }

  async settle(): Promise<void> {
    for (let index = 0; index < SETTLE_TURNS; index += 1) await Promise.resolve()
  }

  /** Advances the clock in steps, so that the work of one timer finishes before the next timer fires. */
  async advance(durationMs: number): Promise<void> {
    const targetMs = this.clock.nowMs() + durationMs
    for (;;) {
      await this.settle()
      const { nextDueMs } = this.clock
      if (nextDueMs === null || nextDueMs > targetMs) break
      this.clock.advance(Math.max(0, nextDueMs - this.clock.nowMs()))
    }
    this.clock.advance(targetMs - this.clock.nowMs())
    await this.settle()
  }

  /** Returns all records of the `__consumer_offsets` partition, in order. */
  storedRecords(): CoordinatorRecord[] {
    const { log } = this.replicas.get(OFFSETS_TOPIC, 0)
    const coordinatorRecords: CoordinatorRecord[] = []
    let fetchOffset = log.logStartOffset
    while (fetchOffset < log.logEndOffset) {
      const { records } = log.read({
        fetchOffset,
        maxBytes: 1_000_000,
        minOneMessage: true,
        upperBoundOffset: log.logEndOffset,
      })
      for (const header of splitBatches(records, 'tolerant')) {
        for (const { key, value } of decodeRecords(records, header)) {
          const record = key === null ? null : decodeRecord(key, value)
          if (record !== null) coordinatorRecords.push(record)
        }
        fetchOffset = header.lastOffset + 1
      }
    }
    return coordinatorRecords
  }

  join(
    request: Partial<JoinGroupRequest> = {},
    client: {
      readonly closed?: AbortSignal
      readonly requiresKnownMemberId?: boolean
      readonly canSkipAssignment?: boolean
    } = {},
  ): TrackedPromise<JoinGroupResponseInput> {
    return track(
      this.coordinator.joinGroup(
        {
          groupId: 'shop',
          sessionTimeoutMs: 10_000,
          rebalanceTimeoutMs: 60_000,
          memberId: '',
          groupInstanceId: null,
          protocolType: 'consumer',
          protocols: [{ name: 'range', metadata: encodeSubscription(['orders']) }],
          reason: null,
          ...request,
        },
        {
          clientId: 'app',
          clientHost: '/10.0.0.1',
          connectionClosed: client.closed ?? new AbortController().signal,
          requiresKnownMemberId: client.requiresKnownMemberId ?? false,
          canSkipAssignment: client.canSkipAssignment ?? true,
        },
      ),
    )
  }

  sync(
    request: Partial<SyncGroupRequest> & { readonly memberId: string; readonly generationId: number },
    connectionClosed: AbortSignal = new AbortController().signal,
  ): TrackedPromise<SyncGroupResponseInput> {
    const defaults = { groupId: 'shop', groupInstanceId: null, protocolType: null, protocolName: null }
    return track(this.coordinator.syncGroup({ ...defaults, assignments: [], ...request }, connectionClosed))
  }

  /** Sends a Heartbeat. Returns 'NONE' or the name of the error. */
  heartbeat(memberId: string, generationId: number, groupInstanceId: string | null = null): string {
    try {
      this.coordinator.heartbeat({ groupId: 'shop', memberId, generationId, groupInstanceId })
      return 'NONE'
    } catch (error) {
      if (error instanceof KafkaError) return error.errorName
      throw error
    }
  }

  leave(
    members: readonly { readonly memberId: string; readonly groupInstanceId?: string | null }[],
  ): string[] {
    const identities = members.map(({ memberId, groupInstanceId = null }) => ({ memberId, groupInstanceId }))
    const outcomes = this.coordinator.leaveGroup('shop', identities)
    assert(!(outcomes instanceof Promise), 'classic members must leave synchronously')
    return outcomes.map(responseErrorName)
  }

  /** Sends a ConsumerGroupHeartbeat. By default, the first heartbeat subscribes to `orders`. */
  consumerHeartbeat(
    request: Partial<ConsumerGroupHeartbeatRequest> & { readonly memberId: string },
  ): TrackedPromise<ConsumerGroupHeartbeatResponseInput> {
    const { memberEpoch = 0 } = request
    const initialFields =
      memberEpoch === 0
        ? { rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['orders'], topicPartitions: [] }
        : {}
    const defaults = {
      groupId: 'shop',
      memberEpoch,
      instanceId: null,
      rackId: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      serverAssignor: null,
      topicPartitions: null,
    }
    return track(
      this.coordinator.consumerHeartbeat(
        { ...defaults, ...initialFields, ...request },
        { clientId: 'app', clientHost: '/10.0.0.1' },
      ),
    )
  }

  commit(options: {
    readonly memberId?: string
    readonly generationId?: number
    readonly groupInstanceId?: string
    readonly groupId?: string
    readonly topic?: string
    readonly partition?: number
    readonly offset?: number
    readonly metadata?: string
    readonly retentionTimeMs?: number
    readonly supportsGroupErrorCodes?: boolean
  }): TrackedPromise<readonly string[]> {
    return track(
      this.coordinator.commitOffsets(
        {
          groupId: options.groupId ?? 'shop',
          memberId: options.memberId ?? '',
          generationId: options.generationId ?? -1,
          groupInstanceId: options.groupInstanceId ?? null,
          retentionTimeMs: options.retentionTimeMs ?? -1,
          isTransactional: false,
          supportsGroupErrorCodes: options.supportsGroupErrorCodes ?? false,
        },
        [
          {
            topic: options.topic ?? 'orders',
            partition: options.partition ?? 0,
            offset: options.offset ?? 1,
            leaderEpoch: 0,
            metadata: options.metadata ?? '',
          },
        ],
      ),
    )
  }

  /** The committed offset, or -1. */
  async committedOffset(partition = 0, topic = 'orders', groupId = 'shop'): Promise<Int64> {
    const [topicOffsets] = await this.coordinator.fetchOffsets(groupId, [
      { name: topic, partitionIndexes: [partition] },
    ])
    return topicOffsets?.partitions[0]?.committedOffset ?? -1
  }

  state(groupId = 'shop'): string {
    return this.coordinator.listGroups().find((group) => group.groupId === groupId)?.groupState ?? 'unknown'
  }

  /** Calls a handler as the request loop does. Encodes and decodes the request and the response. */
  async call<Req, ReqInput, Res, ResInput>(
    handler: AnyHandler<BrokerServices>,
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    call: { readonly version: number; readonly request: ReqInput },
  ): Promise<Res> {
    const { version } = call
    const writer = new Writer()
    api.request.encode(writer, call.request, version)
    const request = api.request.decode(new Reader(writer.toBuffer()), version)
    const context = {
      version,
      clientId: 'app',
      session: new Session('PLAINTEXT', CONNECTION),
      services: {
        groups: this.coordinator,
        image: this.image,
        replicas: this.replicas,
        assignments: new AssignmentTimes(),
        runtime: { clock: this.clock },
      },
    } as unknown as Parameters<typeof handler.handle>[1] // a partial context with only the services that group handlers use
    let response: unknown
    try {
      response = await handler.handle(request, context)
    } catch (error) {
      if (!(error instanceof KafkaError) || handler.fail === undefined) throw error
      response = handler.fail(error, request, version)
    }
    const responseWriter = new Writer()
    handler.api.response.encode(responseWriter, response, version)
    return api.response.decode(new Reader(responseWriter.toBuffer()), version)
  }

  /** Creates a stable group of two members with one partition each. Member `a` is the leader. */
  async createStableGroupOfTwo(): Promise<{
    readonly a: string
    readonly b: string
    readonly generation: number
  }> {
    const leaderJoin = this.join()
    const followerJoin = this.join()
    await this.advance(10_000)
    const leaderId = leaderJoin.value?.memberId ?? ''
    const followerId = followerJoin.value?.memberId ?? ''
    const generation = leaderJoin.value?.generationId ?? -1
    this.sync({
      memberId: leaderId,
      generationId: generation,
      assignments: [
        { memberId: leaderId, assignment: Buffer.from('p0') },
        { memberId: followerId, assignment: Buffer.from('p1') },
      ],
    })
    this.sync({ memberId: followerId, generationId: generation })
    await this.settle()
    return { a: leaderId, b: followerId, generation }
  }
}

/** A stub connection with only the fields that `Session` uses. */
const CONNECTION = {
  remoteHost: '10.0.0.1',
  remotePort: 50_000,
  peerName: null,
  closeSignal: new AbortController().signal,
} as ServerConnection

/** Returns the metadata image of a partition. By default, broker 1 is the leader. */
export function partitionImage(partition: number, options: Partial<PartitionImage> = {}): PartitionImage {
  return {
    partition,
    replicas: [BROKER_ID, 2],
    inSyncReplicas: [BROKER_ID],
    directories: [UNASSIGNED_DIRECTORY],
    removingReplicas: [],
    addingReplicas: [],
    eligibleLeaderReplicas: [],
    lastKnownLeaders: [],
    leaderId: BROKER_ID,
    leaderEpoch: 0,
    partitionEpoch: 0,
    ...options,
  }
}
