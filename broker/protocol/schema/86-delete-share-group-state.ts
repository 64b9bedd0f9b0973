import { api, string } from './schema-dsl.ts'
import { stateResults, stateTopics } from './share-fields.ts'

export const deleteShareGroupState = api({
  key: 86,
  name: 'DeleteShareGroupState',
  doc: 'Deletes the state of share partitions.',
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
    'FENCED_STATE_EPOCH',
    'INVALID_REQUEST',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    topics: stateTopics('DeleteStateData'),
  },
  response: {
    results: stateResults('DeleteStateResult'),
  },
})
