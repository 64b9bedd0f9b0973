import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the topology of a Streams group. */
export const streamsGroupTopologyKey = message({
  name: 'StreamsGroupTopologyKey',
  doc: 'Key of the record that stores the topology of a Streams group.',
  versions: '23',
  flexible: 'none',
  fields: { groupId: string('0+', 'The group id.') },
})
