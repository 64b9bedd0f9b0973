import { message } from '../schema-dsl.ts'
import { topologyFields } from '../streams-fields.ts'

/** Value of the record that stores the topology of a Streams group. */
export const streamsGroupTopologyValue = message({
  name: 'StreamsGroupTopologyValue',
  doc: 'Value of the record that stores the topology of a Streams group.',
  versions: '0',
  flexible: '0+',
  fields: topologyFields,
})
