import { formatRate, plural } from '#broker/data'
import { explainCaveats } from '#contract/caveat'
import { type Figure as FigureData, numberOf } from '#contract/figure'
import type { GroupDetail } from '#contract/kafka/groups'
import type { GroupHistoryPoint, GroupStats } from '#contract/kafka/history'
import { describeLagParts, describeUncommitted, isUncommitted } from '#logic/health/lag'
import { listLeftOverTopics } from '#logic/health/left-over-offsets'
import { Delay } from '../../domain/groups/delay.tsx'
import { FigureValue, nounFor } from '../../domain/values/figure-value.tsx'
import { Figure } from '../../ui/figure.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { GroupWritten } from './group-written.tsx'
import { countPartitionsWithUnknownLag, findLargestDelay, trendText } from './lag-trend.ts'
import { WhatIfButton } from './what-if-button.tsx'

export interface LagSummaryProps {
  readonly detail: GroupDetail | undefined
  /** The statistics from the latest history sample. Null until Loupe has sampled the group. */
  readonly stats: GroupStats | null
  /** The sampled delay of each partition, keyed by `partitionKey`. */
  readonly delays: ReadonlyMap<string, FigureData>
  readonly points: readonly GroupHistoryPoint[]
}

/** Shows how far the group is behind, and whether it is catching up. */
export function LagSummary({ detail, stats, delays, points }: LagSummaryProps) {
  if (detail === undefined) {
    return (
      <section className="answer" aria-label="Lag">
        <Skeleton width={150} height={28} />
        <Skeleton width={120} height={28} />
        <Skeleton width={200} />
      </section>
    )
  }
  const { kind, lag, partitions } = detail
  const lagRecords = numberOf(lag)
  const lagParts = describeLagParts(partitions)
  const uncommittedText = describeUncommitted(partitions.filter(isUncommitted))
  const leftOverTopics = listLeftOverTopics(partitions)
  const unknownCount = countPartitionsWithUnknownLag(partitions)
  const hiddenReason = explainCaveats(detail.caveats, 'topics')
  const delay = findLargestDelay(partitions, delays)
  return (
    <section className="answer" aria-label="Lag">
      {delay !== undefined && (
        <Figure label="delay" title="How long the oldest unread record of any partition has waited">
          <Delay delay={delay} hasWords />
        </Figure>
      )}
      <Figure label={`${nounFor(lag, 'record')}${kind === 'share' ? ' unprocessed' : ''}`}>
        <FigureValue figure={lag} hasWords />
      </Figure>
      <div className="answer-facts">
        {uncommittedText !== null && <p className="group-notice">{uncommittedText}</p>}
        <p>
          {unknownCount > 0 ? (
            <span className="group-notice">{unknownLagText(detail, unknownCount)}</span>
          ) : lagRecords === null ? (
            hiddenReason === null ? (
              noOffsetText(kind)
            ) : (
              'No offset is committed in the topics that you can see, so the lag is unknown'
            )
          ) : (
            trendText(detail, stats)
          )}
        </p>
        {leftOverTopics.length > 0 && (
          <p>The offsets of {plural(leftOverTopics.length, 'topic')} are left over.</p>
        )}
        {lagParts !== null && <p>{lagParts}</p>}
        <p>{ratesText(kind, stats)}</p>
      </div>
      <GroupWritten detail={detail} stats={stats} delay={delay} />
      {stats !== null && lagRecords !== null && (
        <WhatIfButton detail={detail} lagRecords={lagRecords} stats={stats} points={points} />
      )}
    </section>
  )
}

function unknownLagText({ kind, partitions }: GroupDetail, count: number): string {
  const isRefused = partitions.some(({ error }) => error?.includes('_AUTHORIZATION_FAILED'))
  const reason = isRefused
    ? 'that you may not see'
    : kind === 'share'
      ? 'without a reported lag'
      : partitions.some(({ error }) => error?.includes('LEADER_NOT_AVAILABLE'))
        ? 'without a leader'
        : 'could not be read'
  return `${plural(count, 'partition')} ${reason}: ${count === 1 ? 'its' : 'their'} lag is unknown`
}

function noOffsetText(kind: GroupDetail['kind']): string {
  return kind === 'share'
    ? 'The group has not started on any partition, so it has no lag'
    : 'No offset is committed, so the lag is unknown'
}

function ratesText(kind: GroupDetail['kind'], stats: GroupStats | null): string | null {
  const { readPerSecond = null, writtenPerSecond = null } = stats ?? {}
  if (readPerSecond === null || writtenPerSecond === null) return null
  const verb = kind === 'share' ? 'Processed' : 'Read'
  return `${verb}: ${formatRate(readPerSecond)}. Written: ${formatRate(writtenPerSecond)}.`
}
