/**
 * Decides how a change of one member affects the group epoch, the target assignment and the member's current
 * assignment. Used for heartbeats of the consumer protocol and JoinGroup requests of the classic protocol.
 * The functions are pure.
 */
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { type Assignment, NO_PARTITIONS } from '../modern/assignment.ts'
import { hashOfTopics, topicIdsOf } from '../modern/topics.ts'
import { type ConsumerGroup, subscribersOf, topicsOf } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { memberRemovalRecords } from './group-records.ts'
import { type ConsumerMember, currentRecord, hasSameAssignment, metadataRecord } from './member.ts'
import { isReconciledTo, reconcile } from './reconcile.ts'
import { decideTarget, preferredAssignor, targetRecord } from './target.ts'

/** A change of one member. */
export interface MemberChange {
  /** The member after the change. It has a new member id if it replaces a static member. */
  readonly changedMember: ConsumerMember
  /** Whether the group epoch must increase, because the subscribed topics have changed. */
  readonly increasesEpoch: boolean
  readonly hasSubscriptionChanged: boolean
  /** The partitions that the member reports as owned, or null if it reports none. */
  readonly ownedPartitions: Assignment | null
}

/** Cluster state and settings for a decision. */
export interface ChangeContext {
  readonly image: ClusterImage
  /** True if the topics may have changed since the last check. */
  readonly mustCheckTopics: boolean
  /** The assignor that is used if no member selects one. */
  readonly defaultAssignor: string
}

/** The changed member, and the records for the group. */
export interface DecidedChange {
  readonly member: ConsumerMember
  readonly records: readonly ConsumerRecord[]
}

/**
 * Calculates a new target assignment if the group epoch has increased. Then moves the member one step towards the
 * target assignment.
 */
export function decideChange(
  group: ConsumerGroup,
  change: MemberChange,
  context: ChangeContext,
): DecidedChange {
  const { changedMember: after } = change
  const records: ConsumerRecord[] = []
  const topics = () =>
    // The cached subscriber counts are valid unless the subscription or the membership changes.
    change.hasSubscriptionChanged || !group.members.has(after.memberId)
      ? subscribersOf(membersAfter(group, after).values(), group.regexes).keys()
      : group.subscribers.keys()
  const epoch = decideEpoch(group, topics, { ...context, increasesEpoch: change.increasesEpoch })
  records.push(...epoch.records)
  let { targetEpoch } = group
  let target = targetOf(group, after)
  if (epoch.groupEpoch > group.targetEpoch) {
    const members = membersAfter(group, after)
    const decision = decideTarget({
      groupId: group.groupId,
      groupEpoch: epoch.groupEpoch,
      members,
      last:
        replacedMemberId(group, after) === null
          ? group.targets
          : new Map(group.targets).set(after.memberId, target),
      regexes: group.regexes,
      image: context.image,
      assignor: preferredAssignor(members.values()) ?? context.defaultAssignor,
    })
    records.push(...decision.records)
    target = decision.assignments.get(after.memberId) ?? NO_PARTITIONS
    targetEpoch = epoch.groupEpoch
  }
  const member = decideReconciliation(group, change, { target, targetEpoch, image: context.image })
  if (!hasSameAssignment(member, after)) records.push(currentRecord(group.groupId, member))
  return { member, records }
}

/** Returns the group epoch. It increases if `increasesEpoch` is true or the topics have changed. */
export function decideEpoch(
  group: ConsumerGroup,
  topics: () => Iterable<string>,
  context: {
    readonly image: ClusterImage
    readonly mustCheckTopics: boolean
    readonly increasesEpoch: boolean
  },
): { readonly groupEpoch: number; readonly records: readonly ConsumerRecord[] } {
  const { groupId, groupEpoch } = group
  if (!context.increasesEpoch && !context.mustCheckTopics) return { groupEpoch, records: [] }
  const metadataHash = hashOfTopics(topics(), context.image)
  if (!context.increasesEpoch && metadataHash === group.metadataHash) return { groupEpoch, records: [] }
  const records: ConsumerRecord[] = [
    { type: 'consumerGroup', key: { groupId }, value: { epoch: groupEpoch + 1, metadataHash } },
  ]
  // Since Kafka 4.1, the group record contains a hash instead of a separate ConsumerGroupPartitionMetadata record.
  if (group.hasTopicsRecord) records.push({ type: 'consumerTopics', key: { groupId }, value: null })
  return { groupEpoch: groupEpoch + 1, records }
}

/** Returns the records that give a static member a new member id. */
export function replacementRecords(
  group: ConsumerGroup,
  oldMember: ConsumerMember,
  replacement: ConsumerMember,
): ConsumerRecord[] {
  const { groupId } = group
  const target = targetRecord(groupId, replacement.memberId, group.target(oldMember.memberId))
  return [
    ...memberRemovalRecords(groupId, oldMember.memberId),
    metadataRecord(groupId, replacement),
    target,
    currentRecord(groupId, replacement),
  ]
}

function decideReconciliation(
  group: ConsumerGroup,
  { changedMember: after, hasSubscriptionChanged, ownedPartitions: owned }: MemberChange,
  newTarget: { readonly target: Assignment; readonly targetEpoch: number; readonly image: ClusterImage },
): ConsumerMember {
  if (!hasSubscriptionChanged && isReconciledTo(after, newTarget.targetEpoch)) return after
  return reconcile(after, {
    target: newTarget.target,
    targetEpoch: newTarget.targetEpoch,
    ownerOf: (topicId, partition) => group.ownerOf(topicId, partition),
    topicIds: topicIdsOf(topicsOf(after, group.regexes), newTarget.image),
    hasSubscriptionChanged,
    reportedPartitions: owned,
  })
}

/** The members after the change. A replaced static member is not included. */
function membersAfter(
  group: ConsumerGroup,
  changedMember: ConsumerMember,
): ReadonlyMap<string, ConsumerMember> {
  const members = new Map(group.members)
  const replacedId = replacedMemberId(group, changedMember)
  if (replacedId !== null) members.delete(replacedId)
  return members.set(changedMember.memberId, changedMember)
}

function targetOf(group: ConsumerGroup, member: ConsumerMember): Assignment {
  return group.target(replacedMemberId(group, member) ?? member.memberId)
}

function replacedMemberId(group: ConsumerGroup, { memberId, instanceId }: ConsumerMember): string | null {
  const staticMemberId = instanceId === null ? undefined : group.staticMembers.get(instanceId)
  return staticMemberId === undefined || staticMemberId === memberId ? null : staticMemberId
}
