import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the current tasks of a member of a Streams group. */
export const streamsGroupCurrentMemberAssignmentKey = message({
  name: 'StreamsGroupCurrentMemberAssignmentKey',
  doc: 'Key of the record that stores the current tasks of a member of a Streams group.',
  versions: '22',
  flexible: 'none',
  fields: { groupId: string('0+', 'The group id.'), memberId: string('0+', 'The member id.') },
})
