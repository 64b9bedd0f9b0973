import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the target tasks of a member of a Streams group. */
export const streamsGroupTargetAssignmentMemberKey = message({
  name: 'StreamsGroupTargetAssignmentMemberKey',
  doc: 'Key of the record that stores the target tasks of a member of a Streams group.',
  versions: '21',
  flexible: 'none',
  fields: { groupId: string('0+', 'The group id.'), memberId: string('0+', 'The member id.') },
})
