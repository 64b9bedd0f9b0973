/** Builds the records for members that leave or are fenced. The functions are pure. */
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { NO_PARTITIONS } from '../modern/assignment.ts'
import { unknownMemberError } from '../modern/membership.ts'
import { type ConsumerGroup, countSubscribersByTopic } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { decideEpoch } from './group-change.ts'
import { memberRemovalRecords } from './group-records.ts'
import { checkInstanceOwner, unknownInstanceError } from './heartbeat.ts'
import { type ConsumerMember, currentAssignmentRecord, STATIC_LEAVE_EPOCH } from './member.ts'
import { regexTombstone } from './regex-change.ts'

/**
 * Returns the member that sent a request to leave the group. @throws KafkaError UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID.
 */
export function requireLeavingMember(
  group: ConsumerGroup,
  { memberId, instanceId }: { readonly memberId: string; readonly instanceId: string | null },
): ConsumerMember {
  if (instanceId === null) {
    const member = group.members.get(memberId)
    if (member === undefined) throw unknownMemberError(group.groupId, memberId)
    return member
  }
  const staticMember = group.findStaticMember(instanceId)
  if (staticMember === undefined) throw unknownInstanceError(instanceId)
  checkInstanceOwner(staticMember, memberId, instanceId)
  return staticMember
}

/**
 * Returns the records for a static member that leaves temporarily. The member keeps its partitions until its session
 * expires.
 */
export function decideStaticLeave(group: ConsumerGroup, member: ConsumerMember): ConsumerRecord[] {
  const absentMember = {
    ...member,
    memberEpoch: STATIC_LEAVE_EPOCH,
    pendingRevocation: NO_PARTITIONS,
    // The member that takes over starts with epoch 0.
    assignmentEpochs: new Map(),
  }
  return [currentAssignmentRecord(group.groupId, absentMember)]
}

/**
 * Returns the records that remove `leavingMembers`, which must not be empty. The next heartbeat of another member
 * triggers the computation of a new target assignment.
 */
export function decideFence(
  group: ConsumerGroup,
  leavingMembers: readonly ConsumerMember[],
  image: ClusterImage,
): ConsumerRecord[] {
  const { groupId } = group
  const records: ConsumerRecord[] = []
  const remainingMembers = new Map(group.members)
  for (const { memberId } of leavingMembers) {
    records.push(...memberRemovalRecords(groupId, memberId))
    remainingMembers.delete(memberId)
  }
  const usedRegexes = new Set(
    [...remainingMembers.values()].map(({ subscribedTopicRegex }) => subscribedTopicRegex),
  )
  const regexes = new Map(group.regexes)
  for (const regex of group.regexes.keys()) {
    if (usedRegexes.has(regex)) continue
    records.push(regexTombstone(groupId, regex))
    regexes.delete(regex)
  }
  const subscribedTopics = () => countSubscribersByTopic(remainingMembers.values(), regexes).keys()
  const context = { image, mustCheckTopics: true, increasesEpoch: true }
  const { groupEpoch, records: epochRecords } = decideEpoch(group, subscribedTopics, context)
  records.push(...epochRecords)
  if (remainingMembers.size === 0)
    records.push({ type: 'consumerTarget', key: { groupId }, value: { assignmentEpoch: groupEpoch } })
  return records
}
