/**
 * Keeps a live tail near the end of its logs if records are written faster than the link carries them. A tail that is catching up,
 * as after a pause, a burst or an outage, skips nothing.
 */
import type { PartitionCursor } from './scan-cursor.ts'

/** A partition jumps if it has not reached the end that its log had this long ago. */
const MAX_DELAY_MS = 2_000
/** The lag must grow for this long. After a burst or a pause it grows once, and then shows in the samples of `MAX_DELAY_MS`. */
const MIN_OVERLOAD_MS = 3_500
const SAMPLE_INTERVAL_MS = 500
/** A longer time between two samples was a pause. */
const MAX_SAMPLE_GAP_MS = 2_000

interface Sample {
  readonly atMs: number
  readonly endOffsets: ReadonlyMap<PartitionCursor, number>
  /** Of all partitions together. */
  readonly writtenCount: number
  readonly readCount: number
}

export class SkipAhead {
  /** Oldest first. Only the first is older than `MAX_DELAY_MS`. */
  #samples: Sample[] = []
  /** The same for the samples before which records have arrived. On a slow link, one fetch can take longer than `MAX_DELAY_MS`. */
  #arrivals: Sample[] = []
  #overloadStart: Sample | null = null
  /** An open fetch has used the link already, so these jump when it has been read. */
  readonly #due = new Set<PartitionCursor>()

  /** Call it between decoding and fetching. */
  advance(cursors: readonly PartitionCursor[], nowMs: number): void {
    if (nowMs - (this.#samples.at(-1)?.atMs ?? Number.NEGATIVE_INFINITY) >= SAMPLE_INTERVAL_MS)
      this.#sample(cursors, nowMs)
    for (const cursor of this.#due) {
      const { reader, liveEndOffset } = cursor
      if (reader.isFetching) continue
      this.#due.delete(cursor)
      if (reader.notBeforeMs <= nowMs && liveEndOffset > reader.offset) cursor.skipTo(liveEndOffset)
    }
  }

  #sample(cursors: readonly PartitionCursor[], atMs: number): void {
    if (atMs - (this.#samples.at(-1)?.atMs ?? atMs) > MAX_SAMPLE_GAP_MS) {
      this.#samples = []
      this.#arrivals = []
    }
    const sample = {
      atMs,
      endOffsets: new Map(cursors.map((cursor) => [cursor, cursor.liveEndOffset])),
      writtenCount: cursors.reduce((sum, { liveEndOffset }) => sum + liveEndOffset, 0),
      readCount: cursors.reduce((sum, { reader, skippedOffsets }) => sum + reader.offset - skippedOffsets, 0),
    }
    this.#samples = append(this.#samples, sample)
    if (sample.readCount === this.#arrivals.at(-1)?.readCount) return
    this.#arrivals = append(this.#arrivals, sample)
    const [old = sample] = this.#samples
    const [oldArrival = sample] = this.#arrivals
    const rateSince = (start: Sample, count: 'writtenCount' | 'readCount') =>
      (sample[count] - start[count]) / Math.max(1, atMs - start.atMs)
    const readRate = rateSince(oldArrival, 'readCount')
    const isOverloaded = readRate > 0 && rateSince(old, 'writtenCount') > readRate
    this.#overloadStart = isOverloaded ? (this.#overloadStart ?? sample) : null
    const start = this.#overloadStart ?? sample
    if (atMs - start.atMs < MIN_OVERLOAD_MS) return
    // The rates above can cover the answer of only one of several brokers.
    if (rateSince(start, 'writtenCount') <= rateSince(start, 'readCount')) return
    for (const [cursor, endOffset] of old.endOffsets)
      if (cursor.reader.offset < endOffset && cursor.reader.failingSinceMs === null) this.#due.add(cursor)
  }
}

function append(samples: readonly Sample[], sample: Sample): Sample[] {
  const oldIndex = samples.findLastIndex(({ atMs }) => sample.atMs - atMs >= MAX_DELAY_MS)
  return [...samples.slice(Math.max(0, oldIndex)), sample]
}
