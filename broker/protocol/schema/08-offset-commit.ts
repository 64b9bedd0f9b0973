import { api, array, clampedInt64, int32, int64, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const offsetCommit = api({
  key: 8,
  name: 'OffsetCommit',
  doc: 'Commits offsets of a group.',
  versions: '2-10',
  hasRemovedVersions: true,
  flexible: '8+',
  notes: {
    3: 'Adds the throttle time.',
    4: 'The response is sent before the client is throttled (KIP-219).',
    5: 'Removes the retention time.',
    6: 'Adds the leader epoch (KIP-320).',
    7: 'Adds static members (KIP-345).',
    9: 'Supports groups that use the consumer rebalance protocol (KIP-848).',
    10: 'Uses topic ids instead of names (KIP-848).',
  },
  errors: [
    'OFFSET_METADATA_TOO_LARGE',
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'ILLEGAL_GENERATION',
    'UNKNOWN_MEMBER_ID',
    'REBALANCE_IN_PROGRESS',
    'INVALID_COMMIT_OFFSET_SIZE',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'TOPIC_AUTHORIZATION_FAILED',
    'GROUP_AUTHORIZATION_FAILED',
    'FENCED_INSTANCE_ID',
    'GROUP_ID_NOT_FOUND',
    'STALE_MEMBER_EPOCH',
    'UNKNOWN_TOPIC_ID',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    generationIdOrMemberEpoch: int32(
      '1+',
      'The generation of a classic group, or the member epoch in the consumer protocol. -1 if the client is not a member.',
      {
        default: -1,
        ignorable: true,
      },
    ),
    memberId: string('1+', 'The member id, or an empty string if the client is not a member.', {
      ignorable: true,
    }),
    groupInstanceId: string('7+', 'The static member id (group.instance.id), or null.', {
      nullable: '7+',
      default: null,
    }),
    retentionTimeMs: clampedInt64(
      '2-4',
      "Retention time of the offsets, in ms, or -1 for the broker's default.",
      {
        default: -1,
        ignorable: true,
      },
    ),
    topics: array(
      struct({
        name: string('0-9', 'The topic name.', { ignorable: true }),
        topicId: uuid('10+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            committedOffset: int64('0+', 'The committed offset: the next offset to read.'),
            committedLeaderEpoch: int32(
              '6+',
              'Leader epoch of the last consumed record, or -1 if it is unknown.',
              {
                default: -1,
                ignorable: true,
              },
            ),
            commitTimestamp: int64(
              '1',
              'The time of the commit, in ms since 1970, or -1 for the current time.',
              { default: -1, ignorable: true },
            ),
            committedMetadata: string('0+', 'Metadata that the client stores with the offset.', {
              nullable: '0+',
            }),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The offsets to commit for each topic.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('3+'),
    topics: array(
      struct({
        name: string('0-9', 'The topic name.', { ignorable: true }),
        topicId: uuid('10+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
  },
})
