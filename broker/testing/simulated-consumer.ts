/**
 * Simulated consumers that send their requests with delays. `ConsumerProtocolClient` uses the consumer protocol.
 * `ClassicProtocolClient` uses the classic protocol, revokes all partitions before JoinGroup and can be the group
 * leader. `ownedPartitions` contains the partitions that the consumer currently reads.
 */
import type { SeededRandom } from '../base/random.ts'
import { type ClusterImage } from '../metadata/cluster-image.ts'
import {
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
} from '../wire/consumer-protocol.ts'
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseInput,
} from '../wire/generated/consumer-group-heartbeat.ts'
import type { JoinGroupResponseInput } from '../wire/generated/join-group.ts'
import type { SyncGroupResponseInput } from '../wire/generated/sync-group.ts'
import { errorOf, type GroupFixture, subscriptionOf, type TrackedPromise } from './group-fixture.ts'

/** Partitions as `topic:partition`. */
export type OwnedPartitions = ReadonlySet<string>

/** A member of a group in a simulation. */
export interface SimulatedConsumer {
  readonly name: string
  readonly ownedPartitions: OwnedPartitions
  readonly subscription: { readonly topics: readonly string[]; readonly regex: string | null }
  /** Sends the next request or continues to wait. */
  sendRequests(fixture: GroupFixture): void
  /** Handles completed responses. */
  collect(): void
  /** Leaves the group and revokes all partitions. */
  leave(fixture: GroupFixture): void
}

const NO_PARTITIONS: OwnedPartitions = new Set()

/** Uses the consumer protocol. */
export class ConsumerProtocolClient implements SimulatedConsumer {
  readonly name: string
  readonly subscription: SimulatedConsumer['subscription']
  readonly #random: SeededRandom
  #epoch = 0
  #owned: OwnedPartitions = NO_PARTITIONS
  /** The last assignment that has not been applied yet. */
  #newAssignment: NonNullable<ConsumerGroupHeartbeatResponseInput['assignment']> | null = null
  #pendingHeartbeat: TrackedPromise<ConsumerGroupHeartbeatResponseInput> | null = null

  constructor(name: string, subscription: SimulatedConsumer['subscription'], random: SeededRandom) {
    this.name = name
    this.subscription = subscription
    this.#random = random
  }

  get ownedPartitions(): OwnedPartitions {
    return this.#owned
  }

  sendRequests(fixture: GroupFixture): void {
    if (this.#pendingHeartbeat !== null) return
    const pendingAssignment = this.#newAssignment
    // Applies the new assignment after a random number of heartbeats.
    if (pendingAssignment !== null && this.#random.below(3) > 0) {
      this.#newAssignment = null
      this.#owned = new Set(
        (pendingAssignment.topicPartitions ?? []).flatMap(({ topicId, partitions }) =>
          partitions.map((partition) => `${topicId}:${partition}`),
        ),
      )
    }
    this.#pendingHeartbeat = fixture.consumerHeartbeat(this.#request())
  }

  collect(): void {
    const result = this.#pendingHeartbeat
    if (result === null || (result.value === null && result.error === null)) return
    this.#pendingHeartbeat = null
    if (result.value === null) {
      // After a fencing error, revokes all partitions and joins again.
      this.#epoch = 0
      this.#owned = NO_PARTITIONS
      this.#newAssignment = null
      return
    }
    this.#epoch = result.value.memberEpoch
    if (result.value.assignment !== null && result.value.assignment !== undefined) {
      this.#newAssignment = result.value.assignment
    }
  }

  leave(fixture: GroupFixture): void {
    this.#owned = NO_PARTITIONS
    fixture.consumerHeartbeat({ memberId: this.name, memberEpoch: -1 })
  }

  #request(): Partial<ConsumerGroupHeartbeatRequest> & { readonly memberId: string } {
    const { name: memberId, subscription } = this
    const memberEpoch = this.#epoch
    const isJoining = memberEpoch === 0
    if (isJoining) this.#owned = NO_PARTITIONS
    return {
      memberId,
      memberEpoch,
      topicPartitions: this.#ownedList(),
      ...(isJoining
        ? {
            rebalanceTimeoutMs: 60_000,
            subscribedTopicNames: subscription.topics,
            subscribedTopicRegex: subscription.regex,
          }
        : {}),
    }
  }

  #ownedList(): { readonly topicId: string; readonly partitions: number[] }[] {
    const byTopic = new Map<string, number[]>()
    for (const owned of this.#owned) {
      const [topicId = '', partition] = owned.split(':')
      byTopic.set(topicId, [...(byTopic.get(topicId) ?? []), Number(partition)])
    }
    return [...byTopic].map(([topicId, partitions]) => ({ topicId, partitions }))
  }
}

/** Uses the classic protocol. */
export class ClassicProtocolClient implements SimulatedConsumer {
  readonly name: string
  readonly subscription: SimulatedConsumer['subscription']
  #memberId = ''
  #generation = -1
  #owned: OwnedPartitions = NO_PARTITIONS
  #join: TrackedPromise<JoinGroupResponseInput> | null = null
  #sync: TrackedPromise<SyncGroupResponseInput> | null = null
  #mustJoin = true
  #image: ClusterImage | null = null
  #joinResponseToSync: JoinGroupResponseInput | null = null

  constructor(name: string, topics: readonly string[]) {
    this.name = name
    this.subscription = { topics, regex: null }
  }

  get ownedPartitions(): OwnedPartitions {
    return this.#owned
  }

  sendRequests(fixture: GroupFixture): void {
    this.#image = fixture.image
    if (this.#join !== null || this.#sync !== null) return
    if (this.#joinResponseToSync !== null) {
      this.#startSync(fixture, this.#joinResponseToSync)
      this.#joinResponseToSync = null
      return
    }
    if (!this.#mustJoin) {
      const outcome = fixture.heartbeat(this.#memberId, this.#generation)
      if (outcome === 'NONE') return
      if (outcome === 'UNKNOWN_MEMBER_ID') this.#memberId = ''
      this.#mustJoin = true
    }
    this.#owned = NO_PARTITIONS
    this.#mustJoin = false
    this.#join = fixture.join(
      {
        memberId: this.#memberId,
        sessionTimeoutMs: 45_000,
        protocols: [{ name: 'range', metadata: subscriptionOf(this.subscription.topics) }],
      },
      { requiresKnownMemberId: true },
    )
  }

  collect(): void {
    this.#collectJoin()
    this.#collectSync()
  }

  leave(fixture: GroupFixture): void {
    this.#owned = NO_PARTITIONS
    if (this.#memberId === '') return
    void fixture.coordinator.leaveGroup('shop', [{ memberId: this.#memberId, groupInstanceId: null }])
  }

  #collectJoin(): void {
    const response = this.#join
    if (response === null || (response.value === null && response.error === null)) return
    this.#join = null
    const result = response.value
    const error = result === null ? response.error : errorOf(result)
    if (result !== null && error === 'NONE') {
      this.#memberId = result.memberId
      this.#generation = result.generationId ?? -1
      this.#joinResponseToSync = result
      return
    }
    this.#mustJoin = true
    if (error === 'MEMBER_ID_REQUIRED') this.#memberId = result?.memberId ?? ''
    else if (error !== 'REBALANCE_IN_PROGRESS') this.#memberId = ''
  }

  #startSync(fixture: GroupFixture, response: JoinGroupResponseInput): void {
    this.#sync = fixture.sync({
      memberId: this.#memberId,
      generationId: this.#generation,
      assignments: assignRoundRobin(response, fixture.image),
    })
  }

  #collectSync(): void {
    const response = this.#sync
    if (response === null || (response.value === null && response.error === null)) return
    this.#sync = null
    if (response.value === null || response.value.errorCode !== 0) {
      this.#mustJoin = true
      if (response.error === 'UNKNOWN_MEMBER_ID') this.#memberId = ''
      return
    }
    const { assignment } = response.value
    const topics =
      assignment.length === 0 ? [] : decodeConsumerAssignment(Buffer.from(assignment)).assignedPartitions
    this.#owned = new Set(
      topics.flatMap(({ topic, partitions }) => {
        const topicId = this.#image?.topics.get(topic)?.topicId
        return topicId === undefined ? [] : partitions.map((partition) => `${topicId}:${partition}`)
      }),
    )
  }
}

/** The leader's assignment for the members in the JoinGroup response. */
function assignRoundRobin(response: JoinGroupResponseInput, image: ClusterImage) {
  const members = (response.members ?? []).map(({ memberId, metadata }) => ({
    memberId,
    topics: decodeConsumerSubscription(Buffer.from(metadata)).topics,
    assigned: new Map<string, number[]>(),
  }))
  for (const { name, partitions } of image.topics.all()) {
    const subscribers = members.filter(({ topics }) => topics.includes(name))
    for (const { partition } of partitions) {
      const member = subscribers[partition % Math.max(1, subscribers.length)]
      if (member !== undefined) member.assigned.set(name, [...(member.assigned.get(name) ?? []), partition])
    }
  }
  return members.map(({ memberId, assigned }) => ({
    memberId,
    assignment: encodeConsumerAssignment(
      {
        assignedPartitions: [...assigned].map(([topic, partitions]) => ({ topic, partitions })),
        userData: null,
      },
      1,
    ),
  }))
}
