import type { CSSProperties } from 'react'
import { formatBytes } from '#broker/data'
import type { PartitionDetail } from '#contract/kafka/topics'
import { BrokerChip, brokerColor } from '../../domain/cluster/broker-chip.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'

/** The heat map shows at most this many partitions. The table view has no limit. */
const MAX_COLUMNS = 300

type ReplicaRole = 'leader' | 'follower' | 'outOfSync' | 'offline' | 'none'

const ROLE_LABELS: Readonly<Record<ReplicaRole, string>> = {
  leader: 'leads',
  follower: 'follower, in sync',
  outOfSync: 'follower, out of sync',
  offline: 'offline',
  none: 'no replica',
}

const ROLE_SYMBOLS: Readonly<Record<ReplicaRole, string>> = {
  leader: 'L',
  follower: '',
  outOfSync: '',
  offline: '×',
  none: '',
}

/** A grid with one row for each broker and one column for each partition. Larger replicas are darker. */
export function PartitionHeatMap({ partitions }: { readonly partitions: readonly PartitionDetail[] }) {
  const brokerIds = [...new Set(partitions.flatMap(({ replicas }) => replicas))].sort(
    (left, right) => left - right,
  )
  const visiblePartitions = partitions.slice(0, MAX_COLUMNS)
  const maxSizeBytes = Math.max(1, ...visiblePartitions.map(({ sizeBytes }) => sizeBytes ?? 0))
  return (
    <div className="heat" tabIndex={0} role="group" aria-label="Partitions by broker">
      <PlainTable>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">Broker</span>
            </th>
            {visiblePartitions.map(({ partition }) => (
              <th key={partition} scope="col" className="mono">
                {partition}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {brokerIds.map((brokerId) => (
            <tr key={brokerId}>
              <th scope="row">
                <BrokerChip
                  id={brokerId}
                  state={isBrokerOffline(brokerId, partitions) ? 'offline' : 'inSync'}
                />{' '}
                broker {brokerId}
              </th>
              {visiblePartitions.map((partition) => (
                <HeatCell
                  key={partition.partition}
                  brokerId={brokerId}
                  partition={partition}
                  maxSizeBytes={maxSizeBytes}
                />
              ))}
            </tr>
          ))}
        </tbody>
      </PlainTable>
      <p className="heat-legend">
        <span>L leader</span>
        <span>filled: in sync (larger is darker)</span>
        <span>outlined: out of sync</span>
        <span>× offline</span>
        {partitions.length > MAX_COLUMNS && (
          <span>Showing the first {MAX_COLUMNS} partitions. The table view shows all partitions.</span>
        )}
      </p>
    </div>
  )
}

/** Returns true if every replica that the broker hosts for the given partitions is offline. */
function isBrokerOffline(brokerId: number, partitions: readonly PartitionDetail[]): boolean {
  return partitions
    .filter(({ replicas }) => replicas.includes(brokerId))
    .every(({ offlineReplicas }) => offlineReplicas.includes(brokerId))
}

function HeatCell({
  brokerId,
  partition,
  maxSizeBytes,
}: {
  readonly brokerId: number
  readonly partition: PartitionDetail
  readonly maxSizeBytes: number
}) {
  const role = getReplicaRole(brokerId, partition)
  const fillPercent = 22 + 48 * ((partition.sizeBytes ?? 0) / maxSizeBytes)
  const sizeSuffix = partition.sizeBytes === null ? '' : `, ${formatBytes(partition.sizeBytes)}`
  const description = `Partition ${partition.partition} on broker ${brokerId}: ${ROLE_LABELS[role]}${role === 'none' ? '' : sizeSuffix}`
  return (
    <td
      className="heat-cell"
      data-role={role}
      title={description}
      style={{ '--broker': brokerColor(brokerId), '--fill': `${fillPercent}%` } as CSSProperties}
    >
      <span aria-hidden="true">{ROLE_SYMBOLS[role]}</span>
      <span className="visually-hidden">{description}</span>
    </td>
  )
}

function getReplicaRole(
  brokerId: number,
  { replicas, inSyncReplicas, offlineReplicas, leaderId }: PartitionDetail,
): ReplicaRole {
  if (!replicas.includes(brokerId)) return 'none'
  if (offlineReplicas.includes(brokerId)) return 'offline'
  if (leaderId === brokerId) return 'leader'
  return inSyncReplicas.includes(brokerId) ? 'follower' : 'outOfSync'
}
