import { message, string } from '../../schema-dsl.ts'

/** Key of the record that stores the target assignment of a share group member. */
export const shareGroupTargetAssignmentMemberKey = message({
  name: 'ShareGroupTargetAssignmentMemberKey',
  doc: 'Key of the record that stores the target assignment of a share group member.',
  versions: '13',
  flexible: 'none',
  fields: {
    groupId: string('0+', 'The group id.'),
    memberId: string('0+', 'The member id.'),
  },
})
