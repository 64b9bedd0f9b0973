import { api, clampedInt64, int32, string } from './schema-dsl.ts'
import { stateBatches, stateResults, stateTopics } from './share-fields.ts'

export const writeShareGroupState = api({
  key: 85,
  name: 'WriteShareGroupState',
  doc: 'Writes the state of share partitions.',
  versions: '0-1',
  flexible: '0+',
  internal: true,
  notes: {
    0: 'Supports share groups (KIP-932).',
    1: 'Adds the number of acknowledged or archived offsets (KIP-1226).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_ID_NOT_FOUND',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'FENCED_LEADER_EPOCH',
    'FENCED_STATE_EPOCH',
    'INVALID_REQUEST',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    topics: stateTopics('WriteStateData', {
      stateEpoch: int32('0+', 'The state epoch, which increases when the state is reset.'),
      leaderEpoch: int32('0+', 'Leader epoch of the partition.'),
      startOffset: clampedInt64('0+', 'Start offset of the share partition, or -1 if there is none.'),
      deliveryCompleteCount: int32(
        '1+',
        'Number of acknowledged or archived offsets after the start offset, or -1 if it is unknown.',
        { default: -1, ignorable: true },
      ),
      stateBatches,
    }),
  },
  response: {
    results: stateResults('WriteStateResult'),
  },
})
