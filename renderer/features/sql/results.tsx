import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Download, Pin, PinOff } from 'lucide-react'
import { memo, useMemo, useState } from 'react'
import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import { SqlExportFormat, type SqlResult, type SqlRun } from '#contract/kafka/sql'
import { formatRowAsJson } from '#logic/sql/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useOpenCopy } from '../../domain/copy/copy-draft.ts'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { formatDateTime } from '../../lib/format-time.ts'
import { asText } from '../../lib/local-store.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import { CodeEditor } from '../../ui/code-editor/code-editor.tsx'
import { ErrorState } from '../../ui/empty-state.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Examples } from './examples.tsx'
import { ProduceDialog } from './produce-dialog.tsx'
import { sqlQueries } from './queries.ts'
import { ResultChart } from './result-chart.tsx'
import { ExportDialog, FORMAT_NAMES } from './result-dialogs.tsx'
import { ResultGrid } from './result-grid.tsx'
import { formatSnapshotTime } from './scan-text.ts'
import { useSqlMutation } from './use-sql-mutation.ts'

const VIEWS = ['Grid', 'Chart', 'Both', 'JSON'].map((label) => ({ value: label, label }))
/**
 * Maximum number of result pages to load. The limit keeps the UI's memory use low. Exports still include all rows.
 */
const MAX_PAGES = 20
const ROWS_CACHE_TTL_MS = 30_000

interface ResultsProps {
  readonly runIds: readonly string[]
  /** True if the user has started a newer query that has not returned a result. */
  readonly isOutdated: boolean
  readonly onQuery: (text: string) => void
}

export const Results = memo(function Results({ runIds, isOutdated, onQuery }: ResultsProps) {
  const historyQuery = useQuery(sqlQueries.history(useClient()))
  const [selectedRunId, setSelectedRunId] = usePageState('result', '', asText)
  const runId = runIds.includes(selectedRunId) ? selectedRunId : runIds.at(-1)
  const run = historyQuery.data?.find(({ id }) => id === runId)
  if (!run?.result) return historyQuery.isPending ? null : <Examples onQuery={onQuery} />
  return (
    <div className="sql-results sql-column" data-outdated={isOutdated}>
      {runIds.length > 1 && (
        <div className="sql-bar">
          <Segmented
            label="Statement"
            value={run.id}
            onChange={setSelectedRunId}
            options={runIds.map((value, index) => ({ value, label: `Result ${index + 1}` }))}
          />
        </div>
      )}
      <Result key={run.id} run={run} result={run.result} isOutdated={isOutdated} />
    </div>
  )
})

function Result({
  run,
  result,
  isOutdated,
}: {
  readonly run: SqlRun
  readonly result: SqlResult
  readonly isOutdated: boolean
}) {
  const client = useClient()
  const { settings } = useSettings()
  const openCopy = useOpenCopy()
  const { readOnlyReason } = useGuardedAction()
  const { columns, rowCount, snapshotAtMs } = result
  const [selectedView, setView] = usePageState('view', 'Grid', asText)
  const view = rowCount === 0 && selectedView !== 'JSON' ? 'Grid' : selectedView
  const [dialog, setDialog] = useState<SqlExportFormat | 'produce' | null>(null)
  const [message, setMessage] = useState('')
  const pinMutation = useSqlMutation(({ client }) =>
    client.sql.pin({ runId: run.id, isPinned: !run.isPinned }),
  )
  const rowsQuery = useInfiniteQuery({
    queryKey: ['sql', 'rows', run.id, useMaskingKey()],
    queryFn: ({ pageParam, signal }) => client.sql.rows({ runId: run.id, offset: pageParam }, { signal }),
    initialPageParam: 0,
    getNextPageParam: (lastPage, allPages, offset) =>
      offset + lastPage.length < rowCount && allPages.length < MAX_PAGES ? offset + lastPage.length : null,
    staleTime: 'static',
    gcTime: ROWS_CACHE_TTL_MS,
  })
  const rows = useMemo(() => rowsQuery.data?.pages.flat() ?? [], [rowsQuery.data])
  const json = useMemo(
    () =>
      view === 'JSON' ? `[\n${rows.map((row) => `  ${formatRowAsJson(columns, row)}`).join(',\n')}\n]` : '',
    [view, rows, columns],
  )
  const snapshotNote =
    snapshotAtMs === null
      ? ''
      : ` from the snapshot of ${formatSnapshotTime(snapshotAtMs, run.startedAtMs, settings.timeZone)},`
  const dialogProps = {
    runId: run.id,
    rowCount,
    onClose: () => setDialog(null),
    onDone: (text: string) => {
      setMessage(text)
      setDialog(null)
    },
  }
  return (
    <>
      <div className="sql-bar">
        <Segmented label="View" value={selectedView} options={VIEWS} onChange={setView} />
        <span className="secondary truncate" role="status">
          {isOutdated && 'Previous result: '}
          {plural(rowCount, 'row')}
          {snapshotNote} in {formatDuration(run.elapsedMs)}
        </span>
        <span className="fill" />
        <Button
          variant="quiet"
          icon={run.isPinned ? <PinOff size={14} /> : <Pin size={14} />}
          onClick={() => pinMutation.mutate()}
        >
          {run.isPinned ? 'Unpin' : 'Pin'}
        </Button>
        <MenuButton
          position="bottom-end"
          entries={[
            ...SqlExportFormat.options.map((id) => ({
              id,
              label: `${FORMAT_NAMES[id]}…`,
              onSelect: () => setDialog(id),
            })),
            'divider',
            {
              id: 'produce',
              label: 'Produce to a topic…',
              disabledReason: readOnlyReason,
              onSelect: () => setDialog('produce'),
            },
            {
              id: 'copy',
              label: 'Copy to any cluster, with rules…',
              onSelect: () => openCopy({ sourceType: 'sql', runId: run.id }),
            },
          ]}
        >
          <Button variant="quiet" icon={<Download size={14} />}>
            Export
          </Button>
        </MenuButton>
      </div>
      <CaveatNotes caveats={result.caveats} />
      {(pinMutation.error !== null || message !== '') && (
        <p className="sql-bar" role="status">
          {pinMutation.error === null ? message : errorMessage(pinMutation.error)}
        </p>
      )}
      {rowsQuery.error === null ? (
        <div className="sql-views fill-row" data-view={view}>
          {view === 'Grid' && <ResultGrid columns={columns} rows={rows} isLoading={rowsQuery.isPending} />}
          {(view === 'Chart' || view === 'Both') && (
            <ResultChart
              columns={columns}
              rows={rows}
              isLoading={rowsQuery.isPending}
              showsGrid={view === 'Both'}
            />
          )}
          {view === 'JSON' && <CodeEditor label="Result as JSON" language="json" value={json} />}
        </div>
      ) : (
        <ErrorState title="The rows are not available" message={errorMessage(rowsQuery.error)} />
      )}
      {rowsQuery.isSuccess && rows.length < rowCount && (
        <div className="sql-bar sql-more secondary">
          Showing the first {formatInteger(rows.length)} of {plural(rowCount, 'row')}. An export contains all
          rows.
          {rowsQuery.hasNextPage && (
            <Button isSmall isBusy={rowsQuery.isFetching} onClick={() => void rowsQuery.fetchNextPage()}>
              Show more
            </Button>
          )}
        </div>
      )}
      <StatusBarText>
        Ran at {formatDateTime(run.startedAtMs, settings.timeZone).slice(0, 19)} and read{' '}
        {plural(result.readRecords, 'record')}, {formatBytes(result.readBytes)}. Times in results are UTC.
      </StatusBarText>
      {dialog === 'produce' ? (
        <ProduceDialog {...dialogProps} />
      ) : (
        dialog !== null && <ExportDialog {...dialogProps} format={dialog} />
      )}
    </>
  )
}
