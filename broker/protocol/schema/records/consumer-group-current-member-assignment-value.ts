import { array, int8, int32, message, struct, uuid } from '../schema-dsl.ts'

const topicPartitions = {
  topicId: uuid('0+', 'The topic id.'),
  partitions: array(int32(), '0+', 'The partitions.'),
  assignmentEpochs: array(
    int32(),
    '0+',
    'For each partition, the epoch in which the member received it (KIP-1251).',
    { tag: 0, nullable: '0+', default: null },
  ),
}

/** The current assignment of a member (consumer protocol). */
export const consumerGroupCurrentMemberAssignmentValue = message({
  name: 'ConsumerGroupCurrentMemberAssignmentValue',
  doc: 'The current assignment of a member (consumer protocol).',
  versions: '0',
  flexible: '0+',
  fields: {
    memberEpoch: int32('0+', 'The member epoch.'),
    previousMemberEpoch: int32('0+', 'The previous member epoch. Requests with this epoch are still valid.'),
    state: int8(
      '0+',
      'State of the member: 0 stable, 1 revoking partitions, 2 waiting for partitions that other members must revoke.',
    ),
    assignedPartitions: array(struct(topicPartitions), '0+', 'The assigned partitions.', {
      name: 'TopicPartitions',
    }),
    partitionsPendingRevocation: array(
      struct(topicPartitions),
      '0+',
      'The partitions that the member must revoke.',
      {
        name: 'TopicPartitions',
      },
    ),
  },
})
