import { useQuery } from '@tanstack/react-query'
import { useCallback, useMemo, useRef, useState } from 'react'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { Failure } from '../../domain/describe-error.tsx'
import { ConditionCounts, ListCount, ListFilter, QuickFilters } from '../../domain/list-filter.tsx'
import { MissingGroupsBanner } from '../../domain/missing-groups.tsx'
import { groupQueries, historyQueries } from '../../domain/queries.ts'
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
import { Page } from '../../ui/page.tsx'
import { useInspector } from '../../ui/slots.tsx'
import { groupColumns, needsAllSummaries } from './columns.tsx'
import { PRESETS, parseGroupFilter } from './group-filter.ts'
import { GroupInspector } from './group-inspector.tsx'
import { cachedGroupRow, type GroupRow, groupRowKey } from './group-row.ts'
import { GroupsScope, GroupsSummary } from './groups-scope.tsx'
import { NewGroupDialog } from './new-group-dialog.tsx'
import { useGroupActions } from './use-group-actions.tsx'
import { useGroupSummaries } from './use-group-summaries.ts'
import './groups.css'

const NO_IDS: readonly string[] = []

export function GroupsPage() {
  const client = useClient()
  const connectionId = useConnectionId()
  const list = useQuery(groupQueries.list(client, connectionId))
  const [filterText, setFilterText] = useFilterText()
  const [visibleNames, setVisibleNames] = useState<readonly string[]>(NO_IDS)
  const [active, setActive] = usePageState<string | null>('active', null)
  const preferences = useTablePreferences('groups', { columnId: 'lag', isDescending: true })
  const table = useRef<DataTableHandle>(null)
  const [isCreating, setIsCreating] = useState(false)
  const inspector = useInspector()
  const openPage = useOpenPage()
  const actions = useGroupActions()

  const filter = useMemo(() => parseGroupFilter(filterText), [filterText])
  const groups = list.data?.groups
  const ids = useMemo(() => (groups ?? []).map(({ groupId }) => groupId), [groups])
  const sampled = useQuery(historyQueries.groups(client, connectionId)).data
  const sampledById = useMemo(() => new Map(sampled?.map((stats) => [stats.groupId, stats])), [sampled])
  const needsAll = filter.needsStats || needsAllSummaries(preferences.sort?.columnId, sampledById.size > 0)
  const { byName, error: statsError, isLate } = useGroupSummaries({ visibleNames, allNames: ids, needsAll })
  const all = useMemo(
    () =>
      (groups ?? []).map((group) =>
        cachedGroupRow(group, {
          group,
          summary: byName.get(group.groupId)?.stats,
          sampled: sampledById.get(group.groupId),
        }),
      ),
    [groups, byName, sampledById],
  )
  const sorted = useSortedRows(all, groupColumns, preferences.sort)
  const rows = useMemo(() => sorted.filter(filter.test), [sorted, filter])
  const onVisibleRows = useCallback((visible: readonly GroupRow[]) => {
    const next = visible.map(groupRowKey)
    setVisibleNames((current) => (current.join('\n') === next.join('\n') ? current : next))
  }, [])
  const unreachable = list.data?.unreachable ?? []

  return (
    <Page
      title="Consumer groups"
      readAtMs={list.dataUpdatedAt}
      summary={groups !== undefined && <GroupsSummary groups={groups} isPartial={unreachable.length > 0} />}
      actions={<Button onClick={() => setIsCreating(true)}>Create group</Button>}
    >
      <div className="list-head">
        <div className="list-row">
          <ListFilter
            label="Filter consumer groups"
            placeholder="Filter by id, state:empty, lag:>0, topic:orders"
            value={filterText}
            onChange={setFilterText}
            onFocusRows={() => table.current?.focus()}
            problem={filter.problem}
          />
          <ColumnsButton columns={groupColumns} preferences={preferences} />
        </div>
        <div className="list-row">
          <QuickFilters presets={PRESETS} value={filterText} onChange={setFilterText} />
          <ListCount count={rows.length} totalCount={ids.length} noun="group" problem={filter.problem} />
        </div>
      </div>
      <MissingGroupsBanner brokerIds={unreachable} />
      <DataTable
        ref={table}
        label="Consumer groups"
        rows={rows}
        isSorted
        rowKey={groupRowKey}
        columns={groupColumns}
        reusesRows
        storageKey="groups"
        preferences={preferences}
        isLoading={list.isPending}
        error={
          list.isError && list.data === undefined ? (
            <Failure what="Consumer groups" error={list.error} onRetry={() => void list.refetch()} />
          ) : undefined
        }
        empty={
          <GroupsEmpty
            filterText={filterText}
            onFilter={setFilterText}
            countOf={(condition) => sorted.filter(parseGroupFilter(condition).test).length}
            isPartial={unreachable.length > 0}
          />
        }
        rowTone={({ group }) => (group.state === 'Dead' ? 'bad' : undefined)}
        onOpen={({ group }) => openPage(routes.group(connectionId, group.groupId))}
        onPreview={inspector.toggle}
        initialActiveKey={active}
        onActiveChange={(row) => setActive(row === null ? null : groupRowKey(row))}
        rowMenu={({ group, summary }) =>
          actions.listMenuOf({
            ...group,
            memberCount: summary?.memberCount ?? null,
            topics: summary?.topics ?? [],
          })
        }
        onVisibleRows={onVisibleRows}
      />
      <GroupsScope
        shownCount={rows.length}
        totalCount={ids.length}
        readCount={needsAll ? ids.filter((id) => byName.has(id)).length : null}
        updatedAtMs={list.dataUpdatedAt}
        statsError={statsError}
        isLate={isLate}
      />
      <GroupInspector row={rows.find(({ group }) => group.groupId === active)} />
      {actions.dialogs}
      {isCreating && <NewGroupDialog source={null} onClose={() => setIsCreating(false)} />}
    </Page>
  )
}

interface GroupsEmptyProps {
  readonly filterText: string
  readonly onFilter: (text: string) => void
  readonly countOf: (condition: string) => number
  readonly isPartial: boolean
}

function GroupsEmpty({ filterText, onFilter, countOf, isPartial }: GroupsEmptyProps) {
  if (filterText !== '') {
    return (
      <EmptyState
        title="No consumer group matches this filter"
        action={<Button onClick={() => onFilter('')}>Clear filter</Button>}
      >
        <ConditionCounts value={filterText} onChange={onFilter} countOf={countOf} />
      </EmptyState>
    )
  }
  return (
    <EmptyState
      title={
        isPartial ? 'The brokers that responded coordinate no groups' : 'This cluster has no consumer groups'
      }
    >
      A group appears when the first consumer joins it or commits an offset. Consumers that use assign() and
      do not commit offsets are not listed.
    </EmptyState>
  )
}
