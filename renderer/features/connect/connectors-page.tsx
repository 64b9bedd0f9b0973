import { useQuery } from '@tanstack/react-query'
import { useMemo, useRef, useState } from 'react'
import { matchesFilter, plural } from '#broker/data'
import { splitConnectUrls } from '#contract/app/connections'
import { numberOf } from '#contract/figure'
import { OWN_WORKER } from '#contract/kafka/connect'
import { findConnectorProblem } from '#logic/health/workload-problems'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { LagBadge } from '../../domain/values/figure-value.tsx'
import { Count, MissingValue, Rate } from '../../domain/values/values.tsx'
import { PageLink, useOpenPage } from '../../navigation/navigation.tsx'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button, NewButton } from '../../ui/button.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { numberColumn } from '../../ui/data-table/number-column.tsx'
import { textColumn } from '../../ui/data-table/text-column.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Name } from '../../ui/name/name.tsx'
import { describeClass } from './catalogue/connector-kinds.ts'
import { NoConnectors } from './catalogue/no-connectors.tsx'
import { linkToConnect, POLL_INTERVAL_MS, useConnectCluster } from './connect-cluster.ts'
import { ConnectFailure, LastKnownState } from './connect-failure.tsx'
import { ConnectorState, capitalize } from './connector-state.tsx'
import { describeTopics } from './describe-topics.ts'
import { linkToMirror } from './mirror/mirror-links.ts'
import { OwnWorkerButton } from './own-worker-button.tsx'
import { SelectedConnectors } from './selected-connectors.tsx'
import { useConnectorActions } from './use-connector-actions.tsx'
import { type ConnectorRow, useConnectorRows } from './use-connector-rows.ts'

const problemOf = (row: ConnectorRow) => row.lack ?? findConnectorProblem(row)
const detailsOf = (row: ConnectorRow) => row.failure?.cause ?? problemOf(row)?.text ?? describeTopics(row)

const COLUMNS: readonly Column<ConnectorRow>[] = [
  {
    id: 'name',
    header: 'Connector',
    width: 190,
    nameOf: ({ title }) => title,
    isAlwaysVisible: true,
    cell: ({ title, link }) => (
      <PageLink className="object-link name-link" to={link}>
        <Name text={title} />
      </PageLink>
    ),
    sortBy: ({ name }) => name,
  },
  {
    id: 'state',
    header: 'State',
    width: 170,
    priority: 4,
    cell: (row) =>
      row.lack ? <StateDot tone={row.lack.tone} label={row.lack.label} /> : <ConnectorState {...row} />,
    sortBy: ({ state }) => state,
  },
  { id: 'type', header: 'Type', width: 76, cell: ({ type }) => capitalize(type), sortBy: ({ type }) => type },
  textColumn('Plugin', ({ config }) => describeClass(config['connector.class']).title, {
    id: 'plugin',
    width: 180,
  }),
  numberColumn('Tasks', ({ tasks }) => tasks.length, { id: 'tasks', width: 64, Cell: Count }),
  {
    id: 'rate',
    header: 'Rate',
    hint: 'Records written per second',
    width: 96,
    priority: 1,
    isNumeric: true,
    cell: ({ recordsPerSec }) =>
      recordsPerSec === null ? <MissingValue reason="not reported yet" /> : <Rate value={recordsPerSec} />,
    sortBy: ({ recordsPerSec }) => recordsPerSec,
  },
  {
    id: 'lag',
    header: 'Lag',
    hint: 'Records whose offsets a sink has not committed',
    width: 76,
    priority: 2,
    isNumeric: true,
    cell: ({ groupId, lag }) => groupId !== null && <LagBadge value={lag} />,
    sortBy: ({ lag }) => numberOf(lag),
  },
  {
    id: 'details',
    header: 'Topics or failure',
    width: 200,
    priority: 3,
    minWidth: 200,
    isFlexible: true,
    nameOf: (row) => (problemOf(row) === null ? detailsOf(row) : null),
    cell: (row) =>
      problemOf(row) === null ? (
        <Name text={detailsOf(row)} />
      ) : (
        <span className="truncate" title={detailsOf(row)}>
          {detailsOf(row)}
        </span>
      ),
  },
]

export function ConnectorsPage() {
  const cluster = useConnectCluster()
  const { profile } = useConnection()
  const urls = [...splitConnectUrls(profile?.security.connectUrls), OWN_WORKER]
  const isOwnWorker = profile?.kind === 'remote' && (cluster.connectUrl ?? OWN_WORKER) === OWN_WORKER
  const query = useQuery({
    ...contractQuery(useClient(), 'connect.list', cluster),
    refetchInterval: POLL_INTERVAL_MS,
  })
  const worker = query.data?.worker
  const connectors = useConnectorRows(query.data?.connectors)
  const [filterText, setFilterText] = useFilterText()
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set())
  const table = useRef<DataTableHandle>(null)
  const openPage = useOpenPage()
  const actions = useConnectorActions(worker)
  const { readOnlyReason } = useGuardedAction()
  const rows = useMemo(
    () =>
      (connectors ?? []).filter((row) =>
        [row.name, row.state, row.type, row.config['connector.class'], detailsOf(row)].some((text = '') =>
          matchesFilter(text, filterText.trim()),
        ),
      ),
    [connectors, filterText],
  )
  const failedCount = connectors?.filter(({ state }) => state === 'FAILED').length ?? 0
  return (
    <Page
      title="Connect"
      readAtMs={query.dataUpdatedAt}
      summary={
        connectors !== undefined && (
          <>
            <span className="secondary">{plural(connectors.length, 'connector')}</span>
            {failedCount > 0 && <StateDot tone="bad" label={`${failedCount} failed`} />}
          </>
        )
      }
      actions={
        worker !== undefined && (
          <>
            {isOwnWorker && <OwnWorkerButton isOn />}
            <NewButton noun="mirror" onClick={() => openPage(linkToMirror(cluster))} />
            <NewButton
              noun="connector"
              disabledReason={readOnlyReason}
              onClick={() => openPage(linkToConnect(cluster, 'create'))}
            />
          </>
        )
      }
      toolbar={
        <>
          <FilterBox
            label="Filter connectors"
            value={filterText}
            onChange={setFilterText}
            onFocusRows={() => table.current?.focus()}
          />
          {urls.length > 1 && (
            <SelectField
              ariaLabel="Connect cluster"
              width={320}
              value={cluster.connectUrl ?? ''}
              options={urls.map((url) => ({ value: url, label: url === OWN_WORKER ? 'This machine' : url }))}
              onChange={(connectUrl) => {
                setSelected(new Set())
                openPage(linkToConnect({ ...cluster, connectUrl }, 'list'))
              }}
            />
          )}
          <SelectedConnectors rows={rows.filter(({ name }) => selected.has(name))} />
        </>
      }
    >
      {worker !== undefined && <LastKnownState query={query} />}
      {worker === undefined && query.isError ? (
        <ConnectFailure what="Connectors" query={query} />
      ) : (
        <DataTable
          ref={table}
          label="Connectors"
          storageKey="connectors"
          rows={rows}
          rowKey={({ name }) => name}
          columns={COLUMNS}
          selection={{ selected, onChange: setSelected }}
          isLoading={query.isPending}
          onOpen={({ link }) => openPage(link)}
          rowMenu={(row) =>
            row.type === 'mirror'
              ? [{ id: 'open', label: 'Open mirror', onSelect: () => openPage(row.link) }]
              : actions.menu(row)
          }
          rowTone={({ state }) => (state === 'FAILED' ? 'bad' : undefined)}
          empty={
            connectors?.length === 0 ? (
              <NoConnectors />
            ) : (
              <EmptyState
                title="No connector matches this filter"
                action={<Button onClick={() => setFilterText('')}>Clear filter</Button>}
              />
            )
          }
        />
      )}
      {worker !== undefined && <StatusBarText>{`Connect ${worker.version} at ${worker.url}`}</StatusBarText>}
      {actions.dialog}
    </Page>
  )
}
