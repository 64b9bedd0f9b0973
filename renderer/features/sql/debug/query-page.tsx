import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { MoreHorizontal, Pencil } from 'lucide-react'
import { useState } from 'react'
import { formatDuration, plural } from '#broker/data'
import type { QueryReport } from '#contract/kafka/stream-debug'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage, LoadFailure } from '../../../domain/requests/describe-error.tsx'
import { TopicLink } from '../../../domain/topics/topic-link.tsx'
import { LagBadge } from '../../../domain/values/figure-value.tsx'
import { Count, OffsetText, Timestamp } from '../../../domain/values/values.tsx'
import { asText } from '../../../lib/local-store.ts'
import { useCurrentPage, useOpenPage } from '../../../navigation/navigation.tsx'
import { usePageState } from '../../../navigation/page-state.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { Page } from '../../../ui/layout/page.tsx'
import { PageTabs } from '../../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../../ui/layout/tabs.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { RunOnFlinkDialog } from '../streaming/run-on-flink-dialog.tsx'
import { QUERY_STATES } from '../streaming/streams-columns.tsx'
import { asReplacement, useCatalogActions } from '../streaming/use-catalog-actions.ts'
import { newDryRunLink } from './dry-run-tabs.ts'
import { PERIODS, QueryOverview } from './query-overview.tsx'
import '../sql.css'
import { queryNameOf } from '#contract/kafka/ksql'
import { findQueryProblem } from '#logic/health/workload-problems'
import type { MenuAction } from '../../../ui/menu.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { QueryNotices, ReprocessButton } from '../streaming/query-notices.tsx'

const POLL_INTERVAL_MS = 2_000

const PARTITION_COLUMNS: readonly Column<QueryReport['partitions'][number]>[] = [
  {
    id: 'topic',
    header: 'Topic',
    width: 320,
    isFlexible: true,
    cell: ({ topic }) => <TopicLink name={topic} />,
    sortBy: ({ topic }) => topic,
  },
  {
    id: 'partition',
    header: 'Partition',
    width: 90,
    isNumeric: true,
    cell: ({ partition }) => <Count value={partition} />,
  },
  {
    id: 'offset',
    header: 'Next offset',
    width: 130,
    isNumeric: true,
    cell: ({ offset }) => <OffsetText value={offset} />,
  },
  {
    id: 'lag',
    header: 'Unread',
    width: 100,
    isNumeric: true,
    cell: ({ lagRecords }) => <LagBadge value={lagRecords} />,
    sortBy: ({ lagRecords }) => lagRecords,
  },
  {
    id: 'time',
    header: 'Stream time',
    width: 220,
    cell: ({ streamTimeMs }) => <Timestamp ms={streamTimeMs} />,
    sortBy: ({ streamTimeMs }) => streamTimeMs,
  },
]

/** The page of a persistent query. */
export function QueryPage() {
  const connectionId = useConnectionId()
  const queryId = useCurrentPage().params['queryId'] ?? ''
  const openPage = useOpenPage()
  const [view, setView] = usePageState('view', 'overview', asText)
  const [periodName, setPeriod] = usePageState('period', 'hour', asText)
  const period = PERIODS.find(({ value }) => value === periodName) ?? PERIODS[1]
  const { data, error, refetch, dataUpdatedAt } = useQuery({
    ...contractQuery(useClient(), 'streamDebug.query', { connectionId, queryId, periodMs: period.ms }),
    refetchInterval: POLL_INTERVAL_MS,
    placeholderData: keepPreviousData,
  })
  const { actionsOf, error: actionError } = useCatalogActions(refetch)
  const [isFlinkOpen, setFlinkOpen] = useState(false)
  const isGone = error !== null && 'code' in error && error.code === 'not-found'
  if (data?.query.id !== queryId || isGone)
    return (
      <Page title={queryId} isTitleMonospaced>
        {error && <LoadFailure what="The query" error={error} onRetry={() => void refetch()} />}
      </Page>
    )
  const { query, startedAtMs, partitions, versions, restoredCount } = data
  const actions = actionsOf(query).filter(({ id }) => id !== 'open')
  const runOnFlink = { id: 'flink', label: 'Run on Flink…', onSelect: () => setFlinkOpen(true) }
  const toggle = actions.find(({ id }) => ['Pause', 'Resume', 'Restart'].includes(id))
  const labels: Partial<Record<typeof query.state, string>> = {
    running: `Running for ${formatDuration(Math.max(1_000, Math.floor((dataUpdatedAt - (startedAtMs ?? 0)) / 1_000) * 1_000))}`,
    ...(restoredCount > 0 && { starting: `Restoring: ${plural(restoredCount, 'record')}` }),
  }
  const notice = (actionError ?? error) && errorMessage(actionError ?? error)
  return (
    <Page
      title={queryNameOf(query)}
      isTitleMonospaced
      readAtMs={dataUpdatedAt}
      views={
        <PageTabs
          id="query"
          label="Views of the query"
          value={view}
          onChange={setView}
          options={[
            { value: 'overview', label: 'Overview' },
            { value: 'partitions', label: 'Partitions', count: partitions.length },
            { value: 'versions', label: 'Versions', count: versions.length },
          ]}
        />
      }
      summary={
        <StateDot
          tone={(findQueryProblem(query) ?? QUERY_STATES[query.state]).tone}
          label={labels[query.state] ?? QUERY_STATES[query.state].label}
        />
      }
      actions={
        <>
          {toggle && (
            <Button disabledReason={toggle.disabledReason} onClick={toggle.onSelect}>
              {toggle.label}
            </Button>
          )}
          {query.sink !== null && (
            <Button
              icon={<Pencil size={13} />}
              onClick={() => openPage(newDryRunLink(connectionId, { text: asReplacement(query.sql) }))}
            >
              Edit in a dry run
            </Button>
          )}
          <MenuButton
            position="bottom-end"
            entries={[runOnFlink, ...actions.filter((action) => action !== toggle)]}
          >
            <IconButton label="More actions" icon={<MoreHorizontal size={15} />} />
          </MenuButton>
        </>
      }
    >
      <QueryNotices query={query} actions={actions} />
      {notice && <Notice role="alert">{notice}</Notice>}
      <TabPanel id="query" value={view}>
        {view === 'overview' && data.stages.length > 0 && (
          <QueryOverview
            actions={actions}
            key={queryId}
            report={data}
            period={period}
            onPeriodChange={setPeriod}
          />
        )}
        {view === 'partitions' && (
          <DataTable
            label="Partitions that the query reads"
            storageKey="ksql-partitions"
            rows={partitions}
            rowKey={({ topic, partition }) => `${partition} ${topic}`}
            columns={PARTITION_COLUMNS}
            empty={<EmptyState title="The query reads no partitions while it is inactive" />}
          />
        )}
        {(view === 'versions' || (view === 'overview' && data.stages.length === 0)) && (
          <Versions versions={versions} actions={actions} />
        )}
      </TabPanel>
      {isFlinkOpen && (
        <RunOnFlinkDialog
          connectionId={connectionId}
          sql={asReplacement(query.sql)}
          onClose={() => setFlinkOpen(false)}
        />
      )}
    </Page>
  )
}

/** Shows each statement with its changes since the one before. */
function Versions({
  versions,
  actions,
}: {
  readonly versions: readonly string[]
  readonly actions: readonly MenuAction[]
}) {
  const [choice, setChoice] = useState<string | null>(null)
  const index = Number(choice ?? versions.length - 1)
  const options = versions.map((_, position) => ({
    value: String(position),
    label: `Version ${position + 1}${position === versions.length - 1 ? ', current' : ''}`,
  }))
  return (
    <div className="sql-page sql-column">
      <div className="sql-bar">
        <SelectField
          ariaLabel="Version"
          width={180}
          value={String(index)}
          options={options}
          onChange={setChoice}
        />
        {versions.length > 1 && <ReprocessButton actions={actions} />}
      </div>
      <CodeEditor
        label="Statement"
        language="sql"
        wrapsLines
        value={versions[index] ?? ''}
        diffBaseText={versions[index - 1]}
      />
    </div>
  )
}
