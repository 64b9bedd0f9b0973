/** Runs statements. A run continues while another tab is open, and stops when its tab closes. */
import { useQueryClient } from '@tanstack/react-query'
import type { SqlProgress, SqlScope, SqlStatement } from '#contract/sql'
import { type SqlSpan, sqlParameters, sqlStatements } from '#contract/sql-text'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { onTabClosed, usePageState, writePageState } from '../../navigation/page-state.ts'
import type { TextRange } from '../../ui/code-editor/code-editor-props.ts'
import { sqlQueries } from './queries.ts'
import { changeQueryState, readQueryState } from './query-tabs.ts'
import { isLarge } from './scan-text.ts'

export type RunState =
  | { readonly type: 'idle' | 'running' | 'stopped' }
  /** The statement would read a lot of data, so the user must first choose which records to read. */
  | { readonly type: 'asking'; readonly span: SqlSpan; readonly spans: readonly SqlSpan[] }
  | { readonly type: 'failed'; readonly span: SqlSpan; readonly error: unknown }

const IDLE: RunState = { type: 'idle' }
const STARTING: SqlProgress = { step: 'Starting', doneRecords: 0, totalRecords: 0 }
const controllers = new Map<string, AbortController>()
onTabClosed((path) => controllers.get(path)?.abort())

/** The progress changes often. It is separate from the state, so that only `ScanBanner` re-renders. */
export function useProgress(): SqlProgress {
  return usePageState('progress', STARTING)[0]
}

export function useRun(path: string) {
  const client = useClient()
  const cache = useQueryClient()
  const connectionId = useConnectionId()
  const [state, setState] = usePageState<RunState>('run', IDLE)
  const setProgress = (value: SqlProgress) => writePageState(path, 'progress', { value, isStored: false })

  const runOne = async (input: SqlStatement & { scope: SqlScope }, runIds: string[], signal: AbortSignal) => {
    for await (const item of client.sql.run(input, { signal })) {
      if ('step' in item) setProgress(item)
      else {
        cache.setQueryData(sqlQueries.history(client).queryKey, (runs = []) => [
          item,
          ...runs.filter(({ id }) => id !== item.id),
        ])
        runIds.push(item.id)
        changeQueryState(path, { runIds: [...runIds] })
      }
    }
  }

  const start = async (spans: readonly SqlSpan[]) => {
    let [span] = spans
    if (span === undefined) return
    const controller = new AbortController()
    const { signal } = controller
    controllers.get(path)?.abort()
    controllers.set(path, controller)
    const { scope, parameters } = readQueryState(path)
    const runIds: string[] = []
    setProgress(STARTING)
    setState({ type: 'running' })
    try {
      for (span of spans) {
        const statement = statementOf(connectionId, span.text, parameters)
        // Ignore a failed estimate. The run reports the same error and adds it to the history.
        const scans =
          scope === null ? await cache.fetchQuery(sqlQueries.explain(client, statement)).catch(() => []) : []
        signal.throwIfAborted()
        if (isLarge(scans)) return setState({ type: 'asking', span, spans })
        await runOne({ ...statement, scope: scope ?? 'all' }, runIds, signal)
      }
      setState(IDLE)
    } catch (error) {
      if (!signal.aborted) setState({ type: 'failed', span, error })
    } finally {
      if (controllers.get(path) === controller) controllers.delete(path)
      void cache.invalidateQueries({ queryKey: sqlQueries.changing })
    }
  }

  return {
    state,
    start: (spans: readonly SqlSpan[]) => void start(spans),
    stop: () => {
      controllers.get(path)?.abort()
      setState({ type: 'stopped' })
    },
    /** Clears the error or the scope prompt after an edit. */
    dismiss: () => {
      if (!controllers.has(path)) setState(IDLE)
    },
  }
}

/** An empty field is a missing value. */
export function statementOf(
  connectionId: ConnectionId,
  text: string,
  values: SqlStatement['parameters'],
): SqlStatement {
  const names = sqlParameters(text).map((use) => use.text)
  return {
    connectionId,
    text,
    parameters: Object.fromEntries(
      Object.entries(values).filter(([name, value]) => names.includes(name) && value !== ''),
    ),
  }
}

/** Returns the selected statements, or the statement at the cursor. The comment above a statement belongs to it. */
export function spansAt(text: string, { start, end }: TextRange): SqlSpan[] {
  if (end > start)
    return sqlStatements(text.slice(start, end)).map((span) => ({
      ...span,
      start: start + span.start,
      end: start + span.end,
    }))
  const all = sqlStatements(text)
  const index = all.findLastIndex((span) => span.start <= start)
  const isBelow = index < 0 || text.slice(all[index]?.end, start).includes('\n')
  const span = (isBelow ? all[index + 1] : undefined) ?? all[index]
  return span === undefined ? [] : [span]
}
