import { Ellipsis } from 'lucide-react'
import type { ReactNode } from 'react'
import { formatDuration, formatInteger, formatPercent } from '#broker/data'
import type { LocalNode, NodeAction } from '#contract/kafka/local-cluster'
import { NodeChip } from '../../domain/local-cluster/node-chip.tsx'
import { nodeName } from '../../domain/local-cluster/node-name.ts'
import { Age } from '../../domain/values/age.tsx'
import { Bytes, Count, MissingValue, Rate } from '../../domain/values/values.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { MenuButton, type MenuEntry } from '../../ui/menu.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { nodeStatusBadge } from './node-status.ts'

export interface NodeTableProps {
  readonly nodes: readonly LocalNode[]
  /** The number of partitions that each broker leads now, and the number that it led before the latest failure. */
  readonly leaders: { readonly now: LeaderCounts; readonly before: LeaderCounts } | null
  readonly busyNodeId: number | null
  readonly onAction: (nodeId: number, action: NodeAction) => void
  readonly menuEntriesOf: (node: LocalNode) => readonly MenuEntry[]
}

type LeaderCounts = ReadonlyMap<number, number>

/** The brokers and controllers of the local cluster, with buttons to start and stop them. */
export function NodeTable({ nodes, leaders, busyNodeId, onAction, menuEntriesOf }: NodeTableProps) {
  return (
    <PlainTable className="nodes" label="Nodes">
      <thead>
        <tr>
          <th scope="col">Node</th>
          <th scope="col">State</th>
          <th scope="col">Address</th>
          <th scope="col">Leaders</th>
          <th scope="col">Records in</th>
          <th scope="col">Clients</th>
          <th scope="col">Heap</th>
          <th scope="col">Disk</th>
          <th scope="col">
            <span className="visually-hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {nodes.map((node) => (
          <NodeRow
            key={node.id}
            node={node}
            leaderCountCell={
              node.role === 'controller' ? null : <LeaderCount node={node} leaders={leaders} />
            }
            isBusy={node.id === busyNodeId}
            onAction={(action) => onAction(node.id, action)}
            menuEntries={menuEntriesOf(node)}
          />
        ))}
      </tbody>
    </PlainTable>
  )
}

interface NodeRowProps {
  readonly node: LocalNode
  readonly leaderCountCell: ReactNode
  readonly isBusy: boolean
  readonly onAction: (action: NodeAction) => void
  readonly menuEntries: readonly MenuEntry[]
}

function NodeRow(props: NodeRowProps) {
  const { node } = props
  const isUp = node.state === 'running'
  const isController = node.role === 'controller'
  const badge = nodeStatusBadge(node)
  return (
    <tr aria-label={nodeName(node)}>
      <td>
        <span className="node-name">
          <NodeChip id={node.id} role={node.role} isDown={isDown(node)} />
          {isController ? 'Controller' : nodeName(node)}
        </span>
        {node.rack !== null && <span className="muted"> in {node.rack}</span>}
      </td>
      <td>
        <span className="node-state">
          <StateDot tone={badge.tone} label={badge.label} />
          {!isUp && node.sinceMs > 0 && <Age atMs={node.sinceMs} prefix="" />}
          <NodeProblems node={node} />
        </span>
      </td>
      <td className="mono secondary">
        {node.port === 0 ? (
          <MissingValue reason="the node has no port before its first start" />
        ) : (
          `${node.host}:${node.port}`
        )}
      </td>
      <td>{props.leaderCountCell}</td>
      <td>{isController ? null : isUp ? <Rate value={node.recordsInPerSec} /> : <MissingValue />}</td>
      <td>{!isController && <Count value={isUp ? node.connectionCount : null} />}</td>
      <td title={isUp ? `Busy ${formatPercent(node.busyRatio)}` : undefined}>
        <Bytes value={isUp ? node.heapBytes : null} />
      </td>
      <td>
        <Bytes value={node.diskBytes} />
      </td>
      <td>
        <NodeButtons {...props} />
      </td>
    </tr>
  )
}

/**
 * Shows the number of partitions that a broker leads. After a failure, shows the old and the new number, such as `24 →
 * 36`.
 */
function LeaderCount({
  node,
  leaders,
}: {
  readonly node: LocalNode
  readonly leaders: NodeTableProps['leaders']
}) {
  const currentCount = leaders?.now.get(node.id)
  const countBeforeFailure = leaders?.before.get(node.id)
  if (currentCount === undefined) {
    if (node.state === 'running' && !node.isFenced) return <Count value={node.leaderCount} />
    return <MissingValue reason="other brokers lead the partitions of this broker" />
  }
  if (countBeforeFailure === undefined || countBeforeFailure === currentCount)
    return <Count value={currentCount} />
  return (
    <span className="figure" title="Before and after the latest failure">
      <span className="muted">{formatInteger(countBeforeFailure)} →</span> {formatInteger(currentCount)}
    </span>
  )
}

/** Shows why a node failed to start, and which faults are being simulated on it. */
function NodeProblems({ node: { error, cutFrom, diskLatencyMs } }: { readonly node: LocalNode }) {
  return (
    <>
      {error !== null && (
        <span className="node-error truncate" title={error}>
          {error}
        </span>
      )}
      {cutFrom.length > 0 && <Badge tone="notice">cut off from {cutFrom.join(', ')}</Badge>}
      {diskLatencyMs > 0 && <Badge tone="notice">{formatDuration(diskLatencyMs)} more per write</Badge>}
    </>
  )
}

function NodeButtons({ node, isBusy, onAction, menuEntries }: NodeRowProps) {
  const name = nodeName(node)
  const mainAction = isDown(node) ? 'start' : node.state === 'frozen' ? 'unfreeze' : 'stop'
  const label = ACTION_LABELS[mainAction]
  return (
    <span className="node-buttons">
      <Button
        isSmall
        variant="quiet"
        isBusy={isBusy}
        aria-label={`${label} ${name.toLowerCase()}`}
        onClick={() => onAction(mainAction)}
      >
        {label}
      </Button>
      <MenuButton
        position="bottom-end"
        label={`${name} actions`}
        entries={[
          ...menuEntries,
          'divider',
          {
            id: 'copy',
            label: 'Copy address',
            disabledReason: node.port === 0 ? 'The node is stopped and has no port.' : null,
            onSelect: () => void copyText(`${node.host}:${node.port}`),
          },
          {
            id: 'directory',
            label: 'Copy data directory',
            onSelect: () => void copyText(node.dataDirectory),
          },
        ]}
      >
        <IconButton isSmall label={`${name} actions`} icon={<Ellipsis size={15} />} />
      </MenuButton>
    </span>
  )
}

const ACTION_LABELS = { start: 'Start', unfreeze: 'Unfreeze', stop: 'Stop' } as const

function isDown({ state }: LocalNode): boolean {
  return state === 'stopped' || state === 'failed'
}
