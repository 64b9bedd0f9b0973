/** Removes members that leave or are fenced. The functions are pure and return the records. */
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { NO_PARTITIONS } from '../modern/assignment.ts'
import { unknownMemberError } from '../modern/membership.ts'
import { type ConsumerGroup, subscribersOf } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { decideEpoch } from './group-change.ts'
import { memberRemovalRecords } from './group-records.ts'
import { checkInstance, unknownInstanceError } from './heartbeat.ts'
import { type ConsumerMember, currentRecord, STATIC_LEAVE_EPOCH } from './member.ts'
import { regexTombstone } from './regex-change.ts'

/** Returns the member that asks to leave. @throws KafkaError UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID. */
export function requireLeavingMember(
  group: ConsumerGroup,
  { memberId, instanceId }: { readonly memberId: string; readonly instanceId: string | null },
): ConsumerMember {
  if (instanceId === null) {
    const member = group.members.get(memberId)
    if (member === undefined) throw unknownMemberError(group.groupId, memberId)
    return member
  }
  const staticMember = group.staticMember(instanceId)
  if (staticMember === undefined) throw unknownInstanceError(instanceId)
  checkInstance(staticMember, memberId, instanceId)
  return staticMember
}

/** A static member leaves temporarily. It keeps the partitions until the session expires. */
export function decideStaticLeave(group: ConsumerGroup, member: ConsumerMember): ConsumerRecord[] {
  const absentMember = { ...member, memberEpoch: STATIC_LEAVE_EPOCH, pendingRevocation: NO_PARTITIONS }
  return [currentRecord(group.groupId, absentMember)]
}

/** Removes at least one member. The next heartbeat of another member triggers a new target assignment. */
export function decideFence(
  group: ConsumerGroup,
  leavingMembers: readonly ConsumerMember[],
  image: ClusterImage,
): ConsumerRecord[] {
  const { groupId } = group
  const records: ConsumerRecord[] = []
  const members = new Map(group.members)
  for (const { memberId } of leavingMembers) {
    records.push(...memberRemovalRecords(groupId, memberId))
    members.delete(memberId)
  }
  const usedRegexes = new Set([...members.values()].map(({ subscribedTopicRegex }) => subscribedTopicRegex))
  const regexes = new Map(group.regexes)
  for (const regex of group.regexes.keys()) {
    if (usedRegexes.has(regex)) continue
    records.push(regexTombstone(groupId, regex))
    regexes.delete(regex)
  }
  const topics = () => subscribersOf(members.values(), regexes).keys()
  const context = { image, mustCheckTopics: true, increasesEpoch: true }
  records.push(...decideEpoch(group, topics, context).records)
  return records
}
