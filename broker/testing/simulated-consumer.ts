/**
 * Simulated consumers for group coordinator tests. A test decides when each consumer sends its next request.
 * `ConsumerProtocolClient` uses the consumer protocol. `ClassicProtocolClient` uses the classic protocol, revokes all
 * partitions before JoinGroup, and can be the group leader. `ownedPartitions` contains the partitions that the consumer
 * currently reads.
 */
import type { SeededRandom } from '../base/random.ts'
import {
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
} from '../protocol/consumer-protocol.ts'
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseInput,
} from '../protocol/generated/consumer-group-heartbeat.ts'
import type { JoinGroupResponseInput } from '../protocol/generated/join-group.ts'
import type { SyncGroupResponseInput } from '../protocol/generated/sync-group.ts'
import { type ClusterImage } from '../server/metadata/cluster-image.ts'
import {
  encodeSubscription,
  type GroupFixture,
  responseErrorName,
  type TrackedPromise,
} from './group-fixture.ts'

/** A set of partitions, each formatted as `topicId:partition`. */
export type OwnedPartitions = ReadonlySet<string>

/** A member of a group in a simulation. */
export interface SimulatedConsumer {
  readonly name: string
  readonly ownedPartitions: OwnedPartitions
  readonly subscription: { readonly topics: readonly string[]; readonly regex: string | null }
  /** Sends the next request, unless a response is still pending. */
  sendRequests(fixture: GroupFixture): void
  /** Handles completed responses. */
  handleResponses(): void
  /** Revokes the partitions of this consumer and leaves the group. */
  leave(fixture: GroupFixture): void
}

const NO_PARTITIONS: OwnedPartitions = new Set()

/** A simulated member that uses the consumer group protocol (KIP-848). */
export class ConsumerProtocolClient implements SimulatedConsumer {
  readonly name: string
  readonly subscription: SimulatedConsumer['subscription']
  readonly #random: SeededRandom
  #memberEpoch = 0
  #ownedPartitions: OwnedPartitions = NO_PARTITIONS
  /** The latest assignment from the coordinator, or null if the consumer has already applied it. */
  #newAssignment: NonNullable<ConsumerGroupHeartbeatResponseInput['assignment']> | null = null
  #pendingHeartbeat: TrackedPromise<ConsumerGroupHeartbeatResponseInput> | null = null

  constructor(name: string, subscription: SimulatedConsumer['subscription'], random: SeededRandom) {
    this.name = name
    this.subscription = subscription
    this.#random = random
  }

  get ownedPartitions(): OwnedPartitions {
    return this.#ownedPartitions
  }

  sendRequests(fixture: GroupFixture): void {
    if (this.#pendingHeartbeat !== null) return
    const pendingAssignment = this.#newAssignment
    // Applies the new assignment after a random number of heartbeats.
    if (pendingAssignment !== null && this.#random.below(3) > 0) {
      this.#newAssignment = null
      this.#ownedPartitions = new Set(
        (pendingAssignment.topicPartitions ?? []).flatMap(({ topicId, partitions }) =>
          partitions.map((partition) => `${topicId}:${partition}`),
        ),
      )
    }
    this.#pendingHeartbeat = fixture.consumerHeartbeat(this.#buildHeartbeat())
  }

  handleResponses(): void {
    const heartbeat = this.#pendingHeartbeat
    if (heartbeat === null || (heartbeat.value === null && heartbeat.error === null)) return
    this.#pendingHeartbeat = null
    if (heartbeat.value === null) {
      // The heartbeat failed, for example because the member was fenced. Revoke all partitions and rejoin.
      this.#memberEpoch = 0
      this.#ownedPartitions = NO_PARTITIONS
      this.#newAssignment = null
      return
    }
    this.#memberEpoch = heartbeat.value.memberEpoch
    if (heartbeat.value.assignment !== null && heartbeat.value.assignment !== undefined) {
      this.#newAssignment = heartbeat.value.assignment
    }
  }

  leave(fixture: GroupFixture): void {
    this.#ownedPartitions = NO_PARTITIONS
    fixture.consumerHeartbeat({ memberId: this.name, memberEpoch: -1 })
  }

  #buildHeartbeat(): Partial<ConsumerGroupHeartbeatRequest> & { readonly memberId: string } {
    const { name: memberId, subscription } = this
    const memberEpoch = this.#memberEpoch
    const isJoining = memberEpoch === 0
    if (isJoining) this.#ownedPartitions = NO_PARTITIONS
    return {
      memberId,
      memberEpoch,
      topicPartitions: this.#ownedTopicPartitions(),
      ...(isJoining
        ? {
            rebalanceTimeoutMs: 60_000,
            subscribedTopicNames: subscription.topics,
            subscribedTopicRegex: subscription.regex,
          }
        : {}),
    }
  }

  #ownedTopicPartitions(): { readonly topicId: string; readonly partitions: number[] }[] {
    const partitionsByTopicId = new Map<string, number[]>()
    for (const partitionKey of this.#ownedPartitions) {
      const [topicId = '', partition] = partitionKey.split(':')
      partitionsByTopicId.set(topicId, [...(partitionsByTopicId.get(topicId) ?? []), Number(partition)])
    }
    return [...partitionsByTopicId].map(([topicId, partitions]) => ({ topicId, partitions }))
  }
}

/** A simulated member that uses the classic group protocol. */
export class ClassicProtocolClient implements SimulatedConsumer {
  readonly name: string
  readonly subscription: SimulatedConsumer['subscription']
  #memberId = ''
  #generation = -1
  #ownedPartitions: OwnedPartitions = NO_PARTITIONS
  #pendingJoin: TrackedPromise<JoinGroupResponseInput> | null = null
  #pendingSync: TrackedPromise<SyncGroupResponseInput> | null = null
  #mustJoin = true
  #image: ClusterImage | null = null
  #joinResponseToSync: JoinGroupResponseInput | null = null

  constructor(name: string, topics: readonly string[]) {
    this.name = name
    this.subscription = { topics, regex: null }
  }

  get ownedPartitions(): OwnedPartitions {
    return this.#ownedPartitions
  }

  sendRequests(fixture: GroupFixture): void {
    this.#image = fixture.image
    if (this.#pendingJoin !== null || this.#pendingSync !== null) return
    if (this.#joinResponseToSync !== null) {
      this.#startSync(fixture, this.#joinResponseToSync)
      this.#joinResponseToSync = null
      return
    }
    if (!this.#mustJoin) {
      const heartbeatErrorName = fixture.heartbeat(this.#memberId, this.#generation)
      if (heartbeatErrorName === 'NONE') return
      if (heartbeatErrorName === 'UNKNOWN_MEMBER_ID') this.#memberId = ''
      this.#mustJoin = true
    }
    this.#ownedPartitions = NO_PARTITIONS
    this.#mustJoin = false
    this.#pendingJoin = fixture.join(
      {
        memberId: this.#memberId,
        sessionTimeoutMs: 45_000,
        protocols: [{ name: 'range', metadata: encodeSubscription(this.subscription.topics) }],
      },
      { requiresKnownMemberId: true },
    )
  }

  handleResponses(): void {
    this.#handleJoinResponse()
    this.#handleSyncResponse()
  }

  leave(fixture: GroupFixture): void {
    this.#ownedPartitions = NO_PARTITIONS
    if (this.#memberId === '') return
    void fixture.coordinator.leaveGroup('shop', [{ memberId: this.#memberId, groupInstanceId: null }])
  }

  #handleJoinResponse(): void {
    const pendingJoin = this.#pendingJoin
    if (pendingJoin === null || (pendingJoin.value === null && pendingJoin.error === null)) return
    this.#pendingJoin = null
    const response = pendingJoin.value
    const errorName = response === null ? pendingJoin.error : responseErrorName(response)
    if (response !== null && errorName === 'NONE') {
      this.#memberId = response.memberId
      this.#generation = response.generationId ?? -1
      this.#joinResponseToSync = response
      return
    }
    this.#mustJoin = true
    if (errorName === 'MEMBER_ID_REQUIRED') this.#memberId = response?.memberId ?? ''
    else if (errorName !== 'REBALANCE_IN_PROGRESS') this.#memberId = ''
  }

  #startSync(fixture: GroupFixture, response: JoinGroupResponseInput): void {
    this.#pendingSync = fixture.sync({
      memberId: this.#memberId,
      generationId: this.#generation,
      assignments: assignRoundRobin(response, fixture.image),
    })
  }

  #handleSyncResponse(): void {
    const pendingSync = this.#pendingSync
    if (pendingSync === null || (pendingSync.value === null && pendingSync.error === null)) return
    this.#pendingSync = null
    if (pendingSync.value === null || pendingSync.value.errorCode !== 0) {
      this.#mustJoin = true
      if (pendingSync.error === 'UNKNOWN_MEMBER_ID') this.#memberId = ''
      return
    }
    const { assignment } = pendingSync.value
    const topics =
      assignment.length === 0 ? [] : decodeConsumerAssignment(Buffer.from(assignment)).assignedPartitions
    this.#ownedPartitions = new Set(
      topics.flatMap(({ topic, partitions }) => {
        const topicId = this.#image?.topics.get(topic)?.topicId
        return topicId === undefined ? [] : partitions.map((partition) => `${topicId}:${partition}`)
      }),
    )
  }
}

/** Computes the assignment for the members in a JoinGroup response, as the group leader does. */
function assignRoundRobin(response: JoinGroupResponseInput, image: ClusterImage) {
  const members = (response.members ?? []).map(({ memberId, metadata }) => ({
    memberId,
    topics: decodeConsumerSubscription(Buffer.from(metadata)).topics,
    partitionsByTopic: new Map<string, number[]>(),
  }))
  for (const { name, partitions } of image.topics.all()) {
    const subscribers = members.filter(({ topics }) => topics.includes(name))
    for (const { partition } of partitions) {
      const member = subscribers[partition % Math.max(1, subscribers.length)]
      if (member !== undefined)
        member.partitionsByTopic.set(name, [...(member.partitionsByTopic.get(name) ?? []), partition])
    }
  }
  return members.map(({ memberId, partitionsByTopic }) => ({
    memberId,
    assignment: encodeConsumerAssignment(
      {
        assignedPartitions: [...partitionsByTopic].map(([topic, partitions]) => ({ topic, partitions })),
        userData: null,
      },
      1,
    ),
  }))
}
