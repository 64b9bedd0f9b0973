import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { matchesFilter, plural } from '#broker/data'
import { type KsqlQuery, type KsqlSource, queryNameOf } from '#contract/kafka/ksql'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId, useConnections } from '../../../domain/connection/connection-context.tsx'
import { useGroupLags } from '../../../domain/groups/use-group-lags.ts'
import { errorMessage, QueryFailure } from '../../../domain/requests/describe-error.tsx'
import { asText } from '../../../lib/local-store.ts'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { usePageState } from '../../../navigation/page-state.ts'
import { useFilterText } from '../../../navigation/use-filter-text.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { FilterBox } from '../../../ui/fields/filter-box.tsx'
import { Page } from '../../../ui/layout/page.tsx'
import { PageTabs } from '../../../ui/layout/page-tabs.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'
import { TabPanel } from '../../../ui/layout/tabs.tsx'
import type { MenuAction } from '../../../ui/menu.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { newQueryLink } from '../query-tabs.ts'
import { EngineJobs } from './engine-jobs.tsx'
import { ENGINE_LABELS, remoteEnginesOf } from './remote-engines.ts'
import { RecordErrors } from './streaming-results.tsx'
import { QUERY_COLUMNS, SOURCE_COLUMNS } from './streams-columns.tsx'
import { useCatalogActions } from './use-catalog-actions.ts'
import '../sql.css'
import { NewButton } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { QueryNotices } from './query-notices.tsx'

const POLL_INTERVAL_MS = 2_000
const MAX_SHOWN_PROBLEMS = 3

/** Lists the persistent queries, streams and tables. */
export function StreamsPage() {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const catalog = useQuery({
    ...contractQuery(useClient(), 'ksql.catalog', { connectionId }),
    refetchInterval: POLL_INTERVAL_MS,
  })
  const { sources = [], queries = [] } = catalog.data ?? {}
  const lags = useGroupLags(queries.map(({ groupId }) => groupId))
  const engines = remoteEnginesOf(useConnections().profiles.find(({ id }) => id === connectionId))
  const [view, setTab] = usePageState('view', 'queries', asText)
  const server = engines.find((engine) => engine === view)
  const tab = server ?? (view === 'STREAM' || view === 'TABLE' ? view : 'queries')
  const [filterText, setFilterText] = useFilterText()
  const [activeName, setActiveName] = useState<string | null>(null)
  const openEditor = () => openPage(newQueryLink(connectionId, { engine: 'streaming' }))
  const { actionsOf, error } = useCatalogActions(catalog.refetch)
  const matches = ({ sql }: { readonly sql: string }, name: string) =>
    [name, sql].some((text) => matchesFilter(text, filterText.trim()))
  const sourcesOf = (kind: string) => sources.filter((source) => source.kind === kind)
  const active =
    tab === 'queries'
      ? queries.find(({ id }) => id === activeName)
      : sourcesOf(tab).find(({ name }) => name === activeName)
  const failedCount = queries.filter(({ state }) => state === 'failed').length
  const noun = tab === 'queries' ? 'persistent queries' : `${tab.toLowerCase()}s`
  const tableProps = {
    isLoading: catalog.isPending,
    rowMenu: actionsOf,
    onOpen: (row: KsqlQuery | KsqlSource) => actionsOf(row)[0]?.onSelect(),
    empty: (
      <EmptyState
        title={filterText === '' ? `No ${noun}` : `No ${noun} match this filter`}
        action={<Button onClick={openEditor}>Open the editor</Button>}
      >
        Declare a topic as a stream or table. CREATE … AS SELECT then keeps writing the result of a query to
        another topic.
      </EmptyState>
    ),
  }
  const table =
    tab === 'queries' ? (
      <DataTable
        {...tableProps}
        label="Persistent queries"
        storageKey="ksql-queries"
        rows={queries
          .filter((query) => matches(query, query.id))
          .map((query) => ({ ...query, lag: lags.get(query.groupId) ?? null }))}
        rowKey={({ id }) => id}
        columns={QUERY_COLUMNS}
        rowTone={({ state, caveats }) =>
          state === 'failed' ? 'bad' : caveats.length > 0 ? 'notice' : undefined
        }
        onActiveChange={(row) => setActiveName(row?.id ?? null)}
      />
    ) : (
      <DataTable
        {...tableProps}
        key={tab}
        label={tab === 'STREAM' ? 'Streams' : 'Tables'}
        storageKey="ksql-sources"
        rows={sourcesOf(tab).filter((source) => matches(source, source.name))}
        rowKey={({ name }) => name}
        columns={SOURCE_COLUMNS}
        onActiveChange={(row) => setActiveName(row?.name ?? null)}
      />
    )
  const notice = error ?? (catalog.data && catalog.error)
  return (
    <Page
      title="Streams"
      readAtMs={catalog.dataUpdatedAt}
      views={
        <PageTabs
          id="streams"
          label="Queries, streams and tables"
          value={tab}
          onChange={setTab}
          options={[
            { value: 'queries', label: 'Queries', count: catalog.data && queries.length },
            { value: 'STREAM', label: 'Streams', count: catalog.data && sourcesOf('STREAM').length },
            { value: 'TABLE', label: 'Tables', count: catalog.data && sourcesOf('TABLE').length },
            ...engines.map((engine) => ({ value: engine, label: `Jobs of ${ENGINE_LABELS[engine]}` })),
          ]}
        />
      }
      summary={
        failedCount > 0 && <StateDot tone="bad" label={`${plural(failedCount, 'query', 'queries')} failed`} />
      }
      actions={<NewButton noun="query" onClick={openEditor} />}
      toolbar={
        server === undefined && (
          <FilterBox label={`Filter ${noun}`} value={filterText} onChange={setFilterText} />
        )
      }
    >
      {notice && <Notice role="alert">{errorMessage(notice)}</Notice>}
      {tab === 'queries' && <QueryProblems queries={queries} />}
      <TabPanel id="streams" value={tab}>
        {server !== undefined ? (
          <EngineJobs key={server} server={server} />
        ) : catalog.data === undefined && catalog.isError ? (
          <QueryFailure what="Streams" query={catalog} />
        ) : (
          <SplitPane
            label="Resize details"
            storageKey="ksql-details"
            sidePosition="bottom"
            initialSize={280}
            minSize={120}
            maxSize={window.innerHeight - 240}
            main={table}
            side={active === undefined ? null : <Details object={active} actions={actionsOf(active)} />}
          />
        )}
      </TabPanel>
    </Page>
  )
}

/** A cell would cut these sentences. The other queries with a problem show theirs when they are selected. */
function QueryProblems({ queries }: { readonly queries: readonly KsqlQuery[] }) {
  return queries
    .filter(({ problem, caveats }) => problem !== null || caveats.length > 0)
    .sort((left, right) => Number(right.problem !== null) - Number(left.problem !== null))
    .slice(0, MAX_SHOWN_PROBLEMS)
    .map((query) => (
      <Notice key={query.id} tone={query.state === 'failed' ? 'bad' : 'notice'}>
        <span>
          <Name text={queryNameOf(query)} wraps />: {query.problem ?? query.caveats[0]?.message}
        </span>
      </Notice>
    ))
}

function Details({
  object,
  actions,
}: {
  readonly object: KsqlQuery | KsqlSource
  readonly actions: readonly MenuAction[]
}) {
  const isQuery = 'id' in object
  return (
    <section className="sql-page sql-column" aria-label="Details">
      <div className="sql-bar">
        <strong className="fill">
          <Name text={isQuery ? object.id : object.name} />
        </strong>
        {actions.map(({ id, label, disabledReason, onSelect }) => (
          <Button key={id} isSmall disabledReason={disabledReason ?? null} onClick={onSelect}>
            {label}
          </Button>
        ))}
      </div>
      {isQuery && <QueryNotices query={object} />}
      {isQuery && <RecordErrors {...object} />}
      <CodeEditor label="Statement" language="sql" wrapsLines value={object.sql} />
    </section>
  )
}
