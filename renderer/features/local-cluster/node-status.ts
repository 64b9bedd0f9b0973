import { plural } from '#broker/data'
import type { LocalClusterStatus, LocalNode, NodeState } from '#contract/kafka/local-cluster'
import { downControllersIfQuorumLost } from '#logic/health/down-nodes'
import { isServing, nodeName, nodesByRole } from '../../domain/local-cluster/node-name.ts'
import type { StateTone } from '../../ui/badge.tsx'

interface StatusBadge {
  readonly tone: StateTone
  readonly label: string
}

const NODE_BADGES: Readonly<Record<NodeState, StatusBadge>> = {
  running: { tone: 'good', label: 'Running' },
  frozen: { tone: 'notice', label: 'Frozen' },
  starting: { tone: 'busy', label: 'Starting' },
  stopping: { tone: 'busy', label: 'Stopping' },
  stopped: { tone: 'unknown', label: 'Stopped' },
  failed: { tone: 'bad', label: 'Failed' },
}

const CLUSTER_BADGES: Readonly<Record<LocalClusterStatus['state'], StatusBadge>> = {
  ...NODE_BADGES,
  degraded: { tone: 'notice', label: 'Degraded' },
}

const KILLED_BADGE: StatusBadge = { tone: 'bad', label: 'Killed' }
const FENCED_BADGE: StatusBadge = { tone: 'notice', label: 'Fenced' }

type NodeStatusFields = Pick<LocalNode, 'state' | 'isKilled' | 'isFenced'>

export function nodeStatusBadge({ state, isKilled, isFenced }: NodeStatusFields): StatusBadge {
  if (state === 'running' && isFenced) return FENCED_BADGE
  return state === 'stopped' && isKilled ? KILLED_BADGE : NODE_BADGES[state]
}

/**
 * Returns the colour of a node in the side bar. A stopped node is shown as a problem, unless the whole cluster is
 * stopped or starting.
 */
export function sidebarTone(node: NodeStatusFields, isStopExpected: boolean): StateTone {
  if (node.state !== 'stopped') return nodeStatusBadge(node).tone
  return isStopExpected ? 'unknown' : 'bad'
}

export function clusterStatusBadge(state: LocalClusterStatus['state']): StatusBadge {
  return CLUSTER_BADGES[state]
}

type ClusterStatusFields = Pick<LocalClusterStatus, 'state' | 'nodes'>

/** Describes the state of the cluster, for example `Working with 2 of 3 brokers`. */
export function clusterStateText({ state, nodes }: ClusterStatusFields): string {
  const { brokers, controllers } = nodesByRole(nodes)
  if (state === 'running') return `Running with ${plural(brokers.length, 'broker')}`
  if (state !== 'degraded') return CLUSTER_BADGES[state].label
  if (downControllersIfQuorumLost(nodes).length > 0) return 'The quorum has no leader'
  const servingCount = brokers.filter(isServing).length
  if (servingCount === 0) return 'No broker serves clients'
  return servingCount < brokers.length
    ? `Working with ${servingCount} of ${plural(brokers.length, 'broker')}`
    : `Working with ${controllers.filter(isServing).length} of ${plural(controllers.length, 'controller')}`
}

/** The button that starts or unfreezes the nodes that are down. */
export interface StartButton {
  readonly label: string
  /** The node to start or unfreeze. If null, the button starts all nodes that are down. */
  readonly node: { readonly nodeId: number; readonly action: 'start' | 'unfreeze' } | null
}

/** Returns the label and the action of the start button, or null if no node can be started. */
export function describeStartButton({ state, nodes }: ClusterStatusFields): StartButton | null {
  if (!canBeStarted({ state, nodes })) return null
  if (state !== 'degraded') return { label: 'Start cluster', node: null }
  const downNodes = nodes.filter((node) => node.state !== 'running')
  const [firstDownNode] = downNodes
  if (firstDownNode === undefined || downNodes.length > 1)
    return { label: `Start ${plural(downNodes.length, 'node')}`, node: null }
  const action = firstDownNode.state === 'frozen' ? 'unfreeze' : 'start'
  const verb = action === 'start' ? 'Start' : 'Unfreeze'
  return {
    label: `${verb} ${nodeName(firstDownNode).toLowerCase()}`,
    node: { nodeId: firstDownNode.id, action },
  }
}

/**
 * Returns whether the cluster has a node that can be started. A fenced broker does not count, because its process is
 * already running.
 */
export function canBeStarted({ state, nodes }: ClusterStatusFields): boolean {
  if (state === 'degraded') return nodes.some((node) => node.state !== 'running')
  return state === 'stopped' || state === 'failed'
}
