import { array, int32, message, string, struct, uuid } from '../../schema-dsl.ts'

/** The share partitions of a group that have a stored state. */
export const shareGroupStatePartitionMetadataValue = message({
  name: 'ShareGroupStatePartitionMetadataValue',
  doc: 'The share partitions of a group that have a stored state.',
  versions: '0',
  flexible: '0+',
  fields: {
    initializingTopics: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        topicName: string('0+', 'The topic name.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'Partitions whose state is being initialized.',
    ),
    initializedTopics: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        topicName: string('0+', 'The topic name.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'Partitions whose state is initialized.',
    ),
    deletingTopics: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        topicName: string('0+', 'The topic name.'),
      }),
      '0+',
      'Topics whose state is being deleted.',
      { name: 'TopicInfo' },
    ),
  },
})
