import type { ClusterImage } from '../../metadata/cluster-image.ts'
import type { Assignment } from '../modern/assignment.ts'
import { type NamedTopicPartitions, withTopicNames } from '../modern/topics.ts'
import type { ShareGroup, TopicWithShareState } from './share-group.ts'
import type { ShareRecord } from './share-records.ts'

/**
 * Returns the group's ShareGroupStatePartitionMetadata record. `changes.initializing` and `changes.initialized`, if
 * set, replace the stored topic lists. The new lists omit deleted topics.
 */
export function buildStatePartitionMetadataRecord(
  group: ShareGroup,
  image: ClusterImage,
  changes: { readonly initializing?: Assignment; readonly initialized?: Assignment },
): ShareRecord {
  const { statePartitions, groupId } = group
  const { initializing, initialized } = changes
  return {
    type: 'shareStates',
    key: { groupId },
    value: {
      initializingTopics:
        initializing === undefined
          ? copyTopics(statePartitions.initializing)
          : withTopicNames(initializing, image),
      initializedTopics:
        initialized === undefined
          ? copyTopics(statePartitions.initialized)
          : withTopicNames(initialized, image),
      deletingTopics: statePartitions.deleting.map((topic) => ({ ...topic })),
    },
  }
}

function copyTopics(topics: readonly TopicWithShareState[]): NamedTopicPartitions[] {
  return topics.map(({ topicId, topicName, partitions }) => ({
    topicId,
    topicName,
    partitions: [...partitions],
  }))
}
