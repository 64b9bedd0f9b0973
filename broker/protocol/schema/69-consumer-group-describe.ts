import { api, array, bool, int8, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

const assignmentFields = {
  topicPartitions: array(
    struct({
      topicId: uuid('0+', 'The topic id.'),
      topicName: string('0+', 'The topic name.'),
      partitions: array(int32(), '0+', 'The partitions.'),
    }),
    '0+',
    'The partitions.',
  ),
}

export const consumerGroupDescribe = api({
  key: 69,
  name: 'ConsumerGroupDescribe',
  doc: 'Describes groups that use the consumer rebalance protocol (KIP-848).',
  versions: '0-1',
  flexible: '0+',
  notes: { 0: 'Adds the consumer protocol (KIP-848).', 1: 'Adds the member type (KIP-1099).' },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
    'INVALID_GROUP_ID',
    'GROUP_ID_NOT_FOUND',
  ],
  request: {
    groupIds: array(string(), '0+', 'The groups.'),
    includeAuthorizedOperations: bool('0+', 'Whether to return the authorized operations of each group.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    groups: array(
      struct({
        errorCode: errorCode('0+', 'the group'),
        errorMessage: errorMessage('0+'),
        groupId: string('0+', 'The group id.'),
        groupState: string('0+', 'State of the group: Empty, Assigning, Reconciling, Stable or Dead.'),
        groupEpoch: int32(
          '0+',
          'The group epoch, which increases when the members, their subscriptions or the subscribed topics change.',
        ),
        assignmentEpoch: int32('0+', 'The group epoch for which the target assignment was calculated.'),
        assignorName: string('0+', 'Name of the assignor.'),
        members: array(
          struct({
            memberId: string('0+', 'The member id.'),
            instanceId: string('0+', 'The static member id (group.instance.id), or null.', {
              nullable: '0+',
              default: null,
            }),
            rackId: string('0+', 'Rack of the member, or null.', { nullable: '0+', default: null }),
            memberEpoch: int32('0+', 'The member epoch.'),
            clientId: string('0+', 'Client id of the member.'),
            clientHost: string('0+', 'Network address of the member.'),
            subscribedTopicNames: array(string(), '0+', 'Names of the subscribed topics.'),
            subscribedTopicRegex: string('0+', 'Regular expression for the subscribed topics, or null.', {
              nullable: '0+',
              default: null,
            }),
            assignment: struct(assignmentFields, '0+', 'The current assignment.', { name: 'Assignment' }),
            targetAssignment: struct(assignmentFields, '0+', 'The target assignment.', {
              name: 'Assignment',
            }),
            memberType: int8('1+', 'Protocol of the member: 0 classic, 1 consumer, -1 unknown.', {
              default: -1,
              ignorable: true,
            }),
          }),
          '0+',
          'The members.',
        ),
        authorizedOperations: int32(
          '0+',
          'The authorized operations as a bit field, or -2^31 if they were not requested.',
          {
            default: -2147483648,
          },
        ),
      }),
      '0+',
      'The result for each group.',
    ),
  },
})
