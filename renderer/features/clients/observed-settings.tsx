import { formatBytes, formatDuration, plural } from '#broker/data'
import type { ApplicationDetail } from '#broker/model'
import { type Observed } from '#contract/kafka/clients'

const ACKS_MEANINGS: Readonly<Record<string, string>> = {
  '0': 'Waits for no answer',
  '1': 'Waits only for the leader',
  all: 'Waits for in-sync replicas',
}

/** Instances that differ show both values. */
export function ObservedSettings({ application }: { readonly application: Observed<ApplicationDetail> }) {
  const { settings, batchCount, writtenBytes, commitCount, commitIntervalMs, writes, transactionalIds } =
    application
  const join = (values: readonly string[] = []) => values.join(' and ')
  const describeLimit = (label: string, values?: readonly string[]) =>
    values ? [`${label} ${join(values.map((ms) => formatDuration(Number(ms))))}`] : []
  const recordCount = writes.reduce((sum, each) => sum + each.recordCount, 0)
  const facts = [
    { name: 'Current acks', value: join(settings.acks), remark: ACKS_MEANINGS[join(settings.acks)] },
    {
      name: 'Idempotence',
      value: join(settings.idempotence),
      remark:
        transactionalIds.length > 0
          ? 'With transactions'
          : settings.idempotence?.includes('off') && 'A retry can write duplicates',
    },
    { name: 'Compression', value: join(settings.compression) },
    {
      name: 'Records per batch',
      value: batchCount > 0 && (recordCount / batchCount).toFixed(1),
      remark: batchCount > 0 && `Batches average ${formatBytes(Math.round(writtenBytes / batchCount))}`,
    },
    {
      name: 'Commits',
      value: commitCount > 0 && plural(commitCount, 'commit'),
      remark: commitIntervalMs !== null && `One every ${formatDuration(commitIntervalMs)}`,
    },
    {
      name: 'Group protocol',
      value: [join(settings.groupProtocol), join(settings.assignor)].filter(Boolean).join(', '),
      remark: [
        ...describeLimit('Session', settings.sessionTimeoutMs),
        ...describeLimit('poll limit', settings.rebalanceTimeoutMs),
      ].join(', '),
    },
    { name: 'Isolation', value: join(settings.isolation) },
  ]
  return (
    <dl className="client-facts">
      {facts.map(({ name, value, remark }) => (
        <div key={name}>
          <dt>
            <small>{name}</small>
          </dt>
          <dd>
            {value || <span className="client-unseen">Not seen</span>}
            <small>{remark}</small>
          </dd>
        </div>
      ))}
    </dl>
  )
}
