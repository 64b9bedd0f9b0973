/** Merges the rows of all partitions by timestamp. The rows of one partition keep their order. */
import { type Int64, int64FromJson } from '#broker/base/int64'
import type { RecordPreview } from '#contract/messages'
import type { Direction, PartitionCursor } from './scan-cursor.ts'

export interface MergeOptions {
  readonly direction: Direction
  readonly maxRows: number
  /** Called for a partition whose buffer is empty. Returns true if the merge must wait for its next row. */
  readonly shouldWaitFor: (cursor: PartitionCursor) => boolean
  /**
   * True if the scan has filters. A partition may then have no match for a long time. The merge does not wait for that
   * match. It returns the rows of other partitions up to the timestamp of this partition's last scanned record. This
   * assumes that timestamps increase with the offsets, as they usually do.
   */
  readonly isFiltered: boolean
}

/**
 * Returns the next rows in scan order. Stops when a partition with an empty buffer could still return a row that
 * precedes all buffered rows. Rows with equal timestamps are sorted like `cursors`.
 */
export function takeMergedRows(cursors: readonly PartitionCursor[], options: MergeOptions): RecordPreview[] {
  const rows: RecordPreview[] = []
  const openCursors = cursors.filter((cursor) => cursor.rows.length > 0 || options.shouldWaitFor(cursor))
  while (rows.length < options.maxRows) {
    const cursor = nextCursor(openCursors, options)
    if (cursor === null) return rows
    const head = options.direction === 'forward' ? cursor.rows.takeFirst() : cursor.rows.takeLast()
    if (head === undefined) return rows
    rows.push(head.row)
  }
  return rows
}

function nextCursor(
  cursors: readonly PartitionCursor[],
  { direction, shouldWaitFor, isFiltered }: MergeOptions,
): PartitionCursor | null {
  const isForward = direction === 'forward'
  const precedes = (left: Int64, right: Int64) => (isForward ? left < right : left > right)
  let best: { readonly cursor: PartitionCursor; readonly timestampMs: Int64 } | null = null
  /** The first timestamp, in scan order, that a partition with an empty buffer could still return. */
  let timestampBoundMs: Int64 | null = null
  const boundedCursors: PartitionCursor[] = []
  for (const cursor of cursors) {
    const head = isForward ? cursor.rows.first : cursor.rows.last
    if (head !== undefined) {
      const timestampMs = int64FromJson(head.row.timestampMs)
      // On equal timestamps, a forward scan picks the lowest partition, and a backward scan picks the highest.
      if (
        best === null ||
        precedes(timestampMs, best.timestampMs) ||
        (timestampMs === best.timestampMs && !isForward)
      )
        best = { cursor, timestampMs }
    } else if (shouldWaitFor(cursor)) {
      if (cursor.maxTimestampMs !== undefined && !(isFiltered && cursor.lastReadTimestampMs !== null)) {
        boundedCursors.push(cursor)
        continue
      }
      if (!isFiltered || cursor.lastReadTimestampMs === null) return null
      if (timestampBoundMs === null || precedes(cursor.lastReadTimestampMs, timestampBoundMs))
        timestampBoundMs = cursor.lastReadTimestampMs
    }
  }
  if (best === null || (timestampBoundMs !== null && precedes(timestampBoundMs, best.timestampMs)))
    return null
  const { cursor, timestampMs } = best
  const canPrecede = (other: PartitionCursor) => {
    const { maxTimestampMs = Number.POSITIVE_INFINITY } = other
    if (maxTimestampMs > timestampMs) return true
    return maxTimestampMs >= timestampMs && cursors.indexOf(other) > cursors.indexOf(cursor)
  }
  return boundedCursors.some(canPrecede) ? null : cursor
}
