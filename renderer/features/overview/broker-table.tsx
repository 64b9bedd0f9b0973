import { formatBytes, formatPercent } from '#broker/data'
import type { Broker } from '#contract/kafka/brokers'
import { formatBrokerAddress } from '../../domain/cluster/broker-address.ts'
import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { brokerStatus } from '../../domain/cluster/broker-state.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Bytes, Count, MissingValue } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Name } from '../../ui/name/name.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { RatioBar } from '../../ui/progress.tsx'
import { SkeletonRows } from './skeleton-rows.tsx'

/** Maximum number of rows. The Brokers page lists all brokers. */
const MAX_ROWS = 12

/** Disk usage at or above this ratio is highlighted. */
const DISK_NOTICE_RATIO = 0.85

/** The leaders, replicas and disk usage of each broker. */
export function BrokerTable({ brokers }: { readonly brokers: readonly Broker[] | undefined }) {
  const connectionId = useConnectionId()
  return (
    <section>
      <PlainTable
        className="overview-table"
        label="Brokers"
        isIncomplete={(brokers?.length ?? 0) > MAX_ROWS}
        headers={['Brokers', 'Leaders', 'Out of sync', 'Size', 'Disk used']}
      >
        {brokers === undefined ? (
          <SkeletonRows count={3} columnCount={5} />
        ) : (
          brokers.slice(0, MAX_ROWS).map((broker) => <BrokerRow key={broker.id} broker={broker} />)
        )}
      </PlainTable>
      {brokers !== undefined && brokers.length > MAX_ROWS && (
        <PageLink className="overview-more" to={routes.brokers(connectionId)}>
          All {brokers.length} brokers
        </PageLink>
      )}
    </section>
  )
}

function BrokerRow({ broker }: { readonly broker: Broker }) {
  const connectionId = useConnectionId()
  const { id, host, port, isFenced, leaderCount, outOfSyncCount, sizeBytes } = broker
  const { tone, label } = brokerStatus(broker)
  return (
    <tr>
      <td>
        <span className="row">
          <BrokerChip id={id} state={isFenced ? 'offline' : 'inSync'} />
          <PageLink
            className="object-link name-link"
            title={formatBrokerAddress({ host, port })}
            to={routes.brokers(connectionId, { broker: id })}
          >
            <Name text={formatBrokerAddress({ host, port })} />
          </PageLink>
          {tone !== 'good' && <span className="overview-bad nowrap">{label.toLowerCase()}</span>}
        </span>
      </td>
      <td>
        <Count value={isFenced ? 0 : leaderCount} />
      </td>
      <td className={outOfSyncCount === 0 ? 'muted' : undefined}>
        {outOfSyncCount > 0 && (
          <StateDot tone={isFenced ? 'bad' : 'notice'} label="Replicas out of sync:" isLabelHidden />
        )}{' '}
        <Count value={outOfSyncCount} />
      </td>
      <td title={broker.logDirError ?? undefined}>
        <Bytes value={sizeBytes} />
      </td>
      <td>
        <DiskUsage broker={broker} />
      </td>
    </tr>
  )
}

function DiskUsage({ broker }: { readonly broker: Broker }) {
  const { diskTotalBytes, diskUsableBytes, logDirError } = broker
  if (diskTotalBytes === null || diskUsableBytes === null || diskTotalBytes === 0)
    return <MissingValue reason={logDirError ?? 'the broker does not report the size of its disk'} />
  const usedRatio = 1 - diskUsableBytes / diskTotalBytes
  return (
    <span
      className="overview-disk"
      data-csv={Math.round(100 * usedRatio)}
      data-unit="%"
      title={`${formatBytes(diskUsableBytes)} of ${formatBytes(diskTotalBytes)} free`}
    >
      {formatPercent(usedRatio)}
      <RatioBar ratio={usedRatio} {...(usedRatio >= DISK_NOTICE_RATIO ? { color: 'var(--notice)' } : {})} />
    </span>
  )
}
