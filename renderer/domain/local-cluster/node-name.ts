import type { LocalNode } from '#contract/local-cluster'

/** Returns a name such as `Broker 2` or `Controller 101`. */
export function nodeName({ id, role }: Pick<LocalNode, 'id' | 'role'>): string {
  return role === 'controller' ? `Controller ${id}` : `Broker ${id}`
}

/** Returns whether a node is running and is not fenced. */
export function isServing({ state, isFenced }: Pick<LocalNode, 'state' | 'isFenced'>): boolean {
  return state === 'running' && !isFenced
}

export interface NodesByRole {
  readonly brokers: readonly LocalNode[]
  readonly controllers: readonly LocalNode[]
}

export function nodesByRole(nodes: readonly LocalNode[]): NodesByRole {
  return {
    brokers: nodes.filter(({ role }) => role !== 'controller'),
    controllers: nodes.filter(({ role }) => role === 'controller'),
  }
}

/** Returns the voters of the metadata quorum, including brokers that are also controllers. */
export function votersOf<Node extends Pick<LocalNode, 'role'>>(nodes: readonly Node[]): readonly Node[] {
  return nodes.filter(({ role }) => role !== 'broker')
}

/** If the quorum has lost its majority, returns the controllers that are down. Otherwise returns an empty list. */
export function downControllersIfQuorumLost<Node extends Pick<LocalNode, 'role' | 'state'>>(
  nodes: readonly Node[],
): readonly Node[] {
  const voters = votersOf(nodes)
  const downVoters = voters.filter(({ state }) => state !== 'running')
  return downVoters.length * 2 >= voters.length ? downVoters : []
}
