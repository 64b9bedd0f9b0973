import { useCallbackRef } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { quoteName } from '#broker/ecosystem/ksql/language/index'
import { listMessages } from '#contract/caveat'
import { numberOf } from '#contract/figure'
import type { QueryReport } from '#contract/kafka/stream-debug'
import type { DropType, Stage } from '#contract/types/query-stages'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useMaskingKey } from '../../../domain/records/use-masking.ts'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import type { MenuAction } from '../../../ui/menu.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { ReprocessButton } from '../streaming/query-notices.tsx'
import { RecordErrors, StreamingResults } from '../streaming/streaming-results.tsx'
import { useStreamingRun } from '../streaming/use-streaming-run.ts'
import { explainNoOutput, listDrops } from './debug-text.ts'
import { DropsPanel } from './drops-panel.tsx'
import { QueryFacts } from './query-facts.tsx'
import { useTimeText } from './record-parts.tsx'
import { StatePanel } from './state-panel.tsx'
import { TopologyGraph } from './topology-graph.tsx'

/** The result starts at the beginning of a topic up to this size, and otherwise shows only new records. */
const MAX_REREAD_RECORDS = 50_000

export const PERIODS = [
  { value: 'minute', label: '1 min', ms: 60_000, text: 'in the last minute' },
  { value: 'hour', label: '1 h', ms: 3_600_000, text: 'in the last hour' },
  { value: 'start', label: 'Since the start', ms: null, text: 'since the start' },
] as const

interface QueryOverviewProps {
  readonly report: QueryReport
  readonly actions: readonly MenuAction[]
  readonly period: (typeof PERIODS)[number]
  readonly onPeriodChange: (value: string) => void
}

/** Selecting a stage marks its SQL, and opens its drops and its store. A click in the SQL selects the stage. */
export function QueryOverview({ report, actions, period, onPeriodChange }: QueryOverviewProps) {
  const { query, stages, stores, openWindows } = report
  const [stageId, setStageId] = useState<string | null>(null)
  const [dropType, setDropType] = useState<DropType | null>(null)
  const stage = stages.find(({ id }) => id === stageId)
  const select = (next: Stage | undefined) => {
    setStageId(next?.id ?? null)
    setDropType(null)
  }
  const explanation = explainNoOutput(stages, openWindows, useTimeText())
  const maskingKey = useMaskingKey()
  return (
    <div className="sql-page debug-overview">
      <div className="debug-top">
        <CodeEditor
          label="Statement"
          language="sql"
          wrapsLines
          value={query.sql}
          activeRange={stage?.span}
          onSelectionChange={({ start }) => select(findStageAt(stages, start))}
        />
        <QueryFacts report={report} periodLabel={period.text} />
      </div>
      <section aria-label="Topology">
        <div className="sql-bar debug-plain">
          <strong>Topology</strong>
          <span className="secondary fill">Records that left each step</span>
          <Segmented label="Period" value={period.value} options={PERIODS} onChange={onPeriodChange} />
        </div>
        <TopologyGraph stages={stages} selectedId={stageId} onSelect={select} />
      </section>
      {explanation !== null && query.state === 'running' && (
        <Notice role="status">
          <span className="fill">
            No output {period.text}. {explanation}
          </span>
          {report.versions.length > 1 && <ReprocessButton actions={actions} />}
        </Notice>
      )}
      {query.state === 'running' && <RecordErrors {...query} />}
      <div className="debug-panels">
        <DropsPanel
          report={report}
          type={dropType ?? (stage && listDrops(stage)[0]?.type) ?? null}
          onTypeChange={setDropType}
        />
        {query.sink !== null && (
          <LiveOutput
            // Processing the query again deletes the topic that the pane reads.
            key={`${maskingKey} ${report.startedAtMs}`}
            sink={query.sink}
            isWritten={query.state === 'running'}
            shownMessages={[
              ...listMessages(query.caveats),
              ...(query.problem === null ? [] : [query.problem]),
            ]}
            topic={stages.at(-1)?.detail ?? ''}
          />
        )}
        <StatePanel
          subject={{ queryId: query.id }}
          stores={stores}
          stageId={stageId}
          hasFailed={query.state === 'failed'}
        />
      </div>
    </div>
  )
}

/** A repartition has the text of the join or the group that needs it, which comes after it. */
function findStageAt(stages: readonly Stage[], offset: number): Stage | undefined {
  const length = ({ span }: Stage) => span.end - span.start
  return stages
    .filter(({ span }) => span.start <= offset && offset <= span.end)
    .reverse()
    .sort((left, right) => length(left) - length(right))[0]
}

function LiveOutput({
  sink,
  isWritten,
  topic,
  shownMessages,
}: {
  readonly sink: string
  readonly isWritten: boolean
  readonly topic: string
  readonly shownMessages: readonly string[]
}) {
  const connectionId = useConnectionId()
  const { run, start } = useStreamingRun(undefined)
  const client = useClient()
  const stats = useQuery(contractQuery(client, 'topics.stats', { connectionId, names: [topic] }))
  const catalog = useQuery(contractQuery(client, 'ksql.catalog', { connectionId }))
  const isReady = !stats.isPending && !catalog.isPending
  const follow = useCallbackRef(() => {
    const source = catalog.data?.sources.find(({ name }) => name === sink)
    const columns = source?.isWindowed
      ? ['FROM_UNIXTIME(WINDOWSTART) AS `Window`', ...source.columns.map(({ name }) => quoteName(name))]
      : ['*']
    const text = `SELECT ${columns.join(', ')} FROM ${quoteName(sink)} EMIT CHANGES;`
    const startAt =
      (numberOf(stats.data?.[0]?.records) ?? Infinity) <= MAX_REREAD_RECORDS ? 'earliest' : 'latest'
    start({ connectionId, text, start: 0, end: text.length, startAt })
  })
  useEffect(() => {
    if (isReady) follow()
  }, [isReady, follow])
  if (run?.problem) return <EmptyState title="The result cannot be read">{run.problem.message}</EmptyState>
  if (run === null) return <div />
  // The pane still reads the topic, but nothing arrives while the query does not run.
  const shownRun = isWritten ? run : { ...run, state: 'stopped' as const }
  return <StreamingResults title="Result" run={shownRun} shownMessages={shownMessages} />
}
