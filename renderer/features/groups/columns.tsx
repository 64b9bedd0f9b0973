import type { ReactNode } from 'react'
import type { GroupStats } from '#contract/history'
import { BrokerChip } from '../../domain/broker-chip.tsx'
import { groupStateIndicator } from '../../domain/group-state.ts'
import { LagAge } from '../../domain/lag-age.tsx'
import { secondsText } from '../../domain/lag-age-text.ts'
import { GroupLink, TopicLink } from '../../domain/topic-link.tsx'
import { Count, LagBadge, Missing } from '../../domain/values.tsx'
import { formatRate } from '../../lib/format-bytes.ts'
import { formatInteger } from '../../lib/format-number.ts'
import { StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { Skeleton } from '../../ui/skeleton.tsx'
import { type GroupRow, lagOfRow } from './group-row.ts'
import { kindText } from './group-text.ts'
import { KindBadge } from './kind-badge.tsx'

export const groupColumns: readonly Column<GroupRow>[] = [
  {
    id: 'group',
    header: 'Group',
    width: 300,
    minWidth: 190,
    isFlexible: true,
    isPinned: true,
    sortBy: ({ group }) => group.groupId,
    cell: ({ group }) => <GroupLink groupId={group.groupId} />,
  },
  {
    id: 'lag',
    header: 'Lag',
    hint: 'Log end offsets minus committed offsets, over all partitions. For share groups: the number of unprocessed records',
    width: 84,
    isNumeric: true,
    sortBy: lagOfRow,
    cell: (row) => (
      <StatsCell row={row}>
        {() => <LagBadge value={lagOfRow(row)} isPartial={row.summary?.isLagPartial === true} />}
      </StatsCell>
    ),
  },
  {
    id: 'behind',
    header: 'Behind',
    hint: 'Age of the oldest unread record in the partition with the largest lag, estimated from the samples',
    width: 84,
    isNumeric: true,
    sortBy: ({ sampled }) => sampled?.behind?.seconds ?? null,
    cell: ({ sampled }) => <LagAge age={sampled?.behind ?? null} />,
  },
  {
    id: 'catch-up',
    header: 'Caught up in',
    hint: 'Time until the lag is 0 at the rates of the last minute',
    width: 100,
    isNumeric: true,
    sortBy: ({ sampled }) => sampled?.zeroInSeconds ?? null,
    cell: ({ sampled }) => <CatchUpTime stats={sampled} />,
  },
  {
    id: 'read',
    header: 'Read/s',
    hint: 'Records that the group reads per second',
    width: 74,
    isNumeric: true,
    sortBy: ({ sampled }) => sampled?.readPerSecond ?? null,
    cell: ({ sampled }) => <RateNumber value={sampled?.readPerSecond ?? null} />,
  },
  {
    id: 'written',
    header: 'Written/s',
    hint: 'Records that are written per second to the partitions of the group',
    width: 88,
    isNumeric: true,
    sortBy: ({ sampled }) => sampled?.writtenPerSecond ?? null,
    cell: ({ sampled }) => <RateNumber value={sampled?.writtenPerSecond ?? null} />,
  },
  {
    id: 'state',
    header: 'State',
    width: 156,
    sortBy: ({ group }) => groupStateIndicator(group.state).label,
    cell: ({ group }) => <StateDot {...groupStateIndicator(group.state)} />,
  },
  {
    id: 'members',
    header: 'Members',
    width: 82,
    isNumeric: true,
    sortBy: ({ summary, sampled }) => sampled?.memberCount ?? summary?.memberCount ?? null,
    cell: (row) => <StatsCell row={row}>{({ memberCount }) => <Count value={memberCount} />}</StatsCell>,
  },
  {
    id: 'topics',
    header: 'Topics',
    hint: 'Topics with a committed offset, a share group start offset, or an assignment',
    width: 260,
    minWidth: 140,
    isFlexible: true,
    sortBy: ({ summary, sampled }) => (sampled ?? summary)?.topics.join(' ') ?? null,
    cell: (row) => <StatsCell row={row}>{({ topics }) => <TopicNames names={topics} />}</StatsCell>,
  },
  {
    id: 'kind',
    header: 'Kind',
    hint: 'The group protocol',
    width: 92,
    sortBy: ({ group }) => kindText(group.kind),
    cell: ({ group }) => <KindBadge kind={group.kind} />,
  },
  {
    id: 'coordinator',
    header: 'Coordinator',
    hint: 'The broker that coordinates the group',
    width: 100,
    isHiddenAtFirst: true,
    sortBy: ({ summary }) => summary?.coordinatorId ?? null,
    cell: ({ summary }) =>
      summary === undefined ? (
        <Skeleton width={40} height={8} />
      ) : summary.coordinatorId === null ? (
        <Missing reason={summary.error ?? 'no coordinator'} />
      ) : (
        <BrokerChip id={summary.coordinatorId} />
      ),
  },
  {
    id: 'protocol',
    header: 'Protocol type',
    width: 110,
    isHiddenAtFirst: true,
    sortBy: ({ group }) => group.protocolType,
    cell: ({ group }) =>
      group.protocolType === '' ? (
        <Missing reason="none" />
      ) : (
        <span className="mono">{group.protocolType}</span>
      ),
  },
]

/** Until the first history sample exists, sorting by these columns requires the summaries of all groups. */
const SAMPLED_COLUMNS: ReadonlySet<string> = new Set(['lag', 'members', 'topics'])

/** Returns whether a sort order needs the summaries of all groups. */
export function needsAllSummaries(columnId: string | undefined, hasSamples: boolean): boolean {
  return columnId === 'coordinator' || (!hasSamples && SAMPLED_COLUMNS.has(columnId ?? ''))
}

/** A rate without its unit, which is in the header. */
function RateNumber({ value }: { readonly value: number | null }) {
  if (value === null) return <Missing reason="not sampled yet" />
  return (
    <span className={value === 0 ? 'figure muted' : 'figure'} title={formatRate(value)}>
      {value > 0 && value < 10 ? value.toFixed(1) : formatInteger(Math.round(value))}
    </span>
  )
}

function CatchUpTime({ stats }: { readonly stats: GroupStats | undefined }) {
  if (stats === undefined || stats.readPerSecond === null) return <Missing reason="not sampled yet" />
  const { zeroInSeconds } = stats
  if (zeroInSeconds === null) return <Missing reason="the lag does not fall" />
  if (zeroInSeconds === 0) return <Missing reason="no lag" />
  return <span className="figure">{secondsText(zeroInSeconds)}</span>
}

interface StatsCellProps {
  readonly row: GroupRow
  readonly children: (stats: Pick<GroupStats, 'memberCount' | 'topics'>) => ReactNode
}

/** A cell whose value loads later than the row. If the request failed, the tooltip shows the error. */
function StatsCell({ row: { summary, sampled }, children }: StatsCellProps) {
  if (typeof summary?.error === 'string') return <Missing reason={summary.error} />
  const stats = summary ?? sampled
  return stats === undefined ? <Skeleton width={40} height={8} /> : children(stats)
}

const SHOWN_TOPICS = 3

function TopicNames({ names }: { readonly names: readonly string[] }) {
  if (names.length === 0) return <Missing reason="none" />
  return (
    <span className="group-topics" title={names.join('\n')}>
      {names.slice(0, SHOWN_TOPICS).map((name) => (
        <TopicLink key={name} name={name} />
      ))}
      {names.length > SHOWN_TOPICS && <span className="muted nowrap">+{names.length - SHOWN_TOPICS}</span>}
    </span>
  )
}
