import { memo, useMemo, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { KsqlRecordError } from '#contract/kafka/ksql'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { asText } from '../../../lib/local-store.ts'
import { PageLink } from '../../../navigation/navigation.tsx'
import { usePageState } from '../../../navigation/page-state.ts'
import { routes } from '../../../navigation/routes.ts'
import { Badge, StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { explainNoOutput } from '../debug/debug-text.ts'
import { useTimeText } from '../debug/record-parts.tsx'
import { ResultChart } from '../result-chart.tsx'
import { ResultGrid } from '../result-grid.tsx'
import { MAX_LIVE_ROWS, type ResultView } from './live-result.ts'
import { RunMessages } from './run-messages.tsx'
import type { StreamingRun } from './use-streaming-run.ts'

const VIEWS = ['Table', 'Changes', 'Chart'].map((label) => ({ value: label, label }))

export const StreamingResults = memo(function StreamingResults({
  run,
  title,
  shownMessages = [],
}: Pick<RowsProps, 'run' | 'title'> & {
  /** What the page says at its top. */
  readonly shownMessages?: readonly string[]
}) {
  const { result, progress } = run
  const caveats = progress?.caveats?.filter(
    ({ message }) => !shownMessages.some((shown) => message.endsWith(shown)),
  )
  return (
    <section className="sql-results sql-column" aria-label="Results">
      {result === null ? (
        <RunMessages {...run} />
      ) : (
        <Rows
          run={run}
          latest={result}
          title={title}
          waitingText={title && 'Rows appear here as the query writes them.'}
        />
      )}
      <CaveatNotes caveats={caveats} />
      {progress !== null && <RecordErrors {...progress} />}
    </section>
  )
})

interface RowsProps {
  readonly run: StreamingRun
  readonly latest: ResultView
  readonly title?: string | undefined
  /** What to say while a remote engine, which reports no progress, has sent no row. */
  readonly waitingText?: string | undefined
}

export function Rows({ run, latest, waitingText, title }: RowsProps) {
  const timeText = useTimeText()
  const { stages = [], openWindows = null } = run.progress ?? {}
  const [selectedView, setView] = usePageState('streamingView', 'Table', asText)
  const [held, setHeld] = useState<ResultView | null>(null)
  const isHeld = held?.columns === latest.columns
  const { columns, rows, changes, changeCount, isLive, isTable, hasDroppedRows } = isHeld ? held : latest
  const changeColumns = useMemo(() => [{ name: 'change', type: 'STRING' }, ...columns], [columns])
  const views = VIEWS.filter(({ value }) => value !== 'Changes' || isTable)
  const view = views.some(({ value }) => value === selectedView) ? selectedView : 'Table'
  const isRunning = run.state === 'running'
  const readCount = run.progress?.readCount ?? 0
  return (
    <>
      <div className="sql-bar sql-bar--wraps">
        {title && <strong>{title}</strong>}
        <Segmented label="View" value={view} options={views} onChange={setView} />
        {isLive && <StateDot tone={isRunning ? 'good' : 'unknown'} label={isRunning ? 'Live' : 'Stopped'} />}
        <span className="secondary truncate">
          {isTable
            ? `${plural(rows.length, 'row')}, ${plural(changeCount, 'change')}`
            : plural(changeCount, 'row')}
          {readCount > 0 && ` from ${plural(readCount, 'record')}`}
        </span>
        {(view === 'Changes' ? changeCount > changes.length : hasDroppedRows) && (
          <Badge tone="notice">Only the newest {formatInteger(MAX_LIVE_ROWS)} are kept</Badge>
        )}
        <span className="fill" />
        {(isHeld || (isLive && isRunning)) && (
          <Button variant="quiet" onClick={() => setHeld(isHeld ? null : latest)}>
            {isHeld ? `Show ${plural(latest.changeCount - changeCount, 'new change')}` : 'Hold the rows'}
          </Button>
        )}
      </div>
      {changeCount === 0 && isRunning ? (
        <EmptyState
          title={readCount === 0 ? 'Waiting for records' : `No result from ${plural(readCount, 'record')}`}
        >
          {readCount === 0
            ? (waitingText ??
              'The query has not read any records yet. To include existing records, start from the beginning.')
            : explainNoOutput(stages, openWindows, timeText)}
        </EmptyState>
      ) : (
        <div className="sql-views fill-row" data-view={view}>
          {view === 'Table' && <ResultGrid columns={columns} rows={rows} />}
          {view === 'Changes' && <ResultGrid columns={changeColumns} rows={changes} />}
          {view === 'Chart' && (
            <ResultChart columns={columns} rows={rows} isLoading={false} showsGrid={false} />
          )}
        </div>
      )}
    </>
  )
}

/** Says how many records a query could not handle, and links to the last one. */
export function RecordErrors({
  errorCount,
  lastError,
}: {
  readonly errorCount: number
  readonly lastError: KsqlRecordError | null
}) {
  const connectionId = useConnectionId()
  if (lastError === null) return null
  const { topic, partition, offset, message } = lastError
  return (
    <Notice>
      <span className="fill">
        {plural(errorCount, 'error')} in records. The last one: {message}
      </span>
      {offset >= 0 && (
        <PageLink
          to={routes.topic(connectionId, topic, { since: `offset ${offset}`, parts: String(partition) })}
        >
          Show the record
        </PageLink>
      )}
    </Notice>
  )
}
