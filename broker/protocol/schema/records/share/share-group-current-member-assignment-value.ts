import { array, int8, int32, message, struct, uuid } from '../../schema-dsl.ts'

/** The current assignment of a member (share groups). */
export const shareGroupCurrentMemberAssignmentValue = message({
  name: 'ShareGroupCurrentMemberAssignmentValue',
  doc: 'The current assignment of a member (share groups).',
  versions: '0',
  flexible: '0+',
  fields: {
    memberEpoch: int32('0+', 'The member epoch.'),
    previousMemberEpoch: int32('0+', 'The previous member epoch. Requests with this epoch are still valid.'),
    state: int8('0+', 'State of the member. The only value is 0 (stable).'),
    assignedPartitions: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The assigned partitions.',
      { name: 'TopicPartitions' },
    ),
  },
})
