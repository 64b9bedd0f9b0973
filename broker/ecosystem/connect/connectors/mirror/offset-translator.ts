/**
 * Translates the offsets of a source into those of its mirror. A result is never ahead: reading the target from it
 * returns every copied record at or after the source offset.
 *
 * Kafka translates to one past the nearest sync, because two syncs do not tell what lies between them. Loupe's syncs
 * list their runs, so it translates exactly. For Java's syncs, it gives Java's results.
 */

import { partitionKey } from '../../../../base/index.ts'
import type { TopicPartition } from '../../../../client/index.ts'
import type { OffsetRun, OffsetSync } from './mirror-records.ts'

/** A run takes about 60 bytes. Beyond this limit, old offsets are translated less exactly. */
const MAX_RUNS = 1_000_000

/** Where a reader continues on the target. */
export interface Translation {
  readonly offset: number
  /**
   * The source offsets between the last known copy and the reader. 0 means that the result is exact. Otherwise the
   * reader is ahead of the mirror, or syncs are missing, and it reads at most this many records twice.
   */
  readonly maxRepeatedCount: number
}

/** Collects the offset syncs of one mirror. */
export class OffsetTranslator {
  readonly #runsByPartition = new Map<string, OffsetRun[]>()
  readonly #remoteTopicIds = new Map<string, string | undefined>()
  readonly #maxRuns: number
  #runCount = 0

  constructor(maxRuns = MAX_RUNS) {
    this.#maxRuns = maxRuns
  }

  /** Pass the syncs in the order of their topic. */
  add(sync: OffsetSync): void {
    const { upstreamOffset, downstreamOffset } = sync
    const runs = this.#runsByPartition.getOrInsert(partitionKey(sync), [])
    this.#runCount -= runs.length
    if (isOtherTopic(this.findRemoteTopicId(sync), sync.remoteTopicId)) runs.length = 0
    this.#remoteTopicIds.set(partitionKey(sync), sync.remoteTopicId)
    for (const run of sync.runs ?? [
      { fromOffset: upstreamOffset, upstreamOffset, downstreamOffset, count: 1 },
    ]) {
      discardReplaced(runs, run)
      appendRun(runs, run)
    }
    this.#runCount += runs.length
    if (this.#runCount > Math.max(this.#maxRuns, 8 * this.#runsByPartition.size)) this.#thinOut()
  }

  /** Takes a partition of the source. Returns null if the offset is before all known copies. */
  translate(partition: TopicPartition, upstreamOffset: number): Translation | null {
    const runs = this.#runsByPartition.get(partitionKey(partition)) ?? []
    let [low, high] = [0, runs.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((runs[middle]?.fromOffset ?? 0) <= upstreamOffset) low = middle + 1
      else high = middle
    }
    const run = runs[low - 1]
    if (run === undefined) return null
    const distance = Math.max(0, upstreamOffset - run.upstreamOffset)
    return {
      offset: run.downstreamOffset + Math.min(distance, run.count),
      maxRepeatedCount: Math.max(0, distance - run.count),
    }
  }

  /** Returns the offsets on both sides that follow the last known copy, or null if there is none. */
  findEnd(partition: TopicPartition): Pick<OffsetSync, 'upstreamOffset' | 'downstreamOffset'> | null {
    const run = this.#runsByPartition.get(partitionKey(partition))?.at(-1)
    if (run === undefined) return null
    return {
      upstreamOffset: run.upstreamOffset + run.count,
      downstreamOffset: run.downstreamOffset + run.count,
    }
  }

  /** Returns the id of the topic that the translations point into, if the last sync names it. */
  findRemoteTopicId(partition: TopicPartition): string | undefined {
    return this.#remoteTopicIds.get(partitionKey(partition))
  }

  /** Drops every second run in the older half of the partitions that have the most. */
  #thinOut(): void {
    const averageCount = this.#runCount / this.#runsByPartition.size
    for (const [key, runs] of this.#runsByPartition) {
      if (runs.length < averageCount) continue
      const keptRuns = runs.filter((_, index) => index % 2 === 0 || index >= runs.length / 2)
      this.#runCount -= runs.length - keptRuns.length
      this.#runsByPartition.set(key, keptRuns)
    }
  }
}

/** True if both topic ids are known, and differ. */
export function isOtherTopic(firstId: string | undefined, secondId: string | undefined): boolean {
  return firstId !== undefined && secondId !== undefined && firstId !== secondId
}

/** Adds a run after the others, and merges it with the last one if it continues it. */
export function appendRun(runs: OffsetRun[], run: OffsetRun): void {
  const last = runs.at(-1)
  if (last === undefined || last.upstreamOffset + last.count !== run.fromOffset) runs.push(run)
  else if (last.count === 0) runs[runs.length - 1] = { ...run, fromOffset: last.fromOffset }
  else if (
    run.upstreamOffset === run.fromOffset &&
    last.downstreamOffset + last.count === run.downstreamOffset
  )
    runs[runs.length - 1] = { ...last, count: last.count + run.count }
  else runs.push(run)
}

/**
 * Returns the runs of written records. `fromOffset` is where the reading of these records began. A downstream offset is
 * null for a record that was left out, and negative if it is unknown.
 */
export function toRuns(
  fromOffset: number,
  offsets: { readonly upstream: readonly number[]; readonly downstream: readonly (number | null)[] },
): { readonly runs: OffsetRun[]; readonly nextFromOffset: number } {
  const runs: { -readonly [Field in keyof OffsetRun]: number }[] = []
  let nextFromOffset = fromOffset
  for (let index = 0; index < offsets.upstream.length; index += 1) {
    const upstreamOffset = offsets.upstream[index] ?? 0
    const downstreamOffset = offsets.downstream[index] ?? null
    if (downstreamOffset === null) continue
    const last = runs[runs.length - 1]
    const isConsecutive =
      last !== undefined &&
      last.upstreamOffset + last.count === upstreamOffset &&
      last.downstreamOffset + last.count === downstreamOffset
    if (isConsecutive) last.count += 1
    else if (downstreamOffset >= 0)
      runs.push({ fromOffset: nextFromOffset, upstreamOffset, downstreamOffset, count: 1 })
    nextFromOffset = upstreamOffset + 1
  }
  return { runs, nextFromOffset }
}

/** A mirror that goes back copies records again. If the target goes back, its topic was replaced. */
function discardReplaced(runs: OffsetRun[], { fromOffset, downstreamOffset }: OffsetRun): void {
  while ((runs.at(-1)?.fromOffset ?? -1) >= fromOffset) runs.pop()
  const last = runs.pop()
  if (last === undefined) return
  const upstreamOffset = Math.min(last.upstreamOffset, fromOffset)
  const count = Math.min(last.count, fromOffset - upstreamOffset)
  if (last.downstreamOffset + count > downstreamOffset) runs.length = 0
  else runs.push({ ...last, upstreamOffset, count })
}
