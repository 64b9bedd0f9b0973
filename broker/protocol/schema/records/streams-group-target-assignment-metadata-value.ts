import { int32, message } from '../schema-dsl.ts'

/** Value of the record that stores the assignment epoch of a Streams group. */
export const streamsGroupTargetAssignmentMetadataValue = message({
  name: 'StreamsGroupTargetAssignmentMetadataValue',
  doc: 'Value of the record that stores the assignment epoch of a Streams group.',
  versions: '0',
  flexible: '0+',
  fields: { assignmentEpoch: int32('0+', 'The group epoch for which the target assignment was calculated.') },
})
