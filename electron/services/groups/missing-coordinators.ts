/** Finds the brokers whose groups might be missing from the group list. */
import type { ClusterMetadata } from '#broker'

/** The leader of each partition of this topic is the coordinator of the groups that hash to that partition. */
export const OFFSETS_TOPIC = '__consumer_offsets'

/**
 * Returns the coordinators whose groups might be missing from the group list: brokers that did not respond
 * (`failedBrokerIds`), and offline brokers that host a leaderless `__consumer_offsets` partition. An offline broker is
 * not returned if its partitions have new leaders, because the new leaders list its groups.
 * @returns broker ids in ascending order.
 */
export function findUnreachableCoordinators(
  failedBrokerIds: readonly number[],
  metadata: ClusterMetadata,
): number[] {
  const liveBrokerIds = new Set(metadata.brokers.map(({ brokerId }) => brokerId))
  const leaderlessPartitions = (metadata.topics.get(OFFSETS_TOPIC)?.partitions ?? []).filter(
    ({ leaderId }) => leaderId < 0,
  )
  const offlineBrokerIds = leaderlessPartitions.flatMap(({ replicas, offlineReplicas }) =>
    replicas.filter((brokerId) => !liveBrokerIds.has(brokerId) || offlineReplicas.includes(brokerId)),
  )
  return [...new Set([...failedBrokerIds, ...offlineBrokerIds])].sort((a, b) => a - b)
}
