import type { PartitionDetail } from '#contract/topics'
import { BrokerChip, ReplicaChips } from '../../domain/cluster/broker-chip.tsx'
import { Bytes, Count, MissingValue, OffsetText } from '../../domain/values/values.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { RatioBar } from '../../ui/progress.tsx'
import { relativeSize } from './topic-totals.ts'

export function partitionColumns(partitions: readonly PartitionDetail[]): readonly Column<PartitionDetail>[] {
  return [...perPartitionColumns, relativeSizeColumn(partitions)]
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
  {
    id: 'start',
    header: 'Start offset',
    width: 116,
    isNumeric: true,
    sortBy: ({ startOffset }) => startOffset,
    cell: ({ startOffset }) => <OffsetText value={startOffset} />,
  },
  {
    id: 'end',
    header: 'End offset',
    width: 116,
    isNumeric: true,
    sortBy: ({ endOffset }) => endOffset,
    cell: ({ endOffset }) => <OffsetText value={endOffset} />,
  },
  {
    id: 'records',
    header: 'Offsets',
    hint: 'End offset minus start offset. With compaction or transactions, a partition has fewer records than offsets',
    width: 100,
    isNumeric: true,
    sortBy: countOffsets,
    cell: (row) => <Count value={countOffsets(row)} />,
  },
  {
    id: 'size',
    header: 'Size',
    width: 84,
    isNumeric: true,
    sortBy: ({ sizeBytes }) => sizeBytes,
    cell: ({ sizeBytes }) => <Bytes value={sizeBytes} />,
  },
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
        <span className="skew">
          <RatioBar ratio={ratio} markerRatio={averageRatio} />
        </span>
      )
    },
  }
}

function countOffsets({ startOffset, endOffset }: PartitionDetail): number | null {
  return startOffset === null || endOffset === null ? null : endOffset - startOffset
}
