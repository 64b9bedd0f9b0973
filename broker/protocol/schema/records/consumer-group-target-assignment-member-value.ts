import { array, int32, message, struct, uuid } from '../schema-dsl.ts'

/** The target assignment of a member (consumer protocol). */
export const consumerGroupTargetAssignmentMemberValue = message({
  name: 'ConsumerGroupTargetAssignmentMemberValue',
  doc: 'The target assignment of a member (consumer protocol).',
  versions: '0',
  flexible: '0+',
  fields: {
    topicPartitions: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The partitions.',
      { name: 'TopicPartition' },
    ),
  },
})
