import type { RecordPreview, ScanInput } from '../../messages.ts'

type Row = Pick<RecordPreview, 'partition' | 'offset' | 'timestampMs'>

/**
 * Returns the rows of a scan with `likelyFirst` in the order in which any other scan sends them: those of one partition by offset,
 * and the partitions merged by timestamp.
 */
export function toScanOrder<Each extends Row>(rows: readonly Each[], order: ScanInput['order']): Each[] {
  const sign = order === 'oldest' ? 1 : -1
  let reached = Number.NEGATIVE_INFINITY
  return rows
    .toSorted((left, right) => sign * (left.partition - right.partition || left.offset - right.offset))
    .map((row, index, sorted) => {
      if (row.partition !== sorted[index - 1]?.partition) reached = Number.NEGATIVE_INFINITY
      reached = Math.max(reached, sign * Number(row.timestampMs))
      return { row, reached }
    })
    .sort((left, right) => left.reached - right.reached)
    .map(({ row }) => row)
}
