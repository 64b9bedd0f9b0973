import { api, array, clampedInt64, int32, string, struct, uuid } from './schema-dsl.ts'
import { stateBatches, topicsToRead } from './share-fields.ts'
import { errorCode, errorMessage } from './shared-fields.ts'

export const readShareGroupState = api({
  key: 84,
  name: 'ReadShareGroupState',
  doc: 'Reads the state of share partitions.',
  versions: '0',
  flexible: '0+',
  internal: true,
  notes: { 0: 'Supports share groups (KIP-932).' },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_ID_NOT_FOUND',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'FENCED_LEADER_EPOCH',
    'INVALID_REQUEST',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    topics: topicsToRead('ReadStateData'),
  },
  response: {
    results: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        partitions: array(
          struct({
            partition: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+'),
            errorMessage: errorMessage('0+'),
            stateEpoch: int32('0+', 'The state epoch, which increases when the state is reset.'),
            startOffset: clampedInt64('0+', 'Start offset of the share partition, or -1 if there is none.'),
            stateBatches,
          }),
          '0+',
          'The partitions.',
          { name: 'PartitionResult' },
        ),
      }),
      '0+',
      'The result for each topic.',
      { name: 'ReadStateResult' },
    ),
  },
})
