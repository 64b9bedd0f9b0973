import { api, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'
import { descriptionFields } from './streams-fields.ts'

export const streamsGroupTopologyDescriptionUpdate = api({
  key: 93,
  name: 'StreamsGroupTopologyDescriptionUpdate',
  doc: 'Sends the processing steps of a Streams application to its coordinator (KIP-1331).',
  versions: '0',
  flexible: '0+',
  errors: [
    'GROUP_AUTHORIZATION_FAILED',
    'NOT_COORDINATOR',
    'INVALID_REQUEST',
    'UNKNOWN_MEMBER_ID',
    'STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    memberId: string('0+', 'The member id.'),
    topologyEpoch: int32('0+', 'The topology epoch.'),
    topologyDescription: struct(descriptionFields, '0+', 'The steps of the topology.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
  },
})
