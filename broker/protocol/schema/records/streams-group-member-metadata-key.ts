import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the metadata of a member of a Streams group. */
export const streamsGroupMemberMetadataKey = message({
  name: 'StreamsGroupMemberMetadataKey',
  doc: 'Key of the record that stores the metadata of a member of a Streams group.',
  versions: '19',
  flexible: 'none',
  fields: { groupId: string('0+', 'The group id.'), memberId: string('0+', 'The member id.') },
})
