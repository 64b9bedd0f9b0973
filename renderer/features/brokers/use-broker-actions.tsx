import { useQueryClient } from '@tanstack/react-query'
import { Ellipsis } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { plural } from '#broker/data'
import type { ElectionResult } from '#contract/types/cluster-map'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { PREFERRED_ELECTION_CONFIRMATION } from '../../domain/cluster/elect-preferred.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { ClusterBanners } from '../../domain/local-cluster/cluster-banners.tsx'
import { useLocalCluster, useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { useNodeActions } from '../../domain/local-cluster/node-action-dialog.tsx'
import { useRollingRestart } from '../../domain/local-cluster/rolling-restart.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { IconButton } from '../../ui/button.tsx'
import { MenuButton, type MenuEntry } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { StopCheckDialog } from './balancer/stop-check-dialog.tsx'

/** Returns the menu of cluster actions. Also provides the menu entries for each broker. */
export function useBrokerActions(): {
  readonly menu: ReactNode
  readonly brokerMenuEntries: (brokerId: number) => readonly MenuEntry[]
  /** Content that the caller must render: banners with the result of the last action, and the dialog that is open. */
  readonly bannersAndDialogs: ReactNode
} {
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const localCluster = useLocalCluster()
  const isLocal = connectionId === useLocalClusterId()
  const { readOnlyReason, confirm } = useGuardedAction()
  const nodeActions = useNodeActions()
  const rollingRestart = useRollingRestart(localCluster)
  const [checkedId, setCheckedId] = useState<number | null>(null)
  const elect = useAction({
    run: ({ client }, answer: { readonly confirmation?: string }) =>
      client.brokers.electPreferred({ connectionId, ...answer }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) }),
  })
  const confirmAndElect = async () => {
    const answer = await confirm(PREFERRED_ELECTION_CONFIRMATION)
    if (answer !== null) elect.mutate(answer)
  }
  const clusterMenuEntries: readonly MenuEntry[] = [
    {
      id: 'elect',
      label: 'Elect preferred leaders…',
      disabledReason: readOnlyReason,
      onSelect: () => void confirmAndElect(),
    },
    ...(isLocal ? [rollingRestart.entry] : []),
  ]
  return {
    menu: (
      <MenuButton position="bottom-end" label="Cluster actions" entries={clusterMenuEntries}>
        <IconButton label="Cluster actions" icon={<Ellipsis size={16} />} />
      </MenuButton>
    ),
    brokerMenuEntries: (brokerId) => {
      const node = isLocal ? localCluster?.nodes.find(({ id }) => id === brokerId) : undefined
      const check = { id: 'check-stop', label: 'Is it safe to stop?', onSelect: () => setCheckedId(brokerId) }
      return node === undefined ? [check] : [check, 'divider', ...nodeActions.menuEntriesOf(node)]
    },
    bannersAndDialogs: (
      <>
        {(elect.isSuccess || elect.isError) && (
          <Notice tone={elect.isError ? 'bad' : 'neutral'} role="status" onDismiss={elect.reset}>
            <span className="fill">
              {elect.isSuccess ? electionResultText(elect.data) : errorMessage(elect.error)}
            </span>
          </Notice>
        )}
        {isLocal && <ClusterBanners status={localCluster} />}
        {nodeActions.dialog}
        {rollingRestart.dialog}
        {checkedId !== null && <StopCheckDialog brokerId={checkedId} onClose={() => setCheckedId(null)} />}
      </>
    ),
  }
}

function electionResultText({ electedCount, failed }: ElectionResult): string {
  const electedText =
    electedCount === 0 && failed.length === 0
      ? 'The preferred replica already leads every partition.'
      : `${plural(electedCount, 'partition')} switched to the preferred leader.`
  const [firstFailure] = failed
  if (firstFailure === undefined) return electedText
  return `${electedText} The election failed for ${plural(failed.length, 'partition')}. First error, for ${firstFailure.topic}-${firstFailure.partition}: ${firstFailure.error}`
}
