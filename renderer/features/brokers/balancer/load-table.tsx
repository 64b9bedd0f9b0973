import { formatBytes, formatInteger } from '#broker/data'
import type { BrokerLoad } from '#contract/kafka/balancer'
import { formatBrokerSize } from '#logic/changes/reassignment'
import { BrokerChip, brokerColor } from '../../../domain/cluster/broker-chip.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { RatioBar } from '../../../ui/progress.tsx'

const MEASURES = [
  { field: 'sizeBytes', title: 'Size of the replicas', format: formatSize },
  { field: 'replicaCount', title: 'Replicas', format: (count: number) => formatInteger(count) },
  { field: 'leaderCount', title: 'Preferred leaders', format: (count: number) => formatInteger(count) },
] as const

/** Each broker before (grey) and after (in its colour) a plan. */
export function LoadTable({
  brokers,
  afterLabel = 'after',
}: {
  readonly brokers: readonly BrokerLoad[]
  readonly afterLabel?: 'after' | 'planned'
}) {
  const measures = MEASURES.map((measure) => ({
    ...measure,
    most: Math.max(
      1,
      ...brokers.flatMap(({ before, after }) => [before[measure.field], after[measure.field]]),
    ),
  }))
  return (
    // The keyboard must be able to scroll it.
    <section className="balancer-load" aria-label="Load before and after" tabIndex={0}>
      <PlainTable isFullBleed>
        <thead>
          <tr>
            <th scope="col">Broker, rack</th>
            {measures.map(({ title }) => (
              <th scope="col" key={title}>
                {title}, before → {afterLabel}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {brokers.map(({ id, rack, isUp, isSizePartial, before, after }) => (
            <tr key={id}>
              <th scope="row">
                <span className="row">
                  <BrokerChip id={id} state={isUp ? 'inSync' : 'offline'} />
                  <span className="mono">{rack}</span>
                </span>
              </th>
              {measures.map(({ field, format, most }) => (
                <td key={field}>
                  <span className="balancer-bars" aria-hidden="true">
                    <RatioBar ratio={before[field] / most} color="var(--line-strong)" />
                    <RatioBar ratio={after[field] / most} color={brokerColor(id)} />
                  </span>
                  <span className="secondary">{format(before[field], { isSizePartial })} → </span>
                  {format(after[field], { isSizePartial })}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </PlainTable>
    </section>
  )
}

function formatSize(sizeBytes: number, load: Pick<BrokerLoad, 'isSizePartial'>): string {
  return formatBrokerSize(load, sizeBytes, formatBytes)
}
