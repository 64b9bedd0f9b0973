import { useQuery } from '@tanstack/react-query'
import { X } from 'lucide-react'
import { useMemo, useRef } from 'react'
import { z } from 'zod'
import type { Broker } from '#contract/kafka/brokers'
import { useClient } from '../../bridge/client-context.tsx'
import { useConfigEditing } from '../../domain/changes/use-config-editing.ts'
import { formatBrokerAddress } from '../../domain/cluster/broker-address.ts'
import { brokerCountText } from '../../domain/cluster/broker-count.ts'
import { controllerText } from '../../domain/cluster/controller-text.ts'
import { EventFeed } from '../../domain/cluster/event-feed.tsx'
import { useClusterMap } from '../../domain/cluster/use-cluster-map.ts'
import { useClusterSummary } from '../../domain/cluster/use-cluster-summary.ts'
import { ConfigTable } from '../../domain/config-table/config-table.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useLocalNodes } from '../../domain/local-cluster/use-local-nodes.ts'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { brokerQueries } from '../../domain/requests/queries.ts'
import { Age } from '../../domain/values/age.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { useSearchState } from '../../navigation/navigation.tsx'
import { IconButton } from '../../ui/button.tsx'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { SplitPane } from '../../ui/layout/split-pane.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { BalancerView } from './balancer/balancer-view.tsx'
import { BrokerProblems } from './broker-problems.tsx'
import { brokerColumns } from './columns.tsx'
import { QuorumView } from './quorum-view.tsx'
import { ReplicaMapView } from './replica-map-view.tsx'
import { TransactionsView } from './transactions-view.tsx'
import { useBrokerActions } from './use-broker-actions.tsx'
import './brokers.css'
import { IdleBrokersNotice } from '../../domain/cluster/idle-brokers-notice.tsx'
import { Notice } from '../../ui/notice.tsx'

const SearchParams = z.object({
  broker: z.number().int().optional().catch(undefined),
  view: z.enum(['brokers', 'map', 'balancer', 'events', 'transactions', 'quorum']).catch('brokers'),
})
type View = z.infer<typeof SearchParams>['view']

const brokerKey = ({ id }: Broker): string => String(id)

const NO_BROKERS: readonly Broker[] = []

export function BrokersPage() {
  const connectionId = useConnectionId()
  const { summaryQuery, summary } = useClusterSummary()
  const [search, setSearch] = useSearchState(SearchParams)
  const tableRef = useRef<DataTableHandle>(null)
  const brokers = summary?.brokers ?? NO_BROKERS
  const upCount = brokers.filter(({ isFenced }) => !isFenced).length
  const controllerDescription = summary === undefined ? null : controllerText(summary)
  const nodes = useLocalNodes()
  const columns = useMemo(() => brokerColumns(nodes), [nodes])
  const selectedBroker = brokers.find(({ id }) => id === search.broker)
  const isSelectedBrokerMissing =
    summary !== undefined && search.broker !== undefined && selectedBroker === undefined
  const closeConfigs = () => {
    setSearch({ broker: undefined })
    tableRef.current?.focus()
  }
  const { latest: clusterMap } = useClusterMap(connectionId, search.view === 'map')
  const actions = useBrokerActions()
  return (
    <Page
      title="Brokers"
      readAtMs={summaryQuery.dataUpdatedAt}
      summary={
        summary !== undefined && (
          <span>
            {brokerCountText(upCount, brokers.length)}
            {controllerDescription !== null && `, ${controllerDescription}`}
          </span>
        )
      }
      actions={actions.menu}
      views={
        <PageTabs<View>
          id="brokers"
          label="View"
          value={search.view}
          onChange={(view) => setSearch({ view })}
          options={[
            { value: 'brokers', label: 'Brokers' },
            { value: 'map', label: 'Replica map' },
            { value: 'balancer', label: 'Balancer' },
            { value: 'events', label: 'Events' },
            { value: 'transactions', label: 'Transactions', isRare: true },
            { value: 'quorum', label: 'Quorum', isRare: true },
          ]}
        />
      }
    >
      {actions.bannersAndDialogs}
      {search.view === 'brokers' && <IdleBrokersNotice connectionId={connectionId} />}
      {search.view === 'brokers' && <BrokerProblems brokers={brokers} />}
      <TabPanel id="brokers" value={search.view}>
        {search.view === 'map' && <ReplicaMapView map={clusterMap} />}
        {search.view === 'balancer' && <BalancerView />}
        {search.view === 'transactions' && <TransactionsView />}
        {search.view === 'quorum' && <QuorumView />}
        {search.view === 'events' && <EventFeed connectionId={connectionId} />}
        {search.view === 'brokers' && isSelectedBrokerMissing && (
          <Notice role="status" onDismiss={closeConfigs}>
            <span className="fill">There is no broker {search.broker} in this cluster.</span>
          </Notice>
        )}
        {search.view === 'brokers' && (
          <SplitPane
            storageKey="brokers"
            sidePosition="bottom"
            label="Resize broker configuration"
            initialSize={420}
            minSize={160}
            maxSize={900}
            main={
              <DataTable
                ref={tableRef}
                label="Brokers"
                rows={brokers}
                rowKey={brokerKey}
                columns={columns}
                storageKey="brokers"
                isLoading={summaryQuery.isPending}
                onOpen={({ id }) => setSearch({ broker: id })}
                onPreview={({ id }) => (search.broker === id ? closeConfigs() : setSearch({ broker: id }))}
                onActiveChange={(row) => {
                  if (row !== null) setSearch({ broker: row.id })
                }}
                rowTone={({ isFenced }) => (isFenced ? 'bad' : undefined)}
                rowMenu={({ id, host, port }) => [
                  { id: 'configs', label: 'Configuration', onSelect: () => setSearch({ broker: id }) },
                  {
                    id: 'copy',
                    label: 'Copy address',
                    disabledReason: host === null ? 'The cluster does not report the address' : null,
                    onSelect: () => void copyText(formatBrokerAddress({ host, port })),
                  },
                  ...actions.brokerMenuEntries(id),
                ]}
                copyText={formatBrokerAddress}
                error={
                  summaryQuery.isError && summary === undefined ? (
                    <QueryFailure what="Brokers" query={summaryQuery} />
                  ) : undefined
                }
                empty={<EmptyState title="The cluster returned no brokers" />}
              />
            }
            side={
              selectedBroker === undefined ? null : (
                <BrokerConfigs key={selectedBroker.id} broker={selectedBroker} onClose={closeConfigs} />
              )
            }
          />
        )}
      </TabPanel>
      {search.view === 'brokers' && summary !== undefined && (
        <StatusBarText>
          <span>{brokerCountText(upCount, brokers.length)}</span>
          <Age atMs={summaryQuery.dataUpdatedAt} />
        </StatusBarText>
      )}
    </Page>
  )
}

function BrokerConfigs({ broker, onClose }: { readonly broker: Broker; readonly onClose: () => void }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const configsQuery = useQuery(brokerQueries.configs(client, connectionId, broker.id))
  const editing = useConfigEditing((config, value) => ({
    type: 'brokerConfig',
    brokerId: broker.id,
    config,
    value,
  }))
  return (
    <section
      className="broker-configs"
      aria-label={`Configuration of broker ${broker.id}`}
      onKeyDown={(event) => {
        if (event.key === 'Escape') onClose()
      }}
    >
      <header className="broker-configs-header">
        <h2 className="fill">
          Configuration of broker {broker.id}{' '}
          <span className="mono muted">{formatBrokerAddress(broker)}</span>
        </h2>
        <IconButton
          isSmall
          label="Close configuration"
          shortcut="Esc"
          icon={<X size={14} />}
          onClick={onClose}
        />
      </header>
      <ConfigTable
        label={`broker ${broker.id}`}
        configs={configsQuery.data}
        {...editing}
        error={configsQuery.error}
        onRetry={() => void configsQuery.refetch()}
      />
    </section>
  )
}
