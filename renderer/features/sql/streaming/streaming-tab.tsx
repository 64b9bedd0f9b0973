import { useCallbackRef, useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import {
  describeStreamingWord,
  splitStatements,
  suggestStreaming,
} from '#broker/ecosystem/ksql/language/index'
import type { KsqlSource, RemoteEngine } from '#contract/kafka/ksql'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { CodeEditorHandle, TextRange } from '../../../ui/code-editor/code-editor-props.ts'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { newDryRunLink } from '../debug/dry-run-tabs.ts'
import { ExampleList, useHasDemoShop } from '../examples.tsx'
import { QueryLayout, type QueryTabProps, VALIDATION_DELAY_MS } from '../query-layout.tsx'
import { changeQueryState, FLINK_WORDS, readQueryState, useQueryState, useRunAtOnce } from '../query-tabs.ts'
import { RemoteResults } from './remote-results.tsx'
import { RunOnFlinkDialog } from './run-on-flink-dialog.tsx'
import { SourcesTree } from './sources-tree.tsx'
import { STREAMING_EXAMPLES } from './streaming-examples.ts'
import { StreamingResults } from './streaming-results.tsx'
import { StreamingStrip } from './streaming-strip.tsx'
import { useStreamingRun } from './use-streaming-run.ts'

const NO_SOURCES: readonly KsqlSource[] = []
const SETTING = /^(SET|DEFINE|CREATE\s+TYPE)\b/i
const DECLARATION =
  /^CREATE\s+(?:OR\s+REPLACE\s+)?(?:SOURCE\s+)?(?:STREAM|TABLE)\s+(?:IF\s+NOT\s+EXISTS\s+)?(?:`([^`]+)`|(\w+))/i

/** A query tab on a streaming engine. Choosing another engine ends the query that runs. */
export function StreamingTab(props: QueryTabProps) {
  const server = useQueryState().server ?? (FLINK_WORDS.test(props.savedText ?? '') ? 'flink' : 'builtIn')
  return <StreamingEditor {...props} server={server === 'builtIn' ? undefined : server} />
}

function StreamingEditor({
  server,
  ...props
}: QueryTabProps & { readonly server: RemoteEngine | undefined }) {
  const { path, text, savedText } = props
  const client = useClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { startAt, topicToDeclare } = useQueryState()
  const [flinkScript, setFlinkScript] = useState<string>()
  const editor = useRef<CodeEditorHandle>(null)
  const [selection, setSelection] = useState<TextRange>({ start: 0, end: 0 })
  const latestSelection = useRef(selection) // a shortcut can fire before React has rendered the last edit
  const [appended, setAppended] = useState<{ readonly offset: number } | null>(null)
  useEffect(() => {
    if (appended !== null) editor.current?.goTo(appended.offset)
  }, [appended])
  const catalog = useQuery(contractQuery(client, 'ksql.catalog', { connectionId, ...(server && { server }) }))
  const sources = catalog.data?.sources ?? NO_SOURCES
  const functions =
    useQuery({ ...contractQuery(client, 'ksql.functions', { connectionId }), enabled: server === undefined })
      .data ?? []
  const { run, start, stop } = useStreamingRun(server)
  const range = findRange(text, selection)
  const checkedProblem = useCheckedProblem(text, server === undefined ? range : undefined)

  const readText = () => readQueryState(path).draft ?? savedText ?? ''
  const runRange = (rangeOf: (text: string) => TextRange | undefined) => {
    const selected = rangeOf(readText())
    if (selected !== undefined) start({ connectionId, server, text: readText(), startAt, ...selected })
  }
  /** Returns the offset of the added text. */
  const append = (script: string) => {
    const before = readText().trimEnd()
    const isOpen = before[(splitStatements(before).at(-1)?.end ?? 0) - 1]?.match(/[^;]/)
    const draft = `${before}${isOpen ? '\n;' : ''}\n\n${script}`.trimStart()
    changeQueryState(path, { draft })
    setAppended({ offset: draft.length })
    return draft.length - script.length
  }
  const onQuery = useCallbackRef((script: string) => {
    const offset = append(script)
    runRange(({ length }) => ({ start: offset, end: length }))
  })
  const inference = useAction({
    run: ({ client }, topic: string) => client.ksql.infer({ connectionId, server, topic }),
    onSuccess: (statement) => append(statement.text),
  })
  const { mutate: declareTopic } = inference
  useEffect(() => {
    if (topicToDeclare === null || readQueryState(path).topicToDeclare === null) return
    changeQueryState(path, { topicToDeclare: null })
    declareTopic(topicToDeclare)
  }, [path, topicToDeclare, declareTopic])
  const onRunAll = useCallbackRef(() => runRange(({ length }) => ({ start: 0, end: length })))
  useRunAtOnce(path, onRunAll)
  const onInsert = useCallbackRef((insertedText: string) => editor.current?.insert(insertedText))
  const onRun = () => runRange((latestText) => findRange(latestText, latestSelection.current))

  const problem = (run?.text === text ? run.problem : null) ?? checkedProblem
  const failure = inference.error ?? catalog.error
  const message = problem?.message ?? (failure && errorMessage(failure))
  const vocabulary = {
    sources,
    functions,
    statement: range === undefined ? '' : text.slice(range.start, range.end),
  }
  return (
    <QueryLayout
      {...props}
      hasSelection={selection.end > selection.start}
      onRun={onRun}
      onRunAll={onRunAll}
      side={
        <SourcesTree
          declares={server === 'flink' ? 'table' : 'stream'}
          sources={sources}
          onInsert={onInsert}
          onQuery={onQuery}
          onCreateStream={declareTopic}
        />
      }
      results={
        server !== undefined ? (
          <RemoteResults server={server} run={run} />
        ) : run === null ? (
          <Introduction onQuery={onQuery} />
        ) : (
          <StreamingResults run={run} />
        )
      }
    >
      <CodeEditor
        ref={editor}
        label="SQL query"
        language="sql"
        placeholder={`Write ${server === 'flink' ? 'Flink' : "ksqlDB's"} SQL here, or choose a topic on the left`}
        value={text}
        onChange={(next) => {
          changeQueryState(path, { draft: next === savedText ? null : next })
          inference.reset()
        }}
        onSelectionChange={(next) => {
          latestSelection.current = next
          setSelection(next)
        }}
        onSubmit={onRun}
        activeRange={range}
        problems={problem !== null && problem.end > problem.start ? [problem] : []}
        suggest={(line, caret) => (server === 'flink' ? null : suggestStreaming(vocabulary, line, caret))}
        describe={(word) => (server === 'flink' ? [] : describeStreamingWord(vocabulary, word))}
      />
      <StreamingStrip hasRun={run !== null} path={path} server={server} message={message}>
        {server === undefined && (
          <>
            <Button
              disabledReason={range === undefined ? 'Write a query first.' : null}
              onClick={() =>
                range && openPage(newDryRunLink(connectionId, { text: withSetup(text, range, sources) }))
              }
            >
              Dry run
            </Button>
            <Button
              disabledReason={range === undefined ? 'Write a query first.' : null}
              onClick={() => setFlinkScript(range && withSetup(text, range, sources))}
            >
              Run on Flink…
            </Button>
          </>
        )}
        {run?.state === 'running' && <Button onClick={stop}>Stop</Button>}
      </StreamingStrip>
      {flinkScript !== undefined && (
        <RunOnFlinkDialog
          connectionId={connectionId}
          sql={flinkScript}
          startAt={startAt}
          onClose={() => setFlinkScript(undefined)}
        />
      )}
    </QueryLayout>
  )
}

function Introduction({ onQuery }: { readonly onQuery: (text: string) => void }) {
  return useHasDemoShop() ? (
    <ExampleList examples={STREAMING_EXAMPLES} onQuery={onQuery} />
  ) : (
    <EmptyState title="A query reads streams and tables">
      Choose a topic on the left. Loupe writes its CREATE statement, with the columns that it detects.
    </EmptyState>
  )
}

/** Returns the selected statements, or the one at or before the cursor. */
function findRange(text: string, selection: TextRange): TextRange | undefined {
  const spans = splitStatements(text)
  const selected = spans.filter(({ start, end }) => start < selection.end && selection.start < end)
  const [first = spans.findLast(({ start }) => start <= selection.start) ?? spans[0]] = selected
  return first && { start: first.start, end: (selected.at(-1) ?? first).end }
}

/** Returns the statements of a range, after the earlier settings, variables and declarations that have not been run. */
function withSetup(text: string, range: TextRange, sources: readonly KsqlSource[]): string {
  const names = new Set(sources.map(({ name }) => name))
  const isSetup = (statement: string) => {
    const [, quoted, plain] = DECLARATION.exec(statement) ?? []
    const name = quoted ?? plain?.toUpperCase()
    return name === undefined ? SETTING.test(statement) : !names.has(name)
  }
  const earlier = splitStatements(text.slice(0, range.start)).map(({ start, end }) => text.slice(start, end))
  return [...earlier.filter(isSetup), text.slice(range.start, range.end)].join('\n')
}

/** Checks the current statement while the user types. */
function useCheckedProblem(text: string, range: TextRange | undefined) {
  const connectionId = useConnectionId()
  const [checkedText] = useDebouncedValue(text, VALIDATION_DELAY_MS)
  const isCurrent = checkedText === text && range !== undefined
  const input = {
    connectionId,
    text: checkedText,
    start: range?.start ?? 0,
    end: range?.end ?? 0,
    startAt: 'earliest',
  } as const
  const { data } = useQuery({
    ...contractQuery(useClient(), 'ksql.check', input),
    enabled: isCurrent,
    gcTime: 0,
  })
  const problem = (isCurrent ? data?.problem : null) ?? null
  // A CREATE statement stays in the editor after it has run, and is then no mistake.
  return problem?.code === 'exists' ? null : problem
}
