/**
 * The `consumer` protocol of classic groups: encodes the subscription of a member, runs the assignor on the group
 * leader, and decodes the member's assignment. Source: KIP-429, KIP-792.
 */
import {
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
  encodeConsumerSubscription,
  KafkaError,
} from '../../protocol/index.ts'
import { type Assignment, type Assignor, toPartitions } from '../assignors/assignor.ts'
import { ASSIGNORS, type AssignorName } from '../assignors/index.ts'
import { checkAssignments, withholdOwnedPartitions } from '../assignors/ownership.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import type { GroupGeneration, GroupProtocol, JoinedMember, OfferedProtocol } from '../group/group-types.ts'
import { groupByTopic } from '../send-items.ts'

/** Versions of ConsumerProtocolSubscription. All clients can read version 0; version 2 has the owned partitions. */
const EAGER_SUBSCRIPTION_VERSION = 0
const COOPERATIVE_SUBSCRIPTION_VERSION = 2
/** Version of ConsumerProtocolAssignment. All clients can read version 0. */
const ASSIGNMENT_VERSION = 0

/** The state of the member when it joins. */
interface MemberState {
  readonly ownedPartitions: readonly TopicPartition[]
  readonly generationId: number
}

/** The subscription and the assignors of one consumer. */
export class ConsumerGroupProtocol implements GroupProtocol {
  readonly protocolType = 'consumer'
  /** True if the member keeps its partitions during a rebalance. As in Java, all its assignors must allow that. */
  readonly isCooperative: boolean
  subscription: readonly string[] | RegExp = []
  readonly #core: ClientCore
  readonly #assignors: readonly Assignor[]
  readonly #readState: () => MemberState
  /** The topics of the last attempt to join. */
  #joinedTopics: readonly string[] = []
  /** The partition counts that the assignor used. Empty unless this member is the group leader. */
  #partitionCounts: ReadonlyMap<string, number> = new Map()

  /** @throws KafkaError INVALID_CONFIG for an unknown assignor or an empty list. */
  constructor(
    core: ClientCore,
    assignors: readonly (AssignorName | Assignor)[],
    readState: () => MemberState,
  ) {
    if (assignors.length === 0) throw new KafkaError('INVALID_CONFIG', 'A consumer needs an assignor')
    this.#core = core
    this.#assignors = assignors.map((assignor) => {
      if (typeof assignor !== 'string') return assignor
      if (Object.hasOwn(ASSIGNORS, assignor)) return ASSIGNORS[assignor]
      const names = Object.keys(ASSIGNORS).join(', ')
      throw new KafkaError('INVALID_CONFIG', `Unknown assignor "${assignor}". Use one of: ${names}`)
    })
    this.#readState = readState
    this.isCooperative = this.#assignors.every(({ isCooperative = false }) => isCooperative)
  }

  isSubscribed(topic: string): boolean {
    const { subscription } = this
    // Unlike `test`, `search` does not depend on the `lastIndex` of a global expression.
    return subscription instanceof RegExp ? topic.search(subscription) >= 0 : subscription.includes(topic)
  }

  async protocols(): Promise<readonly OfferedProtocol[]> {
    const topics = await this.#findTopics()
    this.#joinedTopics = topics
    this.#partitionCounts = new Map()
    const { ownedPartitions: partitions, generationId } = this.#readState()
    const ownedPartitions = groupByTopic(partitions).map(([topic, items]) => ({
      topic,
      partitions: items.map(({ partition }) => partition),
    }))
    return this.#assignors.map((assignor) => ({
      name: assignor.name,
      metadata: encodeConsumerSubscription(
        {
          topics,
          userData: assignor.subscriptionUserData?.({ topics, generationId }) ?? null,
          ownedPartitions,
          generationId,
        },
        this.isCooperative ? COOPERATIVE_SUBSCRIPTION_VERSION : EAGER_SUBSCRIPTION_VERSION,
      ),
    }))
  }

  async assign(joinedMembers: readonly JoinedMember[], protocolName: string): Promise<Map<string, Buffer>> {
    const assignor = this.#findAssignor(protocolName)
    const members = joinedMembers.map(({ memberId, groupInstanceId, metadata }) => {
      const { topics, userData, ownedPartitions, generationId } = decodeConsumerSubscription(metadata)
      return {
        memberId,
        groupInstanceId,
        topics,
        userData,
        generationId,
        ownedPartitions: toAssignment(ownedPartitions),
      }
    })
    const topics = [...new Set(members.flatMap((member) => member.topics))]
    const metadata = await this.#core.metadata({ topics, fresh: true }, this.#core.scope())
    this.#partitionCounts = new Map(
      topics.map((name) => [name, metadata.topics.get(name)?.partitions.length ?? 0]),
    )
    const targets = assignor.assign(members, this.#partitionCounts)
    checkAssignments(assignor.name, members, targets)
    return new Map(
      [...withholdOwnedPartitions(members, targets)].map(([memberId, assignment]) => [
        memberId,
        encodeConsumerAssignment(
          {
            assignedPartitions: [...assignment].map(([topic, partitions]) => ({ topic, partitions })),
            userData: assignor.assignmentUserData?.(memberId, assignment) ?? null,
          },
          ASSIGNMENT_VERSION,
        ),
      ]),
    )
  }

  /** Returns the partitions of this member, and passes its assignment to the assignor. */
  receiveAssignment({ assignment: bytes, protocolName, member }: GroupGeneration): TopicPartition[] {
    // Some clients send an empty buffer for an empty assignment.
    const { assignedPartitions, userData } =
      bytes.length === 0 ? { assignedPartitions: [], userData: null } : decodeConsumerAssignment(bytes)
    const assignment = toAssignment(assignedPartitions)
    this.#findAssignor(protocolName).onAssignment?.({
      assignment,
      userData,
      generationId: member.generationId,
    })
    return toPartitions(assignment)
  }

  /** Returns true if other topics match the pattern, or if the leader finds that a partition count has changed. */
  async haveTopicsChanged(signal: AbortSignal): Promise<boolean> {
    const [joinedTopics, partitionCounts] = [this.#joinedTopics, this.#partitionCounts]
    if ((await this.#findTopics(signal)).join() !== joinedTopics.join()) return true
    if (partitionCounts.size === 0) return false
    const query = { topics: [...partitionCounts.keys()], fresh: !(this.subscription instanceof RegExp) }
    const { topics } = await this.#core.metadata(query, this.#core.scope({ signal }))
    return [...partitionCounts].some(([name, count]) => {
      const topic = topics.get(name)
      return topic !== undefined && topic.error === null && topic.partitions.length !== count
    })
  }

  async #findTopics(signal?: AbortSignal): Promise<readonly string[]> {
    if (!(this.subscription instanceof RegExp)) return this.subscription
    const scope = this.#core.scope(signal === undefined ? {} : { signal })
    const { topics } = await this.#core.metadata({ fresh: true }, scope)
    return [...topics.values()]
      .filter(({ name, isInternal }) => !isInternal && this.isSubscribed(name))
      .map(({ name }) => name)
      .sort()
  }

  #findAssignor(protocolName: string): Assignor {
    const assignor = this.#assignors.find(({ name }) => name === protocolName)
    if (assignor !== undefined) return assignor
    throw new KafkaError(
      'INCONSISTENT_GROUP_PROTOCOL',
      `The group selected the assignor "${protocolName}", which this client does not support`,
    )
  }
}

function toAssignment(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): Assignment {
  // A topic can occur more than once, because some clients do not sort their partitions before they group them.
  return new Map(
    groupByTopic(topics).map(([topic, items]) => [topic, items.flatMap(({ partitions }) => partitions)]),
  )
}
