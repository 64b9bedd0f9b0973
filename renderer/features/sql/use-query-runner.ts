/**
 * Runs SQL statements. A run continues if the user switches to another tab, and stops if the user closes the tab that
 * started it.
 */
import { useQueryClient } from '@tanstack/react-query'
import type { SqlProgress, SqlScope, SqlStatement } from '#contract/kafka/sql'
import type { ConnectionId } from '#contract/values'
import { findSqlParameters, type SqlSpan, splitSqlStatements } from '#logic/sql/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { onTabClosed, usePageState, writePageState } from '../../navigation/page-state.ts'
import type { TextRange } from '../../ui/code-editor/code-editor-props.ts'
import { sqlQueries } from './queries.ts'
import { changeQueryState, readQueryState } from './query-tabs.ts'
import { isLargeScan } from './scan-text.ts'

export type RunState =
  | { readonly type: 'idle' | 'running' | 'stopped' }
  /** The statement would read a lot of data, so the user must first choose which records to read. */
  | { readonly type: 'asking'; readonly span: SqlSpan; readonly spans: readonly SqlSpan[] }
  | { readonly type: 'failed'; readonly span: SqlSpan; readonly error: unknown }

const IDLE: RunState = { type: 'idle' }
const INITIAL_PROGRESS: SqlProgress = { step: 'Starting', doneRecords: 0, totalRecords: 0 }
const abortControllersByPath = new Map<string, AbortController>()
onTabClosed((path) => abortControllersByPath.get(path)?.abort())

/**
 * Returns the progress of the current run. It is stored separately from `RunState`, so that its frequent updates
 * re-render only `ScanBanner`.
 */
export function useProgress(): SqlProgress {
  return usePageState('progress', INITIAL_PROGRESS)[0]
}

export function useQueryRunner(path: string) {
  const client = useClient()
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const [state, setState] = usePageState<RunState>('run', IDLE)
  const setProgress = (value: SqlProgress) => writePageState(path, 'progress', { value, isStored: false })

  const runStatement = async (
    input: SqlStatement & { scope: SqlScope },
    runIds: string[],
    signal: AbortSignal,
  ) => {
    for await (const event of client.sql.run(input, { signal })) {
      if ('step' in event) setProgress(event)
      else {
        queryClient.setQueryData(sqlQueries.history(client).queryKey, (runs = []) => [
          event,
          ...runs.filter(({ id }) => id !== event.id),
        ])
        runIds.push(event.id)
        changeQueryState(path, { runIds: [...runIds] })
      }
    }
  }

  const start = async (spans: readonly SqlSpan[]) => {
    let [span] = spans
    if (span === undefined) return
    const controller = new AbortController()
    const { signal } = controller
    abortControllersByPath.get(path)?.abort()
    abortControllersByPath.set(path, controller)
    const { scope, parameters } = readQueryState(path)
    const runIds: string[] = []
    setProgress(INITIAL_PROGRESS)
    setState({ type: 'running' })
    try {
      for (span of spans) {
        const statement = buildStatement(connectionId, span.text, parameters)
        // Ignore an error from the scan estimate, because the run itself will fail with the same error, and the history
        // records that failure.
        const scans =
          scope === null
            ? await queryClient.fetchQuery(sqlQueries.explain(client, statement)).catch(() => [])
            : []
        signal.throwIfAborted()
        if (isLargeScan(scans)) return setState({ type: 'asking', span, spans })
        await runStatement({ ...statement, scope: scope ?? 'all' }, runIds, signal)
      }
      setState(IDLE)
    } catch (error) {
      if (!signal.aborted) setState({ type: 'failed', span, error })
    } finally {
      if (abortControllersByPath.get(path) === controller) abortControllersByPath.delete(path)
      void queryClient.invalidateQueries({ queryKey: sqlQueries.mutableDataKey })
    }
  }

  return {
    state,
    start: (spans: readonly SqlSpan[]) => void start(spans),
    stop: () => {
      abortControllersByPath.get(path)?.abort()
      setState({ type: 'stopped' })
    },
    /** Clears the error, or the prompt that asks which records to read. Call it after an edit. */
    dismiss: () => {
      if (!abortControllersByPath.has(path)) setState(IDLE)
    },
  }
}

/** Builds a statement with the parameters that its text uses. A parameter with an empty value is omitted. */
export function buildStatement(
  connectionId: ConnectionId,
  text: string,
  values: SqlStatement['parameters'],
): SqlStatement {
  const names = findSqlParameters(text).map((occurrence) => occurrence.text)
  return {
    connectionId,
    text,
    parameters: Object.fromEntries(
      Object.entries(values).filter(([name, value]) => names.includes(name) && value !== ''),
    ),
  }
}

/**
 * Returns the selected statements, or the statement at the cursor. A comment above a statement counts as part of that
 * statement.
 */
export function findStatementsAt(text: string, { start, end }: TextRange): SqlSpan[] {
  if (end > start)
    return splitSqlStatements(text.slice(start, end)).map((span) => ({
      ...span,
      start: start + span.start,
      end: start + span.end,
    }))
  const statements = splitSqlStatements(text)
  const index = statements.findLastIndex((span) => span.start <= start)
  const isCursorBelowStatement = index < 0 || text.slice(statements[index]?.end, start).includes('\n')
  const span = (isCursorBelowStatement ? statements[index + 1] : undefined) ?? statements[index]
  return span === undefined ? [] : [span]
}
