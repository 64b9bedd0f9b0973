import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores a member’s target assignment (KIP-848). */
export const consumerGroupTargetAssignmentMemberKey = message({
  name: 'ConsumerGroupTargetAssignmentMemberKey',
  doc: 'Key of the record that stores a member’s target assignment (KIP-848).',
  versions: '7',
  flexible: 'none',
  fields: { groupId: string('7', 'The group id.'), memberId: string('7', 'The member id.') },
})
