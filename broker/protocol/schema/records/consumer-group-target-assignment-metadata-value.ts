import { int32, message } from '../schema-dsl.ts'

/** The epoch of a target assignment (consumer protocol). */
export const consumerGroupTargetAssignmentMetadataValue = message({
  name: 'ConsumerGroupTargetAssignmentMetadataValue',
  doc: 'The epoch of a target assignment (consumer protocol).',
  versions: '0',
  flexible: '0+',
  fields: { assignmentEpoch: int32('0+', 'The group epoch for which the target assignment was calculated.') },
})
