import type { DescribeGroupsResponseMemberInput } from '../../protocol/generated/describe-groups.ts'
import { NO_BYTES } from './classic/member.ts'
import type { ClassicGroup, GroupState } from './classic/state-machine.ts'

/** A classic group in a DescribeGroups response. */
export interface DescribedGroup {
  readonly groupState: GroupState
  readonly protocolType: string
  readonly protocolData: string
  readonly members: readonly DescribeGroupsResponseMemberInput[]
}

/**
 * Describes a group. As in Kafka, the metadata of members is included only for a stable
 * group.
 */
export function describeClassicGroup(group: ClassicGroup): DescribedGroup {
  const protocol = group.state === 'Stable' ? group.protocolName : null
  return {
    groupState: group.state,
    protocolType: group.protocolType ?? '',
    protocolData: protocol ?? '',
    members: [...group.members.values()].map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      memberMetadata: protocol === null ? NO_BYTES : member.metadataFor(protocol),
      memberAssignment: member.assignment,
    })),
  }
}
