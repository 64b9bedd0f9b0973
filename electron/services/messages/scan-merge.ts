/** Merges the rows of all partitions by timestamp. The rows of one partition keep their order. */
import { type Int64, int64FromJson } from '#broker/base/int64'
import type { RecordPreview } from '#contract/messages'
import type { Direction, PartitionCursor } from './scan-cursor.ts'

export interface MergeOptions {
  readonly direction: Direction
  readonly most: number
  /** Returns whether the merge waits for the next row of a partition without a buffered row. */
  readonly waitsFor: (cursor: PartitionCursor) => boolean
  /**
   * True if the scan has conditions. A partition can then have no match for a long time. The merge therefore uses the
   * timestamp of the last record read instead of waiting for a match. Timestamps usually increase with the offsets.
   */
  readonly isFiltered: boolean
}

/**
 * Returns the next rows in scan order. Returns no rows while another partition can have an earlier row, or a later row
 * in a newest-first scan. Rows with equal timestamps are sorted by partition.
 */
export function takeMerged(cursors: readonly PartitionCursor[], options: MergeOptions): RecordPreview[] {
  const rows: RecordPreview[] = []
  while (rows.length < options.most) {
    const next = nextOf(cursors, options)
    if (next === null) return rows
    const row = options.direction === 'forward' ? next.rows.takeFirst() : next.rows.takeLast()
    if (row === undefined) return rows
    rows.push(row)
  }
  return rows
}

function nextOf(
  cursors: readonly PartitionCursor[],
  { direction, waitsFor, isFiltered }: MergeOptions,
): PartitionCursor | null {
  const isForward = direction === 'forward'
  const precedes = (left: Int64, right: Int64) => (isForward ? left < right : left > right)
  let best: { readonly cursor: PartitionCursor; readonly time: Int64 } | null = null
  /** The next timestamp that a partition without buffered rows could still return. */
  let frontier: Int64 | null = null
  for (const cursor of cursors) {
    const head = isForward ? cursor.rows.first : cursor.rows.last
    if (head !== undefined) {
      const time = int64FromJson(head.timestampMs)
      // Cursors are in partition order. A newest-first scan uses the reverse order.
      if (best === null || precedes(time, best.time) || (time === best.time && !isForward))
        best = { cursor, time }
    } else if (waitsFor(cursor)) {
      if (!isFiltered || cursor.frontierMs === null) return null
      if (frontier === null || precedes(cursor.frontierMs, frontier)) frontier = cursor.frontierMs
    }
  }
  return best === null || (frontier !== null && precedes(frontier, best.time)) ? null : best.cursor
}
