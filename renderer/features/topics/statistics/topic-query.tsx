/** Runs a statement over one topic on the SQL engine. A large topic is read only on request. */

import { useQuery, useQueryClient } from '@tanstack/react-query'
import { RefreshCw } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { formatInteger } from '#broker/data'
import { AppError } from '#contract/errors'
import { numberOf } from '#contract/figure'
import {
  NEWEST_RECORD_COUNT,
  type SqlProgress,
  type SqlResult,
  type SqlRow,
  type SqlScope,
} from '#contract/kafka/sql'
import type { TopicDetail } from '#contract/kafka/topics'
import { useClient } from '../../../bridge/client-context.tsx'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { topicQueryKey } from '../../../domain/records/refresh-messages.ts'
import { HAS_RECORDS_META } from '../../../domain/records/use-masking.ts'
import { LoadFailure } from '../../../domain/requests/describe-error.tsx'
import { Age } from '../../../domain/values/age.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { CopyButton } from '../../../ui/copy-button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { Progress } from '../../../ui/progress.tsx'
import { calculateTopicTotals } from '../topic-totals.ts'
import './statistics.css'

/** A topic with at most this many records and bytes is read without asking. */
const MAX_UNASKED_RECORDS = 200_000
const MAX_UNASKED_BYTES = 256 * 1024 ** 2

const SCOPES = [
  { value: 'all', label: 'All records' },
  { value: 'newest', label: `Newest ${formatInteger(NEWEST_RECORD_COUNT)}` },
] as const

export interface TopicQueryResult extends SqlResult {
  readonly rows: readonly SqlRow[]
  readonly scope: SqlScope
}

interface TopicQueryProps {
  readonly detail: TopicDetail
  readonly text: string
  /** Completes "… failed to load". */
  readonly what: string
  readonly controls?: ReactNode
  readonly children: (result: TopicQueryResult) => ReactNode
}

export function TopicQuery({ detail, text, what, controls, children }: TopicQueryProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  const { records, size } = calculateTopicTotals(detail)
  const isSmall =
    (numberOf(records) ?? 0) <= MAX_UNASKED_RECORDS && (numberOf(size) ?? 0) <= MAX_UNASKED_BYTES
  const [scope, setScope] = useState<'all' | 'newest'>('all')
  const [isRequested, setRequested] = useState(isSmall)
  const [progress, setProgress] = useState<SqlProgress | null>(null)
  const queryKey = [...topicQueryKey(connectionId, detail.name), detail.topicId, text, scope]
  const query = useQuery({
    queryKey,
    queryFn: async ({ signal }): Promise<TopicQueryResult> => {
      setProgress(null)
      for await (const event of client.sql.run({ connectionId, text, parameters: {}, scope }, { signal })) {
        if ('step' in event) setProgress(event)
        else if (event.result !== null) {
          const rows: SqlRow[] = []
          while (rows.length < event.result.rowCount)
            rows.push(...(await client.sql.rows({ runId: event.id, offset: rows.length }, { signal })))
          return { ...event.result, rows, scope }
        }
      }
      throw new AppError('cancelled', 'The query was stopped.')
    },
    enabled: isRequested,
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
    meta: HAS_RECORDS_META,
  })
  const read = () => {
    setRequested(true)
    void query.refetch()
  }
  const stop = () => {
    setRequested(false)
    void queryClient.cancelQueries({ queryKey })
  }
  return (
    <>
      <div className="page-toolbar">
        {controls}
        <Segmented label="Records to read" value={scope} options={SCOPES} onChange={setScope} />
        <span className="fill muted">
          {query.data !== undefined && <Age atMs={query.dataUpdatedAt} prefix="Read " />}
        </span>
        <CopyButton what="the SQL" text={text} />
        <IconButton label="Read again" icon={<RefreshCw size={14} />} onClick={read} />
      </div>
      {query.isFetching ? (
        <EmptyState
          title={progress?.step ?? 'Starting the query'}
          action={<Button onClick={stop}>Stop</Button>}
        >
          <div className="topic-query-progress">
            <Progress
              label="Records read"
              ratio={progress?.totalRecords ? progress.doneRecords / progress.totalRecords : 0}
            />
          </div>
        </EmptyState>
      ) : query.isError ? (
        <LoadFailure what={what} error={query.error} onRetry={read} />
      ) : query.data === undefined ? (
        <EmptyState
          title="The topic has not been read"
          action={
            <Button variant="primary" onClick={read}>
              Read the records
            </Button>
          }
        >
          The topic contains up to {formatInteger(numberOf(records) ?? 0)} records. Choose above how many to
          read.
        </EmptyState>
      ) : (
        <>
          <CaveatNotes caveats={query.data.caveats} />
          {children(query.data)}
        </>
      )}
    </>
  )
}
