import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores a group’s target assignment epoch (KIP-848). */
export const consumerGroupTargetAssignmentMetadataKey = message({
  name: 'ConsumerGroupTargetAssignmentMetadataKey',
  doc: 'Key of the record that stores a group’s target assignment epoch (KIP-848).',
  versions: '6',
  flexible: 'none',
  fields: { groupId: string('6', 'The group id.') },
})
