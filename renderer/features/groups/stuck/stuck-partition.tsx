import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { capitalize } from '#contract/logic/health/forecast-text'
import { countLogOffsets } from '#contract/logic/health/lag'
import { formatInteger, plural } from '#contract/logic/text/format-number'
import type { VerdictCause } from '#contract/verdict'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { Delay } from '../../../domain/groups/delay.tsx'
import { Verdict } from '../../../domain/groups/verdict.tsx'
import { CompareDialog } from '../../../domain/records/compare-dialog.tsx'
import { HAS_RECORDS_META } from '../../../domain/records/use-masking.ts'
import { formatLocation } from '../../../domain/records/use-record.ts'
import { StoredRecord } from '../../../domain/records/view/stored-record.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Timestamp } from '../../../domain/values/values.tsx'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import type { SkipTarget } from './skip-dialog.tsx'
import type { StuckRow } from './stuck-rows.ts'

interface StuckPartitionProps {
  readonly row: StuckRow
  readonly hasMembers: boolean
  readonly groupCause: VerdictCause | undefined
  readonly onSkip: (target: SkipTarget) => void
}

export function StuckPartition({
  row: { verdict, position, isOutdated },
  hasMembers,
  groupCause,
  onSkip,
}: StuckPartitionProps) {
  const { topic, partition, startOffset, lagRecords } = position
  const offset = Number(position.committedOffset ?? startOffset)
  const connectionId = useConnectionId()
  const { readOnlyReason } = useGuardedAction()
  const [isComparing, setComparing] = useState(false)
  const { data, error, refetch } = useQuery({
    ...contractQuery(useClient(), 'recovery.explainPosition', {
      connectionId,
      topic,
      partition,
      offset: Math.max(0, offset),
    }),
    retry: false,
    meta: HAS_RECORDS_META,
  })
  const record = data?.record ?? null
  const location = data && record && { ...record, connectionId, topic, formats: data.formats }
  const previousOffset = data?.previousOffset ?? null
  const isStalled = verdict.kind === 'stuck' || verdict.cause === 'blocked'
  const mayBePaused = groupCause === 'noProgress' && hasMembers
  // The record itself is evidence too, where the commits do not tell which one is the cause.
  const standsOut = isStalled && verdict.cause !== 'transaction' && Boolean(data?.differences.length)
  const isSuspect =
    verdict.isSuspect || typeof data?.decodingProblem === 'string' || (standsOut && !mayBePaused)
  const doubt = mayBePaused
    ? 'The consumer may only be paused. If it hangs, stop it first'
    : 'Another record can be the cause. To pass this one, reset the offset'
  const findings = [
    verdict.cause === 'noMembers' || verdict.cause === 'notCommitted' || verdict.cause === 'rebalancing'
      ? `The group ${verdict.reason}.`
      : `${capitalize(verdict.reason)}.`,
    ...(offset < (startOffset ?? 0)
      ? [`The committed offset ${offset} was deleted. The consumer follows its auto.offset.reset, or fails.`]
      : []),
    ...(data?.differences ?? []),
  ]
  return (
    <section className="stuck-partition" aria-label={`${topic}-${partition}`}>
      <header className="row">
        {isOutdated ? <StateDot tone="unknown" label="Outdated" /> : <Verdict verdict={verdict} />}
        <PageLink
          className="mono"
          to={routes.topic(connectionId, topic, { since: `offset ${offset}`, parts: String(partition) })}
        >
          {formatLocation(location ?? { topic, partition, offset })}
        </PageLink>
        <span className="fill" />
        {location && (
          <>
            {previousOffset !== null && (
              <Button isSmall onClick={() => setComparing(true)}>
                Compare with previous
              </Button>
            )}
            {(isSuspect || standsOut || (verdict.kind === 'stuck' && verdict.cause !== 'transaction')) && (
              <Button
                isSmall
                disabledReason={
                  isOutdated ? 'The group no longer waits at this record' : isSuspect ? readOnlyReason : doubt
                }
                onClick={() => onSkip({ ...location, expectedOffset: offset })}
              >
                Skip this record…
              </Button>
            )}
          </>
        )}
      </header>
      <p className="muted">
        Lag{' '}
        {lagRecords === null
          ? `at most ${formatInteger(countLogOffsets(position) ?? 0)}`
          : formatInteger(lagRecords)}
        , delay <Delay delay={verdict.delay} hasWords />
      </p>
      {error !== null && (
        <p className="row" role="alert">
          {errorMessage(error)}{' '}
          <Button isSmall onClick={() => void refetch()}>
            Retry
          </Button>
        </p>
      )}
      {data === undefined && error === null && <Skeleton />}
      <CaveatNotes caveats={data?.caveats ?? []} />
      {data?.record === null && data.caveats.length === 0 && (
        <p>
          No committed record follows. The remaining offsets hold transaction markers, an aborted transaction,
          or nothing since compaction.
        </p>
      )}
      {data !== undefined && record !== null && (
        <StateDot
          tone={data.decodingProblem !== null ? 'bad' : data.differences.length > 0 ? 'notice' : 'good'}
          label={data.decodingProblem ?? describeComparison(data.neighbourCount, data.differences.length)}
        />
      )}
      <ul>
        {findings.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      {location && (
        <div className="stuck-record">
          <StoredRecord location={location} actions={<Timestamp ms={location.timestampMs} form="full" />} />
        </div>
      )}
      {isComparing && location && previousOffset !== null && (
        <CompareDialog
          before={{ ...location, offset: previousOffset }}
          after={location}
          onClose={() => setComparing(false)}
        />
      )}
    </section>
  )
}

function describeComparison(neighbourCount: number, differenceCount: number): string {
  if (neighbourCount === 0) return 'No decoding error. The partition has no other record to compare with.'
  return `No decoding error. The record ${differenceCount > 0 ? 'differs from' : 'looks like'} its ${plural(neighbourCount, 'neighbour')}.`
}
