import { message, string } from '../../schema-dsl.ts'

/** Key of the record that stores the target assignment epoch of a share group. */
export const shareGroupTargetAssignmentMetadataKey = message({
  name: 'ShareGroupTargetAssignmentMetadataKey',
  doc: 'Key of the record that stores the target assignment epoch of a share group.',
  versions: '12',
  flexible: 'none',
  fields: {
    groupId: string('0+', 'The group id.'),
  },
})
