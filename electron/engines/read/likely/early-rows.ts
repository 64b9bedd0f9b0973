/**
 * The rows that a search has sent before their turn. They count towards its limit only when the search has come as far, so a search
 * that stops at its limit has sent at least the rows that it would have sent without them.
 */
import { type Int64, int64FromJson } from '#broker/protocol'
import type { RecordPreview } from '#contract/kafka/messages'
import type { Direction, PartitionCursor } from '../scan/scan-cursor.ts'

export class EarlyRows {
  readonly #isForward: boolean
  #timestampsMs: Int64[] = []

  constructor(direction: Direction) {
    this.#isForward = direction === 'forward'
  }

  get count(): number {
    return this.#timestampsMs.length
  }

  add(rows: readonly RecordPreview[]): void {
    for (const { timestampMs } of rows) this.#timestampsMs.push(int64FromJson(timestampMs))
  }

  /** Forgets the rows that no unsent row can precede, and returns their number. */
  takePassed(cursors: readonly PartitionCursor[]): number {
    const { count } = this
    if (count === 0) return 0
    const precedes = (left: Int64, right: Int64) => (this.#isForward ? left < right : left > right)
    let frontMs: Int64 | null = null
    for (const cursor of cursors) {
      if (
        cursor.hasFailed ||
        cursor.remainingRange === null ||
        (cursor.isReading && !cursor.isAwaitedByMerge)
      )
        continue
      const head = this.#isForward ? cursor.rows.first : cursor.rows.last
      const timestampMs = head
        ? (head.arrivalMs ?? int64FromJson(head.row.timestampMs))
        : cursor.lastReadTimestampMs
      if (timestampMs === null) return 0
      if (frontMs === null || precedes(timestampMs, frontMs)) frontMs = timestampMs
    }
    if (frontMs !== null) this.#timestampsMs = this.#timestampsMs.filter((each) => !precedes(each, frontMs))
    return count - this.count
  }
}
