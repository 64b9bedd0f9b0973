import { message, string } from '../vocabulary.ts'

/** Key of a group using the consumer protocol. */
export const consumerGroupMetadataKey = message({
  name: 'ConsumerGroupMetadataKey',
  doc: 'Key of a group of the consumer protocol.',
  versions: '3',
  flexible: 'none',
  fields: { groupId: string('3', 'The group id.') },
})
