import type { ClusterMap } from '#contract/cluster-map'
import { formatInteger, plural } from '../../lib/format-number.ts'
import type { StateTone } from '../../ui/badge.tsx'
import { downBrokers } from './failure.ts'

/** The state of the replicas, and the effect of one more failure. */
export interface NextFailure {
  readonly tone: StateTone
  readonly title: string
  readonly text: string
}

interface Effect {
  readonly brokerId: number
  /** Partitions that lose their last in-sync replica. */
  readonly leaderlessCount: number
  /** Partitions that would reject writes with `acks=all` after the failure. */
  readonly blockedCount: number
  readonly minInSync: number
}

/** Describes what happens if one more broker stops. `minInSyncOf` returns `min.insync.replicas` of a topic. */
export function nextFailure(map: ClusterMap, minInSyncOf: (topic: string) => number): NextFailure {
  const downBrokerIds = downBrokers(map)
  const all = map.topics.flatMap((topic) =>
    topic.partitions.map(({ replicas, inSync }) => ({
      replicas,
      inSync: inSync.filter((id) => !downBrokerIds.has(id)),
      minInSync: minInSyncOf(topic.name),
    })),
  )
  // A partition with a single replica always depends on its broker, so it says nothing about the current state.
  const replicated = all.filter(({ replicas }) => replicas.length > 1)
  const partitions = replicated.length > 0 ? replicated : all
  const missingCount = partitions.filter(({ replicas, inSync }) => inSync.length < replicas.length).length
  const tone = missingCount === 0 ? 'good' : 'notice'
  const title = replicasText(missingCount, partitions.length)
  const effects = map.brokers
    .filter(({ id }) => !downBrokerIds.has(id))
    .map(({ id: brokerId }): Effect => {
      const affected = partitions.filter(({ inSync }) => inSync.includes(brokerId))
      const blocked = affected.filter(
        ({ inSync, minInSync }) => inSync.length > 1 && inSync.length === minInSync,
      )
      return {
        brokerId,
        leaderlessCount: affected.filter(({ inSync }) => inSync.length === 1).length,
        blockedCount: blocked.length,
        minInSync: Math.max(0, ...blocked.map(({ minInSync }) => minInSync)),
      }
    })
  return { tone, title, text: effectText(effects) }
}

function replicasText(missingCount: number, count: number): string {
  if (missingCount === 0) return 'All replicas are in sync'
  if (count === 1) return 'The partition misses a replica'
  if (missingCount === count) return `All ${formatInteger(count)} partitions miss a replica`
  return `${formatInteger(missingCount)} of ${formatInteger(count)} partitions miss a replica`
}

function effectText(effects: readonly Effect[]): string {
  const [worst] = effects.toSorted(
    (left, right) => right.leaderlessCount - left.leaderlessCount || right.blockedCount - left.blockedCount,
  )
  if (worst === undefined) return 'No broker is running'
  const { brokerId, leaderlessCount, blockedCount, minInSync } = worst
  const isAny = effects.length > 1 && effects.every((one) => one.leaderlessCount + one.blockedCount > 0)
  const condition = isAny && leaderlessCount === 0 ? 'If another broker stops' : `If broker ${brokerId} stops`
  if (leaderlessCount > 0)
    return `${condition}, ${plural(leaderlessCount, 'partition has', 'partitions have')} no leader`
  if (blockedCount > 0)
    return `${condition}, writes with acks=all fail on ${plural(blockedCount, 'partition')}: min.insync.replicas is ${minInSync}`
  return 'If another broker stops, all partitions stay available'
}
