/**
 * Decides how a change to one member affects the group epoch, the target assignment and the member's current
 * assignment. Used for heartbeats of the consumer protocol and JoinGroup requests of the classic protocol.
 * The functions are pure.
 */
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { type Assignment, NO_PARTITIONS } from '../modern/assignment.ts'
import { hashOfTopics, topicIdsOf } from '../modern/topics.ts'
import { type ConsumerGroup, countSubscribersByTopic, subscribedTopicsOf } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { memberRemovalRecords } from './group-records.ts'
import {
  type ConsumerMember,
  currentAssignmentRecord,
  hasSameCurrentAssignment,
  metadataRecord,
} from './member.ts'
import { isReconciledTo, reconcile } from './reconcile.ts'
import { decideTarget, preferredAssignor, targetRecord } from './target.ts'

/** A change to one member. */
export interface MemberChange {
  /** The member after the change. It has a new member id if it replaces a static member. */
  readonly changedMember: ConsumerMember
  /** True if the group epoch must increase, for example because the subscribed topics have changed. */
  readonly increasesEpoch: boolean
  readonly hasSubscriptionChanged: boolean
  /** The partitions that the member reports as owned, or null if the request does not contain this field. */
  readonly ownedPartitions: Assignment | null
}

/** Cluster state and settings for a decision. */
export interface ChangeContext {
  readonly image: ClusterImage
  /** True if the metadata of the subscribed topics may have changed since it was last checked. */
  readonly mustCheckTopics: boolean
  /** The assignor that is used if no member selects one. */
  readonly defaultAssignor: string
  /** True if the member must make do with the last target assignment. Default: false. */
  readonly delaysAssignment?: boolean
}

/** The result of `decideChange`: the updated member, and the records to append. */
export interface ChangeDecision {
  readonly member: ConsumerMember
  readonly records: readonly ConsumerRecord[]
}

/**
 * Calculates a new target assignment if the group epoch has increased. Then runs one reconciliation step, which moves
 * the member's current assignment towards the target.
 */
export function decideChange(
  group: ConsumerGroup,
  change: MemberChange,
  context: ChangeContext,
): ChangeDecision {
  const { changedMember } = change
  const records: ConsumerRecord[] = []
  const subscribedTopics = () =>
    // The cached subscriber counts are valid unless the subscription or the membership changes.
    change.hasSubscriptionChanged || !group.members.has(changedMember.memberId)
      ? countSubscribersByTopic(membersAfterChange(group, changedMember).values(), group.regexes).keys()
      : group.subscriberCounts.keys()
  const epochDecision = decideEpoch(group, subscribedTopics, {
    ...context,
    increasesEpoch: change.increasesEpoch,
  })
  records.push(...epochDecision.records)
  let { targetEpoch } = group
  let target = existingTargetAssignment(group, changedMember)
  if (epochDecision.groupEpoch > group.targetEpoch && context.delaysAssignment !== true) {
    const members = membersAfterChange(group, changedMember)
    const decision = decideTarget({
      groupId: group.groupId,
      groupEpoch: epochDecision.groupEpoch,
      members,
      previousAssignments:
        replacedMemberId(group, changedMember) === null
          ? group.targetAssignments
          : new Map(group.targetAssignments).set(changedMember.memberId, target),
      regexes: group.regexes,
      image: context.image,
      assignor: preferredAssignor(members.values()) ?? context.defaultAssignor,
    })
    records.push(...decision.records)
    target = decision.assignments.get(changedMember.memberId) ?? NO_PARTITIONS
    targetEpoch = epochDecision.groupEpoch
  }
  const member = decideReconciliation(group, change, { target, targetEpoch, image: context.image })
  if (!hasSameCurrentAssignment(member, changedMember))
    records.push(currentAssignmentRecord(group.groupId, member))
  return { member, records }
}

/**
 * Returns the new group epoch and the records that store it. The epoch increases if `increasesEpoch` is true or the
 * metadata of the subscribed topics has changed.
 */
export function decideEpoch(
  group: ConsumerGroup,
  subscribedTopics: () => Iterable<string>,
  context: {
    readonly image: ClusterImage
    readonly mustCheckTopics: boolean
    readonly increasesEpoch: boolean
  },
): { readonly groupEpoch: number; readonly records: readonly ConsumerRecord[] } {
  const { groupId, groupEpoch } = group
  if (!context.increasesEpoch && !context.mustCheckTopics) return { groupEpoch, records: [] }
  const metadataHash = hashOfTopics(subscribedTopics(), context.image)
  if (!context.increasesEpoch && metadataHash === group.metadataHash) return { groupEpoch, records: [] }
  const records: ConsumerRecord[] = [
    { type: 'consumerGroup', key: { groupId }, value: { epoch: groupEpoch + 1, metadataHash } },
  ]
  // Delete the obsolete ConsumerGroupPartitionMetadata record. Since Kafka 4.1, a hash in the group record replaces it.
  if (group.hasPartitionMetadataRecord)
    records.push({ type: 'consumerTopics', key: { groupId }, value: null })
  return { groupEpoch: groupEpoch + 1, records }
}

/** Returns the records that give a static member a new member id. */
export function replacementRecords(
  group: ConsumerGroup,
  oldMember: ConsumerMember,
  replacement: ConsumerMember,
): ConsumerRecord[] {
  const { groupId } = group
  const targetAssignmentRecord = targetRecord(
    groupId,
    replacement.memberId,
    group.targetAssignmentOf(oldMember.memberId),
  )
  return [
    ...memberRemovalRecords(groupId, oldMember.memberId),
    metadataRecord(groupId, replacement),
    targetAssignmentRecord,
    currentAssignmentRecord(groupId, replacement),
  ]
}

function decideReconciliation(
  group: ConsumerGroup,
  { changedMember, hasSubscriptionChanged, ownedPartitions }: MemberChange,
  targetContext: { readonly target: Assignment; readonly targetEpoch: number; readonly image: ClusterImage },
): ConsumerMember {
  if (!hasSubscriptionChanged && isReconciledTo(changedMember, targetContext.targetEpoch))
    return changedMember
  return reconcile(changedMember, {
    target: targetContext.target,
    targetEpoch: targetContext.targetEpoch,
    ownerOf: (topicId, partition) => group.ownerOf(topicId, partition),
    subscribedTopicIds: topicIdsOf(subscribedTopicsOf(changedMember, group.regexes), targetContext.image),
    hasSubscriptionChanged,
    reportedPartitions: ownedPartitions,
  })
}

/** The members after the change. A replaced static member is not included. */
export function membersAfterChange(
  group: ConsumerGroup,
  changedMember: ConsumerMember,
): ReadonlyMap<string, ConsumerMember> {
  const members = new Map(group.members)
  const replacedId = replacedMemberId(group, changedMember)
  if (replacedId !== null) members.delete(replacedId)
  return members.set(changedMember.memberId, changedMember)
}

function existingTargetAssignment(group: ConsumerGroup, member: ConsumerMember): Assignment {
  return group.targetAssignmentOf(replacedMemberId(group, member) ?? member.memberId)
}

function replacedMemberId(group: ConsumerGroup, { memberId, instanceId }: ConsumerMember): string | null {
  const staticMemberId = instanceId === null ? undefined : group.staticMembers.get(instanceId)
  return staticMemberId === undefined || staticMemberId === memberId ? null : staticMemberId
}
