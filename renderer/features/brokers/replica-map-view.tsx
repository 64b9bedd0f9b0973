import { useMemo, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { countOfList } from '#contract/figure'
import type { ClusterMap, MapBroker } from '#contract/types/cluster-map'
import { useHiddenReason } from '../../domain/access/use-hidden.ts'
import { UnavailabilityBanner } from '../../domain/cluster/unavailability-banner.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { MissingValue } from '../../domain/values/values.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { nowMs } from '../../lib/now.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Name } from '../../ui/name/name.tsx'
import { ReplicaIcon, ReplicaLegend } from './replica-icon.tsx'
import { getReplicaCell, type ReplicaMapRow, replicaMapRows, replicaMapTotals } from './replica-map.ts'

const rowKey = ({ key }: ReplicaMapRow): string => key

/** A table with one row per partition and one column per broker. It is updated continuously. */
export function ReplicaMapView({ map }: { readonly map: ClusterMap | undefined }) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const hiddenReason = useHiddenReason('topics')
  const [text, setFilterText] = useState('')
  const [showsOnlyProblems, setShowsOnlyProblems] = useState(false)
  const [includesInternal, setIncludesInternal] = useState(true)
  const rows = useMemo(
    () => (map === undefined ? [] : replicaMapRows(map, { text, showsOnlyProblems, includesInternal })),
    [map, text, showsOnlyProblems, includesInternal],
  )
  const totals = useMemo(() => replicaMapTotals(rows), [rows])
  const brokers = map?.brokers
  const hasStates = rows.some(({ problem, isLedByOtherReplica }) => problem !== null || isLedByOtherReplica)
  const columns = useMemo(() => replicaMapColumns(brokers ?? [], hasStates), [brokers, hasStates])
  return (
    <>
      <div className="page-toolbar">
        <FilterBox
          label="Filter topics"
          placeholder="Filter topics"
          width={220}
          value={text}
          onChange={setFilterText}
        />
        <Switch label="Only problems" isChecked={showsOnlyProblems} onChange={setShowsOnlyProblems} />
        <Switch label="Internal topics" isChecked={includesInternal} onChange={setIncludesInternal} />
        <span className="fill" />
        <ReplicaLegend />
      </div>
      {map !== undefined && <UnavailabilityBanner map={map} />}
      <DataTable
        label="Replicas by broker"
        rows={rows}
        rowKey={rowKey}
        columns={columns}
        storageKey="replica-map"
        isLoading={map === undefined}
        onOpen={({ topic }) => openPage(routes.topic(connectionId, topic, { tab: 'partitions' }))}
        rowTone={({ isLeaderless, problem }) =>
          isLeaderless ? 'bad' : problem === null ? undefined : 'notice'
        }
        rowMenu={({ topic, partition }) => [
          {
            id: 'partitions',
            label: 'Open partitions of the topic',
            onSelect: () => openPage(routes.topic(connectionId, topic, { tab: 'partitions' })),
          },
          { id: 'copy', label: 'Copy name', onSelect: () => void copyText(`${topic}-${partition}`) },
        ]}
        copyText={({ topic, partition }) => `${topic}-${partition}`}
        error={
          map !== undefined && map.error !== null && map.brokers.length === 0 ? (
            <EmptyState title="The cluster has not responded yet">Loupe keeps retrying.</EmptyState>
          ) : undefined
        }
        empty={
          showsOnlyProblems ? (
            <EmptyState title="No problems">
              Every partition {hiddenReason !== null && 'that you see '}has a leader, and all its replicas are
              in sync.
            </EmptyState>
          ) : (
            <EmptyState title={text === '' ? 'There are no partitions' : 'No topic matches this filter'} />
          )
        }
      />
      <StatusBarText>
        <span>
          <FigureValue
            figure={countOfList(totals.partitionCount, hiddenReason, nowMs())}
            format={(count) => plural(count, 'partition')}
            hasWords
          />
          , {formatInteger(totals.leaderlessCount)} without leader, {formatInteger(totals.outOfSyncCount)} out
          of sync, {formatInteger(totals.ledByOtherReplicaCount)} not led by the preferred replica
        </span>
      </StatusBarText>
    </>
  )
}

function replicaMapColumns(
  brokers: readonly MapBroker[],
  hasStates: boolean,
): readonly Column<ReplicaMapRow>[] {
  return [
    {
      id: 'topic',
      header: 'Topic',
      width: 160,
      nameOf: ({ topic }) => topic,
      isAlwaysVisible: true,
      cell: ({ topic, isFirstRowOfTopic }) =>
        isFirstRowOfTopic ? (
          <TopicLink name={topic} tab="partitions" />
        ) : (
          <Name text={topic} className="map-again" />
        ),
    },
    {
      id: 'partition',
      header: 'Partition',
      width: 78,
      isNumeric: true,
      isAlwaysVisible: true,
      cell: ({ partition }) => <span className="mono">{partition}</span>,
    },
    ...brokers.map(
      ({ id, isDown, rack }): Column<ReplicaMapRow> => ({
        id: `broker-${id}`,
        header: isDown ? `${id} ×` : String(id),
        hint: `Broker ${id}${isDown ? ', down' : ''}${rack === null ? '' : `, rack ${rack}`}`,
        width: 48,
        isAlwaysVisible: true,
        cell: (row) => <ReplicaIcon brokerId={id} cell={getReplicaCell(row, id)} />,
      }),
    ),
    {
      id: 'epoch',
      header: 'Epoch',
      hint: 'Leader epoch: increases with every election',
      width: 64,
      isNumeric: true,
      sortBy: ({ leaderEpoch }) => leaderEpoch,
      cell: ({ leaderEpoch }) =>
        leaderEpoch < 0 ? <MissingValue /> : <span className="mono">{leaderEpoch}</span>,
    },
    {
      id: 'inSync',
      header: 'In sync',
      width: 70,
      isNumeric: true,
      sortBy: ({ inSyncCount, replicaCount }) => inSyncCount - replicaCount,
      cell: ({ inSyncCount, replicaCount }) => `${inSyncCount} of ${replicaCount}`,
    },
    {
      id: 'state',
      header: 'State',
      // On a healthy cluster the column is empty, and the names can use its room.
      width: hasStates ? 170 : 64,
      isFlexible: true,
      priority: 2,
      cell: (row) => <RowState row={row} />,
    },
  ]
}

function RowState({ row }: { readonly row: ReplicaMapRow }) {
  if (row.problem !== null)
    return <span className={row.isLeaderless ? 'broker-bad' : 'broker-notice'}>{row.problem}</span>
  return <span className="muted">{row.isLedByOtherReplica ? 'Not led by the preferred replica' : ''}</span>
}
