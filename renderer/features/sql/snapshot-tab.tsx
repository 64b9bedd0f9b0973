import { useCallbackRef, useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { AppError } from '#contract/errors'
import { findSqlParameters, type SqlSpan, splitSqlStatements, tokenizeSql } from '#logic/sql/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { CodeEditor } from '../../ui/code-editor/code-editor.tsx'
import type { CodeEditorHandle, TextProblem, TextRange } from '../../ui/code-editor/code-editor-props.ts'
import { TextField } from '../../ui/fields/text-field.tsx'
import { describeWord } from './completion.ts'
import { sqlQueries } from './queries.ts'
import { QueryLayout, type QueryTabProps, VALIDATION_DELAY_MS } from './query-layout.tsx'
import { changeQueryState, readQueryState, useQueryState, useRunAtOnce } from './query-tabs.ts'
import { Results } from './results.tsx'
import { ScanBanner } from './scan-banner.tsx'
import { conditionHints } from './scan-text.ts'
import { SidePanel } from './side-panel.tsx'
import { buildStatement, findStatementsAt, useQueryRunner } from './use-query-runner.ts'
import { suggestWhenLoaded, useVocabulary } from './use-vocabulary.ts'

/** A query tab on the snapshot engine. */
export function SnapshotTab(props: QueryTabProps) {
  const { path, text, savedText } = props
  const { scope, runIds } = useQueryState()
  const editor = useRef<CodeEditorHandle>(null)
  const [selection, setSelection] = useState<TextRange>({ start: 0, end: 0 })
  // The selection is also stored in a ref, because a keyboard shortcut can fire before React has rendered the last
  // edit.
  const latestSelection = useRef(selection)
  const [appendedQuery, setAppendedQuery] = useState<{ readonly offset: number } | null>(null)
  useEffect(() => {
    if (appendedQuery !== null) editor.current?.goTo(appendedQuery.offset)
  }, [appendedQuery])
  const runner = useQueryRunner(path)
  const spans = findStatementsAt(text, selection)
  const [firstSpan] = spans
  const getVocabulary = useVocabulary(firstSpan?.text ?? '')
  const validation = useStatementValidation(runner.state.type === 'asking' ? runner.state.span : firstSpan)
  const problem =
    runner.state.type === 'failed' ? toTextProblem(runner.state.error, runner.state.span) : validation.problem

  const onRun = () =>
    runner.start(
      runner.state.type === 'asking'
        ? runner.state.spans
        : findStatementsAt(readQueryState(path).draft ?? savedText ?? '', latestSelection.current),
    )
  const onRunAll = useCallbackRef(() => runner.start(splitSqlStatements(text)))
  useRunAtOnce(path, onRunAll)
  const onInsert = useCallbackRef((insertedText: string) => editor.current?.insert(insertedText))
  const onQuery = useCallbackRef((query: string) => {
    const endsWithSemicolon = (tokenizeSql(text).at(-1)?.text ?? ';') === ';'
    const nextText = `${text.trimEnd()}${endsWithSemicolon ? '' : '\n;'}\n\n${query}`.trimStart()
    changeQueryState(path, { draft: nextText })
    setAppendedQuery({ offset: nextText.length })
    runner.start(splitSqlStatements(nextText).slice(-1))
  })
  return (
    <QueryLayout
      {...props}
      hasSelection={selection.end > selection.start}
      onRun={onRun}
      onRunAll={onRunAll}
      side={<SidePanel onInsert={onInsert} onQuery={onQuery} />}
      results={<Results runIds={runIds} isOutdated={runner.state.type !== 'idle'} onQuery={onQuery} />}
    >
      <CodeEditor
        ref={editor}
        label="SQL query"
        language="sql"
        placeholder="Write a query here, or choose an example below"
        value={text}
        onChange={(next) => {
          changeQueryState(path, { draft: next === savedText ? null : next })
          runner.dismiss()
        }}
        onSelectionChange={(next) => {
          latestSelection.current = next
          setSelection(next)
        }}
        onSubmit={onRun}
        activeRange={firstSpan && { start: firstSpan.start, end: spans.at(-1)?.end ?? firstSpan.end }}
        lineHints={validation.hints}
        problems={problem !== undefined && problem.end > problem.start ? [problem] : []}
        suggest={(line, caret) => suggestWhenLoaded(getVocabulary, line, caret)}
        describe={(word) => describeWord(getVocabulary(), word)}
      />
      <Parameters path={path} text={text} onEdit={runner.dismiss} onRun={onRun} />
      <ScanBanner
        {...validation}
        runState={runner.state}
        problem={problem?.message}
        scope={scope}
        onScopeChange={(next) => changeQueryState(path, { scope: next })}
        onRun={onRun}
        onStop={runner.stop}
      />
    </QueryLayout>
  )
}

/** While the user types, validates the statement and estimates how much data it will read. */
function useStatementValidation(span: SqlSpan | undefined) {
  const [text] = useDebouncedValue(span?.text ?? '', VALIDATION_DELAY_MS)
  const [parameters] = useDebouncedValue(useQueryState().parameters, VALIDATION_DELAY_MS)
  const statement = buildStatement(useConnectionId(), text, parameters)
  const { data, error, dataUpdatedAt, isPlaceholderData } = useQuery({
    ...sqlQueries.explain(useClient(), statement),
    enabled: text !== '',
    placeholderData: keepPreviousData,
  })
  return {
    scans: span && data,
    hints: span?.text === text && !isPlaceholderData ? conditionHints(data ?? [], span.start) : [],
    readAtMs: dataUpdatedAt,
    problem: error !== null && span?.text === text ? toTextProblem(error, span) : undefined,
  }
}

/** Converts an error to an editor problem. The text range of the problem is empty if the error has no position. */
function toTextProblem(error: unknown, span: SqlSpan): TextProblem {
  const offset = error instanceof AppError ? error.detail['offset'] : undefined
  const message = errorMessage(error)
  if (typeof offset !== 'number') return { message, start: 0, end: 0 }
  const tokens = tokenizeSql(span.text)
  const firstTokenIndex = tokens.findLastIndex(({ start }) => start <= offset)
  let lastTokenIndex = firstTokenIndex
  while (tokens[lastTokenIndex + 1]?.text === '.' && lastTokenIndex + 2 < tokens.length) lastTokenIndex += 2
  return {
    message,
    start: span.start + (tokens[firstTokenIndex]?.start ?? 0),
    end: span.start + (tokens[lastTokenIndex]?.end ?? 0),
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
  const names = [...new Set(findSqlParameters(text).map((occurrence) => occurrence.text))]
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
