/** The confirmation dialog and the progress banner for a rolling restart of the local cluster. */

import { type ReactNode } from 'react'
import { z } from 'zod'
import { formatDuration, plural } from '#broker/data'
import type { LocalClusterStatus, RollingRestart } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { nowMs } from '../../lib/now.ts'
import { useSearchState } from '../../navigation/navigation.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'
import { Progress } from '../../ui/progress.tsx'
import { mutationProps } from '../requests/describe-error.tsx'
import { useLocalClusterId } from './local-cluster-context.tsx'
import '../cluster/cluster-events.css'
import { Notice } from '../../ui/notice.tsx'

/** How long the banner shows the result after the restart has ended. */
const RESULT_VISIBLE_MS = 60_000

const SearchParams = z.object({ dialog: z.literal('rolling-restart').optional().catch(undefined) })

export function findRollingRestartProblem(status: LocalClusterStatus | undefined): string | null {
  if (status?.rollingRestart?.state === 'running') return 'A rolling restart is already running.'
  return status?.state === 'running' ? null : 'All nodes must be running.'
}

/** Returns the menu entry for a rolling restart, and its confirmation dialog, which the caller must render. */
export function useRollingRestart(status: LocalClusterStatus | undefined): {
  readonly entry: MenuEntry
  readonly dialog: ReactNode
} {
  const connectionId = useLocalClusterId()
  const [{ dialog }, setSearch] = useSearchState(SearchParams)
  const isDialogOpen = dialog !== undefined
  const setDialogOpen = (isOpen: boolean) => setSearch({ dialog: isOpen ? 'rolling-restart' : undefined })
  const mutation = useAction({
    run: ({ client }) => client.localCluster.rollingRestart({ connectionId }),
    onSuccess: () => setDialogOpen(false),
  })

  return {
    entry: {
      id: 'rolling',
      label: 'Rolling restart…',
      disabledReason: findRollingRestartProblem(status),
      onSelect: () => setDialogOpen(true),
    },
    dialog: isDialogOpen && (
      <ConfirmDialog
        name="local-cluster/restart-the-brokers-one-by-one"
        title="Restart the brokers one by one"
        confirmLabel="Restart"
        {...mutationProps(mutation)}
        onCancel={() => {
          mutation.reset()
          setDialogOpen(false)
        }}
        onConfirm={() => mutation.mutate()}
      >
        <p className="secondary">
          Each broker transfers the leadership of its partitions to other brokers, shuts down and starts
          again. The next broker restarts only after all replicas are in sync again. Partitions with several
          replicas stay available. Partitions with a single replica are unavailable while their broker
          restarts. If you cancel the rolling restart, the current broker still completes its restart.
        </p>
      </ConfirmDialog>
    ),
  }
}

/**
 * Shows the progress of the rolling restart, with a button to cancel it. After the restart, shows the result for a
 * short time.
 */
export function RollingRestartBanner({ rollingRestart }: { readonly rollingRestart: RollingRestart | null }) {
  const connectionId = useLocalClusterId()
  const cancel = useAction({
    run: ({ client }) => client.localCluster.cancelRollingRestart({ connectionId }),
  })
  if (rollingRestart === null) return null
  const { state, nodeId, doneCount, brokerCount, endedAtMs, startedAtMs } = rollingRestart
  if (endedAtMs !== null && nowMs() - endedAtMs > RESULT_VISIBLE_MS) return null
  const progressText = `${doneCount} of ${plural(brokerCount, 'broker')}`
  if (state !== 'running') {
    const durationMs = (endedAtMs ?? startedAtMs) - startedAtMs
    return (
      <Notice tone="neutral" role="status">
        <StateDot tone={state === 'done' ? 'good' : 'notice'} label={RESULT_LABELS[state]} />
        <span className="truncate">
          {progressText} restarted in {formatDuration(durationMs)}. {rollingRestart.error}
        </span>
      </Notice>
    )
  }
  return (
    <Notice tone="neutral" role="status">
      <StateDot tone="busy" label="Rolling restart" />
      <span>
        {rollingRestart.step === 'restarting' ? `restarting broker ${nodeId}` : waitingText(rollingRestart)},{' '}
        {progressText} done
      </span>
      <Progress ratio={doneCount / brokerCount} label="Brokers restarted" />
      <span className="fill" />
      <Button isSmall isBusy={cancel.isPending} onClick={() => cancel.mutate()}>
        Cancel
      </Button>
    </Notice>
  )
}

const RESULT_LABELS = {
  done: 'Rolling restart done',
  cancelled: 'Cancelled',
  failed: 'Rolling restart failed',
} as const

function waitingText({ outOfSyncCount }: RollingRestart): string {
  return outOfSyncCount === 0
    ? 'waiting until all replicas are in sync'
    : `waiting for ${plural(outOfSyncCount, 'partition')} to be in sync`
}
