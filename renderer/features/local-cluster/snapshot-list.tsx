import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { formatBytes } from '#broker/data'
import type { ClusterSnapshot, LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { formatDateTime } from '../../lib/format-time.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { DeleteSnapshotDialog, RestoreSnapshotDialog } from './snapshot-dialogs.tsx'
import { useSnapshotJob } from './snapshot-job-strip.tsx'

/** The snapshots of a cluster, newest first. */
export function SnapshotList({
  status,
  onSave,
}: {
  readonly status: LocalClusterStatus
  readonly onSave: () => void
}) {
  const { timeZone } = useSettings().settings
  const query = useQuery({
    ...contractQuery(useClient(), 'localCluster.snapshots', { connectionId: status.connectionId }),
    staleTime: 0,
  })
  const [dialog, setDialog] = useState<{ kind: 'restore' | 'delete'; snapshot: ClusterSnapshot } | null>(null)
  const busyReason =
    useSnapshotJob(status)?.state === 'running' ? 'The data of the cluster is being copied.' : null
  const close = () => {
    setDialog(null)
    void query.refetch()
  }
  if (query.data === undefined)
    return query.isError && <LoadFailure what="The list of snapshots" error={query.error} onRetry={close} />
  const saveButton = (
    <Button isSmall disabledReason={busyReason} onClick={onSave}>
      Save snapshot…
    </Button>
  )
  if (query.data.length === 0)
    return (
      <EmptyState title="No snapshots" action={saveButton}>
        A snapshot saves the topics, offsets, schemas, connectors and queries of this cluster, so that you can
        restore them later.
      </EmptyState>
    )
  return (
    <div className="snapshots">
      <PlainTable className="nodes" label="Snapshots">
        <thead>
          <tr>
            <th scope="col">Name</th>
            <th scope="col">Saved</th>
            <th scope="col">Brokers</th>
            <th scope="col">Size</th>
            <td>{saveButton}</td>
          </tr>
        </thead>
        <tbody>
          {query.data.map((snapshot) => (
            <tr key={snapshot.id}>
              <td className="snapshot-text">{snapshot.name}</td>
              {snapshot.problem === null ? (
                <>
                  <td>
                    {formatDateTime(snapshot.createdAtMs, timeZone).slice(0, 'yyyy-mm-dd hh:mm:ss'.length)}
                  </td>
                  <td>{snapshot.brokerCount}</td>
                  <td>{formatBytes(snapshot.sizeBytes)}</td>
                </>
              ) : (
                <td colSpan={3} className="snapshot-text">
                  <StateDot tone="bad" label="Unreadable" /> {snapshot.problem}
                </td>
              )}
              <td>
                <span className="node-buttons">
                  <Button
                    isSmall
                    variant="quiet"
                    aria-label={`Restore ${snapshot.name}`}
                    disabledReason={snapshot.problem ?? busyReason}
                    onClick={() => setDialog({ kind: 'restore', snapshot })}
                  >
                    Restore…
                  </Button>
                  <Button
                    isSmall
                    variant="quiet"
                    aria-label={`Delete ${snapshot.name}`}
                    disabledReason={busyReason}
                    onClick={() => setDialog({ kind: 'delete', snapshot })}
                  >
                    Delete…
                  </Button>
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </PlainTable>
      {dialog?.kind === 'restore' && (
        <RestoreSnapshotDialog status={status} snapshot={dialog.snapshot} onClose={close} />
      )}
      {dialog?.kind === 'delete' && (
        <DeleteSnapshotDialog status={status} snapshot={dialog.snapshot} onClose={close} />
      )}
    </div>
  )
}
