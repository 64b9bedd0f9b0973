import { useQuery } from '@tanstack/react-query'
import { StepForward } from 'lucide-react'
import { useMemo, useState } from 'react'
import { formatDuration, plural } from '#broker/data'
import type { Drop, QueryReport } from '#contract/kafka/stream-debug'
import type { DropType } from '#contract/types/query-stages'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { HAS_RECORDS_META } from '../../../domain/records/use-masking.ts'
import { errorMessage, LoadFailure } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { Button } from '../../../ui/button.tsx'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { TabPanel, Tabs } from '../../../ui/layout/tabs.tsx'
import { asReplacement } from '../streaming/use-catalog-actions.ts'
import { DROP_LABELS, describeDrop, latenessOf, listDrops, withGracePeriod } from './debug-text.ts'
import { newDryRunLink } from './dry-run-tabs.ts'
import { MissText, OriginLink, textColumn, useRecordColumns, useTimeText } from './record-parts.tsx'

const POLL_INTERVAL_MS = 3_000
/** The tabs keep their places while the counts change. */
const ORDER = Object.keys(DROP_LABELS)
const NO_DROPS: readonly ListedDrop[] = []

type ListedDrop = Drop & { readonly id: number }
const recordOf = ({ record }: ListedDrop) => record

interface DropsPanelProps {
  readonly report: QueryReport
  readonly type: DropType | null
  readonly onTypeChange: (type: DropType) => void
}

/** The newest dropped records of a running query, by reason. The list stands still while a record is selected. */
export function DropsPanel({ report, type: chosenType, onTypeChange }: DropsPanelProps) {
  const dropCounts: Partial<Record<DropType, number>> = {}
  for (const { type, count } of report.stages.flatMap(listDrops))
    dropCounts[type] = (dropCounts[type] ?? 0) + count
  const reasons = listDrops({ dropCounts }).sort(
    (left, right) => ORDER.indexOf(left.type) - ORDER.indexOf(right.type),
  )
  const type = (reasons.find((reason) => reason.type === chosenType) ?? reasons[0])?.type
  return (
    <section className="sql-column" aria-label="Dropped records">
      <div className="sql-bar debug-tabs">
        <strong>Dropped</strong>
        {type !== undefined && (
          <Tabs
            id="drops"
            label="Reasons"
            value={type}
            onChange={onTypeChange}
            options={reasons.map(({ type: value, count }) => ({ value, count, label: DROP_LABELS[value] }))}
          />
        )}
      </div>
      {type === undefined ? (
        <EmptyState title="No record was dropped in this period" />
      ) : (
        <TabPanel id="drops" value={type}>
          <DropList key={type} report={report} type={type} />
        </TabPanel>
      )}
    </section>
  )
}

function DropList({ report, type }: { readonly report: QueryReport; readonly type: DropType }) {
  const connectionId = useConnectionId()
  const timeText = useTimeText()
  const [active, setActive] = useState<ListedDrop | null>(null)
  const {
    data: drops = NO_DROPS,
    error,
    isPending,
    refetch,
  } = useQuery({
    ...contractQuery(useClient(), 'streamDebug.drops', { connectionId, queryId: report.query.id, type }),
    meta: HAS_RECORDS_META,
    refetchInterval: active === null && POLL_INTERVAL_MS,
  })
  const recordColumns = useRecordColumns(drops, recordOf)
  const columns = useMemo(() => {
    const column = (header: string, textOf: (drop: ListedDrop) => string) => textColumn(header, drops, textOf)
    return [
      column('Record time', ({ record }) => timeText(record.timestampMs)),
      ...(type === 'late'
        ? [
            column('Stream time', ({ late }) => timeText(late?.streamTimeMs ?? -1)),
            column('Too late by', ({ late }) => formatDuration(late === null ? 0 : latenessOf(late))),
          ]
        : []),
      ...recordColumns,
      ...(drops.some(({ message }) => message !== null)
        ? [{ ...column('Cause', ({ message }) => message ?? ''), isFlexible: true }]
        : []),
    ]
  }, [drops, recordColumns, timeText, type])
  const drop = drops.find(({ id }) => id === active?.id) ?? drops[0]
  return (
    <>
      <DataTable
        hidesColumns={false}
        label="Dropped records"
        storageKey="ksql-drops"
        rows={drops}
        rowKey={({ id }) => String(id)}
        columns={columns}
        isLoading={isPending}
        error={error && <LoadFailure what="Dropped records" error={error} onRetry={() => void refetch()} />}
        onActiveChange={setActive}
      />
      {drop !== undefined && <DropDetails report={report} drop={drop} drops={drops} />}
    </>
  )
}

function DropDetails({
  report,
  drop,
  drops,
}: {
  readonly report: QueryReport
  readonly drop: ListedDrop
  readonly drops: readonly Drop[]
}) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const timeText = useTimeText()
  const { id: queryId, sql } = report.query
  const stage = report.stages.find(({ id }) => id === drop.stageId)
  const miss = useQuery({
    ...contractQuery(useClient(), 'streamDebug.miss', { connectionId, queryId, dropId: drop.id }),
    meta: HAS_RECORDS_META,
    enabled: drop.type === 'no-match',
  })
  const { origins, timestampMs } = drop.record
  const [origin] = origins
  const openDryRun = (text: string) =>
    origin &&
    openPage(
      newDryRunLink(connectionId, {
        text: asReplacement(text),
        start: {
          type: 'record',
          origin,
          timestampMs: Math.max(0, timestampMs, drop.late?.streamTimeMs ?? 0),
        },
      }),
    )
  const lateDrops = drops.flatMap(({ late, stageId }) =>
    late !== null && stageId === drop.stageId ? late : [],
  )
  const graceSeconds =
    Math.floor(Math.max(...lateDrops.map((late) => late.graceMs + latenessOf(late))) / 1_000) + 1
  return (
    <div className="debug-note">
      <p>
        <strong>{describeDrop(drop, stage, timeText)}</strong>{' '}
        {miss.data?.miss && <MissText miss={miss.data.miss} timestampMs={timestampMs} />}
        {miss.error && errorMessage(miss.error)}
        {drop.late &&
          `A grace period of ${plural(graceSeconds, 'second')} would have kept the ${plural(lateDrops.length, 'late record')} in this list.`}
      </p>
      <CaveatNotes caveats={miss.data?.caveats} />
      {origin && (
        <div className="row">
          <Button icon={<StepForward size={13} />} onClick={() => openDryRun(sql)}>
            Step through this record
          </Button>
          {drop.late && stage && (
            <Button onClick={() => openDryRun(withGracePeriod(sql, stage, graceSeconds))}>
              Try {plural(graceSeconds, 'second')} in a dry run
            </Button>
          )}
          <span className="fill" />
          {origins.map((each) => (
            <OriginLink
              key={each.topic}
              origin={each}
              label={
                origins.length === 1
                  ? 'Open the record'
                  : `Open in ${report.stages.find(({ detail }) => detail === each.topic)?.title ?? each.topic}`
              }
            />
          ))}
        </div>
      )}
    </div>
  )
}
