import { useQuery } from '@tanstack/react-query'
import { useCallback, useMemo, useRef, useState } from 'react'
import { explainCaveats } from '#contract/caveat'
import { countOfList } from '#contract/figure'
import { useClient } from '../../bridge/client-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { ConditionCounts, ListCount, ListFilter, QuickFilters } from '../../domain/lists/list-filter.tsx'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { groupQueries, historyQueries } from '../../domain/requests/queries.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { routes } from '../../navigation/routes.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { Button } from '../../ui/button.tsx'
import { ColumnsButton } from '../../ui/data-table/column-menu.tsx'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { useSortedRows } from '../../ui/data-table/use-sorted-rows.ts'
import { useTablePreferences } from '../../ui/data-table/use-table-preferences.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { useInspector } from '../../ui/layout/slots.tsx'
import { groupColumns, needsAllSummaries } from './columns.tsx'
import { GROUP_FILTER_PRESETS, parseGroupFilter } from './group-filter.ts'
import { GroupInspector } from './group-inspector.tsx'
import { cachedGroupRow, type GroupRow, groupRowKey } from './group-row.ts'
import { GroupsStatusBarText, GroupsSummary } from './groups-status-bar-text.tsx'
import { NewGroupDialog } from './new-group-dialog.tsx'
import { useGroupActions } from './use-group-actions.tsx'
import { useGroupSummaries } from './use-group-summaries.ts'
import './groups.css'
import { NewButton } from '../../ui/button.tsx'

const NO_IDS: readonly string[] = []

export function GroupsPage() {
  const client = useClient()
  const connectionId = useConnectionId()
  const groupsQuery = useQuery(groupQueries.list(client, connectionId))
  const [filterText, setFilterText] = useFilterText()
  const [visibleNames, setVisibleNames] = useState<readonly string[]>(NO_IDS)
  const [activeGroupId, setActiveGroupId] = usePageState<string | null>('active', null)
  const preferences = useTablePreferences('groups', { columnId: 'lag', isDescending: true })
  const tableRef = useRef<DataTableHandle>(null)
  const [isCreating, setIsCreating] = useState(false)
  const inspector = useInspector()
  const openPage = useOpenPage()
  const actions = useGroupActions()

  const filter = useMemo(() => parseGroupFilter(filterText), [filterText])
  const groups = groupsQuery.data?.groups
  const groupIds = useMemo(() => (groups ?? []).map(({ groupId }) => groupId), [groups])
  const sampledStatsList = useQuery(historyQueries.groups(client, connectionId)).data
  const sampledStatsById = useMemo(
    () => new Map(sampledStatsList?.map((stats) => [stats.groupId, stats])),
    [sampledStatsList],
  )
  const needsAllRows =
    filter.needsStats || needsAllSummaries(preferences.sort?.columnId, sampledStatsById.size > 0)
  // The groups of a silent coordinator have no sample. Without their summaries, they would be sorted last, and never become visible.
  const sortsBySample = needsAllSummaries(preferences.sort?.columnId, false)
  const neededNames = useMemo(
    () =>
      sortsBySample && sampledStatsById.size > 0
        ? [...new Set([...visibleNames, ...groupIds.filter((groupId) => !sampledStatsById.has(groupId))])]
        : visibleNames,
    [sortsBySample, visibleNames, groupIds, sampledStatsById],
  )
  const {
    statsByName,
    error: statsError,
    isSlow,
    isLoadingAll,
    oldestReadAtMs,
    readAll,
  } = useGroupSummaries({ visibleNames: neededNames, allNames: groupIds, needsAllRows })
  const allRows = useMemo(
    () =>
      (groups ?? []).map((group) =>
        cachedGroupRow(group, {
          group,
          summary: statsByName.get(group.groupId)?.stats,
          sampledStats: sampledStatsById.get(group.groupId),
        }),
      ),
    [groups, statsByName, sampledStatsById],
  )
  const sortedRows = useSortedRows(allRows, groupColumns, preferences.sort)
  const rows = useMemo(() => sortedRows.filter(filter.test), [sortedRows, filter])
  const onVisibleRows = useCallback((visibleRows: readonly GroupRow[]) => {
    const newNames = visibleRows.map(groupRowKey)
    setVisibleNames((current) => (current.join('\n') === newNames.join('\n') ? current : newNames))
  }, [])
  const caveats = groupsQuery.data?.caveats ?? []
  // The banner of the shell says what is hidden.
  const failures = caveats.filter(({ code }) => code === 'unreadable')
  const hiddenReason = explainCaveats(
    caveats.filter(({ code }) => code !== 'unreadable'),
    'groups',
  )

  return (
    <Page
      title="Consumer groups"
      readAtMs={groupsQuery.dataUpdatedAt}
      summary={
        groups !== undefined && (
          <GroupsSummary
            groups={groups}
            count={countOfList(groups.length, explainCaveats(caveats, 'groups'), groupsQuery.dataUpdatedAt)}
          />
        )
      }
      actions={<NewButton noun="group" onClick={() => setIsCreating(true)} />}
    >
      <div className="list-head">
        <div className="list-row">
          <ListFilter
            label="Filter consumer groups"
            placeholder="Filter by id, state:empty, lag:>0, topic:orders"
            value={filterText}
            onChange={setFilterText}
            onFocusRows={() => tableRef.current?.focus()}
            problem={filter.problem}
          />
          <ColumnsButton columns={groupColumns} preferences={preferences} />
        </div>
        <div className="list-row">
          <QuickFilters presets={GROUP_FILTER_PRESETS} value={filterText} onChange={setFilterText} />
          <ListCount count={rows.length} totalCount={groupIds.length} noun="group" problem={filter.problem} />
        </div>
      </div>
      <CaveatNotes caveats={failures} />
      <DataTable
        ref={tableRef}
        label="Consumer groups"
        rows={rows}
        isSorted
        rowKey={groupRowKey}
        columns={groupColumns}
        shouldReuseRowElements
        storageKey="groups"
        csv={{ isIncomplete: caveats.length > 0, readAll }}
        preferences={preferences}
        isLoading={groupsQuery.isPending || (rows.length === 0 && filter.needsStats && isLoadingAll)}
        error={
          groupsQuery.isError && groupsQuery.data === undefined ? (
            <QueryFailure what="Consumer groups" query={groupsQuery} />
          ) : undefined
        }
        empty={
          <GroupsEmptyState
            filterText={filterText}
            onFilter={setFilterText}
            countMatchingRows={(condition) => sortedRows.filter(parseGroupFilter(condition).test).length}
            isPartial={failures.length > 0}
            hiddenReason={hiddenReason}
          />
        }
        rowTone={({ group }) => (group.state === 'Dead' ? 'bad' : undefined)}
        onOpen={({ group }) => openPage(routes.group(connectionId, group.groupId))}
        onPreview={inspector.toggle}
        initialActiveKey={activeGroupId}
        onActiveChange={(row) => setActiveGroupId(row === null ? null : groupRowKey(row))}
        rowMenu={({ group, summary }) =>
          actions.menuEntriesForList({
            ...group,
            memberCount: summary?.memberCount ?? null,
            topics: summary?.topics ?? [],
          })
        }
        onVisibleRows={onVisibleRows}
      />
      <GroupsStatusBarText
        matchingCount={rows.length}
        totalCount={groupIds.length}
        loadedCount={needsAllRows ? groupIds.filter((id) => statsByName.has(id)).length : null}
        updatedAtMs={Math.min(groupsQuery.dataUpdatedAt, oldestReadAtMs)}
        statsError={statsError}
        isSlow={isSlow}
      />
      <GroupInspector row={rows.find(({ group }) => group.groupId === activeGroupId)} />
      {actions.dialogs}
      {isCreating && <NewGroupDialog source={null} onClose={() => setIsCreating(false)} />}
    </Page>
  )
}

interface GroupsEmptyStateProps {
  readonly filterText: string
  readonly onFilter: (text: string) => void
  readonly countMatchingRows: (condition: string) => number
  readonly isPartial: boolean
  readonly hiddenReason: string | null
}

function GroupsEmptyState({
  filterText,
  onFilter,
  countMatchingRows,
  isPartial,
  hiddenReason,
}: GroupsEmptyStateProps) {
  if (filterText !== '') {
    return (
      <EmptyState
        title="No consumer group matches this filter"
        action={<Button onClick={() => onFilter('')}>Clear filter</Button>}
      >
        <ConditionCounts value={filterText} onChange={onFilter} countMatchingRows={countMatchingRows} />
      </EmptyState>
    )
  }
  if (hiddenReason !== null) return <EmptyState title="You see no consumer group">{hiddenReason}</EmptyState>
  return (
    <EmptyState
      title={
        isPartial
          ? 'No groups were found on the brokers that responded'
          : 'This cluster has no consumer groups'
      }
    >
      A group appears when the first consumer joins it or commits an offset. Consumers that use assign() and
      do not commit offsets are not listed.
    </EmptyState>
  )
}
