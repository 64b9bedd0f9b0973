import { array, int32, int64, message, struct } from '../schema-dsl.ts'
import { keyValueFields, NULL_BY_DEFAULT } from '../streams-fields.ts'

/** Value of the record that stores the epoch of a Streams group. */
export const streamsGroupMetadataValue = message({
  name: 'StreamsGroupMetadataValue',
  doc: 'Value of the record that stores the epoch of a Streams group.',
  versions: '0',
  flexible: '0+',
  fields: {
    epoch: int32('0+', 'The group epoch.'),
    metadataHash: int64('0+', 'Hash of the topics of the topology.'),
    validatedTopologyEpoch: int32('0+', 'The topology epoch if all its topics are ready, or -1.', {
      tag: 0,
      default: -1,
    }),
    lastAssignmentConfigs: array(struct(keyValueFields), '0+', 'The configs of the assignor.', {
      tag: 1,
      ...NULL_BY_DEFAULT,
    }),
  },
})
