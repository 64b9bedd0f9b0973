import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores a member’s current assignment (KIP-848). */
export const consumerGroupCurrentMemberAssignmentKey = message({
  name: 'ConsumerGroupCurrentMemberAssignmentKey',
  doc: 'Key of the record that stores a member’s current assignment (KIP-848).',
  versions: '8',
  flexible: 'none',
  fields: { groupId: string('8', 'The group id.'), memberId: string('8', 'The member id.') },
})
