/**
 * The displayed state of a broker. `Frozen` and `Fenced` are reported only for the local cluster, where Loupe monitors
 * each broker process.
 */
import type { Broker } from '#contract/brokers'
import type { LocalNode } from '#contract/local-cluster'
import type { StateTone } from '../../ui/badge.tsx'

export interface BrokerStatus {
  readonly tone: StateTone
  readonly label: 'Up' | 'Down' | 'Frozen' | 'Fenced'
}

/**
 * Returns the state of a broker. For the local cluster, `node` is the status of the broker's process. For other
 * clusters, `node` is undefined.
 */
export function brokerStatus(
  { isFenced }: Pick<Broker, 'isFenced'>,
  node?: Pick<LocalNode, 'state' | 'isFenced'>,
): BrokerStatus {
  if (node?.state === 'frozen') return { tone: 'notice', label: 'Frozen' }
  if (node?.state === 'running' && node.isFenced) return { tone: 'notice', label: 'Fenced' }
  return isFenced ? { tone: 'bad', label: 'Down' } : { tone: 'good', label: 'Up' }
}
