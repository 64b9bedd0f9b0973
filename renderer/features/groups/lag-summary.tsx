import { explainGaps } from '#contract/gaps'
import type { GroupDetail } from '#contract/groups'
import type { GroupHistoryPoint, GroupStats, LagAge } from '#contract/history'
import { formatRate } from '#contract/logic/format-bytes'
import { formatInteger, plural } from '#contract/logic/format-number'
import { ageText } from '../../domain/groups/lag-age-text.ts'
import { AtLeast } from '../../ui/at-least.tsx'
import { Figure } from '../../ui/figure.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { countPartitionsWithUnknownLag, trendText } from './lag-trend.ts'
import { WhatIfButton } from './what-if-button.tsx'

export interface LagSummaryProps {
  readonly detail: GroupDetail | undefined
  /** The statistics from the latest history sample. Null until Loupe has sampled the group. */
  readonly stats: GroupStats | null
  /** The age of the oldest unread record in all partitions; null if it is unknown. */
  readonly age: LagAge | null
  readonly points: readonly GroupHistoryPoint[]
}

/** Shows how far the group is behind, and whether it is catching up. */
export function LagSummary({ detail, stats, age, points }: LagSummaryProps) {
  if (detail === undefined) {
    return (
      <section className="answer" aria-label="Lag">
        <Skeleton width={150} height={28} />
        <Skeleton width={120} height={28} />
        <Skeleton width={200} />
      </section>
    )
  }
  const { kind, lagRecords, partitions } = detail
  const unknownCount = countPartitionsWithUnknownLag(partitions)
  const hiddenReason = explainGaps(detail.gaps, 'topics')
  const displayedAge = lagRecords === 0 && unknownCount === 0 ? { seconds: 0, isLowerBound: false } : age
  return (
    <section className="answer" aria-label="Lag">
      {displayedAge !== null && (
        <Figure
          label="delay"
          title="Age of the oldest unread record in all partitions, estimated from the sampled offsets"
        >
          <AtLeast reason={displayedAge.isLowerBound ? null : hiddenReason}>{ageText(displayedAge)}</AtLeast>
        </Figure>
      )}
      <Figure label={`${lagRecords === 1 ? 'record' : 'records'}${kind === 'share' ? ' unprocessed' : ''}`}>
        {unknownCount > 0 && '≥ '}
        {lagRecords === null ? (
          '–'
        ) : (
          <AtLeast reason={unknownCount > 0 ? null : hiddenReason}>{formatInteger(lagRecords)}</AtLeast>
        )}
      </Figure>
      <div className="answer-facts">
        <p>
          {unknownCount > 0 ? (
            <span className="group-notice">{unknownLagText(detail, unknownCount)}</span>
          ) : lagRecords === null ? (
            hiddenReason === null ? (
              noOffsetText(kind)
            ) : (
              'No offset is committed in the topics that you see, so the lag is unknown'
            )
          ) : (
            trendText(detail, stats)
          )}
        </p>
        <p>{ratesText(kind, stats)}</p>
      </div>
      <span className="fill" />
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
      : 'without a leader'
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
