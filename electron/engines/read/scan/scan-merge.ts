/** Merges the rows of all partitions by timestamp. The rows of one partition keep their order. */

import { createMinHeap } from '#broker/base'
import { type Int64, int64FromJson } from '#broker/protocol'
import type { RecordPreview } from '#contract/kafka/messages'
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
  const { direction, maxRows, shouldWaitFor, isFiltered } = options
  const isForward = direction === 'forward'
  // On equal timestamps, a forward scan picks the lowest partition, and a backward scan picks the highest.
  const precedes = (left: Turn, right: Turn) =>
    isForward
      ? left.timestampMs < right.timestampMs ||
        (left.timestampMs === right.timestampMs && left.index < right.index)
      : left.timestampMs > right.timestampMs ||
        (left.timestampMs === right.timestampMs && left.index > right.index)
  const toTurn = (cursor: PartitionCursor, index: number): Turn | null => {
    const head = isForward ? cursor.rows.first : cursor.rows.last
    if (head !== undefined)
      return { cursor, index, timestampMs: head.arrivalMs ?? int64FromJson(head.row.timestampMs) }
    if (!shouldWaitFor(cursor)) return null
    // A row with the same timestamp does not wait for a match that may never come.
    if (isFiltered && cursor.lastReadTimestampMs !== null)
      return { cursor, index: isForward ? cursors.length : -1, timestampMs: cursor.lastReadTimestampMs }
    const unknownMs = isForward ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY
    return { cursor, index, timestampMs: cursor.maxTimestampMs ?? unknownMs }
  }
  const turns = createMinHeap<Turn>(precedes)
  for (const [index, cursor] of cursors.entries()) {
    const turn = toTurn(cursor, index)
    if (turn !== null) turns.push(turn)
  }
  const rows: RecordPreview[] = []
  while (rows.length < maxRows) {
    const turn = turns.pop()
    const head = isForward ? turn?.cursor.rows.takeFirst() : turn?.cursor.rows.takeLast()
    if (turn === undefined || head === undefined) break
    rows.push(head.row)
    const next = toTurn(turn.cursor, turn.index)
    if (next !== null) turns.push(next)
  }
  return rows
}

/** The next row of a partition, or the first time at which a partition with an empty buffer can still have a row. */
interface Turn {
  readonly cursor: PartitionCursor
  readonly index: number
  readonly timestampMs: Int64
}
