import { useQuery } from '@tanstack/react-query'
import { Ellipsis } from 'lucide-react'
import { useCallback, useRef, useState } from 'react'
import { z } from 'zod'
import { SchemaType } from '#contract/kafka/schemas'
import { useClient } from '../../bridge/client-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { schemaQueries } from '../../domain/requests/queries.ts'
import { useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { routes } from '../../navigation/routes.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { useTablePreferences } from '../../ui/data-table/use-table-preferences.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { useInspector } from '../../ui/layout/slots.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { subjectColumns } from './columns.tsx'
import { NewSchemaDialog } from './new-schema-dialog.tsx'
import { isNoRegistryError, OutOfDate, RegistryFailure } from './registry-states.tsx'
import { SchemasStatusBar, SchemasSummary } from './schemas-status.tsx'
import { SchemasToolbar } from './schemas-toolbar.tsx'
import { SubjectInspector } from './subject-inspector.tsx'
import { type SubjectRow, subjectRowKey } from './subject-row.ts'
import { useSubjectActions } from './use-subject-actions.tsx'
import { useSubjectRows } from './use-subject-rows.ts'
import './schemas.css'
import { NewButton } from '../../ui/button.tsx'

const NO_NAMES: readonly string[] = []
const NO_SELECTION: ReadonlySet<string> = new Set()

const SearchParams = z.object({ dialog: z.enum(['create']).optional().catch(undefined) })

const parseStoredBoolean = (value: unknown) => (typeof value === 'boolean' ? value : null)
const parseStoredSchemaType = (value: unknown) => SchemaType.safeParse(value).data ?? null

export function SchemasPage() {
  const client = useClient()
  const connectionId = useConnectionId()
  const [{ dialog }, setSearch] = useSearchState(SearchParams)
  const [showsDeleted, setShowsDeleted] = usePageState('withDeleted', false, parseStoredBoolean)
  const subjectsQuery = useQuery({
    ...schemaQueries.list(client, connectionId, showsDeleted),
    placeholderData: (previousData) => previousData,
  })
  const subjects = subjectsQuery.data?.subjects ?? NO_NAMES
  const [filterText, setFilterText] = useFilterText()
  const [type, setType] = usePageState<SchemaType | null>('type', null, parseStoredSchemaType)
  const [visibleNames, setVisibleNames] = useState<readonly string[]>(NO_NAMES)
  const [activeSubject, setActiveSubject] = usePageState<string | null>('active', null)
  const [selected, setSelected] = usePageState('selected', NO_SELECTION)
  const preferences = useTablePreferences('schemas', { columnId: 'subject', isDescending: false })
  const table = useRef<DataTableHandle>(null)
  const inspector = useInspector()
  const openPage = useOpenPage()
  const actions = useSubjectActions()
  const { readOnlyReason } = useGuardedAction()
  const filter = { text: filterText, type }
  const { rows, counts, stats, isSearching, searchError } = useSubjectRows({
    subjects,
    visibleNames,
    selectedNames: selected,
    filter,
    sort: preferences.sort,
  })
  const onVisibleRows = useCallback((visibleRows: readonly SubjectRow[]) => {
    const nextNames = visibleRows.map(subjectRowKey)
    setVisibleNames((current) => (current.join('\n') === nextNames.join('\n') ? current : nextNames))
  }, [])
  const registry = subjectsQuery.data
  const isRegistryUnavailable =
    subjectsQuery.isError && (registry === undefined || isNoRegistryError(subjectsQuery.error))

  return (
    <Page
      title="Schemas"
      summary={
        !isRegistryUnavailable &&
        registry !== undefined && (
          <SchemasSummary
            count={subjects.length}
            counts={counts}
            isIncomplete={registry.caveats.length > 0}
          />
        )
      }
      actions={
        !isRegistryUnavailable && (
          <>
            <NewButton
              noun="schema"
              disabledReason={readOnlyReason}
              onClick={() => setSearch({ dialog: 'create' })}
            />
            <MenuButton
              position="bottom-end"
              label="Schemas menu"
              entries={[
                {
                  id: 'deleted',
                  label: 'Show deleted subjects',
                  isChecked: showsDeleted,
                  onSelect: () => setShowsDeleted(!showsDeleted),
                },
              ]}
            >
              <IconButton label="Schemas menu" icon={<Ellipsis size={16} />} />
            </MenuButton>
          </>
        )
      }
    >
      {isRegistryUnavailable ? (
        <RegistryFailure error={subjectsQuery.error} onRetry={() => void subjectsQuery.refetch()} />
      ) : (
        <>
          {subjectsQuery.isError && (
            <OutOfDate
              error={subjectsQuery.error}
              updatedAtMs={subjectsQuery.dataUpdatedAt}
              onRetry={() => void subjectsQuery.refetch()}
            />
          )}
          <CaveatNotes caveats={registry?.caveats} />
          {searchError !== null && (
            <Notice>The filter matches only subject names. {errorMessage(searchError)}</Notice>
          )}
          <SchemasToolbar
            rows={rows}
            counts={registry === undefined ? null : counts}
            filter={filter}
            onTextChange={setFilterText}
            onTypeChange={setType}
            onFocusRows={() => table.current?.focus()}
            selectedSubjects={selected}
            onClearSelection={() => setSelected(NO_SELECTION)}
            defaultLevel={registry?.compatibility ?? null}
            preferences={preferences}
            actions={actions}
          />
          <DataTable
            ref={table}
            label="Schemas"
            rows={rows}
            isSorted
            rowKey={subjectRowKey}
            columns={subjectColumns}
            shouldReuseRowElements
            storageKey="schemas"
            preferences={preferences}
            isLoading={
              subjectsQuery.isPending ||
              (rows.length === 0 && (subjectsQuery.isPlaceholderData || stats.isLoadingAll))
            }
            empty={
              <NoSubjects
                isFiltered={filterText !== '' || type !== null}
                isSearching={isSearching}
                onClear={() => {
                  setFilterText('')
                  setType(null)
                }}
              />
            }
            onOpen={({ subject }) => openPage(routes.schema(connectionId, subject))}
            onPreview={inspector.toggle}
            initialActiveKey={activeSubject}
            onActiveChange={(row) => setActiveSubject(row === null ? null : row.subject)}
            rowMenu={({ details }) => (details === undefined ? [] : actions.rowMenuItems(details))}
            onVisibleRows={onVisibleRows}
            csv={{
              readAll: stats.readAll,
              isIncomplete: registry !== undefined && registry.caveats.length > 0,
            }}
            selection={{ selected, onChange: setSelected }}
            rowTone={({ details }) => (typeof details?.error === 'string' ? 'bad' : undefined)}
          />
          <SchemasStatusBar
            shownCount={rows.length}
            totalCount={subjects.length}
            url={registry?.url ?? null}
            updatedAtMs={Math.min(subjectsQuery.dataUpdatedAt, stats.oldestReadAtMs)}
            error={subjectsQuery.error ?? stats.error}
          />
          <SubjectInspector row={rows.find(({ subject }) => subject === activeSubject)} actions={actions} />
        </>
      )}
      {actions.dialogs}
      {dialog === 'create' && !isRegistryUnavailable && (
        <NewSchemaDialog subjects={subjects} onClose={() => setSearch({ dialog: undefined })} />
      )}
    </Page>
  )
}

function NoSubjects(props: {
  readonly isFiltered: boolean
  readonly isSearching: boolean
  readonly onClear: () => void
}) {
  if (!props.isFiltered) {
    return (
      <EmptyState title="No schemas">
        A schema describes the records of a topic. Create the first schema here, or start a producer that
        registers its schema.
      </EmptyState>
    )
  }
  if (props.isSearching) return <EmptyState title="Searching fields and ids" />
  return (
    <EmptyState
      title="No schema matches this filter"
      action={<Button onClick={props.onClear}>Clear filter</Button>}
    />
  )
}
