import type { ReactNode } from 'react'
import { formatInteger, formatRate } from '#broker/data'
import { explainCaveats } from '#contract/caveat'
import { ACCURACY_MARKS, numberOf } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import { VerdictKind } from '#contract/types/verdict'
import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { Delay } from '../../domain/groups/delay.tsx'
import { groupStateIndicator } from '../../domain/groups/group-state.ts'
import { Verdict } from '../../domain/groups/verdict.tsx'
import { CatchUpTime } from '../../domain/health/catch-up-time.tsx'
import { nameGroup, OwnedGroupLink, TopicLink } from '../../domain/topics/topic-link.tsx'
import { LagBadge } from '../../domain/values/figure-value.tsx'
import { Count, MissingValue, roundForCsv } from '../../domain/values/values.tsx'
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
    width: 170,
    nameOf: ({ group }) => nameGroup(group.groupId, group.owner?.label),
    isAlwaysVisible: true,
    sortBy: ({ group }) => group.groupId,
    cell: ({ group }) => <OwnedGroupLink groupId={group.groupId} ownerLabel={group.owner?.label} />,
  },
  {
    id: 'lag',
    header: 'Lag',
    hint: 'Log end offsets minus committed offsets, summed over all partitions. For share groups: the number of unprocessed records',
    width: 72,
    priority: 5,
    isNumeric: true,
    sortBy: (row) => numberOf(lagOfRow(row)),
    cell: (row) => <StatsCell row={row}>{() => <ListedLag row={row} />}</StatsCell>,
  },
  {
    id: 'behind',
    header: 'Delay',
    hint: 'How long the oldest unread record of any partition has waited',
    width: 100,
    priority: 4,
    isNumeric: true,
    sortBy: ({ sampledStats }) => numberOf(sampledStats?.delay),
    cell: ({ sampledStats }) => <Delay delay={sampledStats?.delay} />,
  },
  {
    id: 'verdict',
    header: 'Progress',
    hint: 'Whether the group keeps up, is slow, is stuck, or has stopped',
    width: 96,
    priority: 3,
    sortBy: ({ sampledStats }) =>
      sampledStats ? VerdictKind.options.indexOf(sampledStats.verdict.kind) : null,
    cell: ({ sampledStats }) => <Verdict verdict={sampledStats?.verdict} />,
  },
  {
    id: 'catch-up',
    header: 'Catches up in',
    hint: 'Estimated time until the lag is 0, if the lag fell steadily during the last minute',
    width: 112,
    isNumeric: true,
    sortBy: ({ sampledStats }) => sampledStats?.forecast.secondsUntilCaughtUp ?? null,
    cell: ({ sampledStats }) => <CatchUpTime forecast={sampledStats?.forecast} />,
  },
  {
    id: 'read',
    header: 'Read/s',
    hint: 'Records that the group reads per second',
    width: 74,
    priority: -1,
    isNumeric: true,
    sortBy: ({ sampledStats }) => sampledStats?.readPerSecond ?? null,
    cell: ({ sampledStats }) => <RateNumber value={sampledStats?.readPerSecond ?? null} />,
  },
  {
    id: 'written',
    header: 'Written/s',
    hint: 'Records written per second to the partitions that the group consumes',
    width: 88,
    priority: -1,
    isNumeric: true,
    sortBy: ({ sampledStats }) => sampledStats?.writtenPerSecond ?? null,
    cell: ({ sampledStats }) => <RateNumber value={sampledStats?.writtenPerSecond ?? null} />,
  },
  {
    id: 'state',
    header: 'State',
    width: 104,
    priority: 1,
    sortBy: ({ group }) => groupStateIndicator(group.state).label,
    cell: ({ group }) => <StateDot {...groupStateIndicator(group.state)} />,
  },
  {
    id: 'members',
    header: 'Members',
    width: 82,
    priority: 1,
    isNumeric: true,
    sortBy: ({ summary, sampledStats }) => summary?.memberCount ?? sampledStats?.memberCount ?? null,
    cell: (row) => <StatsCell row={row}>{({ memberCount }) => <Count value={memberCount} />}</StatsCell>,
  },
  {
    id: 'topics',
    header: 'Most behind on',
    plainHeader: 'Topics',
    hint: 'The topic with the highest lag, and the number of the group’s other topics',
    width: 264,
    minWidth: 124,
    priority: 2,
    besideName: 28,
    nameOf: ({ summary, sampledStats }) => findWorstTopic(summary ?? sampledStats),
    sortBy: ({ summary, sampledStats }) => findWorstTopic(sampledStats ?? summary) ?? null,
    cell: (row) => <StatsCell row={row}>{(stats) => <WorstTopic stats={stats} />}</StatsCell>,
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
    isHiddenByDefault: true,
    sortBy: ({ summary }) => summary?.coordinatorId ?? null,
    cell: ({ summary }) =>
      summary === undefined ? (
        <Skeleton width={40} height={8} />
      ) : summary.coordinatorId === null ? (
        <MissingValue reason={summary.error ?? 'no coordinator'} />
      ) : (
        <BrokerChip id={summary.coordinatorId} />
      ),
  },
  {
    id: 'protocol',
    header: 'Protocol type',
    width: 110,
    isHiddenByDefault: true,
    sortBy: ({ group }) => group.protocolType,
    cell: ({ group }) =>
      group.protocolType === '' ? (
        <MissingValue reason="none" />
      ) : (
        <span className="mono">{group.protocolType}</span>
      ),
  },
]

/** Until the first history sample exists, sorting by these columns requires the summaries of all groups. */
const SAMPLED_COLUMNS: ReadonlySet<string> = new Set(['lag', 'members', 'topics'])

/** Returns true if sorting by this column requires the summaries of all groups. */
export function needsAllSummaries(columnId: string | undefined, hasSamples: boolean): boolean {
  return columnId === 'coordinator' || (!hasSamples && SAMPLED_COLUMNS.has(columnId ?? ''))
}

/** The page says once that Kafka may hide topics, so that doubt alone gets no mark. A CSV file has no such banner. */
function ListedLag({ row }: { readonly row: GroupRow }) {
  const lag = lagOfRow(row)
  if (lag?.kind !== 'atLeast' || lag.reason !== explainCaveats(row.summary?.caveats, 'topics'))
    return <LagBadge value={lag} />
  return (
    <span data-csv-note={ACCURACY_MARKS.atLeast.words}>
      <LagBadge value={lag.roughValue} />
    </span>
  )
}

/** Shows a rate without its unit, because the column header already shows the unit. */
function RateNumber({ value }: { readonly value: number | null }) {
  if (value === null) return <MissingValue reason="not sampled yet" />
  return (
    <span
      className={value === 0 ? 'figure muted' : 'figure'}
      title={formatRate(value)}
      data-csv={roundForCsv(value)}
    >
      {value > 0 && value < 10 ? value.toFixed(1) : formatInteger(Math.round(value))}
    </span>
  )
}

type RowStats = Pick<GroupStats, 'memberCount' | 'topics' | 'worstTopic'>

interface StatsCellProps {
  readonly row: GroupRow
  readonly children: (stats: RowStats) => ReactNode
}

/**
 * A cell for a statistic that is loaded after the row has appeared. If the request failed, the tooltip shows the error.
 */
function StatsCell({ row: { summary, sampledStats }, children }: StatsCellProps) {
  if (typeof summary?.error === 'string') return <MissingValue reason={summary.error} />
  const stats = summary ?? sampledStats
  return stats === undefined ? <Skeleton width={40} height={8} /> : children(stats)
}

function findWorstTopic(stats: RowStats | undefined): string | undefined {
  return stats?.worstTopic ?? stats?.topics[0]
}

function WorstTopic({ stats }: { readonly stats: RowStats }) {
  const { topics } = stats
  const name = findWorstTopic(stats)
  if (name === undefined) return <MissingValue reason="none" />
  return (
    <span className="row" title={topics.join('\n')} data-csv={topics.join(', ')}>
      <TopicLink name={name} />
      {topics.length > 1 && <span className="muted nowrap">+{topics.length - 1}</span>}
    </span>
  )
}
