import { memo, useState } from 'react'
import type { RemoteEngine } from '#contract/kafka/ksql'
import { TabPanel, Tabs } from '../../../ui/layout/tabs.tsx'
import { EngineJobs } from './engine-jobs.tsx'
import { ENGINE_LABELS } from './remote-engines.ts'
import { Rows } from './streaming-results.tsx'
import type { StreamingRun } from './use-streaming-run.ts'

const TABS = [
  { value: 'result', label: 'Result' },
  { value: 'jobs', label: 'Jobs' },
] as const

const WAITING_TEXTS = {
  ksqlDb: 'ksqlDB has not sent any rows yet. To include existing records, start from the beginning.',
  flink:
    'Flink has not sent any rows yet. A job needs a free task slot. Windows and joins wait for the watermark, which advances only when later records arrive.',
}

/** Shows the rows of a statement on a remote engine. Without rows, it shows the jobs, so that the user sees one that fails. */
export const RemoteResults = memo(function RemoteResults({
  server,
  run,
}: {
  readonly server: RemoteEngine
  readonly run: StreamingRun | null
}) {
  const result = run?.result ?? null
  // The next result comes to the front again.
  const [hiddenColumns, setHiddenColumns] = useState<unknown>(null)
  const tab = result === null || result.columns === hiddenColumns ? 'jobs' : 'result'
  const isWaiting = run?.state === 'running' && result === null
  const messages = [...(run?.messages ?? []), ...(isWaiting ? [`Waiting for ${ENGINE_LABELS[server]}…`] : [])]
  return (
    <section className="sql-results engine-results sql-column" aria-label="Results">
      <div className="sql-bar">
        <Tabs
          id="remote-results"
          label="Result and jobs"
          value={tab}
          options={result === null ? TABS.slice(1) : TABS}
          onChange={(next) => setHiddenColumns(next === 'jobs' ? result?.columns : null)}
        />
      </div>
      {result === null && messages.length > 0 && (
        <ul className="streaming-messages" role="status">
          {messages.map((text, index) => (
            <li key={`${index} ${text}`}>{text}</li>
          ))}
        </ul>
      )}
      <TabPanel id="remote-results" value={tab}>
        {run !== null && result !== null && tab === 'result' ? (
          <Rows run={run} latest={result} waitingText={WAITING_TEXTS[server]} />
        ) : (
          <EngineJobs key={server} server={server} />
        )}
      </TabPanel>
    </section>
  )
})
