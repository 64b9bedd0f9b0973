import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the epoch of a Streams group. */
export const streamsGroupMetadataKey = message({
  name: 'StreamsGroupMetadataKey',
  doc: 'Key of the record that stores the epoch of a Streams group.',
  versions: '17',
  flexible: 'none',
  fields: { groupId: string('0+', 'The group id.') },
})
