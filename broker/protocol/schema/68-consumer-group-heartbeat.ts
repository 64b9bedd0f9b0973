import { api, array, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const consumerGroupHeartbeat = api({
  key: 68,
  name: 'ConsumerGroupHeartbeat',
  doc: 'Joins, stays in or leaves a group that uses the consumer rebalance protocol (KIP-848).',
  versions: '0-1',
  flexible: '0+',
  notes: {
    0: 'Adds the consumer protocol (KIP-848).',
    1: 'Adds subscriptions by regular expression. The client generates the member id (KIP-1082).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
    'INVALID_REQUEST',
    'UNKNOWN_MEMBER_ID',
    'FENCED_MEMBER_EPOCH',
    'UNRELEASED_INSTANCE_ID',
    'UNSUPPORTED_ASSIGNOR',
    'GROUP_MAX_SIZE_REACHED',
    'FENCED_INSTANCE_ID',
    'INVALID_REGULAR_EXPRESSION',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    memberId: string('0+', 'The member id.'),
    memberEpoch: int32(
      '0+',
      'The member epoch: 0 to join, -1 to leave, -2 if a static member leaves temporarily.',
    ),
    instanceId: string('0+', 'The static member id (group.instance.id), or null.', {
      nullable: '0+',
      default: null,
    }),
    rackId: string('0+', 'Rack of the member, or null if it has no rack or the rack has not changed.', {
      nullable: '0+',
      default: null,
    }),
    rebalanceTimeoutMs: int32(
      '0+',
      'Maximum time for the member to revoke partitions, in ms, or -1 if this timeout has not changed.',
      {
        default: -1,
      },
    ),
    subscribedTopicNames: array(
      string(),
      '0+',
      'Names of the subscribed topics, or null if they have not changed.',
      {
        nullable: '0+',
        default: null,
      },
    ),
    subscribedTopicRegex: string(
      '1+',
      'Regular expression for the subscribed topics, or null if it has not changed.',
      {
        nullable: '1+',
        default: null,
      },
    ),
    serverAssignor: string(
      '0+',
      'Name of the requested assignor. Null if the member requests none or the assignor has not changed.',
      {
        nullable: '0+',
        default: null,
      },
    ),
    topicPartitions: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The partitions that the member owns, or null if they have not changed.',
      { nullable: '0+', default: null },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    memberId: string('0+', 'The member id that the coordinator generated, or null.', {
      nullable: '0+',
      default: null,
    }),
    memberEpoch: int32('0+', 'The member epoch.'),
    heartbeatIntervalMs: int32('0+', 'Interval between heartbeats, in ms.'),
    assignment: struct(
      {
        topicPartitions: array(
          struct({
            topicId: uuid('0+', 'The topic id.'),
            partitions: array(int32(), '0+', 'The partitions.'),
          }),
          '0+',
          'The assigned partitions.',
        ),
      },
      '0+',
      'The assigned partitions, or null if they have not changed.',
      { nullable: '0+', default: null },
    ),
  },
})
