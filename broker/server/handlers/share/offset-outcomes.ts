/** Helpers that build the responses of the share group offset APIs. */

import { KafkaError, type Uuid } from '../../../protocol/index.ts'
import type { ShareOffsetOutcome } from '../../group/share/share-requests.ts'

/** Throws if the group id is empty. @throws KafkaError INVALID_GROUP_ID. */
export function requireGroupId(groupId: string): void {
  if (groupId === '') throw new KafkaError('INVALID_GROUP_ID')
}

/** Returns the `errorCode` and `errorMessage` fields for a response. */
export function errorFields(error: KafkaError | null): { errorCode: number; errorMessage: string | null } {
  return { errorCode: error?.code ?? 0, errorMessage: error?.message ?? null }
}

/** Converts each outcome to a partition response with error fields, and groups these responses by topic. */
export function toTopicResponses(outcomes: readonly ShareOffsetOutcome[]) {
  return groupByTopicName(
    outcomes.map(({ topicName, topicId, partition, error }) => ({
      topicName,
      topicId,
      partitionResponse: { partitionIndex: partition, ...errorFields(error) },
    })),
  )
}

/** Groups partition responses by topic name, in the order of first occurrence. */
export function groupByTopicName<PartitionResponse>(
  entries: readonly {
    readonly topicName: string
    readonly topicId: Uuid
    readonly partitionResponse: PartitionResponse
  }[],
): { topicName: string; topicId: Uuid; partitions: PartitionResponse[] }[] {
  const topics = new Map<string, { topicName: string; topicId: Uuid; partitions: PartitionResponse[] }>()
  for (const { topicName, topicId, partitionResponse } of entries) {
    const topic = topics.get(topicName) ?? { topicName, topicId, partitions: [] }
    topic.partitions.push(partitionResponse)
    topics.set(topicName, topic)
  }
  return [...topics.values()]
}
