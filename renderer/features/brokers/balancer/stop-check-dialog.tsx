import { useQuery } from '@tanstack/react-query'
import { plural } from '#broker/data'
import type { AppReader } from '#contract'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage, isRefusalError } from '../../../domain/requests/describe-error.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { Dialog, DialogProblem } from '../../../ui/dialog.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { moveKey, PARTITION_COLUMNS } from './move-columns.tsx'
import './balancer.css'

const POLL_INTERVAL_MS = 5_000

const COLUMNS: readonly Column<Awaited<ReturnType<AppReader['balancer']['checkStop']>>[number]>[] = [
  ...PARTITION_COLUMNS,
  {
    id: 'in-sync',
    header: 'In sync now',
    width: 100,
    cell: ({ inSyncReplicas }) => inSyncReplicas.join(', '),
  },
  {
    id: 'effect',
    header: 'After the stop',
    width: 200,
    cell: ({ isOffline, minInSyncCount }) =>
      isOffline ? 'Offline' : `Below min.insync.replicas ${minInSyncCount}`,
  },
]

/** Lists the partitions that a stop of the broker would hurt. */
export function StopCheckDialog({
  brokerId,
  onClose,
}: {
  readonly brokerId: number
  readonly onClose: () => void
}) {
  const { data, error } = useQuery({
    ...contractQuery(useClient(), 'balancer.checkStop', { connectionId: useConnectionId(), brokerId }),
    refetchInterval: ({ state }) => !isRefusalError(state.error) && POLL_INTERVAL_MS,
    retry: false,
    gcTime: 0,
  })
  const offlineCount = data?.filter(({ isOffline }) => isOffline).length ?? 0
  return (
    <Dialog
      name="brokers/stop-check"
      isOpen
      title={`Is it safe to stop broker ${brokerId}?`}
      width={680}
      onClose={onClose}
    >
      {error ? (
        <DialogProblem>{errorMessage(error)}</DialogProblem>
      ) : (
        <p role="status">
          {data === undefined
            ? 'Checking…'
            : data.length === 0
              ? 'Yes. Every partition will still have a leader and enough in-sync replicas for writes with acks=all.'
              : `No. ${plural(offlineCount, 'partition')} would go offline, and ${plural(data.length - offlineCount, 'partition')} would refuse writes with acks=all.`}
        </p>
      )}
      {!error && data !== undefined && data.length > 0 && (
        <div className="balancer-stop-list">
          <DataTable
            label="Partitions at risk"
            storageKey="balancer-stop"
            rows={data}
            rowKey={moveKey}
            columns={COLUMNS}
            rowTone={({ isOffline }) => (isOffline ? 'bad' : undefined)}
            empty={<EmptyState title="None" />}
          />
        </div>
      )}
    </Dialog>
  )
}
