/** Finds the offsets at which the bars of a histogram begin. It reads no records. */
import type { Isolation, TopicPartition } from '#broker/client'
import type { OffsetSource } from '../view/outage.ts'

/**
 * Maximum number of partitions of a topic whose offsets are requested. A histogram assumes that the records of the other
 * partitions have the same distribution over time.
 */
const MAX_SAMPLED_PARTITIONS = 32

export const LOOKUP_TIMEOUT_MS = 8_000

export type ListedOffset = Awaited<ReturnType<OffsetSource['admin']['listOffsets']>>[number]

export interface TimeSearch extends TopicPartition {
  /** Ascending. */
  readonly timesMs: readonly number[]
}

interface SearchOptions {
  /** The requests that each leader gets at the same time. */
  readonly parallelCount: number
  /** The times that are left after this many rounds of requests have no result. */
  readonly maxRounds?: number
  readonly isolation: Isolation
  readonly signal: AbortSignal
}

/** Returns at most `MAX_SAMPLED_PARTITIONS` partitions, evenly spaced in the list. */
export function samplePartitions<Partition>(partitions: readonly Partition[]): readonly Partition[] {
  const step = Math.max(1, partitions.length / MAX_SAMPLED_PARTITIONS)
  return partitions.filter((_, index) => Math.floor(index / step) !== Math.floor((index - 1) / step))
}

/**
 * Returns for each search the first record at or after each of its times. The offset is -1 if all records are older.
 *
 * A request can name a partition only once, and makes the broker read a batch of it. So all partitions share their
 * requests, and a result also serves the later times up to its own timestamp. An error serves all later times.
 */
export async function findOffsetsAtTimes(
  client: OffsetSource,
  searches: readonly TimeSearch[],
  { parallelCount, maxRounds = Number.POSITIVE_INFINITY, ...options }: SearchOptions,
): Promise<{ readonly results: readonly ReadonlyMap<number, ListedOffset>[]; readonly roundCount: number }> {
  const states = searches.map((search) => ({ ...search, found: new Map<number, ListedOffset>() }))
  let roundCount = 0
  for (; roundCount < maxRounds && states.some(({ timesMs }) => timesMs.length > 0); roundCount += 1) {
    await Promise.all(
      Array.from({ length: parallelCount }, async (_, slot) => {
        const lookups = states.flatMap(({ topic, partition, timesMs, found }) => {
          const timestampMs = timesMs[slot]
          return timestampMs === undefined ? [] : { query: { topic, partition, timestampMs }, found }
        })
        if (lookups.length === 0) return
        const answers = await client.admin.listOffsets(
          lookups.map(({ query }) => query),
          { ...options, timeoutMs: LOOKUP_TIMEOUT_MS },
        )
        for (const [index, answer] of answers.entries())
          lookups[index]?.found.set(lookups[index].query.timestampMs, answer)
      }),
    )
    for (const state of states) {
      const last = state.found.get(state.timesMs[parallelCount - 1] ?? Number.NaN)
      state.timesMs = state.timesMs.slice(parallelCount).filter((timeMs) => {
        const isServed =
          last !== undefined && (last.error !== null || last.offset < 0 || last.timestampMs >= timeMs)
        if (isServed) state.found.set(timeMs, last)
        return !isServed
      })
    }
  }
  return { results: states.map(({ found }) => found), roundCount }
}
