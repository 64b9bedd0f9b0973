import { formatInteger, plural } from '#broker/data'
import type { ClusterMap } from '#contract/types/cluster-map'
import type { StateTone } from '../../ui/badge.tsx'
import { findDownBrokerIds } from './failures/failure.ts'

/** Describes the current state of the replicas, and what would happen if one more broker failed. */
export interface FaultToleranceSummary {
  readonly tone: StateTone
  readonly title: string
  readonly text: string
}

interface BrokerFailureEffect {
  readonly brokerId: number
  /** The number of partitions that would lose their last in-sync replica. */
  readonly leaderlessCount: number
  /** The number of partitions that would reject writes with `acks=all` after the failure. */
  readonly underMinIsrCount: number
  readonly minInSyncReplicas: number
}

/** Describes what happens if one more broker stops. `minInSyncOf` returns `min.insync.replicas` of a topic, if known. */
export function describeFaultTolerance(
  map: ClusterMap,
  minInSyncOf: (topic: string) => number | null,
): FaultToleranceSummary {
  const downBrokerIds = findDownBrokerIds(map)
  const allPartitions = map.topics.flatMap((topic) =>
    topic.partitions.map(({ replicas, inSync }) => ({
      replicas,
      inSync: inSync.filter((id) => !downBrokerIds.has(id)),
      // The broker never requires more replicas than the partition has.
      minInSyncReplicas: Math.min(minInSyncOf(topic.name) ?? 1, replicas.length),
    })),
  )
  // Ignore single-replica partitions, because they always go offline with their broker. They are included only if the
  // cluster has no replicated partitions.
  const replicatedPartitions = allPartitions.filter(({ replicas }) => replicas.length > 1)
  const partitions = replicatedPartitions.length > 0 ? replicatedPartitions : allPartitions
  const underReplicatedCount = partitions.filter(
    ({ replicas, inSync }) => inSync.length < replicas.length,
  ).length
  const offlineCount = allPartitions.filter(({ inSync }) => inSync.length === 0).length
  const tone = underReplicatedCount === 0 ? 'good' : 'notice'
  const title = replicasText(underReplicatedCount, partitions.length)
  const effects = map.brokers
    .filter(({ id }) => !downBrokerIds.has(id))
    .map(({ id: brokerId }): BrokerFailureEffect => {
      const affectedPartitions = partitions.filter(({ inSync }) => inSync.includes(brokerId))
      const atMinIsrPartitions = affectedPartitions.filter(
        ({ inSync, minInSyncReplicas }) => inSync.length > 1 && inSync.length === minInSyncReplicas,
      )
      return {
        brokerId,
        leaderlessCount: affectedPartitions.filter(({ inSync }) => inSync.length === 1).length,
        underMinIsrCount: atMinIsrPartitions.length,
        minInSyncReplicas: Math.max(
          0,
          ...atMinIsrPartitions.map(({ minInSyncReplicas }) => minInSyncReplicas),
        ),
      }
    })
  const unknownCount = map.topics.filter(({ name }) => minInSyncOf(name) === null).length
  const rejectingCount = partitions.filter(
    ({ inSync, minInSyncReplicas }) => inSync.length > 0 && inSync.length < minInSyncReplicas,
  ).length
  const text = [
    rejectingCount > 0 &&
      `Writes with acks=all fail on ${plural(rejectingCount, 'partition')} below min.insync.replicas`,
    effectText(effects, allPartitions.length - partitions.length, offlineCount + rejectingCount > 0),
    unknownCount > 0 && `Not checked: min.insync.replicas of ${plural(unknownCount, 'topic')}`,
  ]
    .filter(Boolean)
    .join('. ')
  if (offlineCount === 0) return { tone: rejectingCount > 0 ? 'bad' : tone, title, text }
  return { tone: 'bad', title: `${plural(offlineCount, 'partition is', 'partitions are')} offline`, text }
}

function replicasText(underReplicatedCount: number, partitionCount: number): string {
  if (underReplicatedCount === 0) return 'All replicas are in sync'
  if (partitionCount === 1) return 'The partition is under-replicated'
  if (underReplicatedCount === partitionCount)
    return `All ${formatInteger(partitionCount)} partitions are under-replicated`
  return `${formatInteger(underReplicatedCount)} of ${formatInteger(partitionCount)} partitions are under-replicated`
}

function effectText(
  effects: readonly BrokerFailureEffect[],
  unreplicatedCount: number,
  hasOutage: boolean,
): string {
  const [worstEffect] = effects.toSorted(
    (left, right) =>
      right.leaderlessCount - left.leaderlessCount || right.underMinIsrCount - left.underMinIsrCount,
  )
  if (worstEffect === undefined) return 'No broker serves clients yet'
  const { brokerId, leaderlessCount, underMinIsrCount, minInSyncReplicas } = worstEffect
  const isEveryBrokerCritical =
    effects.length > 1 && effects.every((effect) => effect.leaderlessCount + effect.underMinIsrCount > 0)
  const condition =
    isEveryBrokerCritical && leaderlessCount === 0 ? 'If another broker stops' : `If broker ${brokerId} stops`
  if (leaderlessCount > 0)
    return `${condition}, ${plural(leaderlessCount, 'partition has', 'partitions have')} no leader`
  if (underMinIsrCount > 0)
    return `${condition}, writes with acks=all fail on ${plural(underMinIsrCount, 'partition')}: min.insync.replicas is ${minInSyncReplicas}`
  const exception =
    unreplicatedCount === 0 ? '' : `, except ${formatInteger(unreplicatedCount)} with a single replica`
  return `If another broker stops, all ${hasOutage ? 'other ' : ''}partitions stay available${exception}`
}
