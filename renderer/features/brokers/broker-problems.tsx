import type { Broker } from '#contract/kafka/brokers'
import { findFailedLogDirs, findSilentBrokers } from '#logic/health/broker-problems'
import { useProblemTitle } from '../../domain/health/use-problem-title.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Notice } from '../../ui/notice.tsx'

/** Explains the states that the table can only name. */
export function BrokerProblems({ brokers }: { readonly brokers: readonly Broker[] }) {
  const formatTitle = useProblemTitle()
  return [...findSilentBrokers(brokers), ...findFailedLogDirs(brokers)].map((item) => (
    <Notice key={item.id} tone="neutral" role="status">
      <StateDot tone={item.tone} label={item.tone === 'bad' ? 'Broken' : 'Notice'} />
      <span className="fill">
        {formatTitle(item)}. {item.reason}.
      </span>
    </Notice>
  ))
}
