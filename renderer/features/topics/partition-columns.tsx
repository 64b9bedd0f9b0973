import type { PartitionDetail, TopicDetail } from '#contract/kafka/topics'
import { BrokerChip, ReplicaChips } from '../../domain/cluster/broker-chip.tsx'
import { Bytes, Count, MissingValue, OffsetText } from '../../domain/values/values.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { numberColumn } from '../../ui/data-table/number-column.tsx'
import { RatioBar } from '../../ui/progress.tsx'
import { TierBar } from './tiers.tsx'
import { relativeSize } from './topic-totals.ts'

export function partitionColumns(detail: TopicDetail | undefined): readonly Column<PartitionDetail>[] {
  if (detail?.tiering === undefined)
    return [...perPartitionColumns, relativeSizeColumn(detail?.partitions ?? [])]
  return perPartitionColumns.flatMap((column) => {
    if (column.id === 'start') return [column, ...tierOffsetColumns]
    return column.id === 'size' ? [{ ...column, header: 'Local size', width: 96 }, tierBarColumn] : column
  })
}

const tierOffsetColumns: readonly Column<PartitionDetail>[] = [
  numberColumn('Local start', ({ tiers }) => tiers?.localStartOffset ?? null, {
    id: 'localStart',
    hint: 'The first offset on the disk of the leader. Earlier records are read from the remote tier',
    width: 116,
    Cell: OffsetText,
  }),
  {
    id: 'lastCopied',
    header: 'Last remote',
    hint: 'The last offset that has been copied to the remote tier',
    width: 116,
    isNumeric: true,
    sortBy: ({ tiers }) => tiers?.lastCopiedOffset ?? null,
    cell: ({ tiers, error }) => {
      const offset = tiers?.lastCopiedOffset ?? -1
      return offset < 0 ? (
        <MissingValue reason={tiers?.error ?? error ?? 'Nothing is copied yet'} />
      ) : (
        <OffsetText value={offset} />
      )
    },
  },
]

const tierBarColumn: Column<PartitionDetail> = {
  id: 'tiers',
  header: 'Tiers',
  hint: 'Where the offsets are stored, from the oldest to the newest',
  width: 140,
  minWidth: 90,
  isFlexible: true,
  cell: (row) => <TierBar partition={row} />,
}

/** Columns whose cells depend only on the partition in the same row. */
const perPartitionColumns: readonly Column<PartitionDetail>[] = [
  {
    id: 'partition',
    header: 'Partition',
    width: 84,
    isAlwaysVisible: true,
    sortBy: ({ partition }) => partition,
    cell: ({ partition }) => <span className="mono">{partition}</span>,
  },
  {
    id: 'leader',
    header: 'Leader',
    width: 70,
    sortBy: ({ leaderId }) => leaderId,
    cell: ({ leaderId, error }) =>
      leaderId < 0 ? <span title={error ?? undefined}>None</span> : <BrokerChip id={leaderId} />,
  },
  {
    id: 'replicas',
    header: 'Replicas',
    hint: 'Replicas in the assigned order. Filled: in sync. Outlined: out of sync. Crossed out: offline. Underlined: leader.',
    width: 120,
    cell: (row) => <ReplicaChips {...row} />,
  },
  {
    id: 'epoch',
    header: 'Epoch',
    hint: 'Leader epoch',
    width: 64,
    isNumeric: true,
    isHiddenByDefault: true,
    sortBy: ({ leaderEpoch }) => leaderEpoch,
    cell: ({ leaderEpoch }) => leaderEpoch,
  },
  numberColumn('Start offset', ({ startOffset }) => startOffset, {
    id: 'start',
    width: 116,
    Cell: OffsetText,
  }),
  numberColumn('End offset', ({ endOffset }) => endOffset, { id: 'end', width: 116, Cell: OffsetText }),
  numberColumn('Offsets', countOffsets, {
    id: 'records',
    hint: 'End offset minus start offset. With compaction or transactions, a partition has fewer records than offsets',
    width: 100,
    Cell: Count,
  }),
  numberColumn('Size', ({ sizeBytes }) => sizeBytes, { id: 'size', width: 84, Cell: Bytes }),
]

function relativeSizeColumn(partitions: readonly PartitionDetail[]): Column<PartitionDetail> {
  return {
    id: 'skew',
    header: 'Share',
    hint: 'Size relative to the largest partition; the line marks the average',
    width: 140,
    minWidth: 90,
    isFlexible: true,
    cell: ({ sizeBytes, error }) => {
      if (sizeBytes === null) return <MissingValue reason={error ?? 'unknown'} />
      const { ratio, averageRatio } = relativeSize(sizeBytes, partitions)
      return (
        <span className="skew" data-csv={ratio.toFixed(2)}>
          <RatioBar ratio={ratio} markerRatio={averageRatio} />
        </span>
      )
    },
  }
}

function countOffsets({ startOffset, endOffset }: PartitionDetail): number | null {
  return startOffset === null || endOffset === null ? null : endOffset - startOffset
}
