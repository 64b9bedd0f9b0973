/** Actions for a node of the local cluster. A dialog explains the consequences of each action. */

import { type ReactNode, useState } from 'react'
import { formatNames, plural } from '#broker/data'
import { type LocalNode, MAX_FREEZE_SECONDS } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { createStore, useStore } from '../../lib/create-store.ts'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { NumberField } from '../../ui/fields/number-field.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useClusterMap } from '../cluster/use-cluster-map.ts'
import { mutationProps } from '../requests/describe-error.tsx'
import { useLocalCluster, useLocalClusterId } from './local-cluster-context.tsx'
import { useNodeFaults } from './node-faults.tsx'
import { nodeName } from './node-name.ts'

type ActionWithConfirmation = 'kill' | 'restart' | 'stop' | 'freeze'

export interface NodeActionDialogState {
  readonly action: ActionWithConfirmation
  readonly node: LocalNode
}

/**
 * The dialog that is currently open, or null. The state is global, because pages and the command palette can both open
 * the dialog.
 */
const dialogStore = createStore<NodeActionDialogState | null>(null)

/** Asks the user to confirm an action for a node. */
export function openNodeDialog(dialog: NodeActionDialogState): void {
  dialogStore.set(dialog)
}

/** Renders the dialog that `openNodeDialog` requests. */
export function NodeActionDialogHost() {
  const dialogState = useStore(dialogStore)
  if (dialogState === null) return null
  return (
    <NodeActionDialog
      key={`${dialogState.action}-${dialogState.node.id}`}
      dialogState={dialogState}
      onClose={() => dialogStore.set(null)}
    />
  )
}

const MAX_NAMED_PARTITIONS = 3

const DEFAULT_FREEZE_SECONDS = 15

const ACTION_LABELS: Readonly<Record<ActionWithConfirmation, string>> = {
  kill: 'Kill',
  restart: 'Restart',
  stop: 'Stop',
  freeze: 'Freeze',
}

function consequenceText(action: ActionWithConfirmation, { role }: LocalNode): string {
  if (role === 'controller') {
    return 'If a majority of the controllers is still running, the cluster continues to work. Otherwise, topics cannot be created or changed, and no leaders are elected, until this controller runs again. Clients can still produce to and consume from partitions that have a leader.'
  }
  switch (action) {
    case 'kill':
      return 'The broker stops immediately, as in a crash, without a clean shutdown. Its partitions get new leaders after about two seconds, if they have another in-sync replica. Records that all in-sync replicas have acknowledged are not lost. The broker stays down until you start it.'
    case 'restart':
      return 'The broker transfers the leadership of its partitions to other brokers, shuts down and starts again. Partitions with a single replica are unavailable during the restart. After the restart, the broker catches up with the leaders and then leads its partitions again.'
    case 'stop':
      return 'The broker transfers the leadership of its partitions to other brokers and shuts down. Partitions with a single replica are unavailable until you start the broker again.'
    case 'freeze':
      return 'The broker is suspended, as in a long garbage collection pause. Its connections stay open, but it does not respond, and client requests to it time out. When its session times out after 9 seconds, the controller fences it and elects new leaders.'
  }
}

/**
 * Returns `menuEntriesOf`, which builds the action menu of a node, and `dialog`, which the caller must render. The
 * fault entries of the menu open `dialog`.
 */
export function useNodeActions(): {
  readonly menuEntriesOf: (node: LocalNode) => readonly MenuEntry[]
  readonly dialog: ReactNode
} {
  const connectionId = useLocalClusterId()
  const faults = useNodeFaults(useLocalCluster())
  const unfreeze = useAction({
    run: ({ client }, nodeId: number) =>
      client.localCluster.node({ connectionId, nodeId, action: 'unfreeze' }),
  })
  const start = useAction({
    run: ({ client }, nodeId: number) => client.localCluster.node({ connectionId, nodeId, action: 'start' }),
  })
  const menuEntriesOf = (node: LocalNode): readonly MenuEntry[] => {
    const notRunningReason =
      node.state === 'running' || node.state === 'frozen' ? null : 'The node is not running.'
    const isDown = node.state === 'stopped' || node.state === 'failed'
    const createMenuEntry = (action: ActionWithConfirmation, label: string): MenuEntry => ({
      id: action,
      label,
      isDanger: action === 'kill',
      disabledReason: notRunningReason,
      onSelect: () => openNodeDialog({ action, node }),
    })
    return [
      isDown
        ? { id: 'start', label: 'Start', onSelect: () => start.mutate(node.id) }
        : createMenuEntry('stop', 'Stop…'),
      createMenuEntry('restart', 'Restart…'),
      node.state === 'frozen'
        ? { id: 'unfreeze', label: 'Unfreeze', onSelect: () => unfreeze.mutate(node.id) }
        : createMenuEntry('freeze', 'Freeze…'),
      createMenuEntry('kill', 'Kill (simulate a crash)…'),
      'divider',
      ...faults.menuEntriesOf(node),
    ]
  }
  return { menuEntriesOf, dialog: faults.dialog }
}

function NodeActionDialog({
  dialogState,
  onClose,
}: {
  readonly dialogState: NodeActionDialogState
  readonly onClose: () => void
}) {
  const connectionId = useLocalClusterId()
  const { action, node } = dialogState
  const [seconds, setSeconds] = useState<number | null>(DEFAULT_FREEZE_SECONDS)
  const mutation = useAction({
    run: async ({ client }) => {
      if (action === 'freeze')
        await client.localCluster.freeze({ connectionId, nodeId: node.id, seconds: seconds ?? 1 })
      else await client.localCluster.node({ connectionId, nodeId: node.id, action })
    },
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/node-action"
      title={`${ACTION_LABELS[action]} ${nodeName(node).toLowerCase()}`}
      confirmLabel={ACTION_LABELS[action]}
      isDanger={action === 'kill'}
      {...mutationProps(mutation)}
      onCancel={onClose}
      onConfirm={() => mutation.mutate()}
    >
      <p className="secondary">{consequenceText(action, node)}</p>
      {node.role !== 'controller' && <OnlyReplicaWarning nodeId={node.id} />}
      {action === 'freeze' && (
        <NumberField
          label="Seconds"
          help="After this time, the node resumes automatically. To resume it earlier, select “Unfreeze” in its menu."
          value={seconds}
          onChange={setSeconds}
          min={1}
          max={MAX_FREEZE_SECONDS}
          width={120}
        />
      )}
    </ConfirmDialog>
  )
}

/** Names the partitions that no other broker can take over. */
function OnlyReplicaWarning({ nodeId }: { readonly nodeId: number }) {
  const connectionId = useLocalClusterId()
  const names = (useClusterMap(connectionId).latest?.topics ?? []).flatMap(({ name, partitions }) =>
    partitions
      .filter(({ leaderId, inSync }) => leaderId === nodeId && inSync.length === 1)
      .map(({ partition }) => `${name}-${partition}`),
  )
  if (names.length === 0) return null
  return (
    <Notice role="status">
      {plural(names.length, 'partition has', 'partitions have')} no other in-sync replica and will be offline
      until this broker is back: {formatNames(names, { maxCount: MAX_NAMED_PARTITIONS })}
    </Notice>
  )
}
