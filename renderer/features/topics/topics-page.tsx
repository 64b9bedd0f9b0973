import { useQuery } from '@tanstack/react-query'
import { useCallback, useMemo, useRef, useState } from 'react'
import { z } from 'zod'
import { formatInteger, plural } from '#broker/data'
import { countOfList } from '#contract/figure'
import type { TopicSummary } from '#contract/kafka/topics'
import { useClient } from '../../bridge/client-context.tsx'
import { useHiddenReason } from '../../domain/access/use-hidden.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { ConditionCounts } from '../../domain/lists/list-filter.tsx'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { asStringList, asText } from '../../lib/local-store.ts'
import { useSearchState, useSwitchToPage } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { routes } from '../../navigation/routes.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { useSortedRows } from '../../ui/data-table/use-sorted-rows.ts'
import { useTablePreferences } from '../../ui/data-table/use-table-preferences.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page, Stat } from '../../ui/layout/page.tsx'
import { useInspector } from '../../ui/layout/slots.tsx'
import { STATS_COLUMN_IDS, topicColumns } from './columns.tsx'
import { CreateTopicDialog } from './dialogs/create-topic-dialog.tsx'
import { isUnhealthy, parseTopicFilter } from './topic-filter.ts'
import { isFolder, type ListRow, listRowKey, toSelectedNames, withSelectedFolders } from './topic-folders.ts'
import { TopicInspector } from './topic-inspector.tsx'
import { TopicsStatusText } from './topics-status-text.tsx'
import { TopicsToolbar } from './topics-toolbar.tsx'
import { useTopicActions } from './use-topic-actions.tsx'
import { useTopicFolders } from './use-topic-folders.tsx'
import { useTopicRows } from './use-topic-rows.ts'
import './topics.css'
import { isPlumbing } from '#contract/kafka/topics'
import { useOpenCopy } from '../../domain/copy/copy-draft.ts'
import { NewButton } from '../../ui/button.tsx'

const SearchParams = z.object({
  dialog: z.enum(['create']).optional().catch(undefined),
})

const NO_NAMES: readonly string[] = []

/** The reader's thread ends when it is idle, which it should not while the user chooses a topic. */
const KEEP_READER_MS = 20_000

export function TopicsPage() {
  const client = useClient()
  const connectionId = useConnectionId()
  const topicsQuery = useQuery(topicQueries.list(client, connectionId))
  useQuery({
    ...topicQueries.prepareReader(client, connectionId, topicsQuery),
    refetchInterval: KEEP_READER_MS,
  })
  const [search, setSearch] = useSearchState(SearchParams)
  const [filterText, setFilterText] = useFilterText()
  const [visibleNames, setVisibleNames] = useState<readonly string[]>(NO_NAMES)
  const [selectedNames, setSelectedNames] = usePageState('selected', NO_NAMES, asStringList)
  const selectedNameSet = useMemo(() => new Set(selectedNames), [selectedNames])
  const [activeTopicName, setActiveTopicName] = usePageState<string | null>('active', null, asText)
  const preferences = useTablePreferences('topics', { columnId: 'name', isDescending: false })
  const table = useRef<DataTableHandle>(null)
  const inspector = useInspector()
  const switchToPage = useSwitchToPage()
  const { readOnlyReason } = useGuardedAction()
  const actions = useTopicActions()
  const openCopy = useOpenCopy()

  const filter = useMemo(() => parseTopicFilter(filterText), [filterText])
  const { includesInternal } = filter
  const topics = useMemo(
    () => (topicsQuery.data ?? []).filter((topic) => includesInternal || !isPlumbing(topic)),
    [topicsQuery.data, includesInternal],
  )
  const needsAllRows = filter.needsStats || STATS_COLUMN_IDS.has(preferences.sort?.columnId ?? '')
  const {
    rows: allRows,
    loadedCount,
    stats,
    isLoadingValues,
  } = useTopicRows(topics, { visibleNames, needsAllRows })
  const sortedRows = useSortedRows(allRows, topicColumns, preferences.sort)
  const rows = useMemo(() => sortedRows.filter(filter.test), [sortedRows, filter])
  const onVisibleRows = useCallback(
    (visibleRows: readonly ListRow[]) =>
      setVisibleNames(visibleRows.filter((row) => !isFolder(row)).map(listRowKey)),
    [],
  )
  const folders = useTopicFolders(rows, filterText !== '')
  const selectedKeys = useMemo(
    () => withSelectedFolders(folders.rows, selectedNameSet),
    [folders.rows, selectedNameSet],
  )
  const isIncomplete = useHiddenReason('topics') !== null
  const hiddenInternalCount = (topicsQuery.data?.length ?? 0) - topics.length

  return (
    <Page
      title="Topics"
      readAtMs={topicsQuery.dataUpdatedAt}
      summary={
        topicsQuery.data !== undefined && (
          <TopicsSummary
            topics={topics}
            readAtMs={topicsQuery.dataUpdatedAt}
            onShowUnhealthy={() => setFilterText('unhealthy')}
          />
        )
      }
      actions={
        <>
          <Button variant="quiet" onClick={() => openCopy({ sourceType: 'file' })}>
            Import
          </Button>
          <Button
            variant="quiet"
            onClick={() => openCopy(activeTopicName === null ? {} : { topic: activeTopicName })}
          >
            Copy records
          </Button>
          <NewButton
            noun="topic"
            disabledReason={readOnlyReason}
            onClick={() => setSearch({ dialog: 'create' })}
          />
        </>
      }
    >
      <TopicsToolbar
        rows={rows}
        totalCount={topics.length}
        selectedNames={selectedNameSet}
        onClearSelection={() => setSelectedNames(NO_NAMES)}
        filter={filter}
        filterText={filterText}
        onFilterChange={setFilterText}
        onFocusRows={() => table.current?.focus()}
        preferences={preferences}
        isFolded={folders.isFolded}
        onFoldedChange={folders.setFolded}
        actions={actions}
        readOnlyReason={readOnlyReason}
      />
      <DataTable
        ref={table}
        label="Topics"
        rows={folders.rows}
        csv={{ rows, isIncomplete, readAll: stats.readAll }}
        isSorted
        rowKey={listRowKey}
        columns={folders.columns}
        shouldReuseRowElements
        storageKey="topics"
        preferences={preferences}
        isLoading={topicsQuery.isPending || (rows.length === 0 && isLoadingValues)}
        error={
          topicsQuery.isError && topicsQuery.data === undefined ? (
            <QueryFailure what="Topics" query={topicsQuery} />
          ) : undefined
        }
        empty={
          <TopicsEmptyState
            filterText={filterText}
            onFilterChange={setFilterText}
            countMatchingRows={(condition) => sortedRows.filter(parseTopicFilter(condition).test).length}
            hiddenInternalCount={hiddenInternalCount}
            onCreate={() => setSearch({ dialog: 'create' })}
            readOnlyReason={readOnlyReason}
          />
        }
        rowTone={(row) =>
          (isFolder(row) ? row.topics : [row]).some(({ topic }) => topic.leaderlessCount > 0)
            ? 'bad'
            : undefined
        }
        selection={{
          selected: selectedKeys,
          onChange: (keys) => setSelectedNames(toSelectedNames(folders.rows, selectedKeys, keys)),
        }}
        onOpen={(row) =>
          isFolder(row) ? folders.toggle(row) : switchToPage(routes.topic(connectionId, row.topic.name))
        }
        onPreview={inspector.toggle}
        initialActiveKey={activeTopicName}
        onActiveChange={(row) => setActiveTopicName(row === null || isFolder(row) ? null : listRowKey(row))}
        rowMenu={(row) =>
          isFolder(row) ? [] : actions.rowMenuItems(row.topic, row.stats?.cleanupPolicy ?? null)
        }
        onVisibleRows={onVisibleRows}
      />
      <TopicsStatusText
        shownCount={rows.length}
        totalCount={topicsQuery.data?.length ?? 0}
        hiddenInternalCount={hiddenInternalCount}
        loadedStatsCount={needsAllRows ? loadedCount : null}
        expectedStatsCount={topics.length}
        updatedAtMs={Math.min(topicsQuery.dataUpdatedAt, stats.oldestReadAtMs)}
        statsError={stats.error}
      />
      <TopicInspector row={rows.find(({ topic }) => topic.name === activeTopicName)} />
      {search.dialog === 'create' && <CreateTopicDialog onClose={() => setSearch({ dialog: undefined })} />}
      {actions.dialogs}
    </Page>
  )
}

interface TopicsSummaryProps {
  readonly topics: readonly TopicSummary[]
  readonly readAtMs: number
  readonly onShowUnhealthy: () => void
}

function TopicsSummary({ topics, readAtMs, onShowUnhealthy }: TopicsSummaryProps) {
  const partitionCount = topics.reduce((sum, topic) => sum + topic.partitionCount, 0)
  const hiddenReason = useHiddenReason('topics')
  const unhealthyCount = topics.filter(isUnhealthy).length
  return (
    <>
      <Stat label={topics.length === 1 ? 'topic' : 'topics'}>
        <FigureValue figure={countOfList(topics.length, hiddenReason, readAtMs)} hasWords />
      </Stat>
      <Stat label={partitionCount === 1 ? 'partition' : 'partitions'}>
        <FigureValue figure={countOfList(partitionCount, hiddenReason, readAtMs)} hasWords />
      </Stat>
      {unhealthyCount > 0 && (
        <button type="button" className="topics-unhealthy" onClick={onShowUnhealthy}>
          <StateDot tone="notice" label={`${formatInteger(unhealthyCount)} unhealthy`} />
        </button>
      )}
    </>
  )
}

interface TopicsEmptyStateProps {
  readonly filterText: string
  readonly onFilterChange: (text: string) => void
  readonly countMatchingRows: (condition: string) => number
  readonly hiddenInternalCount: number
  readonly onCreate: () => void
  readonly readOnlyReason: string | null
}

function TopicsEmptyState(props: TopicsEmptyStateProps) {
  const { filterText, onFilterChange, countMatchingRows, hiddenInternalCount, onCreate, readOnlyReason } =
    props
  const hiddenReason = useHiddenReason('topics')
  if (filterText !== '') {
    return (
      <EmptyState
        title="No topic matches this filter"
        action={<Button onClick={() => onFilterChange('')}>Clear filter</Button>}
      >
        <ConditionCounts value={filterText} onChange={onFilterChange} countMatchingRows={countMatchingRows} />
        {hiddenInternalCount > 0 &&
          `${plural(hiddenInternalCount, 'internal topic')} not searched. To search internal topics, add the keyword “internal” to the filter.`}
      </EmptyState>
    )
  }
  if (hiddenReason !== null) return <EmptyState title="You see no topic">{hiddenReason}</EmptyState>
  return (
    <EmptyState
      title="This cluster has no topics"
      action={
        <Button disabledReason={readOnlyReason} onClick={onCreate}>
          Create the first topic
        </Button>
      }
    >
      A topic is a named log of records, divided into partitions. Producers append records to it, and
      consumers read them.
      {hiddenInternalCount > 0 && ` ${plural(hiddenInternalCount, 'internal topic')} not shown.`}
    </EmptyState>
  )
}
