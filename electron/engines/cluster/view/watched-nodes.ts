/** The states of the nodes in the local cluster, as reported by the supervisor that runs them. */
import type { ClusterStall } from '#broker/server'
import type { NodeState } from '#contract/kafka/local-cluster'

/** The state of one node. */
export interface WatchedNode {
  readonly id: number
  readonly role: 'broker' | 'controller' | 'combined'
  readonly state: NodeState
  readonly isKilled: boolean
  /** True if the node cannot reach a majority of the controllers. Its metadata may then be outdated. */
  readonly isCutOff: boolean
}

/** Returns the current state of all nodes, and notifies listeners when a state changes. */
export interface WatchedNodes {
  readonly read: () => readonly WatchedNode[]
  readonly readLatestStall?: () => ClusterStall | null
  readonly onChange: (listener: () => void) => () => void
}
