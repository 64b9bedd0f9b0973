import { api, array, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const offsetDelete = api({
  key: 47,
  name: 'OffsetDelete',
  doc: 'Deletes committed offsets of a group.',
  versions: '0',
  flexible: 'none',
  errors: [
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_AUTHORIZATION_FAILED',
    'GROUP_ID_NOT_FOUND',
    'NON_EMPTY_GROUP',
    'GROUP_SUBSCRIBED_TO_TOPIC',
    'UNKNOWN_TOPIC_OR_PARTITION',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({ partitionIndex: int32('0+', 'The partition index.') }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The partitions of each topic.',
    ),
  },
  response: {
    errorCode: errorCode('0+', 'the request'),
    throttleTimeMs: throttleTimeMs('0+'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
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
