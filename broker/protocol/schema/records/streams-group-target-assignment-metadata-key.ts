import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the assignment epoch of a Streams group. */
export const streamsGroupTargetAssignmentMetadataKey = message({
  name: 'StreamsGroupTargetAssignmentMetadataKey',
  doc: 'Key of the record that stores the assignment epoch of a Streams group.',
  versions: '20',
  flexible: 'none',
  fields: { groupId: string('0+', 'The group id.') },
})
