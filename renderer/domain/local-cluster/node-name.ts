import type { LocalNode } from '#contract/kafka/local-cluster'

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
