import { api, array, clampedInt64, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const alterShareGroupOffsets = api({
  key: 91,
  name: 'AlterShareGroupOffsets',
  doc: 'Sets the start offsets of an empty share group.',
  versions: '0',
  flexible: '0+',
  notes: { 0: 'Supports share groups (KIP-932).' },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_ID_NOT_FOUND',
    'NON_EMPTY_GROUP',
    'KAFKA_STORAGE_ERROR',
    'INVALID_REQUEST',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    topics: array(
      struct({
        topicName: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            startOffset: clampedInt64('0+', 'Start offset of the share partition, or -1 if there is none.'),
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
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+'),
    errorMessage: errorMessage('0+'),
    responses: array(
      struct({
        topicName: string('0+', 'The topic name.'),
        topicId: uuid('0+', 'The topic id.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+'),
            errorMessage: errorMessage('0+'),
          }),
          '0+',
          'The partitions.',
          { name: 'Partition' },
        ),
      }),
      '0+',
      'The result for each topic.',
      { name: 'Topic' },
    ),
  },
})
