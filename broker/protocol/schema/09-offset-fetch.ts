import { api, array, bool, int32, int64, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const offsetFetch = api({
  key: 9,
  name: 'OffsetFetch',
  doc: 'Returns the committed offsets of groups.',
  versions: '1-10',
  hasRemovedVersions: true,
  flexible: '6+',
  notes: {
    1: 'Offsets are stored in __consumer_offsets instead of ZooKeeper.',
    2: 'A null topic list requests all topics. Adds an error code for the whole request.',
    3: 'Adds the throttle time.',
    4: 'The response is sent before the client is throttled (KIP-219).',
    5: 'Adds the leader epoch (KIP-320).',
    7: 'The client can require stable offsets, which are not part of an open transaction (KIP-447).',
    8: 'Supports several groups in one request (KIP-709).',
    9: 'Supports groups that use the consumer rebalance protocol (KIP-848).',
    10: 'Uses topic ids instead of names (KIP-848).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'TOPIC_AUTHORIZATION_FAILED',
    'GROUP_AUTHORIZATION_FAILED',
    'GROUP_ID_NOT_FOUND',
    'UNSTABLE_OFFSET_COMMIT',
    'UNKNOWN_MEMBER_ID',
    'STALE_MEMBER_EPOCH',
    'UNKNOWN_TOPIC_ID',
  ],
  request: {
    groupId: string('0-7', 'The group id.', { ignorable: true }),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitionIndexes: array(int32(), '0+', 'The partitions.'),
      }),
      '0-7',
      'The requested topics, or null for all topics.',
      { nullable: '2-7', ignorable: true },
    ),
    groups: array(
      struct({
        groupId: string('8+', 'The group id.'),
        memberId: string('9+', 'The member id in the consumer protocol, or null.', {
          nullable: '9+',
          default: null,
          ignorable: true,
        }),
        memberEpoch: int32(
          '9+',
          'The member epoch in the consumer protocol, or -1 if the client is not a member.',
          { default: -1, ignorable: true },
        ),
        topics: array(
          struct({
            name: string('8-9', 'The topic name.', { ignorable: true }),
            topicId: uuid('10+', 'The topic id.', { ignorable: true }),
            partitionIndexes: array(int32(), '8+', 'The partitions.'),
          }),
          '8+',
          'The requested topics, or null for all topics.',
          { nullable: '8+', name: 'GroupTopic' },
        ),
      }),
      '8+',
      'The groups.',
    ),
    requireStable: bool(
      '7+',
      'Whether to return an error for partitions whose offsets are part of an open transaction.',
      { default: false },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('3+'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            committedOffset: int64('0+', 'The committed offset, or -1 if there is none.'),
            committedLeaderEpoch: int32(
              '5-7',
              'Leader epoch of the last consumed record, or -1 if it is unknown.',
              {
                default: -1,
                ignorable: true,
              },
            ),
            metadata: string('0+', 'Metadata that the client stored with the offset.', { nullable: '0+' }),
            errorCode: errorCode('0+', 'the partition'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0-7',
      'The result for each topic.',
      { ignorable: true },
    ),
    errorCode: errorCode('2-7', 'the group'),
    groups: array(
      struct({
        groupId: string('8+', 'The group id.'),
        topics: array(
          struct({
            name: string('8-9', 'The topic name.', { ignorable: true }),
            topicId: uuid('10+', 'The topic id.', { ignorable: true }),
            partitions: array(
              struct({
                partitionIndex: int32('8+', 'The partition index.'),
                committedOffset: int64('8+', 'The committed offset, or -1 if there is none.'),
                committedLeaderEpoch: int32(
                  '8+',
                  'Leader epoch of the last consumed record, or -1 if it is unknown.',
                  { default: -1 },
                ),
                metadata: string('8+', 'Metadata that the client stored with the offset.', {
                  nullable: '8+',
                }),
                errorCode: errorCode('8+', 'the partition'),
              }),
              '8+',
              'The partitions.',
              { name: 'GroupTopicPartition' },
            ),
          }),
          '8+',
          'The result for each topic.',
          { name: 'GroupTopic' },
        ),
        errorCode: errorCode('8+', 'the group'),
      }),
      '8+',
      'The result for each group.',
    ),
  },
})
