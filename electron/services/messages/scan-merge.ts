/** Merges the rows of all partitions by timestamp. The rows of one partition keep their order. */
import { type Int64, int64FromJson } from '#broker/base/int64'
import type { RecordPreview } from '#contract/messages'
import type { Direction, PartitionCursor } from './scan-cursor.ts'

export interface MergeOptions {
  readonly direction: Direction
  readonly maxRows: number
  /** Called for a partition whose buffer is empty. Returns true if the merge must wait for its next row. */
  readonly waitsFor: (cursor: PartitionCursor) => boolean
  /**
   * True if the scan has conditions. A partition may then go a long time without a match. The merge therefore uses the
   * timestamp of the last record read instead of waiting for a match. Timestamps usually increase with the offsets.
   */
  readonly isFiltered: boolean
}

/**
 * Returns the next rows in scan order. Stops when another partition could still produce a row that comes first in scan
 * order. Rows with equal timestamps are sorted by partition.
 */
export function takeMerged(cursors: readonly PartitionCursor[], options: MergeOptions): RecordPreview[] {
  const rows: RecordPreview[] = []
  while (rows.length < options.maxRows) {
    const next = nextCursor(cursors, options)
    if (next === null) return rows
    const row = options.direction === 'forward' ? next.rows.takeFirst() : next.rows.takeLast()
    if (row === undefined) return rows
    rows.push(row)
  }
  return rows
}

function nextCursor(
  cursors: readonly PartitionCursor[],
  { direction, waitsFor, isFiltered }: MergeOptions,
): PartitionCursor | null {
  const isForward = direction === 'forward'
  const precedes = (left: Int64, right: Int64) => (isForward ? left < right : left > right)
  let best: { readonly cursor: PartitionCursor; readonly timestampMs: Int64 } | null = null
  /** The next timestamp that a partition without buffered rows could still return. */
  let pendingTimestampMs: Int64 | null = null
  for (const cursor of cursors) {
    const head = isForward ? cursor.rows.first : cursor.rows.last
    if (head !== undefined) {
      const timestampMs = int64FromJson(head.timestampMs)
      // On equal timestamps, the lowest partition wins; in a newest-first scan, the highest.
      if (
        best === null ||
        precedes(timestampMs, best.timestampMs) ||
        (timestampMs === best.timestampMs && !isForward)
      )
        best = { cursor, timestampMs }
    } else if (waitsFor(cursor)) {
      if (!isFiltered || cursor.lastReadTimestampMs === null) return null
      if (pendingTimestampMs === null || precedes(cursor.lastReadTimestampMs, pendingTimestampMs))
        pendingTimestampMs = cursor.lastReadTimestampMs
    }
  }
  return best === null || (pendingTimestampMs !== null && precedes(pendingTimestampMs, best.timestampMs))
    ? null
    : best.cursor
}
