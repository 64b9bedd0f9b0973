import { api, array, bool, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const shareGroupDescribe = api({
  key: 77,
  name: 'ShareGroupDescribe',
  doc: 'Describes share groups and their members.',
  versions: '1',
  flexible: '0+',
  notes: { 1: 'Supports share groups (KIP-932).' },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'INVALID_GROUP_ID',
    'GROUP_ID_NOT_FOUND',
    'INVALID_REQUEST',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
  ],
  request: {
    groupIds: array(string(), '1+', 'The groups.'),
    includeAuthorizedOperations: bool('1+', 'Whether to return the authorized operations of each group.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    groups: array(
      struct({
        errorCode: errorCode('1+'),
        errorMessage: errorMessage('1+'),
        groupId: string('1+', 'The group id.'),
        groupState: string('1+', 'State of the group: Empty, Stable or Dead.'),
        groupEpoch: int32(
          '1+',
          'The group epoch, which increases when the members, their subscriptions or the subscribed topics change.',
        ),
        assignmentEpoch: int32('1+', 'The group epoch for which the target assignment was calculated.'),
        assignorName: string('1+', 'Name of the assignor.'),
        members: array(
          struct({
            memberId: string('1+', 'The member id.'),
            rackId: string('1+', 'Rack of the member, or null.', { nullable: '1+', default: null }),
            memberEpoch: int32('1+', 'The member epoch.'),
            clientId: string('1+', 'The client id.'),
            clientHost: string('1+', 'Network address of the member.'),
            subscribedTopicNames: array(string(), '1+', 'Names of the subscribed topics.'),
            assignment: struct(
              {
                topicPartitions: array(
                  struct({
                    topicId: uuid('1+', 'The topic id.'),
                    topicName: string('1+', 'The topic name.'),
                    partitions: array(int32(), '1+', 'The partitions.'),
                  }),
                  '1+',
                  'The partitions of each topic.',
                  { name: 'TopicPartitions' },
                ),
              },
              '1+',
              'The assigned partitions.',
              { name: 'Assignment' },
            ),
          }),
          '1+',
          'The members.',
          { name: 'Member' },
        ),
        authorizedOperations: int32(
          '1+',
          'The authorized operations as a bit field, or -2^31 if they were not requested.',
          {
            default: -2147483648,
          },
        ),
      }),
      '1+',
      'The result for each group.',
      { name: 'DescribedGroup' },
    ),
  },
})
