import type { RecordPreview, ScanInput } from '../../messages.ts'

type Row = Pick<RecordPreview, 'topic' | 'partition' | 'offset' | 'timestampMs'>

/**
 * Returns the rows of a scan with `likelyFirst` in the order in which any other scan sends them: those of one partition by offset,
 * and the partitions merged by timestamp.
 */
export function toScanOrder<Each extends Row>(rows: readonly Each[], order: ScanInput['order']): Each[] {
  const sign = order === 'oldest' ? 1 : -1
  let reached = Number.NEGATIVE_INFINITY
  return rows
    .toSorted((left, right) => sign * (comparePartitions(left, right) || left.offset - right.offset))
    .map((row, index, sorted) => {
      if (comparePartitions(row, sorted[index - 1] ?? row) !== 0) reached = Number.NEGATIVE_INFINITY
      reached = Math.max(reached, sign * Number(row.timestampMs))
      return { row, reached }
    })
    .sort((left, right) => left.reached - right.reached)
    .map(({ row }) => row)
}

function comparePartitions(left: Row, right: Row): number {
  if (left.topic === right.topic) return left.partition - right.partition
  return (left.topic ?? '') < (right.topic ?? '') ? -1 : 1
}
