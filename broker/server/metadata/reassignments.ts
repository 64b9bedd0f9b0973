import type {
  ListPartitionReassignmentsRequest,
  ListPartitionReassignmentsResponseTopicInput,
} from '../../protocol/generated/list-partition-reassignments.ts'
import type { ClusterImage } from './cluster-image.ts'

/** Returns the active reassignments of the requested partitions, or of all partitions. */
export function listReassignments(
  image: ClusterImage,
  request: ListPartitionReassignmentsRequest,
): ListPartitionReassignmentsResponseTopicInput[] {
  const requestedTopics =
    request.topics?.flatMap(({ name, partitionIndexes }) => {
      const topic = image.topics.get(name)
      return topic === undefined ? [] : [{ topic, requestedPartitions: new Set(partitionIndexes) }]
    }) ?? Array.from(image.topics.all(), (topic) => ({ topic, requestedPartitions: null }))
  return requestedTopics.flatMap(({ topic, requestedPartitions }) => {
    const partitions = topic.partitions
      .filter(({ partition }) => requestedPartitions === null || requestedPartitions.has(partition))
      .filter((partition) => partition.addingReplicas.length > 0 || partition.removingReplicas.length > 0)
      .map((partition) => ({
        partitionIndex: partition.partition,
        replicas: partition.replicas,
        addingReplicas: partition.addingReplicas,
        removingReplicas: partition.removingReplicas,
      }))
    return partitions.length === 0 ? [] : [{ name: topic.name, partitions }]
  })
}
