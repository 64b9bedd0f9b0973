import { api, array, bool, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const describeTopicPartitions = api({
  key: 75,
  name: 'DescribeTopicPartitions',
  doc: 'Returns topics and partitions, one page at a time.',
  versions: '0',
  flexible: '0+',
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'INVALID_TOPIC_EXCEPTION',
    'TOPIC_AUTHORIZATION_FAILED',
    'INVALID_REQUEST',
  ],
  request: {
    topics: array(
      struct({ name: string('0+', 'The topic name.') }),
      '0+',
      'The requested topics, or an empty list for all topics.',
    ),
    responsePartitionLimit: int32('0+', 'Maximum number of partitions to return.', { default: 2000 }),
    cursor: struct(
      {
        topicName: string('0+', 'Name of the first topic on the page.'),
        partitionIndex: int32('0+', 'Index of the first partition on the page.'),
      },
      '0+',
      'Start of the requested page, or null for the first page.',
      { nullable: '0+', default: null },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    topics: array(
      struct({
        errorCode: errorCode('0+', 'the topic'),
        name: string('0+', 'The topic name.', { nullable: '0+' }),
        topicId: uuid('0+', 'The topic id.'),
        isInternal: bool('0+', 'Whether the topic is internal.', { default: false }),
        partitions: array(
          struct({
            errorCode: errorCode('0+', 'the partition'),
            partitionIndex: int32('0+', 'The partition index.'),
            leaderId: int32('0+', 'Broker id of the leader, or -1 if there is none.'),
            leaderEpoch: int32('0+', 'The leader epoch.', { default: -1 }),
            replicaNodes: array(
              int32(),
              '0+',
              'Broker ids of the assigned replicas. The first broker is the preferred leader.',
            ),
            isrNodes: array(int32(), '0+', 'Broker ids of the in-sync replicas.'),
            eligibleLeaderReplicas: array(
              int32(),
              '0+',
              'The eligible leader replicas, which can become leaders without data loss.',
              {
                nullable: '0+',
                default: null,
              },
            ),
            lastKnownElr: array(int32(), '0+', 'The last known eligible leader replicas.', {
              nullable: '0+',
              default: null,
            }),
            offlineReplicas: array(int32(), '0+', 'Broker ids of the offline replicas.'),
          }),
          '0+',
          'The partitions of the topic.',
        ),
        topicAuthorizedOperations: int32(
          '0+',
          'The authorized operations as a bit field, or -2^31 if they are unknown.',
          {
            default: -2147483648,
          },
        ),
      }),
      '0+',
      'The topics.',
    ),
    nextCursor: struct(
      {
        topicName: string('0+', 'Name of the first topic on the page.'),
        partitionIndex: int32('0+', 'Index of the first partition on the page.'),
      },
      '0+',
      'Start of the next page, or null if this is the last page.',
      { nullable: '0+', default: null },
    ),
  },
})
