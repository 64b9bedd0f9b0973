import { useCallbackRef, useDebouncedValue } from '@mantine/hooks'
import { useMutation, useQuery } from '@tanstack/react-query'
import { CircleAlert } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { splitStatements } from '#broker/ecosystem/ksql/language/tokens'
import type { KsqlSource } from '#contract/ksql'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import type { CodeEditorHandle, TextRange } from '../../../ui/code-editor/code-editor-props.ts'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Segmented } from '../../../ui/segmented.tsx'
import { ExampleList, useHasDemoShop } from '../examples.tsx'
import { QueryLayout, type QueryTabProps, VALIDATION_DELAY_MS } from '../query-layout.tsx'
import { changeQueryState, readQueryState, useQueryState } from '../query-tabs.ts'
import { SourcesTree } from './sources-tree.tsx'
import { describeStreamingWord, suggestStreaming } from './streaming-completion.ts'
import { STREAMING_EXAMPLES } from './streaming-examples.ts'
import { StreamingResults } from './streaming-results.tsx'
import { useStreamingRun } from './use-streaming-run.ts'

const NO_SOURCES: readonly KsqlSource[] = []
const STARTS = [
  { value: 'earliest', label: 'From the beginning' },
  { value: 'latest', label: 'Only new records' },
] as const

/** A query tab on the streaming engine. */
export function StreamingTab(props: QueryTabProps) {
  const { path, text, savedText } = props
  const client = useClient()
  const connectionId = useConnectionId()
  const { startAt, topicToDeclare } = useQueryState()
  const editor = useRef<CodeEditorHandle>(null)
  const [selection, setSelection] = useState<TextRange>({ start: 0, end: 0 })
  const latestSelection = useRef(selection) // a shortcut can fire before React has rendered the last edit
  const [appended, setAppended] = useState<{ readonly offset: number } | null>(null)
  useEffect(() => {
    if (appended !== null) editor.current?.goTo(appended.offset)
  }, [appended])
  const catalog = useQuery(contractQuery(client, 'ksql.catalog', { connectionId }))
  const sources = catalog.data?.sources ?? NO_SOURCES
  const functions = useQuery(contractQuery(client, 'ksql.functions', { connectionId })).data ?? []
  const { run, start, stop } = useStreamingRun()
  const range = findRange(text, selection)
  const checkedProblem = useCheckedProblem(text, range)

  const readText = () => readQueryState(path).draft ?? savedText ?? ''
  const runRange = (rangeOf: (text: string) => TextRange | undefined) => {
    const selected = rangeOf(readText())
    if (selected !== undefined) start({ connectionId, text: readText(), startAt, ...selected })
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
  const inference = useMutation({
    mutationFn: (topic: string) => client.ksql.infer({ connectionId, topic }),
    onSuccess: (statement) => append(statement.text),
  })
  const { mutate: declareTopic } = inference
  useEffect(() => {
    if (topicToDeclare === null || readQueryState(path).topicToDeclare === null) return
    changeQueryState(path, { topicToDeclare: null })
    declareTopic(topicToDeclare)
  }, [path, topicToDeclare, declareTopic])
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
      onRunAll={() => runRange(({ length }) => ({ start: 0, end: length }))}
      side={
        <SourcesTree sources={sources} onInsert={onInsert} onQuery={onQuery} onCreateStream={declareTopic} />
      }
      results={run === null ? <Introduction onQuery={onQuery} /> : <StreamingResults run={run} />}
    >
      <CodeEditor
        ref={editor}
        label="SQL query"
        language="sql"
        placeholder="Write ksqlDB's SQL here, or choose a topic on the left"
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
        suggest={(line, caret) => suggestStreaming(vocabulary, line, caret)}
        describe={(word) => describeStreamingWord(vocabulary, word)}
      />
      <div className="sql-strip">
        {message === null ? (
          <span className="secondary sql-grow">
            A SELECT with EMIT CHANGES runs until you stop it. CREATE … AS SELECT keeps running, and is listed
            under Streams.
          </span>
        ) : (
          <p className="sql-problem" role="alert">
            <CircleAlert size={14} />
            {message}
          </p>
        )}
        <Segmented
          label="Where queries start"
          value={startAt}
          options={STARTS}
          onChange={(next) => changeQueryState(path, { startAt: next })}
        />
        {run?.state === 'running' && <Button onClick={stop}>Stop</Button>}
      </div>
    </QueryLayout>
  )
}

function Introduction({ onQuery }: { readonly onQuery: (text: string) => void }) {
  return useHasDemoShop() ? (
    <ExampleList examples={STREAMING_EXAMPLES} onQuery={onQuery} />
  ) : (
    <EmptyState title="A query reads streams and tables">
      Choose a topic on the left. Loupe writes its CREATE statement, with the columns that it finds.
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
  return problem?.message.includes('exists already') ? null : problem
}
