import type { ConsumerGroupDescribeResponseGroupInput } from '../../../protocol/generated/consumer-group-describe.ts'
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { withTopicNames } from '../modern/topics.ts'
import type { ConsumerGroup } from './consumer-group.ts'
import { type ConsumerMember, ownedPartitions } from './member.ts'
import { preferredAssignor } from './target.ts'

/** Member types of ConsumerGroupDescribe v1. */
const CLASSIC_MEMBER = 0
const CONSUMER_MEMBER = 1

/** Describes a group for ConsumerGroupDescribe; omits partitions of deleted topics. */
export function describeConsumerGroup(
  group: ConsumerGroup,
  image: ClusterImage,
  defaultAssignor: string,
): ConsumerGroupDescribeResponseGroupInput {
  return {
    errorCode: 0,
    errorMessage: null,
    groupId: group.groupId,
    groupState: group.state,
    groupEpoch: group.groupEpoch,
    assignmentEpoch: group.targetEpoch,
    assignorName: preferredAssignor(group.members.values()) ?? defaultAssignor,
    members: [...group.members.values()].map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      rackId: member.rackId,
      memberEpoch: member.memberEpoch,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: member.subscribedTopicNames,
      subscribedTopicRegex: member.subscribedTopicRegex ?? '',
      assignment: { topicPartitions: withTopicNames(ownedPartitions(member), image) },
      targetAssignment: { topicPartitions: withTopicNames(group.targetAssignmentOf(member.memberId), image) },
      memberType: memberTypeOf(member),
    })),
  }
}

function memberTypeOf({ classic }: ConsumerMember): number {
  return classic === null ? CONSUMER_MEMBER : CLASSIC_MEMBER
}
