/** Helpers for ShareFetch and ShareAcknowledge responses. They group results by topic and look up leader addresses. */

import { groupBy } from '../../../base/index.ts'
import type { KafkaError, Uuid } from '../../../protocol/index.ts'
import type { SessionPartition } from '../../share/share-sessions.ts'
import { endpointOf } from '../03-metadata.ts'
import type { RequestContext } from '../handler.ts'
import type { BrokerServices } from '../services.ts'

/** Groups partition responses by topic id, in the order of first occurrence. */
export function groupByTopicId<PartitionResponse>(
  entries: readonly { readonly partition: SessionPartition; readonly partitionResponse: PartitionResponse }[],
): { topicId: Uuid; partitions: PartitionResponse[] }[] {
  const topics = groupBy(
    entries,
    (entry) => entry.partition.topicId,
    (entry) => entry.partitionResponse,
  )
  return [...topics].map(([topicId, partitions]) => ({ topicId, partitions }))
}

/** The value of `currentLeader` if `leaderHint` returns null. */
export const NO_LEADER_HINT = { leaderId: 0, leaderEpoch: 0 }

/** Returns the current leader of a partition if the error is NOT_LEADER_OR_FOLLOWER. Otherwise, returns null. */
export function leaderHint(
  { topicId, partition }: SessionPartition,
  error: KafkaError | null,
  { image }: BrokerServices,
): { leaderId: number; leaderEpoch: number } | null {
  if (error?.errorName !== 'NOT_LEADER_OR_FOLLOWER') return null
  const partitionImage = image.topics.getById(topicId)?.partitions[partition]
  return partitionImage === undefined
    ? null
    : { leaderId: partitionImage.leaderId, leaderEpoch: partitionImage.leaderEpoch }
}

/** Returns the addresses of the leaders in the response. */
export function endpointsOfLeaders(
  leaders: readonly ({ readonly leaderId: number } | null)[],
  { services: { image }, session }: RequestContext<BrokerServices>,
) {
  const leaderIds = new Set(leaders.flatMap((leader) => leader?.leaderId ?? []))
  return [...leaderIds].flatMap((leaderId) => {
    const broker = image.brokers.get(leaderId)
    return broker === undefined ? [] : [endpointOf(broker, session.listener)]
  })
}
