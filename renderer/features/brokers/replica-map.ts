/** Computes the rows of the replica map. Each partition has a row with the role of every broker. */
import type { ClusterMap, MapPartition } from '#contract/cluster-map'

export type ReplicaRole = 'leader' | 'inSync' | 'outOfSync' | 'offline' | 'none'

export interface ReplicaCell {
  readonly role: ReplicaRole
  readonly isPreferred: boolean
  /** True if the metadata still lists this broker as the leader, but the broker is down. */
  readonly isDownLeader: boolean
}

export interface MapRow {
  readonly key: string
  readonly topic: string
  readonly isInternal: boolean
  readonly partition: number
  /** True for the first visible row of a topic. */
  readonly isFirst: boolean
  readonly cells: ReadonlyMap<number, ReplicaCell>
  readonly leaderId: number
  readonly leaderEpoch: number
  readonly inSyncCount: number
  readonly replicaCount: number
  /** The problem of the partition, or null. */
  readonly problem: string | null
  readonly isLeaderless: boolean
  /** True if a replica other than the preferred leader is the leader. */
  readonly isLedByOtherReplica: boolean
}

export interface MapFilter {
  /** Selects topics whose name contains this text. */
  readonly text: string
  readonly showsOnlyProblems: boolean
  readonly includesInternal: boolean
}

const NO_REPLICA: ReplicaCell = { role: 'none', isPreferred: false, isDownLeader: false }

export function cellOf(row: MapRow, brokerId: number): ReplicaCell {
  return row.cells.get(brokerId) ?? NO_REPLICA
}

/** Returns the rows that match the filter, sorted by topic and partition. Internal topics are last. */
export function mapRows(map: ClusterMap, filter: MapFilter): readonly MapRow[] {
  const down = new Set(map.brokers.filter(({ isDown }) => isDown).map(({ id }) => id))
  const searchText = filter.text.trim().toLowerCase()
  const rows: MapRow[] = []
  const sortedTopics = [...map.topics].sort(
    (left, right) => Number(left.isInternal) - Number(right.isInternal),
  )
  for (const topic of sortedTopics) {
    if (topic.isInternal && !filter.includesInternal) continue
    if (searchText !== '' && !topic.name.toLowerCase().includes(searchText)) continue
    let isFirst = true
    for (const partition of topic.partitions) {
      const row = rowOf(topic, partition, { down, isFirst })
      if (filter.showsOnlyProblems && row.problem === null) continue
      rows.push(row)
      isFirst = false
    }
  }
  return rows
}

function rowOf(
  topic: { readonly name: string; readonly isInternal: boolean },
  partition: MapPartition,
  context: { readonly down: ReadonlySet<number>; readonly isFirst: boolean },
): MapRow {
  const { down } = context
  const { leaderId, replicas } = partition
  const inSync = partition.inSync.filter((id) => !down.has(id))
  const isLeaderless = leaderId < 0 || down.has(leaderId)
  const [preferred] = replicas
  return {
    key: `${topic.name}/${partition.partition}`,
    topic: topic.name,
    isInternal: topic.isInternal,
    partition: partition.partition,
    isFirst: context.isFirst,
    cells: new Map(
      replicas.map((id) => [
        id,
        {
          role: down.has(id)
            ? 'offline'
            : id === leaderId
              ? 'leader'
              : inSync.includes(id)
                ? 'inSync'
                : 'outOfSync',
          isPreferred: id === preferred,
          isDownLeader: id === leaderId && down.has(id),
        },
      ]),
    ),
    leaderId,
    leaderEpoch: partition.leaderEpoch,
    inSyncCount: inSync.length,
    replicaCount: replicas.length,
    problem: isLeaderless
      ? 'No leader'
      : inSync.length < replicas.length
        ? `${replicas.length - inSync.length} of ${replicas.length} out of sync`
        : null,
    isLeaderless,
    isLedByOtherReplica: !isLeaderless && preferred !== undefined && leaderId !== preferred,
  }
}

export interface MapTotals {
  readonly partitionCount: number
  readonly leaderlessCount: number
  readonly outOfSyncCount: number
  readonly ledByOtherReplicaCount: number
}

export function mapTotals(rows: readonly MapRow[]): MapTotals {
  return {
    partitionCount: rows.length,
    leaderlessCount: rows.filter(({ isLeaderless }) => isLeaderless).length,
    outOfSyncCount: rows.filter(({ problem, isLeaderless }) => problem !== null && !isLeaderless).length,
    ledByOtherReplicaCount: rows.filter(({ isLedByOtherReplica }) => isLedByOtherReplica).length,
  }
}
