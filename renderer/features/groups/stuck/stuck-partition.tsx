import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { formatDuration, formatInteger, plural } from '#broker/data'
import { formatFigure } from '#contract/figure'
import { MAX_WAITING_RECORDS, WAITING_PAGE_RECORDS } from '#contract/kafka/recovery'
import { countLogOffsets } from '#logic/health/lag'
import { useClient } from '../../../bridge/client-context.tsx'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { Delay } from '../../../domain/groups/delay.tsx'
import { Verdict } from '../../../domain/groups/verdict.tsx'
import { LoadFailure } from '../../../domain/requests/describe-error.tsx'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import type { SkipTarget } from './skip-dialog.tsx'
import { findCommit, type StuckRow, waitingQuery } from './stuck-rows.ts'
import { WaitingRecords } from './waiting-records.tsx'

interface StuckPartitionProps {
  readonly row: StuckRow
  readonly onSkip: (target: SkipTarget) => void
}

/** Says where a group stands in one partition, and lists the records from there on. */
export function StuckPartition({ row, onSkip }: StuckPartitionProps) {
  const { verdict, position, isOutdated } = row
  const { topic, partition, startOffset, lagRecords } = position
  const offset = findCommit(row)
  const connectionId = useConnectionId()
  const [limit, setLimit] = useState(WAITING_PAGE_RECORDS)
  const { data, error, refetch, isPlaceholderData } = useQuery({
    ...waitingQuery(useClient(), connectionId, row, { limit }),
    placeholderData: keepPreviousData,
  })
  // The last offset can be the marker of a transaction.
  const hasGrown = Number(position.endOffset) > Number(data?.records.at(-1)?.offset ?? Infinity) + 2
  return (
    <section className="stuck-partition" aria-label={`${topic}-${partition}`}>
      <header className="row">
        {isOutdated ? <StateDot tone="unknown" label="Outdated" /> : <Verdict verdict={verdict} />}
        <PageLink
          className="mono"
          to={routes.topic(connectionId, topic, { since: `offset ${offset}`, parts: String(partition) })}
        >
          {topic}-{partition}
        </PageLink>
      </header>
      <p>
        The group has not advanced past offset {offset}
        {verdict.standstill !== undefined &&
          ` for ${formatFigure(verdict.standstill, (seconds) => formatDuration(seconds * 1_000))}`}
        . Lag{' '}
        {lagRecords === null
          ? `at most ${formatInteger(countLogOffsets(position) ?? 0)}`
          : formatInteger(lagRecords)}
        , delay <Delay delay={verdict.delay} hasWords />.{' '}
        {offset < (startOffset ?? 0) &&
          'That offset was deleted. The consumer either applies its auto.offset.reset policy or fails. '}
        {data !== undefined && data.recordCount > 0 && (
          <>
            {data.markedCount === 0 ? 'None' : formatInteger(data.markedCount)} of the next{' '}
            {plural(data.recordCount, 'record')} {data.markedCount > 1 ? 'look' : 'looks'} unusual.{' '}
          </>
        )}
        {(data?.hasMore ? limit < MAX_WAITING_RECORDS : hasGrown) && (
          <Button
            isSmall
            variant="quiet"
            isBusy={isPlaceholderData}
            onClick={() =>
              data?.hasMore ? setLimit(Math.min(MAX_WAITING_RECORDS, 2 * limit)) : void refetch()
            }
          >
            Read more
          </Button>
        )}
      </p>
      {error !== null && <LoadFailure what="The records" error={error} onRetry={() => void refetch()} />}
      {data === undefined && error === null && <Skeleton />}
      <CaveatNotes caveats={data?.caveats ?? []} />
      {data?.recordCount === 0 && data.caveats.length === 0 && (
        <p>
          No committed record follows. The remaining offsets belong to transaction markers, aborted
          transactions, or records that compaction has removed.
        </p>
      )}
      {data !== undefined && data.recordCount > 0 && (
        <WaitingRecords
          // A further page can bring the first mark.
          key={String(data.markedCount > 0)}
          {...{ ...data, topic, isOutdated }}
          onSkip={(location, records) => onSkip({ ...location, expectedOffset: offset, records })}
        />
      )}
    </section>
  )
}
