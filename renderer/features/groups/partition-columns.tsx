import { formatInteger, plural } from '#broker/data'
import { exactFigure, withDoubt } from '#contract/figure'
import type { GroupDetail, GroupPartition } from '#contract/kafka/groups'
import { capitalize } from '#logic/health/forecast-text'
import { countLogOffsets, describeLagParts, isUncommitted } from '#logic/health/lag'
import { Delay } from '../../domain/groups/delay.tsx'
import { LeftOver } from '../../domain/groups/left-over.tsx'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { MissingValue, OffsetText } from '../../domain/values/values.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { RatioBar } from '../../ui/progress.tsx'
import { type GroupOffsetText, groupOffsetText } from './group-text.ts'
import { MemberName } from './member-name.tsx'
import type { GroupTableRow, PartitionRow } from './partition-rows.ts'

/** The columns are not sortable, so that rows keep their position when the statistics change. */
const createColumns = (
  offsetText: GroupOffsetText,
  isShareGroup: boolean,
): readonly Column<GroupTableRow>[] => [
  {
    id: 'partition',
    header: 'Topic, partition',
    plainHeader: 'Partition',
    width: 130,
    besideName: 20,
    nameOf: (row) => (row.kind === 'topic' ? row.topic : null),
    isAlwaysVisible: true,
    cell: (row) =>
      row.kind === 'topic' ? (
        <span className="group-topic">
          <span className="group-fold" aria-hidden="true">
            {row.isCollapsed ? '▸' : '▾'}
          </span>
          <TopicLink name={row.topic} />
        </span>
      ) : (
        <span className="mono group-partition" data-csv={`${row.partition.topic}-${row.partition.partition}`}>
          {row.partition.partition}
        </span>
      ),
  },
  {
    id: 'lag',
    header: 'Lag',
    hint: offsetText.lagHint,
    width: 84,
    isNumeric: true,
    isAlwaysVisible: true,
    cell: (row) =>
      row.kind === 'topic' ? (
        <strong>
          <FigureValue figure={row.lag} format={formatLag} />
        </strong>
      ) : (
        <PartitionLag partition={row.partition} isShareGroup={isShareGroup} />
      ),
  },
  {
    id: 'behind',
    header: 'Delay',
    hint: 'How long the oldest unread record has waited, based on the sampled offsets or on its timestamp',
    width: 104,
    isNumeric: true,
    isAlwaysVisible: true,
    cell: (row) =>
      (row.kind === 'topic' ? row : row.partition).isLeftOver ? <LeftOver /> : <Delay delay={row.delay} />,
  },
  {
    id: 'compared',
    header: 'Relative lag',
    hint: 'Lag relative to the partition with the largest lag',
    width: 130,
    minWidth: 96,
    isFlexible: true,
    maxWidth: 240,
    cell: (row) =>
      row.kind === 'topic' ? (
        <span className="muted">{plural(row.partitionCount, 'partition')}</span>
      ) : row.partition.endOffset === 0 ? (
        <span className="muted" data-csv="">
          No records
        </span>
      ) : (
        <span className="group-bar" data-csv={row.ratio.toFixed(2)}>
          <RatioBar ratio={row.ratio} />
        </span>
      ),
  },
  {
    id: 'committed',
    header: offsetText.header,
    hint: offsetText.hint,
    width: 108,
    priority: 3,
    isNumeric: true,
    cell: (row) =>
      row.kind === 'topic' ? null : row.partition.committedOffset === null ? (
        <span className="muted" title={row.partition.error ?? offsetText.missingOffsetExplanation}>
          {capitalize(offsetText.missingOffset)}
        </span>
      ) : (
        <OffsetText value={row.partition.committedOffset} />
      ),
  },
  {
    id: 'end',
    header: 'End',
    hint: 'The offset of the next record that will be written',
    width: 100,
    priority: 1,
    isNumeric: true,
    cell: (row) =>
      row.kind === 'topic' ? null : row.partition.endOffset === null ? (
        <MissingValue reason={row.partition.error ?? 'unknown'} />
      ) : (
        <span className="muted">
          <OffsetText value={row.partition.endOffset} />
        </span>
      ),
  },
  {
    id: 'owner',
    header: isShareGroup ? 'Members' : 'Member',
    hint: isShareGroup
      ? 'Members that receive records of the partition'
      : 'The member that the partition is assigned to',
    width: 160,
    priority: 2,
    minWidth: 160,
    isFlexible: true,
    maxWidth: 300,
    cell: (row) =>
      row.kind === 'topic' ? (
        row.unassignedCount > 0 && (
          <span className="group-notice">{row.unassignedCount} without a member</span>
        )
      ) : (
        <PartitionMembers row={row} />
      ),
  },
]

const METADATA_COLUMN: Column<GroupTableRow> = {
  id: 'metadata',
  header: 'Metadata',
  hint: 'Metadata that the client stored with the offset',
  width: 120,
  minWidth: 80,
  isFlexible: true,
  cell: (row) =>
    row.kind === 'topic' || row.partition.metadata === '' ? null : (
      <span className="mono truncate" title={row.partition.metadata}>
        {row.partition.metadata}
      </span>
    ),
}

const CONSUMER_GROUP_COLUMNS: readonly Column<GroupTableRow>[] = createColumns(
  groupOffsetText('classic'),
  false,
)
const COLUMNS_WITH_METADATA: readonly Column<GroupTableRow>[] = [...CONSUMER_GROUP_COLUMNS, METADATA_COLUMN]
const SHARE_GROUP_COLUMNS: readonly Column<GroupTableRow>[] = createColumns(groupOffsetText('share'), true)

/**
 * Returns the columns for a group. The "Metadata" column is included only if a client has committed metadata with an
 * offset.
 */
export function partitionColumns(detail: GroupDetail | undefined): readonly Column<GroupTableRow>[] {
  if (detail?.kind === 'share') return SHARE_GROUP_COLUMNS
  return detail?.partitions.some(({ metadata }) => metadata !== '') === true
    ? COLUMNS_WITH_METADATA
    : CONSUMER_GROUP_COLUMNS
}

function PartitionLag({
  partition,
  isShareGroup,
}: {
  readonly partition: GroupPartition
  readonly isShareGroup: boolean
}) {
  if (partition.lagRecords === null && partition.committedOffset !== null)
    return (
      <MissingValue
        reason={
          partition.error ??
          (isShareGroup ? 'the broker does not report the lag' : 'the log end offset is unknown')
        }
      />
    )
  const logCount = countLogOffsets(partition)
  if (isUncommitted(partition) && logCount !== null) {
    const figure = withDoubt(
      exactFigure(logCount, 0),
      'atMost',
      'The group has no committed offset here. It may not have read any records.',
    )
    return <FigureValue figure={figure} format={formatLag} />
  }
  if (partition.lagRecords === null) return <MissingValue reason="no committed offset" />
  return <span title={describeLagParts([partition]) ?? undefined}>{formatLag(partition.lagRecords)}</span>
}

/** The monospaced font matches the offsets in the same table. */
function formatLag(lag: number) {
  return <span className="mono figure">{formatInteger(lag)}</span>
}

/** Maximum number of listed members per partition. */
const MAX_LISTED_MEMBERS = 2

function PartitionMembers({ row }: { readonly row: PartitionRow }) {
  const [firstOwner] = row.owners
  if (firstOwner !== undefined && row.owners.length === 1)
    return <MemberName name={firstOwner.name} title={firstOwner.memberId} />
  if (firstOwner !== undefined)
    return (
      <span className="group-owners" title={row.owners.map(({ name }) => name).join('\n')}>
        {row.owners.slice(0, MAX_LISTED_MEMBERS).map(({ name, memberId }) => (
          <MemberName key={memberId} name={name} />
        ))}
        {row.owners.length > MAX_LISTED_MEMBERS && (
          <span className="muted nowrap">+{row.owners.length - MAX_LISTED_MEMBERS}</span>
        )}
      </span>
    )
  return row.isUnassigned ? (
    <span className="group-notice">No member</span>
  ) : (
    <MissingValue
      reason={row.partition.isLeftOver ? 'no member subscribes to the topic' : 'no member is known'}
    />
  )
}
