/** Replaces the upper bounds of a reset's plan with the records that the consumer will get, where counting them is cheap. */
import { BoundedCache, type Clock, MIB, MINUTE_MS, partitionKey } from '#broker/base'
import { exactFigure, numberOf } from '#contract/figure'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { type ClusterView, countRecords, type RangeCount } from '../../engines/cluster/index.ts'
import { countOffsets } from '../../engines/read/index.ts'

/** What one plan may read. */
const BUDGETS = {
  local: { offsetCount: 200_000, sizeBytes: 32 * MIB },
  remote: { offsetCount: 10_000, sizeBytes: MIB },
} as const
const MAX_REMEMBERED_COUNTS = 10_000
/** Compaction can change a count, so a page that stays open counts again. */
const MAX_AGE_MS = 5 * MINUTE_MS

interface RememberedCount extends RangeCount {
  readonly readAtMs: number
  /** False if the count stopped before the end of its range. It is then not continued. */
  readonly isWhole: boolean
}

export class PlanCounter {
  readonly #clock: Clock
  /** By connection, topic id, partition and first offset. A page asks for its plan every few seconds. */
  readonly #counts = new BoundedCache<string, RememberedCount>(MAX_REMEMBERED_COUNTS)

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** With `isPoll`, a range that was counted before is only continued to its present end. */
  async count(
    client: ClusterView,
    partitions: readonly PlannedOffset[],
    options: { readonly connectionId: string; readonly isPoll: boolean; readonly signal: AbortSignal },
  ): Promise<readonly PlannedOffset[]> {
    const { connectionId, isPoll, signal } = options
    const budget = client.link === null ? BUDGETS.local : BUDGETS.remote
    const ranges = partitions.flatMap(toMovedRange)
    if (ranges.length === 0 || countOffsets(ranges) > budget.offsetCount) return partitions
    const { topics } = await client.metadata({
      topics: [...new Set(ranges.map(({ topic }) => topic))],
      signal,
    })
    const nowMs = this.#clock.nowMs()
    const rows = ranges.map((range) => {
      const key = [connectionId, topics.get(range.topic)?.topicId, partitionKey(range), range.from].join(' ')
      const earlier = isPoll ? this.#counts.get(key) : undefined
      const isUsable =
        earlier !== undefined && earlier.endOffset <= range.to && nowMs - earlier.readAtMs < MAX_AGE_MS
      const start = {
        endOffset: range.from,
        committedCount: 0,
        abortedCount: 0,
        readAtMs: nowMs,
        isWhole: true,
      }
      return { range, key, known: isUsable ? earlier : start }
    })
    const additions = await countRecords(
      client,
      rows.map(({ range, known }) => ({
        ...range,
        from: known.endOffset,
        to: known.isWhole ? range.to : known.endOffset,
      })),
      { maxBytes: budget.sizeBytes, signal },
    )
    const countByPartition = new Map<string, RememberedCount>()
    for (const [index, { range, key, known }] of rows.entries()) {
      const { endOffset = known.endOffset, committedCount = 0, abortedCount = 0 } = additions[index] ?? {}
      const count = {
        endOffset,
        committedCount: known.committedCount + committedCount,
        abortedCount: known.abortedCount + abortedCount,
        readAtMs: known.readAtMs,
        isWhole: endOffset === range.to,
      }
      this.#counts.set(key, count)
      countByPartition.set(partitionKey(range), count)
    }
    return partitions.map((row) => {
      const count = countByPartition.get(partitionKey(row))
      if (count?.isWhole !== true) return row
      const { committedCount, abortedCount, readAtMs } = count
      const field = row.readAgain.kind === 'exact' ? 'skipped' : 'readAgain'
      return {
        ...row,
        [field]: exactFigure(committedCount, readAtMs),
        ...(abortedCount > 0 && { abortedCount }),
      }
    })
  }
}

/** Returns the offsets between the committed and the new offset, if there are any. */
function toMovedRange({ topic, partition, committedOffset, newOffset, readAgain, skipped }: PlannedOffset) {
  if (newOffset === null || committedOffset === null) return []
  const range = { from: newOffset - (numberOf(skipped) ?? 0), to: newOffset + (numberOf(readAgain) ?? 0) }
  return range.from < range.to ? [{ topic, partition, ...range }] : []
}
