/** Shows operations on the local cluster: a rolling restart, the removal of a broker, and a network partition. */
import { useMutation } from '@tanstack/react-query'
import type { BrokerRemoval, LocalClusterStatus } from '#contract/local-cluster'
import { useClient } from '../bridge/client-context.tsx'
import { formatDuration } from '../lib/format-duration.ts'
import { plural } from '../lib/format-number.ts'
import { nowMs } from '../lib/now.ts'
import { StateDot } from '../ui/badge.tsx'
import { Button } from '../ui/button.tsx'
import { Progress } from '../ui/progress.tsx'
import { RollingRestartLine } from './rolling-restart.tsx'
import './cluster-events.css'

/** Time for which the result of an operation stays visible. */
const RESULT_VISIBLE_MS = 60_000

const END_LABELS = {
  done: 'Broker removed',
  cancelled: 'Removal cancelled',
  failed: 'Removal failed',
} as const

export function ClusterBanners({ status }: { readonly status: LocalClusterStatus | undefined }) {
  if (status === undefined) return null
  return (
    <>
      <RollingRestartLine rolling={status.rollingRestart} />
      <RemovalLine removal={status.removal} />
      <NetworkPartitionLine groups={status.isolatedNodeGroups} />
    </>
  )
}

/**
 * Shows the progress of a broker removal with a cancel button, and afterwards briefly shows the result.
 */
function RemovalLine({ removal }: { readonly removal: BrokerRemoval | null }) {
  const client = useClient()
  const cancel = useMutation({ mutationFn: () => client.localCluster.cancelBrokerRemoval({}) })
  if (removal === null) return null
  const { state, nodeId, movedCount, replicaCount, startedAtMs, endedAtMs } = removal
  const count = `${movedCount} of ${plural(replicaCount, 'replica')}`
  if (state === 'done' || state === 'cancelled' || state === 'failed') {
    if (endedAtMs !== null && nowMs() - endedAtMs > RESULT_VISIBLE_MS) return null
    const tookMs = (endedAtMs ?? startedAtMs) - startedAtMs
    return (
      <div className="event-strip" role="status">
        <StateDot tone={state === 'done' ? 'good' : 'notice'} label={END_LABELS[state]} />
        <span className="truncate">
          Broker {nodeId}: {count} moved in {formatDuration(tookMs)}. {removal.error}
        </span>
      </div>
    )
  }
  return (
    <div className="event-strip" role="status">
      <StateDot tone="busy" label={`Removing broker ${nodeId}`} />
      <span>{state === 'moving' ? `${count} in sync on other brokers` : 'stopping the broker'}</span>
      <Progress ratio={replicaCount === 0 ? 0 : movedCount / replicaCount} label="Replicas moved" />
      <span className="fill" />
      {state === 'moving' && (
        <Button isSmall isBusy={cancel.isPending} onClick={() => cancel.mutate()}>
          Keep broker {nodeId}
        </Button>
      )}
    </div>
  )
}

/** The simulated network partition, with a button to end it. */
function NetworkPartitionLine({ groups }: { readonly groups: readonly (readonly number[])[] }) {
  const client = useClient()
  const reconnect = useMutation({ mutationFn: () => client.localCluster.cutOff({ groups: [] }) })
  if (groups.length === 0) return null
  return (
    <div className="event-strip" role="status">
      <StateDot tone="notice" label="Network partition" />
      <span className="truncate">
        No traffic between {groups.map((group) => group.join(', ')).join(' and ')}.
      </span>
      <span className="fill" />
      <Button isSmall isBusy={reconnect.isPending} onClick={() => reconnect.mutate()}>
        Reconnect
      </Button>
    </div>
  )
}
