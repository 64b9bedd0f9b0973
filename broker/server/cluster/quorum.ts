/** Checks whether a majority of the controllers is running, and finds the leader of the quorum. */
import type { ClusterFaults } from './cluster-faults.ts'
import type { QuorumLeadership } from './control-messages.ts'
import { type NodeHandle, NodeStartError } from './node-handle.ts'

/** The leader of the metadata quorum and its latest report. */
export interface QuorumLeader extends QuorumLeadership {
  readonly nodeId: number
  readonly reportedAtMs: number
}

/**
 * Returns the current quorum leader with its latest status report, which is at most one second old. Returns null if the
 * leader is unknown. A disconnected node may still report that it is the leader. Therefore, this function uses the
 * report with the highest epoch.
 */
export function findQuorumLeader(
  voters: readonly Pick<NodeHandle, 'nodeId' | 'metrics'>[],
): QuorumLeader | null {
  let leader: QuorumLeader | null = null
  for (const { nodeId, metrics } of voters) {
    if (metrics === null || metrics.leadership === null) continue
    const { atMs, leadership } = metrics
    if (leader === null || leadership.epoch > leader.epoch)
      leader = { nodeId, reportedAtMs: atMs, ...leadership }
  }
  return leader
}

type Voter = Pick<NodeHandle, 'nodeId' | 'state'>

/** Returns true if a majority of the voters is running. */
export function hasQuorum(voters: readonly Voter[]): boolean {
  return voters.filter(({ state }) => state === 'running').length * 2 > voters.length
}

/**
 * Creates the error for a broker that cannot start because too few controllers are running to form a majority.
 */
export function noControllerError(voters: readonly Voter[]): NodeStartError {
  const unavailableVoters = voters.filter(({ state }) => state !== 'running')
  const [unavailableVoter] = unavailableVoters
  if (unavailableVoters.length === 1 && unavailableVoter !== undefined) {
    const [condition, solution] =
      unavailableVoter.state === 'frozen' ? ['frozen', 'Unfreeze'] : ['down', 'Start']
    const message = `Controller ${unavailableVoter.nodeId} is ${condition}. A broker can start only while this controller is running. ${solution} it first`
    return new NodeStartError('NO_CONTROLLER', message)
  }
  const ids = unavailableVoters.map(({ nodeId }) => nodeId).join(', ')
  return new NodeStartError(
    'NO_CONTROLLER',
    `Controllers ${ids} are down or frozen. A broker can start only while a majority of the controllers is running. Start or unfreeze them first`,
  )
}

/** Returns true if a simulated network partition keeps the node from reaching a majority of the voters. */
export function isCutOffFromQuorum(
  {
    controllers,
    faults,
  }: {
    readonly controllers: readonly Voter[]
    readonly faults: Pick<ClusterFaults, 'getUnreachableNodeIds'>
  },
  nodeId: number,
): boolean {
  const unreachableNodeIds = faults.getUnreachableNodeIds(nodeId)
  const unreachableControllers = controllers.filter((controller) =>
    unreachableNodeIds.includes(controller.nodeId),
  )
  return unreachableControllers.length * 2 >= controllers.length
}
