import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the metadata of a group member (KIP-848). */
export const consumerGroupMemberMetadataKey = message({
  name: 'ConsumerGroupMemberMetadataKey',
  doc: 'Key of the record that stores the metadata of a group member (KIP-848).',
  versions: '5',
  flexible: 'none',
  fields: { groupId: string('5', 'The group id.'), memberId: string('5', 'The member id.') },
})
