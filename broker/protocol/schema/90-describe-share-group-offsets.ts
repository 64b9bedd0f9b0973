import { api, array, clampedInt64, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeShareGroupOffsets = api({
  key: 90,
  name: 'DescribeShareGroupOffsets',
  doc: 'Returns the start offsets of share groups.',
  versions: '0-1',
  flexible: '0+',
  notes: { 0: 'Supports share groups (KIP-932).', 1: 'Adds the lag (KIP-1226).' },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_ID_NOT_FOUND',
    'INVALID_REQUEST',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
  ],
  request: {
    groups: array(
      struct({
        groupId: string('0+', 'The group id.'),
        topics: array(
          struct({
            topicName: string('0+', 'The topic name.'),
            partitions: array(int32(), '0+', 'The partitions.'),
          }),
          '0+',
          'The topics.',
          { nullable: '0+', name: 'Topic' },
        ),
      }),
      '0+',
      'The requested groups.',
      { name: 'Group' },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    groups: array(
      struct({
        groupId: string('0+', 'The group id.'),
        topics: array(
          struct({
            topicName: string('0+', 'The topic name.'),
            topicId: uuid('0+', 'The topic id.'),
            partitions: array(
              struct({
                partitionIndex: int32('0+', 'The partition index.'),
                startOffset: clampedInt64(
                  '0+',
                  'Start offset of the share partition, or -1 if there is none.',
                ),
                leaderEpoch: int32('0+', 'Leader epoch of the partition.'),
                lag: clampedInt64(
                  '1+',
                  'Number of records that are not acknowledged or archived yet, or -1 if the number is unknown.',
                  {
                    default: -1,
                    ignorable: true,
                  },
                ),
                errorCode: errorCode('0+'),
                errorMessage: errorMessage('0+'),
              }),
              '0+',
              'The partitions.',
              { name: 'Partition' },
            ),
          }),
          '0+',
          'The topics.',
          { name: 'Topic' },
        ),
        errorCode: errorCode('0+'),
        errorMessage: errorMessage('0+'),
      }),
      '0+',
      'The result for each group.',
      { name: 'Group' },
    ),
  },
})
