/**
 * The stored state of one consumer group (KIP-848): epochs, members, target and current assignments. Only `replay`
 * changes this state.
 *
 * Invariants: every member id in `staticMembers` belongs to a current member; the group epoch never decreases while the
 * group exists. Source: Kafka's ConsumerGroup.
 */

import { assert, assertNever } from '../../../base/index.ts'
import type { Uuid } from '../../../protocol/index.ts'
import { type Assignment, assignmentFromList, NO_PARTITIONS } from '../modern/assignment.ts'
import { INITIAL_GROUP_EPOCH } from '../modern/membership.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import {
  type ConsumerMember,
  emptyMember,
  ownedPartitions,
  withCurrentAssignment,
  withMetadata,
} from './member.ts'

/** States of a consumer group, as Kafka spells them. */
export type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable'

/** The result of resolving a regular expression: the matching topics, and when they were found. */
export interface ResolvedRegex {
  readonly topics: ReadonlySet<string>
  /** The metadata log offset at which the expression was resolved. */
  readonly version: number
  readonly timestampMs: number
}

/** One consumer group. */
export class ConsumerGroup {
  readonly groupId: string
  readonly #members = new Map<string, ConsumerMember>()
  readonly #staticMembers = new Map<string, string>()
  readonly #targetAssignments = new Map<string, Assignment>()
  readonly #regexes = new Map<string, ResolvedRegex>()
  readonly #subscriberCountsByRegex = new Map<string, number>()
  readonly #partitionOwners = new Map<Uuid, Map<number, string>>()
  #groupEpoch = INITIAL_GROUP_EPOCH
  #metadataHash = 0
  #targetEpoch = INITIAL_GROUP_EPOCH
  #hasPartitionMetadataRecord = false
  #subscriberCountsByTopic: ReadonlyMap<string, number> | null = null

  constructor(groupId: string) {
    this.groupId = groupId
  }

  get members(): ReadonlyMap<string, ConsumerMember> {
    return this.#members
  }

  /** Member ids by instance id. */
  get staticMembers(): ReadonlyMap<string, string> {
    return this.#staticMembers
  }

  /** The target assignment by member id. */
  get targetAssignments(): ReadonlyMap<string, Assignment> {
    return this.#targetAssignments
  }

  /** The resolved regular expressions, keyed by pattern. */
  get regexes(): ReadonlyMap<string, ResolvedRegex> {
    return this.#regexes
  }

  /** Increases whenever the members, their subscriptions or the metadata of the subscribed topics change. */
  get groupEpoch(): number {
    return this.#groupEpoch
  }

  /** Hash of the metadata of the subscribed topics at the current group epoch. */
  get metadataHash(): number {
    return this.#metadataHash
  }

  /** The group epoch for which the target assignment was computed. */
  get targetEpoch(): number {
    return this.#targetEpoch
  }

  /** True if the log contains a ConsumerGroupPartitionMetadata record, which only Kafka versions before 4.1 write. */
  get hasPartitionMetadataRecord(): boolean {
    return this.#hasPartitionMetadataRecord
  }

  get state(): ConsumerGroupState {
    if (this.#members.size === 0) return 'Empty'
    if (this.#groupEpoch > this.#targetEpoch) return 'Assigning'
    for (const { state, memberEpoch } of this.#members.values()) {
      if (state !== 'stable' || memberEpoch !== this.#targetEpoch) return 'Reconciling'
    }
    return 'Stable'
  }

  /** The number of subscribed members by topic. */
  get subscriberCounts(): ReadonlyMap<string, number> {
    this.#subscriberCountsByTopic ??= countSubscribersByTopic(this.#members.values(), this.#regexes)
    return this.#subscriberCountsByTopic
  }

  /** Returns the id of the member that owns a partition. A member owns a partition until it has revoked it. */
  ownerOf(topicId: Uuid, partition: number): string | undefined {
    return this.#partitionOwners.get(topicId)?.get(partition)
  }

  findStaticMember(instanceId: string): ConsumerMember | undefined {
    const memberId = this.#staticMembers.get(instanceId)
    return memberId === undefined ? undefined : this.#members.get(memberId)
  }

  targetAssignmentOf(memberId: string): Assignment {
    return this.#targetAssignments.get(memberId) ?? NO_PARTITIONS
  }

  /** The number of subscribed members by regular expression. */
  get regexSubscriberCounts(): ReadonlyMap<string, number> {
    return this.#subscriberCountsByRegex
  }

  /**
   * Applies one record. On a `consumerGroup` tombstone, the caller (`ConsumerGroups`) removes the group.
   */
  replay(record: ConsumerRecord): void {
    switch (record.type) {
      case 'consumerGroup':
        this.#groupEpoch = record.value?.epoch ?? 0
        this.#metadataHash = record.value?.metadataHash ?? 0
        return
      case 'consumerTopics':
        this.#hasPartitionMetadataRecord = record.value !== null
        return
      case 'consumerMember':
        if (record.value === null) this.#removeMember(record.key.memberId)
        else this.#putMember(withMetadata(this.#memberOrEmpty(record.key.memberId), record.value))
        return
      case 'consumerTarget':
        this.#targetEpoch = record.value?.assignmentEpoch ?? 0
        return
      case 'consumerMemberTarget':
        if (record.value === null) this.#targetAssignments.delete(record.key.memberId)
        else
          this.#targetAssignments.set(record.key.memberId, assignmentFromList(record.value.topicPartitions))
        return
      case 'consumerMemberCurrent':
        this.#replayCurrentAssignment(record)
        return
      case 'consumerRegex':
        this.#replayRegex(record)
        return
      default:
        assertNever(record)
    }
  }

  #replayCurrentAssignment({
    key,
    value,
  }: Extract<ConsumerRecord, { readonly type: 'consumerMemberCurrent' }>): void {
    const member = this.#members.get(key.memberId)
    // Ignore a tombstone for an unknown member. Compaction may have removed the member's earlier records.
    if (member === undefined && value === null) return
    this.#putMember(withCurrentAssignment(member ?? emptyMember(key.memberId), value))
  }

  #replayRegex({ key, value }: Extract<ConsumerRecord, { readonly type: 'consumerRegex' }>): void {
    if (value === null) this.#regexes.delete(key.regularExpression)
    else {
      this.#regexes.set(key.regularExpression, {
        topics: new Set(value.topics),
        version: value.version,
        timestampMs: value.timestamp,
      })
    }
    this.#subscriberCountsByTopic = null
  }

  #memberOrEmpty(memberId: string): ConsumerMember {
    return this.#members.get(memberId) ?? emptyMember(memberId)
  }

  #putMember(member: ConsumerMember): void {
    const { memberId, instanceId } = member
    const previousMember = this.#members.get(memberId)
    if (previousMember !== undefined) this.#releasePartitions(previousMember)
    this.#adjustRegexSubscriberCount(previousMember, -1)
    this.#adjustRegexSubscriberCount(member, 1)
    this.#members.set(memberId, member)
    if (instanceId !== null) this.#staticMembers.set(instanceId, memberId)
    for (const [topicId, partitions] of ownedPartitions(member)) {
      const owners = this.#partitionOwners.get(topicId) ?? new Map<number, string>()
      for (const partition of partitions) owners.set(partition, memberId)
      this.#partitionOwners.set(topicId, owners)
    }
    if (previousMember === undefined || !isSameSubscription(previousMember, member))
      this.#subscriberCountsByTopic = null
  }

  #removeMember(memberId: string): void {
    const removedMember = this.#members.get(memberId)
    if (removedMember === undefined) return
    this.#releasePartitions(removedMember)
    this.#adjustRegexSubscriberCount(removedMember, -1)
    this.#members.delete(memberId)
    this.#subscriberCountsByTopic = null
    if (removedMember.instanceId !== null && this.#staticMembers.get(removedMember.instanceId) === memberId) {
      this.#staticMembers.delete(removedMember.instanceId)
    }
  }

  #adjustRegexSubscriberCount(member: ConsumerMember | undefined, delta: 1 | -1): void {
    const regex = member?.subscribedTopicRegex ?? null
    if (regex === null) return
    const count = (this.#subscriberCountsByRegex.get(regex) ?? 0) + delta
    assert(count >= 0, 'the number of subscribers is not negative')
    if (count > 0) this.#subscriberCountsByRegex.set(regex, count)
    else this.#subscriberCountsByRegex.delete(regex)
  }

  /** Removes the member as the owner of its partitions. Skips partitions that already have a new owner. */
  #releasePartitions(member: ConsumerMember): void {
    for (const [topicId, partitions] of ownedPartitions(member)) {
      const owners = this.#partitionOwners.get(topicId)
      if (owners === undefined) continue
      for (const partition of partitions) {
        if (owners.get(partition) === member.memberId) owners.delete(partition)
      }
      if (owners.size === 0) this.#partitionOwners.delete(topicId)
    }
  }
}

/** Returns the topics that a member subscribes to, by name or by regular expression. */
export function subscribedTopicsOf(
  member: ConsumerMember,
  regexes: ReadonlyMap<string, ResolvedRegex>,
): ReadonlySet<string> {
  const names = new Set(member.subscribedTopicNames)
  if (member.subscribedTopicRegex === null) return names
  for (const topic of regexes.get(member.subscribedTopicRegex)?.topics ?? []) names.add(topic)
  return names
}

/** Returns the number of subscribed members for each topic. */
export function countSubscribersByTopic(
  members: Iterable<ConsumerMember>,
  regexes: ReadonlyMap<string, ResolvedRegex>,
): Map<string, number> {
  const counts = new Map<string, number>()
  for (const member of members) {
    for (const topic of subscribedTopicsOf(member, regexes)) counts.set(topic, (counts.get(topic) ?? 0) + 1)
  }
  return counts
}

function isSameSubscription(left: ConsumerMember, right: ConsumerMember): boolean {
  return (
    left.subscribedTopicNames === right.subscribedTopicNames &&
    left.subscribedTopicRegex === right.subscribedTopicRegex
  )
}
