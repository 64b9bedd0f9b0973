import { api, array, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const shareGroupHeartbeat = api({
  key: 76,
  name: 'ShareGroupHeartbeat',
  doc: 'Joins or leaves a share group, or keeps a member of the group alive.',
  versions: '1',
  flexible: '0+',
  notes: { 1: 'Supports share groups (KIP-932).' },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'UNKNOWN_MEMBER_ID',
    'FENCED_MEMBER_EPOCH',
    'GROUP_MAX_SIZE_REACHED',
    'GROUP_ID_NOT_FOUND',
    'INVALID_REQUEST',
    'UNSUPPORTED_VERSION',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
  ],
  request: {
    groupId: string('1+', 'The group id.'),
    memberId: string('1+', 'The member id.'),
    memberEpoch: int32('1+', 'The member epoch: 0 to join, -1 to leave.'),
    rackId: string('1+', 'Rack of the member, or null if it has no rack or the rack has not changed.', {
      nullable: '1+',
      default: null,
    }),
    subscribedTopicNames: array(
      string(),
      '1+',
      'Names of the subscribed topics, or null if they have not changed.',
      {
        nullable: '1+',
        default: null,
      },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('1+'),
    errorMessage: errorMessage('1+'),
    memberId: string('1+', 'The member id.', { nullable: '1+', default: null }),
    memberEpoch: int32('1+', 'The member epoch.'),
    heartbeatIntervalMs: int32('1+', 'Interval between heartbeats, in ms.'),
    assignment: struct(
      {
        topicPartitions: array(
          struct({
            topicId: uuid('1+', 'The topic id.'),
            partitions: array(int32(), '1+', 'The partitions.'),
          }),
          '1+',
          'The partitions of each topic.',
          { name: 'TopicPartitions' },
        ),
      },
      '1+',
      'The assigned partitions, or null if they have not changed.',
      { nullable: '1+', default: null, name: 'Assignment' },
    ),
  },
})
