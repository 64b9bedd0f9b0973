import { int32, message } from '../../schema-dsl.ts'

/** The epoch of a target assignment (share groups). */
export const shareGroupTargetAssignmentMetadataValue = message({
  name: 'ShareGroupTargetAssignmentMetadataValue',
  doc: 'The epoch of a target assignment (share groups).',
  versions: '0',
  flexible: '0+',
  fields: {
    assignmentEpoch: int32('0+', 'The group epoch for which the target assignment was calculated.'),
  },
})
