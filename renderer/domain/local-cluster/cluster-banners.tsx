/**
 * Banners for operations in progress on the local cluster: a rolling restart, a broker removal, or a simulated network
 * partition. Also the notice that the machine is busy.
 */

import { formatDuration, plural } from '#broker/data'
import type { BrokerRemoval, LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { createStore, useStore } from '../../lib/create-store.ts'
import { nowMs } from '../../lib/now.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { Progress } from '../../ui/progress.tsx'
import { useLocalClusterId } from './local-cluster-context.tsx'
import { RollingRestartBanner } from './rolling-restart.tsx'
import '../cluster/cluster-events.css'
import { Notice } from '../../ui/notice.tsx'

/** How long the result of an operation stays visible. */
const RESULT_VISIBLE_MS = 60_000

const SHORTAGE_VISIBLE_MS = 600_000

/** The time of the newest shortage whose notice the user has closed. */
const dismissedShortageStore = createStore(0)

const RESULT_LABELS = {
  done: 'Broker removed',
  cancelled: 'Removal cancelled',
  failed: 'Removal failed',
} as const

export function ClusterBanners({ status }: { readonly status: LocalClusterStatus | undefined }) {
  if (status === undefined) return null
  return (
    <>
      <RollingRestartBanner rollingRestart={status.rollingRestart} />
      <BrokerRemovalBanner removal={status.removal} />
      <NetworkPartitionBanner nodeGroups={status.isolatedNodeGroups} />
      <ShortageBanner atMs={status.shortageAtMs} />
    </>
  )
}

/**
 * Shows the progress of a broker removal and a button to cancel it. Afterwards, briefly shows the result.
 */
function BrokerRemovalBanner({ removal }: { readonly removal: BrokerRemoval | null }) {
  const connectionId = useLocalClusterId()
  const cancel = useAction({ run: ({ client }) => client.localCluster.cancelBrokerRemoval({ connectionId }) })
  if (removal === null) return null
  const { state, nodeId, movedCount, replicaCount, startedAtMs, endedAtMs } = removal
  const progressText = `${movedCount} of ${plural(replicaCount, 'replica')}`
  if (state === 'done' || state === 'cancelled' || state === 'failed') {
    if (endedAtMs !== null && nowMs() - endedAtMs > RESULT_VISIBLE_MS) return null
    const durationMs = (endedAtMs ?? startedAtMs) - startedAtMs
    return (
      <Notice tone="neutral" role="status">
        <StateDot tone={state === 'done' ? 'good' : 'notice'} label={RESULT_LABELS[state]} />
        <span className="truncate">
          Broker {nodeId}: {progressText} moved in {formatDuration(durationMs)}. {removal.error}
        </span>
      </Notice>
    )
  }
  return (
    <Notice tone="neutral" role="status">
      <StateDot tone="busy" label={`Removing broker ${nodeId}`} />
      <span>{state === 'moving' ? `${progressText} in sync on other brokers` : 'stopping the broker'}</span>
      <Progress ratio={replicaCount === 0 ? 0 : movedCount / replicaCount} label="Replicas moved" />
      <span className="fill" />
      {state === 'moving' && (
        <Button isSmall isBusy={cancel.isPending} onClick={() => cancel.mutate()}>
          Keep broker {nodeId}
        </Button>
      )}
    </Notice>
  )
}

/** Says once for each shortage that the machine, not the user's application, makes the cluster slow. */
function ShortageBanner({ atMs }: { readonly atMs: number | null }) {
  const dismissedAtMs = useStore(dismissedShortageStore)
  if (atMs === null || atMs <= dismissedAtMs || nowMs() - atMs > SHORTAGE_VISIBLE_MS) return null
  return (
    <Notice role="status" onDismiss={() => dismissedShortageStore.set(atMs)}>
      <span className="fill">
        Loupe is short of CPU time. Clients may see slow responses and timeouts. Close other programs, or use
        fewer brokers.
      </span>
    </Notice>
  )
}

/** Shows the simulated network partition, and a button that ends it. */
function NetworkPartitionBanner({ nodeGroups }: { readonly nodeGroups: readonly (readonly number[])[] }) {
  const connectionId = useLocalClusterId()
  const reconnect = useAction({
    run: ({ client }) => client.localCluster.cutOff({ connectionId, groups: [] }),
  })
  if (nodeGroups.length === 0) return null
  return (
    <Notice tone="neutral" role="status">
      <StateDot tone="notice" label="Network partition" />
      <span className="truncate">
        No traffic between {nodeGroups.map((group) => group.join(', ')).join(' and ')}.
      </span>
      <span className="fill" />
      <Button isSmall isBusy={reconnect.isPending} onClick={() => reconnect.mutate()}>
        Reconnect
      </Button>
    </Notice>
  )
}
