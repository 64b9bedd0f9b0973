import { int32, message, string, struct } from '../schema-dsl.ts'
import { clientTags, endpointFields, NULL_BY_DEFAULT } from '../streams-fields.ts'

/** Value of the record that stores the metadata of a member of a Streams group. */
export const streamsGroupMemberMetadataValue = message({
  name: 'StreamsGroupMemberMetadataValue',
  doc: 'Value of the record that stores the metadata of a member of a Streams group.',
  versions: '0',
  flexible: '0+',
  fields: {
    instanceId: string('0+', 'The static member id, or null.', NULL_BY_DEFAULT),
    rackId: string('0+', 'The rack, or null.', NULL_BY_DEFAULT),
    clientId: string('0+', 'The client id.'),
    clientHost: string('0+', 'Network address of the member.'),
    rebalanceTimeoutMs: int32('0+', 'Maximum time to revoke tasks, in ms.'),
    topologyEpoch: int32('0+', 'Topology epoch of the member.'),
    processId: string('0+', 'Id of the process.'),
    userEndpoint: struct(
      endpointFields,
      '0+',
      'The address for interactive queries, or null.',
      NULL_BY_DEFAULT,
    ),
    clientTags: clientTags('The client tags.'),
  },
})
