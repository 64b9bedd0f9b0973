import { useMemo } from 'react'
import { formatDuration, formatInteger, plural } from '#broker/data'
import type { Caveat } from '#contract/caveat'
import type { ConnectionId } from '#contract/values'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { createHighlighter } from '../../domain/records/highlight.ts'
import { readTopicFormats } from '../../domain/records/topic-formats.ts'
import { linkToRecord, StoredRecordInspector } from '../../domain/records/view/stored-record.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { timestampAsText } from '../../lib/record-time.ts'
import { PageLink, useOpenPage } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState, ErrorState } from '../../ui/empty-state.tsx'
import { Name } from '../../ui/name/name.tsx'
import { Notice } from '../../ui/notice.tsx'
import { NodeName } from './node-name.tsx'
import type { TraceStep } from './trace-steps.ts'
import type { Trace, TraceControl } from './use-trace.ts'

/** The longest place that takes room from the other columns, in pixels. */
const MAX_PLACE_WIDTH = 440
const CHARACTER_WIDTH = 6.4

const delayText = ({ delay }: TraceStep) =>
  delay === null ? '' : `${formatDuration(delay.ms)} after ${delay.topic}`

const createColumns = (connectionId: ConnectionId, textWidth: number): readonly Column<TraceStep>[] => [
  {
    id: 'number',
    header: 'Step',
    width: 50,
    isAlwaysVisible: true,
    cell: ({ number, state }) =>
      number !== null && (
        <span className="flow-step" data-trace={state}>
          {number}
        </span>
      ),
  },
  {
    id: 'where',
    header: 'Where',
    width: 200,
    besideName: 20,
    nameOf: ({ name }) => name,
    isAlwaysVisible: true,
    cell: (step) => <NodeName kind={step.kind} name={step.name} />,
  },
  {
    id: 'time',
    header: 'Time',
    width: 156,
    priority: 2,
    cell: ({ record, kind }) =>
      kind === 'topic' && record && <Timestamp ms={record.timestampMs} form="short" />,
  },
  {
    id: 'delay',
    header: 'Delay',
    hint: 'The difference from the timestamp of the previous hop',
    width: 108, // fits `+17 h 11 min`
    priority: 1,
    isNumeric: true,
    cell: (step) =>
      step.delay && (
        <span className="figure" title={delayText(step)}>
          +{formatDuration(step.delay.ms)}
        </span>
      ),
  },
  {
    id: 'record',
    header: 'Record',
    hint: 'Partition and offset',
    width: 104,
    isAlwaysVisible: true,
    cell: ({ record }) =>
      record && (
        <PageLink className="mono" to={linkToRecord({ ...record, connectionId })}>
          {record.partition} @ {record.offset}
        </PageLink>
      ),
  },
  {
    id: 'text',
    header: 'What happened',
    width: textWidth,
    isAlwaysVisible: true,
    isFlexible: true,
    maxWidth: 2_000,
    cell: ({ text, shortText, state }) => (
      <span className={state === 'passed' ? 'truncate' : 'flow-notice truncate'} title={text}>
        {shortText ?? text}
      </span>
    ),
  },
  {
    id: 'key',
    header: 'Key',
    hint: 'Unless it is the traced value',
    width: 120,
    nameOf: ({ kind, record }) => (kind === 'topic' ? record?.key : null),
    cell: ({ kind, record }) => kind === 'topic' && record?.key && <Name text={record.key} />,
  },
]

interface TracePanelProps {
  readonly control: TraceControl
  readonly trace: Trace
  readonly steps: readonly TraceStep[]
  readonly onSelect: (step: TraceStep) => void
}

export function TracePanel({ control, trace, steps, onSelect }: TracePanelProps) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  // The sentences about gaps are longer. The details of their nodes show them whole.
  const placeLength = Math.max(
    0,
    ...steps.map(({ state, text, shortText }) => (state === 'gap' ? 0 : (shortText ?? text).length)),
  )
  const textWidth = Math.min(MAX_PLACE_WIDTH, Math.max(140, Math.ceil(placeLength * CHARACTER_WIDTH) + 20))
  const columns = useMemo(() => createColumns(connectionId, textWidth), [connectionId, textWidth])
  const summary = summarize(trace, steps)
  const toText = () => [`Trace: ${summary}`, ...steps.map(stepAsText)].join('\n')
  return (
    <section className="flow-trace" aria-label="Trace">
      <header className="flow-pane-header">
        <h2>Trace</h2>
        <span className="secondary truncate fill" role="status" title={summary}>
          {summary}
        </span>
        {trace.state === 'running' && (
          <Button isSmall onClick={control.stop}>
            Stop
          </Button>
        )}
        {trace.state === 'done' && trace.isOverBudget && (
          <Button isSmall onClick={() => control.start({ ...trace.request, allowsLarge: true })}>
            Read all records
          </Button>
        )}
        {trace.state !== 'running' && (
          <Button isSmall variant="quiet" onClick={() => control.start(trace.request)}>
            Trace again
          </Button>
        )}
        {steps.length > 0 && <CopyButton isSmall what="trace as text" text={async () => toText()} />}
      </header>
      {trace.state === 'running' && trace.waitingFor !== undefined && (
        <Notice tone="neutral" role="status">
          {trace.waitingFor}
        </Notice>
      )}
      <CaveatNotes caveats={[...findFirstFailure(trace), ...(trace.caveats ?? [])]} />
      <DataTable
        label="Steps of the trace"
        storageKey="flow-trace"
        rows={steps}
        rowKey={({ key }) => key}
        columns={columns}
        copyText={stepAsText}
        isLoading={trace.state === 'running' && steps.length === 0}
        onActiveChange={(step) => step && onSelect(step)}
        onOpen={({ record }) => record && openPage(linkToRecord({ ...record, connectionId }))}
        empty={<NoSteps trace={trace} />}
      />
    </section>
  )
}

/** Shows the record of a step in the inspector, with the traced value marked. */
export function TracedRecordInspector({
  record,
  value,
}: {
  readonly record: NonNullable<TraceStep['record']>
  readonly value: string
}) {
  const connectionId = useConnectionId()
  const search = useMemo(() => {
    const condition = { target: { type: 'any' }, operator: 'contains', value, isNegated: false } as const
    return { highlight: createHighlighter([condition], false), match: undefined }
  }, [value])
  const formats = readTopicFormats(connectionId, record.topic)
  return (
    <StoredRecordInspector location={{ ...record, connectionId, topicId: null, formats }} search={search} />
  )
}

function NoSteps({ trace }: Pick<TracePanelProps, 'trace'>) {
  if (trace.error !== null) return <ErrorState title="The trace failed" message={trace.error} />
  return (
    <EmptyState title={trace.state === 'stopped' ? 'Nothing found so far' : 'Not found'}>
      A short text must equal a whole key, header value or field. An id also matches part of a key, header
      value or field.{trace.request.fromMs !== null && ' Try a longer period.'}
    </EmptyState>
  )
}

/** The rows about gaps follow all matches, where they are easily missed. Many topics usually fail for one reason. */
function findFirstFailure({ topics }: Trace): Caveat[] {
  return topics
    .flatMap(({ topic, caveats }) =>
      caveats
        .filter(({ code, subject }) => code === 'unreadable' && subject !== 'groups')
        .map((caveat) => ({ ...caveat, message: `${topic}: ${caveat.message}` })),
    )
    .slice(0, 1)
}

function summarize({ state, plan, readCount, topics, error }: Trace, steps: readonly TraceStep[]): string {
  if (state === 'running')
    return plan === null
      ? 'Looking up offsets…'
      : `Read ${formatInteger(readCount)} of ${plural(Math.max(readCount, plan.recordCount), 'record')}…`
  const foundCount = topics.filter(({ records }) => records.length > 0).length
  const pendingCount = new Set(steps.filter((step) => step.state === 'pending').map(({ nodeId }) => nodeId))
    .size
  const gapCount = steps.filter(({ state }) => state === 'gap').length
  return [
    state === 'stopped' && 'The trace was stopped, so the result is incomplete.',
    state === 'failed' && `Incomplete. ${error}`,
    gapCount > 0 && `Incomplete in ${plural(gapCount, 'topic')}.`,
    plan !== null && `Found in ${formatInteger(foundCount)} of ${plural(plan.topicCount, 'topic')}.`,
    pendingCount > 0 && `${plural(pendingCount, 'reader has', 'readers have')} not reached it.`,
  ]
    .filter(Boolean)
    .join(' ')
}

function stepAsText(step: TraceStep): string {
  const { number, name, kind, record, text } = step
  const position =
    kind === 'topic' && record
      ? [
          timestampAsText(record.timestampMs),
          `partition ${record.partition}, offset ${record.offset}`,
          record.key && `key ${record.key}`,
        ]
      : []
  return `${number ?? '-'}. ${[name, ...position, delayText(step), text].filter(Boolean).join(' · ')}`
}
