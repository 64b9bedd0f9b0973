/** Shared parts of responses about share partitions: grouping by topic, and leader addresses. */
import type { KafkaError } from '../../wire/kafka-error.ts'
import type { Uuid } from '../../wire/reader.ts'
import { endpointOf } from '../03-metadata.ts'
import type { RequestContext } from '../handler.ts'
import type { BrokerServices } from '../services.ts'

interface TopicPartitionId {
  readonly topicId: Uuid
  readonly partition: number
}

/** Groups results of partitions by topic, in the order of first occurrence. */
export function byTopic<Part>(
  parts: readonly { readonly partition: TopicPartitionId; readonly partitionResponse: Part }[],
): { topicId: Uuid; partitions: Part[] }[] {
  const topics = new Map<Uuid, Part[]>()
  for (const { partition, partitionResponse } of parts) {
    const topicPartitions = topics.get(partition.topicId) ?? []
    topicPartitions.push(partitionResponse)
    topics.set(partition.topicId, topicPartitions)
  }
  return [...topics].map(([topicId, partitions]) => ({ topicId, partitions }))
}

/** The value of `currentLeader` if the leader has not changed. */
export const NO_LEADER_HINT = { leaderId: 0, leaderEpoch: 0 }

/** Returns the leader of a partition if another broker is the leader. */
export function leaderHint(
  { topicId, partition }: TopicPartitionId,
  error: KafkaError | null,
  { image }: BrokerServices,
): { leaderId: number; leaderEpoch: number } | null {
  if (error?.errorName !== 'NOT_LEADER_OR_FOLLOWER') return null
  const found = image.topics.getById(topicId)?.partitions[partition]
  return found === undefined ? null : { leaderId: found.leaderId, leaderEpoch: found.leaderEpoch }
}

/** Returns the addresses of the leaders in the response. */
export function endpointsOfLeaders(
  leaders: readonly ({ readonly leaderId: number } | null)[],
  { services: { image }, session }: RequestContext<BrokerServices>,
) {
  const ids = new Set(leaders.flatMap((leader) => leader?.leaderId ?? []))
  return [...ids].flatMap((leaderId) => {
    const broker = image.brokers.get(leaderId)
    return broker === undefined ? [] : [endpointOf(broker, session.listener)]
  })
}
