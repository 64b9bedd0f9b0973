import { useCallbackRef, useDebouncedValue, useMediaQuery } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { AppError } from '#contract/errors'
import { type SqlSpan, sqlParameters, sqlStatements, sqlTokens } from '#contract/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { CodeEditor } from '../../ui/code-editor/code-editor.tsx'
import type { CodeEditorHandle, TextProblem, TextRange } from '../../ui/code-editor/code-editor-props.ts'
import { Page } from '../../ui/page.tsx'
import { SplitPane } from '../../ui/split-pane.tsx'
import { TextField } from '../../ui/text-field.tsx'
import { describeWord, suggest } from './completion.ts'
import { sqlQueries } from './queries.ts'
import { QueryActions } from './query-actions.tsx'
import { applyOpeningState, changeQueryState, readQueryState, titleOf, useQueryState } from './query-tabs.ts'
import { Results } from './results.tsx'
import { ScanBanner } from './scan-banner.tsx'
import { conditionHints } from './scan-text.ts'
import { SidePanel } from './side-panel.tsx'
import { spansAt, statementOf, useRun } from './use-run.ts'
import { useVocabulary } from './use-vocabulary.ts'
import './sql.css'

/** The statement is checked after this pause in typing. */
const CHECK_DELAY_MS = 600

export function SqlPage() {
  const { path, params } = useCurrentPage()
  const name = params['name']
  useLayoutEffect(() => applyOpeningState(path, name), [path, name])
  return <QueryTab key={path} path={path} name={name} />
}

function QueryTab({ path, name }: { readonly path: string; readonly name: string | undefined }) {
  const saved = useQuery(sqlQueries.saved(useClient())).data?.find((one) => one.name === name)
  const { draft, scope, runIds } = useQueryState()
  const text = draft ?? saved?.text ?? ''
  const editor = useRef<CodeEditorHandle>(null)
  const [selection, setSelection] = useState<TextRange>({ start: 0, end: 0 })
  // A shortcut can fire before React has rendered the previous edit.
  const latestSelection = useRef(selection)
  const [appended, setAppended] = useState<{ readonly offset: number } | null>(null)
  useEffect(() => {
    if (appended !== null) editor.current?.goTo(appended.offset)
  }, [appended])
  const isNarrow = useMediaQuery('(max-width: 1000px)')
  const run = useRun(path)
  const spans = spansAt(text, selection)
  const [first] = spans
  const vocabulary = useVocabulary(first?.text ?? '')
  const check = useCheck(run.state.type === 'asking' ? run.state.span : first)
  const problem = run.state.type === 'failed' ? problemOf(run.state.error, run.state.span) : check.problem

  const onRun = () =>
    run.start(
      run.state.type === 'asking'
        ? run.state.spans
        : spansAt(readQueryState(path).draft ?? saved?.text ?? '', latestSelection.current),
    )
  const onInsert = useCallbackRef((inserted: string) => editor.current?.insert(inserted))
  const onQuery = useCallbackRef((query: string) => {
    const endsWithSemicolon = (sqlTokens(text).at(-1)?.text ?? ';') === ';'
    const next = `${text.trimEnd()}${endsWithSemicolon ? '' : '\n;'}\n\n${query}`.trimStart()
    changeQueryState(path, { draft: next })
    setAppended({ offset: next.length })
    run.start(sqlStatements(next).slice(-1))
  })
  const top = (
    <div className="sql-column">
      <CodeEditor
        ref={editor}
        label="SQL query"
        language="sql"
        placeholder="SELECT * FROM orders LIMIT 100"
        value={text}
        onChange={(next) => {
          changeQueryState(path, { draft: next === saved?.text ? null : next })
          run.dismiss()
        }}
        onSelectionChange={(next) => {
          latestSelection.current = next
          setSelection(next)
        }}
        onSubmit={onRun}
        activeRange={first && { start: first.start, end: spans.at(-1)?.end ?? first.end }}
        lineHints={check.hints}
        problems={problem !== undefined && problem.end > problem.start ? [problem] : []}
        suggest={(line, caret) => suggest(vocabulary(), line, caret)}
        describe={(word) => describeWord(vocabulary(), word)}
      />
      <Parameters path={path} text={text} onEdit={run.dismiss} onRun={onRun} />
      <ScanBanner
        {...check}
        run={run.state}
        problem={problem?.message}
        scope={scope}
        onScope={(next) => changeQueryState(path, { scope: next })}
        onRun={onRun}
        onStop={run.stop}
      />
    </div>
  )
  const results = <Results runIds={runIds} isOutdated={run.state.type !== 'idle'} onQuery={onQuery} />
  return (
    <Page
      title={titleOf(name)}
      summary={
        saved && (
          <span className="secondary">
            {saved.name}.sql{text === saved.text ? '' : ', edited'}
          </span>
        )
      }
      actions={
        <QueryActions
          path={path}
          text={text}
          savedName={saved?.name}
          runLabel={selection.end > selection.start ? 'Run selection' : 'Run'}
          onRun={onRun}
          onRunAll={() => run.start(sqlStatements(text))}
        />
      }
    >
      <div className="sql-page sql-column">
        <SplitPane
          label="Resize tables"
          storageKey="sql-side"
          sidePosition="left"
          initialSize={220}
          minSize={160}
          maxSize={480}
          side={isNarrow ? null : <SidePanel onInsert={onInsert} onQuery={onQuery} />}
          main={
            <SplitPane
              label="Resize results"
              storageKey="sql-results"
              sidePosition="bottom"
              initialSize={Math.round(window.innerHeight * 0.48)}
              minSize={120}
              maxSize={window.innerHeight - 280}
              main={top}
              side={results}
            />
          }
        />
      </div>
    </Page>
  )
}

/** Checks the statement and estimates its scan while the user types. */
function useCheck(span: SqlSpan | undefined) {
  const [text] = useDebouncedValue(span?.text ?? '', CHECK_DELAY_MS)
  const [parameters] = useDebouncedValue(useQueryState().parameters, CHECK_DELAY_MS)
  const statement = statementOf(useConnectionId(), text, parameters)
  const { data, error, dataUpdatedAt, isPlaceholderData } = useQuery({
    ...sqlQueries.explain(useClient(), statement),
    enabled: text !== '',
    placeholderData: keepPreviousData,
  })
  return {
    scans: span && data,
    hints: span?.text === text && !isPlaceholderData ? conditionHints(data ?? [], span.start) : [],
    readAtMs: dataUpdatedAt,
    problem: error !== null && span?.text === text ? problemOf(error, span) : undefined,
  }
}

/** The range is empty if the error has no position. */
function problemOf(error: unknown, span: SqlSpan): TextProblem {
  const offset = error instanceof AppError ? error.detail['offset'] : undefined
  const message = errorMessage(error)
  if (typeof offset !== 'number') return { message, start: 0, end: 0 }
  const tokens = sqlTokens(span.text)
  const first = tokens.findLastIndex(({ start }) => start <= offset)
  let last = first
  while (tokens[last + 1]?.text === '.' && last + 2 < tokens.length) last += 2
  return {
    message,
    start: span.start + (tokens[first]?.start ?? 0),
    end: span.start + (tokens[last]?.end ?? 0),
  }
}

function Parameters({
  path,
  text,
  onEdit,
  onRun,
}: {
  readonly path: string
  readonly text: string
  readonly onEdit: () => void
  readonly onRun: () => void
}) {
  const { parameters } = useQueryState()
  const names = [...new Set(sqlParameters(text).map((use) => use.text))]
  if (names.length === 0) return null
  return (
    <div className="sql-parameters" role="group" aria-label="Parameters">
      {names.map((name) => (
        <div key={name} className="row">
          <span className="mono secondary">:{name}</span>
          <TextField
            isData
            ariaLabel={`Value of :${name}`}
            placeholder="text or number"
            value={Object.hasOwn(parameters, name) ? (parameters[name] ?? '') : ''}
            onKeyDown={(event) => event.key === 'Enter' && !event.ctrlKey && !event.metaKey && onRun()}
            onChange={(value) => {
              changeQueryState(path, { parameters: { ...parameters, [name]: value } })
              onEdit()
            }}
          />
        </div>
      ))}
    </div>
  )
}
