import { formatRateNumber, plural } from '#broker/data'
import { numberOf } from '#contract/figure'
import { GroupLink, TopicLink } from '../../domain/topics/topic-link.tsx'
import { FigureValue, LagBadge, RecordCount } from '../../domain/values/figure-value.tsx'
import { Bytes, Count, Duration, MissingValue, roundForCsv, Timestamp } from '../../domain/values/values.tsx'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { Sparkline } from '../../ui/charts/sparkline.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { MAX_NAME_COLUMNS } from '../../ui/data-table/fit-columns.ts'
import { Skeleton } from '../../ui/skeleton.tsx'
import { PartitionCount, StagedBadge } from './staged-badge.tsx'
import { getTopicHealth, replicationText, TopicHealth } from './topic-health.tsx'
import type { TopicRow } from './topic-row.ts'

export const topicColumns: readonly Column<TopicRow>[] = [
  {
    id: 'name',
    header: 'Name',
    width: 260,
    besideName: 16,
    nameOf: ({ topic }) => `${topic.name} ${topic.isInternal ? 'internal' : describeOwner(topic)}`,
    isAlwaysVisible: true,
    sortBy: ({ topic }) => topic.name,
    cell: ({ topic }) => (
      <span className="row fill">
        <TopicHealth topic={topic} isLabelHidden />
        <TopicLink name={topic.name} />
        {topic.isInternal ? (
          <Badge>internal</Badge>
        ) : (
          topic.owner && (
            <span className="muted nowrap" title={`Belongs to: ${topic.owner.label}`}>
              {describeOwner(topic)}
            </span>
          )
        )}
        <StagedBadge topic={topic.name} />
      </span>
    ),
  },
  {
    id: 'health',
    header: 'Health',
    hint: 'Whether every partition has a leader and all replicas are in sync',
    width: 120,
    isHiddenByDefault: true,
    sortBy: ({ topic }) => getTopicHealth(topic).rank,
    cell: ({ topic }) => <TopicHealth topic={topic} />,
  },
  {
    id: 'partitions',
    header: 'Partitions',
    width: 88,
    priority: 2,
    isNumeric: true,
    sortBy: ({ topic }) => topic.partitionCount,
    cell: ({ topic }) => <PartitionCount topic={topic.name} count={topic.partitionCount} />,
  },
  {
    id: 'rf',
    header: 'RF',
    hint: 'Replication factor',
    width: 48,
    priority: 1,
    isNumeric: true,
    sortBy: ({ topic }) => topic.replicationFactor,
    cell: ({ topic }) => replicationText(topic),
  },
  {
    id: 'minisr',
    header: 'Min ISR',
    hint: 'min.insync.replicas',
    width: 66,
    isNumeric: true,
    isHiddenByDefault: true,
    sortBy: ({ stats }) => stats?.minInSyncReplicas ?? null,
    cell: (row) => <StatsCell row={row}>{(stats) => <Count value={stats.minInSyncReplicas} />}</StatsCell>,
  },
  {
    id: 'cleanup',
    header: 'Cleanup',
    hint: 'cleanup.policy',
    width: 104,
    isHiddenByDefault: true,
    sortBy: ({ stats }) => stats?.cleanupPolicy ?? null,
    cell: (row) => (
      <StatsCell row={row}>
        {(stats) =>
          stats.cleanupPolicy === null ? (
            <MissingValue />
          ) : (
            <span className="secondary">{stats.cleanupPolicy.replace(',', ', ')}</span>
          )
        }
      </StatsCell>
    ),
  },
  {
    id: 'records',
    header: 'Records',
    hint: 'End offsets minus start offsets. ≤ means that some offsets may have no record, because of compaction or transactions. ≥ means that some partitions could not be read.',
    width: 92,
    priority: 5,
    isNumeric: true,
    sortBy: ({ stats }) => numberOf(stats?.records),
    cell: (row) => <StatsCell row={row}>{(stats) => <RecordCount figure={stats.records} />}</StatsCell>,
  },
  {
    id: 'size',
    header: 'Size',
    hint: 'Size of the leader replicas',
    width: 78,
    priority: 4,
    isNumeric: true,
    sortBy: ({ stats }) => numberOf(stats?.size),
    cell: (row) => (
      <StatsCell row={row}>
        {({ size }) => <FigureValue figure={size} format={(bytes) => <Bytes value={bytes} />} />}
      </StatsCell>
    ),
  },
  {
    id: 'rate',
    header: 'Rec/s (last hour)',
    plainHeader: 'Rec/s',
    hint: 'Records per second. The chart’s vertical axis starts at zero and is scaled separately for each topic.',
    width: 132,
    priority: 1,
    isNumeric: true,
    sortBy: ({ stats }) => stats?.recordsPerSec ?? null,
    cell: (row) => (
      <>
        <RateSparkline rates={row.rates} />
        <span className="topic-rate">
          <StatsCell row={row}>
            {({ recordsPerSec }) =>
              recordsPerSec === null ? (
                <MissingValue reason="available after the second measurement" />
              ) : (
                <span
                  className={recordsPerSec === 0 ? 'muted figure' : 'figure'}
                  data-csv={roundForCsv(recordsPerSec)}
                >
                  {formatRateNumber(recordsPerSec)}
                </span>
              )
            }
          </StatsCell>
        </span>
      </>
    ),
  },
  {
    id: 'lag',
    header: 'Worst lag',
    hint: 'Highest lag of a group on this topic, in records',
    width: 80,
    priority: 3,
    isNumeric: true,
    sortBy: ({ lag }) => numberOf(lag?.lag),
    cell: ({ lag, lagGap }) =>
      lag === undefined ? (
        <Skeleton width={44} height={8} />
      ) : lag === null ? (
        <MissingValue reason={lagGap ?? 'no group reads this topic'} />
      ) : (
        <LagBadge value={lag.lag} />
      ),
  },
  {
    id: 'group',
    header: 'Group with worst lag',
    width: 220,
    minWidth: 170,
    besideName: 52,
    nameOf: ({ lag }) => lag?.groupId,
    sortBy: ({ lag }) => lag?.groupId ?? null,
    cell: ({ lag }) =>
      lag === undefined || lag === null ? null : (
        <>
          <GroupLink groupId={lag.groupId} />
          {lag.groupCount > 1 && (
            <span className="muted nowrap topic-groups" data-csv="" title={plural(lag.groupCount, 'group')}>
              +{lag.groupCount - 1}
            </span>
          )}
        </>
      ),
  },
  {
    id: 'lastWrite',
    header: 'Last write',
    hint: 'Timestamp of the newest record',
    width: 92,
    isHiddenByDefault: true,
    isNumeric: true,
    sortBy: ({ stats }) => stats?.lastWriteMs ?? null,
    cell: (row) => (
      <StatsCell row={row}>{(stats) => <Timestamp ms={stats.lastWriteMs} form="ago" />}</StatsCell>
    ),
  },
  {
    id: 'retention',
    header: 'Retention',
    hint: 'retention.ms',
    width: 84,
    isNumeric: true,
    isHiddenByDefault: true,
    sortBy: ({ stats }) => stats?.retentionMs ?? null,
    cell: (row) => (
      <StatsCell row={row}>
        {({ retentionMs }) =>
          retentionMs === -1 ? <span data-csv={-1}>no limit</span> : <Duration ms={retentionMs} />
        }
      </StatsCell>
    ),
  },
]

/** Sorting by one of these columns requires the statistics of all topics. */
export const STATS_COLUMN_IDS: ReadonlySet<string> = new Set([
  'minisr',
  'cleanup',
  'records',
  'size',
  'rate',
  'lastWrite',
  'retention',
])

/** Beside a long name, only the kind of the owner fits, such as "query". */
function describeOwner({ name, owner }: TopicRow['topic']): string {
  const label = owner?.label ?? ''
  return name.length + label.length > MAX_NAME_COLUMNS ? (label.split(' ')[0] ?? '') : label
}

function RateSparkline({ rates }: { readonly rates: TopicRow['rates'] }) {
  if (rates === undefined || rates.recordsPerSec === null) return null
  return <Sparkline values={rates.recordsPerSec} />
}

interface StatsCellProps {
  readonly row: TopicRow
  readonly children: (stats: NonNullable<TopicRow['stats']>) => React.ReactNode
}

/**
 * Renders a cell that needs the topic statistics. Shows a placeholder while the statistics are loading. If loading
 * fails, the tooltip shows the error.
 */
function StatsCell({ row: { stats }, children }: StatsCellProps) {
  if (stats === undefined) return <Skeleton width={44} height={8} />
  // Without its configs, a topic still has its counts.
  if (stats.error !== null && stats.records.kind === 'unknown')
    return (
      <span data-csv="" data-csv-note={stats.error}>
        <StateDot tone="unknown" label={stats.error} isLabelHidden />
      </span>
    )
  return children(stats)
}
