import { message, string } from '../../schema-dsl.ts'

/** Key of the record that stores the metadata of a share group member. */
export const shareGroupMemberMetadataKey = message({
  name: 'ShareGroupMemberMetadataKey',
  doc: 'Key of the record that stores the metadata of a share group member.',
  versions: '10',
  flexible: 'none',
  fields: {
    groupId: string('0+', 'The group id.'),
    memberId: string('0+', 'The member id.'),
  },
})
