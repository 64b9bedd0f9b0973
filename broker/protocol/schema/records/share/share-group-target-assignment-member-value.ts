import { array, int32, message, struct, uuid } from '../../schema-dsl.ts'

/** The target assignment of a member (share groups). */
export const shareGroupTargetAssignmentMemberValue = message({
  name: 'ShareGroupTargetAssignmentMemberValue',
  doc: 'The target assignment of a member (share groups).',
  versions: '0',
  flexible: '0+',
  fields: {
    topicPartitions: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The partitions of each topic.',
      { name: 'TopicPartition' },
    ),
  },
})
