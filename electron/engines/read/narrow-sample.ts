/** Keeps a sample small. A fetch brings whole batches, so one record of each of 200 partitions can be 100 MB. */

import { MIB } from '#broker/base'
import type { Runtime } from '#broker/base/runtime'
import type { OffsetRange } from '#broker/client'
import { countOffsets } from './scan-ranges.ts'
import { readBatchAt } from './time-range.ts'

/** So few partitions are read without asking for the size of their batches. */
const MAX_UNMEASURED_PARTITIONS = 16
const MAX_SAMPLE_BYTES = 6 * MIB
const MIN_PARTITIONS = 4

interface SampleOptions {
  readonly topic: string
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
  readonly signal: AbortSignal
}

/** Returns `ranges` itself, or some evenly spaced ones if a batch of each would be too much. */
export async function narrowSample<Range extends OffsetRange>(
  client: Parameters<typeof readBatchAt>[0],
  ranges: readonly Range[],
  { topic, ...options }: SampleOptions,
): Promise<readonly Range[]> {
  const filled = ranges.filter(({ from, to }) => from < to)
  if (filled.length <= MAX_UNMEASURED_PARTITIONS) return ranges
  const longest = filled.reduce((best, range) =>
    countOffsets([range]) > countOffsets([best]) ? range : best,
  )
  const from = Math.floor((longest.from + longest.to) / 2)
  const batch = await readBatchAt(client, { ...longest, topic, from }, options)
  const step = filled.length / Math.max(MIN_PARTITIONS, MAX_SAMPLE_BYTES / (batch?.sizeBytes ?? 1))
  return step <= 1
    ? ranges
    : filled.filter((_, index) => Math.floor(index / step) !== Math.floor((index - 1) / step))
}
