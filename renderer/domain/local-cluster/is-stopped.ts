import type { LocalClusterStatus } from '#contract/kafka/local-cluster'

/** Returns true if no broker is running: the cluster was stopped, failed to start, or all its brokers stopped. */
export function isStopped({ state, nodes }: Pick<LocalClusterStatus, 'state' | 'nodes'>): boolean {
  const brokers = nodes.filter(({ role }) => role !== 'controller')
  const areAllBrokersStopped =
    brokers.length > 0 && brokers.every((broker) => ['stopped', 'failed'].includes(broker.state))
  return state === 'stopped' || state === 'failed' || (state !== 'starting' && areAllBrokersStopped)
}
