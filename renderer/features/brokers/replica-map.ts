/**
 * Computes the rows of the replica map. Each row is one partition, and shows the state of its replica on each broker.
 */

import { matchesFilter } from '#broker/data'
import type { ClusterMap, MapPartition } from '#contract/types/cluster-map'

export type ReplicaRole = 'leader' | 'inSync' | 'outOfSync' | 'offline' | 'none'

export interface ReplicaCell {
  readonly role: ReplicaRole
  readonly isPreferred: boolean
  /** True if the metadata still lists this broker as the leader, but the broker is down. */
  readonly isDownLeader: boolean
}

export interface ReplicaMapRow {
  readonly key: string
  readonly topic: string
  readonly partition: number
  /** True for the first visible row of a topic. */
  readonly isFirstRowOfTopic: boolean
  readonly cells: ReadonlyMap<number, ReplicaCell>
  readonly leaderId: number
  readonly leaderEpoch: number
  readonly inSyncCount: number
  readonly replicaCount: number
  /** Describes why the partition is unhealthy, for example `No leader`. Null if it is healthy. */
  readonly problem: string | null
  readonly isLeaderless: boolean
  /** True if the current leader is not the preferred replica. */
  readonly isLedByOtherReplica: boolean
}

export interface ReplicaMapFilter {
  /** Selects topics whose name contains this text. */
  readonly text: string
  readonly showsOnlyProblems: boolean
  readonly includesInternal: boolean
}

const NO_REPLICA: ReplicaCell = { role: 'none', isPreferred: false, isDownLeader: false }

export function getReplicaCell(row: ReplicaMapRow, brokerId: number): ReplicaCell {
  return row.cells.get(brokerId) ?? NO_REPLICA
}

/** Returns the rows that match the filter, sorted by topic and partition. Internal topics are last. */
export function replicaMapRows(map: ClusterMap, filter: ReplicaMapFilter): readonly ReplicaMapRow[] {
  const downBrokerIds = new Set(map.brokers.filter(({ isDown }) => isDown).map(({ id }) => id))
  const searchText = filter.text.trim().toLowerCase()
  const rows: ReplicaMapRow[] = []
  const sortedTopics = [...map.topics].sort(
    (left, right) => Number(left.isInternal) - Number(right.isInternal),
  )
  for (const topic of sortedTopics) {
    if (topic.isInternal && !filter.includesInternal) continue
    if (searchText !== '' && !matchesFilter(topic.name, searchText)) continue
    let isFirstRowOfTopic = true
    for (const partition of topic.partitions) {
      const row = toReplicaMapRow(topic, partition, { downBrokerIds, isFirstRowOfTopic })
      if (filter.showsOnlyProblems && row.problem === null) continue
      rows.push(row)
      isFirstRowOfTopic = false
    }
  }
  return rows
}

function toReplicaMapRow(
  topic: { readonly name: string; readonly isInternal: boolean },
  partition: MapPartition,
  context: { readonly downBrokerIds: ReadonlySet<number>; readonly isFirstRowOfTopic: boolean },
): ReplicaMapRow {
  const { downBrokerIds } = context
  const { leaderId, replicas } = partition
  const inSyncIds = partition.inSync.filter((id) => !downBrokerIds.has(id))
  const isLeaderless = leaderId < 0 || downBrokerIds.has(leaderId)
  const [preferredReplicaId] = replicas
  return {
    key: `${topic.name}/${partition.partition}`,
    topic: topic.name,
    partition: partition.partition,
    isFirstRowOfTopic: context.isFirstRowOfTopic,
    cells: new Map(
      replicas.map((id) => [
        id,
        {
          role: downBrokerIds.has(id)
            ? 'offline'
            : id === leaderId
              ? 'leader'
              : inSyncIds.includes(id)
                ? 'inSync'
                : 'outOfSync',
          isPreferred: id === preferredReplicaId,
          isDownLeader: id === leaderId && downBrokerIds.has(id),
        },
      ]),
    ),
    leaderId,
    leaderEpoch: partition.leaderEpoch,
    inSyncCount: inSyncIds.length,
    replicaCount: replicas.length,
    problem: isLeaderless
      ? 'No leader'
      : inSyncIds.length < replicas.length
        ? `${replicas.length - inSyncIds.length} of ${replicas.length} out of sync`
        : null,
    isLeaderless,
    isLedByOtherReplica: !isLeaderless && preferredReplicaId !== undefined && leaderId !== preferredReplicaId,
  }
}

export interface ReplicaMapTotals {
  readonly partitionCount: number
  readonly leaderlessCount: number
  readonly outOfSyncCount: number
  readonly ledByOtherReplicaCount: number
}

export function replicaMapTotals(rows: readonly ReplicaMapRow[]): ReplicaMapTotals {
  return {
    partitionCount: rows.length,
    leaderlessCount: rows.filter(({ isLeaderless }) => isLeaderless).length,
    outOfSyncCount: rows.filter(({ problem, isLeaderless }) => problem !== null && !isLeaderless).length,
    ledByOtherReplicaCount: rows.filter(({ isLedByOtherReplica }) => isLedByOtherReplica).length,
  }
}
