import { message, string } from '../schema-dsl.ts'

/** Key of the record that stores the metadata of a consumer group (KIP-848). */
export const consumerGroupMetadataKey = message({
  name: 'ConsumerGroupMetadataKey',
  doc: 'Key of the record that stores the metadata of a consumer group (KIP-848).',
  versions: '3',
  flexible: 'none',
  fields: { groupId: string('3', 'The group id.') },
})
