/** The state of a broker, with details from the supervisor if the broker is part of the local cluster. */
import type { Broker } from '#contract/brokers'
import type { LocalNode } from '#contract/local-cluster'
import type { StateTone } from '../../ui/badge.tsx'

export interface BrokerStatus {
  readonly tone: StateTone
  readonly label: 'Up' | 'Down' | 'Frozen' | 'Fenced'
}

/**
 * Returns the state of a broker. `node` is the same broker in the status of the local cluster; undefined for other
 * clusters.
 */
export function brokerStatus(
  { isFenced }: Pick<Broker, 'isFenced'>,
  node?: Pick<LocalNode, 'state' | 'isFenced'>,
): BrokerStatus {
  if (node?.state === 'frozen') return { tone: 'notice', label: 'Frozen' }
  if (node?.state === 'running' && node.isFenced) return { tone: 'notice', label: 'Fenced' }
  return isFenced ? { tone: 'bad', label: 'Down' } : { tone: 'good', label: 'Up' }
}
