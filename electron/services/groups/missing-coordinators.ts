/** Finds brokers whose groups are missing in a list of all groups. */
import type { ClusterMetadata } from '#broker'

/** The leader of a partition of this topic is the coordinator of the groups in the partition. */
export const OFFSETS_TOPIC = '__consumer_offsets'

/**
 * Returns the coordinators whose groups may be missing: brokers that did not respond (`failed`), and offline brokers
 * that host a leaderless `__consumer_offsets` partition. If such a partition has a new leader, that broker has already
 * listed the groups.
 * @returns broker ids in ascending order.
 */
export function missingCoordinators(failed: readonly number[], metadata: ClusterMetadata): number[] {
  const liveBrokerIds = new Set(metadata.brokers.map(({ brokerId }) => brokerId))
  const leaderless = (metadata.topics.get(OFFSETS_TOPIC)?.partitions ?? []).filter(
    ({ leaderId }) => leaderId < 0,
  )
  const missing = leaderless.flatMap(({ replicas, offlineReplicas }) =>
    replicas.filter((brokerId) => !liveBrokerIds.has(brokerId) || offlineReplicas.includes(brokerId)),
  )
  return [...new Set([...failed, ...missing])].sort((a, b) => a - b)
}
