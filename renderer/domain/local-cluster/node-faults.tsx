/**
 * Menu entries and dialogs that simulate network and disk faults on a node of the local cluster, or remove a broker.
 */

import { type ReactNode, useState } from 'react'
import { type LocalClusterStatus, type LocalNode, MAX_DISK_LATENCY_MS } from '#contract/kafka/local-cluster'
import { votersOf } from '#logic/health/down-nodes'
import { useAction } from '../../bridge/actions/use-action.ts'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'
import { mutationProps } from '../requests/describe-error.tsx'
import { useLocalClusterId } from './local-cluster-context.tsx'
import { nodeName, nodesByRole } from './node-name.ts'

interface FaultDialogState {
  readonly fault: 'remove' | 'cut' | 'slow'
  readonly node: LocalNode
}

/** The default latency of a slow disk. It shows in the metrics, but with the demo running the broker is not fenced. */
const DEFAULT_LATENCY_MS = 20

/**
 * Returns `menuEntriesOf`, which builds the fault menu entries of a node, and `dialog`, which these entries open. The
 * caller must render `dialog`.
 */
export function useNodeFaults(status: LocalClusterStatus | undefined): {
  readonly menuEntriesOf: (node: LocalNode) => readonly MenuEntry[]
  readonly dialog: ReactNode
} {
  const connectionId = useLocalClusterId()
  const [dialogState, setDialogState] = useState<FaultDialogState | null>(null)
  const reconnect = useAction({
    run: ({ client }) => client.localCluster.cutOff({ connectionId, groups: [] }),
  })
  const restoreDiskSpeed = useAction({
    run: ({ client }, nodeId: number) => client.localCluster.slowDisk({ connectionId, nodeId, latencyMs: 0 }),
  })
  const menuEntriesOf = (node: LocalNode): readonly MenuEntry[] => [
    node.cutFrom.length > 0
      ? { id: 'heal', label: 'Reconnect the network', onSelect: () => reconnect.mutate() }
      : { id: 'cut', label: 'Cut off…', onSelect: () => setDialogState({ fault: 'cut', node }) },
    {
      id: 'slow',
      label: node.diskLatencyMs > 0 ? 'Change disk delay…' : 'Slow disk…',
      onSelect: () => setDialogState({ fault: 'slow', node }),
    },
    ...(node.diskLatencyMs > 0
      ? [{ id: 'quick', label: 'Restore disk speed', onSelect: () => restoreDiskSpeed.mutate(node.id) }]
      : []),
    ...(node.role === 'broker'
      ? [createRemoveBrokerEntry(status, () => setDialogState({ fault: 'remove', node }))]
      : []),
  ]
  const close = () => setDialogState(null)
  return {
    menuEntriesOf,
    dialog: dialogState !== null && status !== undefined && (
      <FaultDialog
        key={`${dialogState.fault}-${dialogState.node.id}`}
        dialogState={dialogState}
        status={status}
        onClose={close}
      />
    ),
  }
}

function createRemoveBrokerEntry(status: LocalClusterStatus | undefined, onSelect: () => void): MenuEntry {
  const { brokers } = nodesByRole(status?.nodes ?? [])
  const isRemoving = status?.removal?.endedAtMs === null
  return {
    id: 'remove',
    label: 'Move replicas and remove broker…',
    isDanger: true,
    disabledReason: isRemoving
      ? 'Another broker is being removed.'
      : brokers.length < 2
        ? 'This is the only broker.'
        : null,
    onSelect,
  }
}

interface FaultDialogProps {
  readonly dialogState: FaultDialogState
  readonly status: LocalClusterStatus
  readonly onClose: () => void
}

function FaultDialog({ dialogState: { fault, node }, status, onClose }: FaultDialogProps) {
  const props = { node, status, onClose }
  if (fault === 'remove') return <RemoveBrokerDialog {...props} />
  return fault === 'cut' ? <CutOffDialog {...props} /> : <SlowDiskDialog {...props} />
}

interface NodeDialogProps extends Omit<FaultDialogProps, 'dialogState'> {
  readonly node: LocalNode
}

function RemoveBrokerDialog({ node, onClose }: NodeDialogProps) {
  const connectionId = useLocalClusterId()
  const mutation = useAction({
    run: ({ client }) => client.localCluster.removeBroker({ connectionId, nodeId: node.id }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/remove-broker"
      title={`Remove ${nodeName(node).toLowerCase()}`}
      confirmLabel="Move and remove"
      isDanger
      {...mutationProps(mutation)}
      onCancel={onClose}
      onConfirm={() => mutation.mutate()}
    >
      <p className="secondary">
        The broker’s {node.partitionCount} replicas move to other brokers. Each old replica is deleted when
        its replacement is in sync. Then the broker stops and is unregistered from the cluster, and its data
        is deleted. You can cancel the removal until the broker stops. The removal is not possible if the
        replication factor of a topic equals the number of brokers.
      </p>
    </ConfirmDialog>
  )
}

type CutOffScope = 'all' | 'brokers' | 'controller'

function CutOffDialog({ node, status, onClose }: NodeDialogProps) {
  const connectionId = useLocalClusterId()
  const [cutOffScope, setCutOffScope] = useState<CutOffScope>('all')
  const nodesByScope: Readonly<Record<CutOffScope, readonly LocalNode[]>> = {
    all: status.nodes,
    brokers: nodesByRole(status.nodes).brokers,
    controller: votersOf(status.nodes),
  }
  const otherNodeIds = nodesByScope[cutOffScope].map(({ id }) => id).filter((id) => id !== node.id)
  const mutation = useAction({
    run: ({ client }) => client.localCluster.cutOff({ connectionId, groups: [[node.id], otherNodeIds] }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/cut-off"
      title={`Cut off ${nodeName(node).toLowerCase()}`}
      confirmLabel="Cut off"
      {...mutationProps(mutation)}
      onCancel={onClose}
      onConfirm={() => mutation.mutate()}
    >
      {node.role === 'broker' && (
        <Segmented<CutOffScope>
          label="Cut off from"
          value={cutOffScope}
          onChange={setCutOffScope}
          options={[
            { value: 'all', label: 'All nodes' },
            { value: 'brokers', label: 'Brokers only' },
            { value: 'controller', label: 'Controller only' },
          ]}
        />
      )}
      <p className="secondary">
        {cutOffConsequence(node, cutOffScope)} To end the simulation, select “Reconnect the network” in the
        menu of the node.
      </p>
    </ConfirmDialog>
  )
}

function cutOffConsequence({ role }: LocalNode, cutOffScope: CutOffScope): string {
  if (role === 'controller') {
    return 'All traffic between this controller and the other nodes is blocked. If the other controllers are a majority of the quorum, one of them remains or becomes the active controller, and the cluster continues to work. Otherwise, topics cannot be created or changed, and no leaders are elected. Clients still reach the brokers.'
  }
  switch (cutOffScope) {
    case 'all':
      return 'All traffic between the broker and the other nodes is blocked. When the broker’s session times out, the controller fences the broker and elects new leaders. Clients still reach the broker, but produce requests with acks=all time out.'
    case 'brokers':
      return 'The broker still sends heartbeats to the controller, so it is not fenced. Its followers cannot fetch records, so they leave the ISR. The broker cannot fetch from other brokers.'
    case 'controller':
      return 'When the broker’s session times out, the controller fences the broker and elects new leaders. The broker can still fetch from other brokers.'
  }
}

function SlowDiskDialog({ node, onClose }: NodeDialogProps) {
  const connectionId = useLocalClusterId()
  const [latencyMs, setLatencyMs] = useState<number | null>(node.diskLatencyMs || DEFAULT_LATENCY_MS)
  const mutation = useAction({
    run: ({ client }) =>
      client.localCluster.slowDisk({
        connectionId,
        nodeId: node.id,
        latencyMs: latencyMs ?? DEFAULT_LATENCY_MS,
      }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/slow-disk"
      title={`Slow disk for ${nodeName(node).toLowerCase()}`}
      confirmLabel="Slow down disk"
      {...mutationProps(mutation)}
      onCancel={onClose}
      onConfirm={() => mutation.mutate()}
    >
      <p className="secondary">
        Adds the latency below to each write and flush. The node is blocked during each delay. Producers wait,
        and slow followers leave the ISR. A very slow broker sends its heartbeats too late and is fenced.
      </p>
      <NumberField
        label="Milliseconds per write"
        value={latencyMs}
        onChange={setLatencyMs}
        min={1}
        max={MAX_DISK_LATENCY_MS}
        width={160}
      />
    </ConfirmDialog>
  )
}
