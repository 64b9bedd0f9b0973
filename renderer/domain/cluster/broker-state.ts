/**
 * The displayed state of a broker. `Frozen` and `Fenced` are reported only for the local cluster, where Loupe monitors
 * each broker process.
 */

import type { Broker } from '#contract/kafka/brokers'
import type { LocalNode } from '#contract/kafka/local-cluster'
import { labelSilence } from '#logic/health/broker-problems'
import type { StateTone } from '../../ui/badge.tsx'

export interface BrokerStatus {
  readonly tone: StateTone
  readonly label: string
}

/**
 * Returns the state of a broker. For the local cluster, `node` is the status of the broker's process. For other
 * clusters, `node` is undefined.
 */
export function brokerStatus(
  { isFenced, silence, failedLogDirs }: Pick<Broker, 'isFenced' | 'silence' | 'failedLogDirs'>,
  node?: Pick<LocalNode, 'state' | 'isFenced'>,
): BrokerStatus {
  if (node?.state === 'frozen') return { tone: 'notice', label: 'Frozen' }
  if (node?.state === 'running' && node.isFenced) return { tone: 'notice', label: 'Fenced' }
  if (isFenced) return { tone: 'bad', label: 'Down' }
  if (silence) return labelSilence(silence)
  return failedLogDirs ? { tone: 'bad', label: 'Disk failed' } : { tone: 'good', label: 'Up' }
}
