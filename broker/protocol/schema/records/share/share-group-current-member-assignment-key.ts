import { message, string } from '../../schema-dsl.ts'

/** Key of the record that stores the current assignment of a share group member. */
export const shareGroupCurrentMemberAssignmentKey = message({
  name: 'ShareGroupCurrentMemberAssignmentKey',
  doc: 'Key of the record that stores the current assignment of a share group member.',
  versions: '14',
  flexible: 'none',
  fields: {
    groupId: string('0+', 'The group id.'),
    memberId: string('0+', 'The member id.'),
  },
})
