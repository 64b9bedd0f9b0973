import type { ClusterImage } from '../../metadata/cluster-image.ts'
import type { Assignment } from '../modern/assignment.ts'
import { type NamedPartitions, withNames } from '../modern/topics.ts'
import type { ShareGroup, StateTopic } from './share-group.ts'
import type { ShareRecord } from './share-records.ts'

/** Returns the ShareGroupStatePartitionMetadata record after these changes. Omits deleted topics. */
export function statesRecord(
  group: ShareGroup,
  image: ClusterImage,
  changes: { readonly initializing?: Assignment; readonly initialized?: Assignment },
): ShareRecord {
  const { states, groupId } = group
  const { initializing, initialized } = changes
  return {
    type: 'shareStates',
    key: { groupId },
    value: {
      initializingTopics:
        initializing === undefined ? copyTopics(states.initializing) : withNames(initializing, image),
      initializedTopics:
        initialized === undefined ? copyTopics(states.initialized) : withNames(initialized, image),
      deletingTopics: states.deleting.map((topic) => ({ ...topic })),
    },
  }
}

function copyTopics(topics: readonly StateTopic[]): NamedPartitions[] {
  return topics.map(({ topicId, topicName, partitions }) => ({
    topicId,
    topicName,
    partitions: [...partitions],
  }))
}
