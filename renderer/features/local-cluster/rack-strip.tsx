import { useState } from 'react'
import { formatBytes } from '#broker/data'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'

/** The racks of a running cluster, with the bytes that each sends, and the delay between them. */
export function RackStrip({
  status,
  onEdit,
}: {
  readonly status: LocalClusterStatus
  readonly onEdit: () => void
}) {
  const racks = [...new Set(status.nodes.flatMap(({ rack }) => rack ?? []))]
  if (racks.length === 0 || status.state === 'stopped') return null
  return (
    <div className="rack-strip" role="group" aria-label="Racks">
      {racks.map((rack) => (
        <Rack key={rack} rack={rack} status={status} />
      ))}
      <Button isSmall variant="quiet" onClick={onEdit}>
        {status.rackDelayMs === 0 ? 'No delay' : `${status.rackDelayMs} ms`} between racks…
      </Button>
    </div>
  )
}

function Rack({ rack, status }: { readonly rack: string; readonly status: LocalClusterStatus }) {
  const [isConfirming, setIsConfirming] = useState(false)
  const change = useAction({
    run: ({ client }, action: 'lose' | 'restore') =>
      client.localCluster.rack({ connectionId: status.connectionId, rack, action }),
    onSettled: () => setIsConfirming(false),
  })
  const nodes = status.nodes.filter((node) => node.rack === rack)
  const isLost = nodes.every(({ state }) => state === 'stopped' || state === 'failed')
  const isHealthy = nodes.every(({ state, isFenced }) => state === 'running' && !isFenced)
  const bytesOutPerSec = Math.round(nodes.reduce((sum, node) => sum + node.bytesOutPerSec, 0))
  const action = isLost ? 'Restore' : 'Lose'
  return (
    <span className="rack">
      <StateDot tone={isLost ? 'bad' : isHealthy ? 'good' : 'notice'} label={rack} />
      <span className="muted">{isLost ? 'lost' : `${formatBytes(bytesOutPerSec)}/s sent`}</span>
      {change.isError && <span role="alert">{errorMessage(change.error)}</span>}
      <Button
        isSmall
        variant="quiet"
        aria-label={`${action} rack ${rack}`}
        isBusy={change.isPending}
        onClick={() => (isLost ? change.mutate('restore') : setIsConfirming(true))}
      >
        {action}
      </Button>
      {isConfirming && (
        <ConfirmDialog
          name="local-cluster/lose-rack"
          title={`Lose rack ${rack}`}
          confirmLabel="Lose this rack"
          isDanger
          isBusy={change.isPending}
          onCancel={() => setIsConfirming(false)}
          onConfirm={() => change.mutate('lose')}
        >
          <p className="secondary">
            Kills {nodes.length === 1 ? 'broker' : 'brokers'} {nodes.map(({ id }) => id).join(', ')} without a
            clean shutdown. Partitions with an in-sync replica in another rack get a new leader. The others
            are offline until you restore the rack. Its files are kept.
          </p>
        </ConfirmDialog>
      )}
    </span>
  )
}
