import { message, string } from '../schema-dsl.ts'

/**
 * Key of the record that stores a group’s subscribed topics (KIP-848). Only brokers before Kafka 4.1 write this record.
 */
export const consumerGroupPartitionMetadataKey = message({
  name: 'ConsumerGroupPartitionMetadataKey',
  doc: 'Key of the record that stores a group’s subscribed topics (KIP-848). Only brokers before Kafka 4.1 write this record.',
  versions: '4',
  flexible: 'none',
  fields: { groupId: string('4', 'The group id.') },
})
