import { array, int32, message, string, struct, uuid } from '../schema-dsl.ts'

/** The subscribed topics of a group (consumer protocol). Only brokers before Kafka 4.1 write this record. */
export const consumerGroupPartitionMetadataValue = message({
  name: 'ConsumerGroupPartitionMetadataValue',
  doc: 'The subscribed topics of a group (consumer protocol). Only brokers before Kafka 4.1 write this record.',
  versions: '0',
  flexible: '0+',
  fields: {
    topics: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        topicName: string('0+', 'The topic name.'),
        numPartitions: int32('0+', 'Number of partitions.'),
        partitionMetadata: array(
          struct({
            partition: int32('0+', 'The partition index.'),
            racks: array(string(), '0+', "Racks of the partition's replicas."),
          }),
          '0+',
          'The racks of each partition.',
          { name: 'PartitionMetadata' },
        ),
      }),
      '0+',
      'The topics.',
      { name: 'TopicMetadata' },
    ),
  },
})
