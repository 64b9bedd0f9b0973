import type { ClusterEvent, ClusterMap } from '#contract/types/cluster-map'

/**
 * Returns the earliest time at which a replica that is still out of sync left the ISR. Ignores replicas on brokers that
 * are down. Returns null if `events` does not contain such an ISR change.
 */
export function findOutOfSyncStartMs(map: ClusterMap, events: readonly ClusterEvent[]): number | null {
  const downBrokerIds = new Set(map.brokers.filter(({ isDown }) => isDown).map(({ id }) => id))
  const outOfSyncReplicas = new Set(
    map.topics.flatMap(({ name, partitions }) =>
      partitions.flatMap(({ partition, replicas, inSync }) =>
        replicas
          .filter((id) => !inSync.includes(id) && !downBrokerIds.has(id))
          .map((id) => `${name}/${partition}/${id}`),
      ),
    ),
  )
  let sinceMs: number | null = null
  // Only the newest event of each replica matters.
  for (const { timeMs, what } of events.toReversed()) {
    if (outOfSyncReplicas.size === 0) break
    if (what.kind !== 'inSync') continue
    for (const id of what.from) {
      if (!what.to.includes(id) && outOfSyncReplicas.delete(`${what.topic}/${what.partition}/${id}`))
        sinceMs = timeMs
    }
  }
  return sinceMs
}
