import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { EngineJob, RemoteEngine } from '#contract/kafka/ksql'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage, QueryFailure } from '../../../domain/requests/describe-error.tsx'
import { Timestamp } from '../../../domain/values/values.tsx'
import { StateDot, type StateDotProps } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { nameColumn } from '../../../ui/data-table/name-column.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { ENGINE_LABELS } from './remote-engines.ts'
import { useConfirmedStatement } from './use-catalog-actions.ts'
import './engines.css'
import { Notice } from '../../../ui/notice.tsx'

const POLL_INTERVAL_MS = 3_000

const TONES: Readonly<Record<string, StateDotProps['tone']>> = {
  RUNNING: 'good',
  FINISHED: 'unknown',
  CANCELED: 'unknown',
  PAUSED: 'unknown',
  FAILED: 'bad',
  FAILING: 'bad',
  RESTARTING: 'bad',
  ERROR: 'bad',
}

const labelOf = ({ state }: EngineJob) => state.charAt(0) + state.slice(1).toLowerCase()

const COLUMNS: readonly Column<EngineJob>[] = [
  nameColumn('Job', ({ id }) => id, { id: 'id', width: 260, isAlwaysVisible: true }),
  {
    id: 'state',
    header: 'State',
    width: 120,
    cell: (job) => <StateDot tone={TONES[job.state] ?? 'busy'} label={labelOf(job)} />,
    sortBy: labelOf,
  },
  nameColumn('Name', ({ name }) => name, { id: 'name', width: 200 }),
]
const START_COLUMN: Column<EngineJob> = {
  id: 'start',
  header: 'Started',
  width: 120,
  cell: ({ startedAtMs }) => <Timestamp ms={startedAtMs} form="ago" />,
  sortBy: ({ startedAtMs }) => startedAtMs,
}

/** Lists the jobs of Flink or the queries of ksqlDB, says why one has failed, and stops them. It fills its parent. */
export function EngineJobs({ server }: { readonly server: RemoteEngine }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const [activeId, setActiveId] = useState<string | null>(null)
  const jobs = useQuery({
    ...contractQuery(client, 'ksql.jobs', { connectionId, server }),
    refetchInterval: POLL_INTERVAL_MS,
    retry: false,
  })
  const stop = useConfirmedStatement(() => jobs.refetch(), server)
  const description = `${ENGINE_LABELS[server]} ends the job and discards its state. The records that it has written are kept.`
  const stopJob = (text: string) => stop.mutate({ label: 'Stop…', text, description })
  const what = `Jobs of ${ENGINE_LABELS[server]}`
  if (jobs.data === undefined && jobs.isError) return <QueryFailure what={what} query={jobs} />
  const rows = jobs.data ?? []
  const stopColumn: Column<EngineJob> = {
    id: 'stop',
    header: 'Action',
    width: 90,
    isAlwaysVisible: true,
    cell: ({ stopStatement }) =>
      stopStatement !== null && (
        <Button
          isSmall
          variant="quiet"
          disabledReason={stop.readOnlyReason}
          onClick={() => stopJob(stopStatement)}
        >
          Stop…
        </Button>
      ),
  }
  const notice = stop.error ?? jobs.error
  const failed =
    rows.find(({ id, problem }) => problem !== null && id === activeId) ??
    rows.find(({ problem }) => problem !== null)
  return (
    <section className="engine-jobs sql-column" aria-label={what}>
      {notice && <Notice role="alert">{errorMessage(notice)}</Notice>}
      <DataTable
        label={what}
        storageKey={`jobs-${server}`}
        isLoading={jobs.isPending}
        rows={rows}
        rowKey={({ id }) => id}
        columns={[...COLUMNS, ...(server === 'flink' ? [START_COLUMN] : []), stopColumn]}
        rowTone={({ state }) => (TONES[state] === 'bad' ? 'bad' : undefined)}
        rowMenu={({ stopStatement }) => [
          {
            id: 'stop',
            label: 'Stop…',
            disabledReason: stopStatement === null ? 'The job has ended.' : stop.readOnlyReason,
            onSelect: () => stopJob(stopStatement ?? ''),
          },
        ]}
        onActiveChange={(job) => setActiveId(job?.id ?? null)}
        empty={
          <EmptyState title={`No jobs on ${ENGINE_LABELS[server]}`}>
            {server === 'flink' ? 'INSERT INTO' : 'CREATE … AS SELECT'} starts a job that keeps running
            without Loupe.
          </EmptyState>
        }
      />
      {failed !== undefined && (
        <Notice role="status">
          The job {failed.id} has failed. {failed.problem}
        </Notice>
      )}
    </section>
  )
}
