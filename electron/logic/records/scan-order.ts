import type { RecordPreview, ScanInput } from '#contract/kafka/messages'

type Row = Pick<RecordPreview, 'topic' | 'partition' | 'offset' | 'timestampMs'>

/** The timestamps of several producers always overlap a little. Such a record holds back too few others to matter. */
export const MIN_LATE_MS = 10_000

/**
 * Estimates when the records of a partition have arrived. A newest-first merge needs that, because a late record would otherwise hold back
 * all records before it. A late record gets the second-highest earlier timestamp, so that one wrong clock does not count.
 */
export class ArrivalTimes {
  readonly #nowMs: number
  #highestMs = Number.NEGATIVE_INFINITY
  #secondMs = Number.NEGATIVE_INFINITY

  constructor(nowMs: number) {
    this.#nowMs = nowMs
  }

  /** Takes the timestamps in the order of their offsets. Returns null unless the record is late. */
  add(timestampMs: number): number | null {
    if (timestampMs < this.#secondMs - MIN_LATE_MS) return this.#secondMs
    if (timestampMs <= this.#secondMs || timestampMs > this.#nowMs) return null
    this.#secondMs = Math.min(this.#highestMs, timestampMs)
    this.#highestMs = Math.max(this.#highestMs, timestampMs)
    return null
  }
}

/**
 * Returns the rows of a scan with `likelyFirst` in the order in which any other scan sends them: those of one partition by offset,
 * and the partitions merged by timestamp. Only the place of a late record can differ, because a scan also sees the records between its rows.
 */
export function toScanOrder<Each extends Row>(
  rows: readonly Each[],
  order: ScanInput['order'],
  nowMs: number,
): Each[] {
  const sign = order === 'oldest' ? 1 : -1
  const startsPartition = (row: Row, previous: Row | undefined) =>
    comparePartitions(row, previous ?? row) !== 0
  let arrivals = new ArrivalTimes(nowMs)
  const timed = rows
    .toSorted((left, right) => comparePartitions(left, right) || left.offset - right.offset)
    .map((row, index, sorted) => {
      if (startsPartition(row, sorted[index - 1])) arrivals = new ArrivalTimes(nowMs)
      return { row, timeMs: arrivals.add(Number(row.timestampMs)) ?? Number(row.timestampMs) }
    })
  let reached = Number.NEGATIVE_INFINITY
  return (sign > 0 ? timed : timed.reverse())
    .map(({ row, timeMs }, index, sorted) => {
      if (startsPartition(row, sorted[index - 1]?.row)) reached = Number.NEGATIVE_INFINITY
      reached = Math.max(reached, sign * timeMs)
      return { row, reached }
    })
    .sort((left, right) => left.reached - right.reached)
    .map(({ row }) => row)
}

function comparePartitions(left: Row, right: Row): number {
  if (left.topic === right.topic) return left.partition - right.partition
  return (left.topic ?? '') < (right.topic ?? '') ? -1 : 1
}
