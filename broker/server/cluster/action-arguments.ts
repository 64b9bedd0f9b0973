/**
 * Validates the arguments of the supervisor's public methods, because callers in plain JavaScript can pass
 * invalid values. Each function throws NodeStartError if its argument is invalid.
 */
import { DAY_MS } from '../../base/index.ts'
import { MAX_DISK_LATENCY_MS, MAX_RACK_DELAY_MS } from './cluster-faults.ts'
import { type NodeHandle, NodeStartError } from './node-handle.ts'

/** Actions on a node. */
export type NodeAction = 'start' | 'stop' | 'kill' | 'restart' | 'unfreeze'

const NODE_ACTIONS: readonly NodeAction[] = ['start', 'stop', 'kill', 'restart', 'unfreeze']

/** Maximum duration for which a node can be frozen (suspended), unless the freeze has no time limit. */
export const MAX_FREEZE_MS = DAY_MS

/** Checks that `action` is a `NodeAction`. @throws NodeStartError NO_SUCH_ACTION. */
export function checkAction(action: unknown): void {
  if (NODE_ACTIONS.some((knownAction) => knownAction === action)) return
  throw new NodeStartError(
    'NO_SUCH_ACTION',
    `Unknown action ${describeValue(action)}: the actions are ${NODE_ACTIONS.join(', ')}; to freeze a node, call freeze()`,
  )
}

/** Checks the duration of a freeze. Null means no time limit. @throws NodeStartError INVALID_TIME. */
export function checkFreezeDuration(durationMs: unknown): void {
  if (
    durationMs === null ||
    (typeof durationMs === 'number' && durationMs > 0 && durationMs <= MAX_FREEZE_MS)
  )
    return
  throw new NodeStartError(
    'INVALID_TIME',
    `The duration of a freeze must be above 0 and at most ${MAX_FREEZE_MS} ms, or null for no limit, not ${describeValue(durationMs)}`,
  )
}

/** Checks a simulated disk latency. @throws NodeStartError INVALID_LATENCY. */
export function checkLatency(latencyMs: unknown): void {
  if (typeof latencyMs === 'number' && latencyMs >= 0 && latencyMs <= MAX_DISK_LATENCY_MS) return
  throw new NodeStartError(
    'INVALID_LATENCY',
    `The disk latency must be from 0 (no delay) to ${MAX_DISK_LATENCY_MS} ms, not ${describeValue(latencyMs)}`,
  )
}

/**
 * Validates the node groups of a network partition. At least two groups must contain nodes, and no node may be in two
 * groups. An empty list is valid too: it removes the network partition. @throws NodeStartError INVALID_GROUPS if the
 * groups are invalid.
 */
export function checkNodeGroups(groups: unknown): void {
  if (!Array.isArray(groups) || !groups.every(isNodeGroup)) {
    throw invalidGroupsError(
      'The groups must be a list of lists of node ids: [[2], [1, 3, 101]] disconnects node 2 from the others, [] heals the network',
    )
  }
  const nodeIds = groups.flat()
  if (new Set(nodeIds).size < nodeIds.length) throw invalidGroupsError('A node can be in one group only')
  if (groups.length > 0 && groups.filter((group) => group.length > 0).length < 2) {
    throw invalidGroupsError('A network partition needs at least two groups with nodes')
  }
}

/** Checks a simulated delay between the racks of `nodes`. @throws NodeStartError INVALID_LATENCY or NO_SUCH_RACK. */
export function checkRackDelay(delayMs: unknown, nodes: readonly NodeHandle[]): void {
  if (!(typeof delayMs === 'number' && delayMs >= 0 && delayMs <= MAX_RACK_DELAY_MS))
    throw new NodeStartError(
      'INVALID_LATENCY',
      `The delay between racks must be from 0 (no delay) to ${MAX_RACK_DELAY_MS} ms, not ${describeValue(delayMs)}`,
    )
  if (delayMs > 0 && listRacks(nodes).length < 2)
    throw new NodeStartError('NO_SUCH_RACK', 'A delay between racks needs brokers in at least two racks')
}

/** Returns the nodes in a rack. @throws NodeStartError NO_SUCH_RACK if there are none. */
export function requireRack(rack: string, nodes: readonly NodeHandle[]): readonly NodeHandle[] {
  const racks = listRacks(nodes)
  if (racks.includes(rack)) return nodes.filter((node) => node.rack === rack)
  const hint =
    racks.length === 0 ? 'the cluster was started without racks' : `the racks are ${racks.join(', ')}`
  throw new NodeStartError('NO_SUCH_RACK', `There is no rack ${describeValue(rack)}; ${hint}`)
}

function listRacks(nodes: readonly NodeHandle[]): readonly string[] {
  return [...new Set(nodes.flatMap(({ rack }) => rack ?? []))]
}

function isNodeGroup(group: unknown): group is readonly number[] {
  return Array.isArray(group) && group.every((nodeId) => typeof nodeId === 'number')
}

function invalidGroupsError(message: string): NodeStartError {
  return new NodeStartError('INVALID_GROUPS', message)
}

function describeValue(value: unknown): string {
  return typeof value === 'string' ? `"${value}"` : String(value)
}
