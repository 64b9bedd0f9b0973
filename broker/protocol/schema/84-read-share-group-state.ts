import { api, clampedInt64, int32, string } from './schema-dsl.ts'
import { stateBatches, stateResults, topicsToRead } from './share-fields.ts'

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
    results: stateResults('ReadStateResult', {
      stateEpoch: int32('0+', 'The state epoch, which increases when the state is reset.'),
      startOffset: clampedInt64('0+', 'Start offset of the share partition, or -1 if there is none.'),
      stateBatches,
    }),
  },
})
