import { formatPercent } from '#broker/data'
import type { Broker } from '#contract/kafka/brokers'
import type { LocalNode } from '#contract/kafka/local-cluster'
import { formatBrokerAddress } from '../../domain/cluster/broker-address.ts'
import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { brokerStatus } from '../../domain/cluster/broker-state.ts'
import { Bytes, Count } from '../../domain/values/values.tsx'
import { Badge, StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { numberColumn } from '../../ui/data-table/number-column.tsx'
import { Name } from '../../ui/name/name.tsx'

/**
 * Returns the columns of the table of brokers. `nodes` are the nodes of the local cluster; empty for other clusters.
 */
export const brokerColumns = (nodes: readonly LocalNode[]): readonly Column<Broker>[] => [
  {
    id: 'id',
    header: 'Id',
    width: 64,
    isAlwaysVisible: true,
    sortBy: ({ id }) => id,
    cell: ({ id, isFenced }) => <BrokerChip id={id} state={isFenced ? 'offline' : 'inSync'} />,
  },
  {
    id: 'address',
    header: 'Address',
    width: 200,
    isAlwaysVisible: true,
    besideName: 76,
    nameOf: formatBrokerAddress,
    sortBy: ({ host }) => host,
    cell: ({ host, port, isController }) => (
      <span className="row">
        <Name text={formatBrokerAddress({ host, port })} />
        {isController && <Badge>controller</Badge>}
      </span>
    ),
  },
  {
    id: 'state',
    header: 'State',
    width: 124,
    priority: 2,
    sortBy: (broker) => Number(brokerStatus(broker).tone !== 'good'),
    cell: (broker) => {
      const { tone, label } = brokerStatus(
        broker,
        nodes.find(({ id }) => id === broker.id),
      )
      return <StateDot tone={tone} label={label} />
    },
  },
  {
    id: 'rack',
    header: 'Rack',
    width: 90,
    sortBy: ({ rack }) => rack,
    cell: ({ rack, host }) => rack ?? <span className="muted">{host === null ? 'unknown' : 'none'}</span>,
  },
  numberColumn('Leaders', ({ leaderCount }) => leaderCount, {
    id: 'leads',
    hint: 'Partitions that this broker leads',
    width: 80,
    Cell: Count,
  }),
  numberColumn('Replicas', ({ partitionCount }) => partitionCount, {
    id: 'replicas',
    hint: 'Partitions with a replica on this broker',
    width: 84,
    Cell: Count,
  }),
  {
    id: 'outOfSync',
    header: 'Out of sync',
    hint: 'Replicas on this broker that are not in sync',
    width: 94,
    priority: 1,
    isNumeric: true,
    sortBy: ({ outOfSyncCount }) => outOfSyncCount,
    cell: ({ outOfSyncCount, isFenced }) => (
      <span
        className={outOfSyncCount === 0 ? 'muted' : isFenced ? 'broker-bad' : 'broker-notice'}
        title={isFenced ? 'The broker is down, so none of its replicas is in sync' : undefined}
      >
        <Count value={outOfSyncCount} />
      </span>
    ),
  },
  {
    id: 'size',
    header: 'Size',
    hint: 'Size of all replicas on this broker',
    width: 90,
    isNumeric: true,
    sortBy: ({ sizeBytes }) => sizeBytes,
    cell: ({ sizeBytes, logDirError }) => (
      <span title={logDirError ?? undefined}>
        <Bytes value={sizeBytes} />
      </span>
    ),
  },
  {
    id: 'free',
    header: 'Disk used',
    width: 150,
    priority: 1,
    isNumeric: true,
    sortBy: ({ diskUsableBytes, diskTotalBytes }) =>
      diskUsableBytes === null || !diskTotalBytes ? null : 1 - diskUsableBytes / diskTotalBytes,
    cell: ({ diskUsableBytes, diskTotalBytes }) =>
      diskUsableBytes === null || !diskTotalBytes ? (
        <Bytes value={null} />
      ) : (
        <span
          className="row"
          data-csv={Math.round(100 - (100 * diskUsableBytes) / diskTotalBytes)}
          data-unit="%"
        >
          {formatPercent(1 - diskUsableBytes / diskTotalBytes)}
          <span className="muted">
            <Bytes value={diskUsableBytes} /> free
          </span>
        </span>
      ),
  },
]
