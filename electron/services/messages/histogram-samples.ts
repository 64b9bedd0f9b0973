/**
 * Estimates a histogram from the batches at some offsets. ListOffsets finds the first record at or after a time, so one
 * late timestamp hides all earlier ones that follow it in the log. An import that keeps timestamps has this shape: the
 * marker of its first transaction has the time of the import.
 */
import type { OffsetRange } from '#broker'
import type { Runtime } from '#broker/base/runtime'
import { MIB } from '#broker/base/units'
import { MAX_DATE_MS } from '#contract/values'
import { countOffsets } from '../shared/records/scan-ranges.ts'
import { readBatchAt } from '../shared/records/time-range.ts'

/** Limits of the batches that are read for one histogram. */
const MAX_SAMPLES = 120
const MAX_SAMPLE_BYTES = 8 * MIB
const MAX_PARTITIONS = 4
const MAX_PARALLEL_READS = 8
/** Between two samples that are this many times further apart than is usual, the producers probably paused. */
const PAUSE_FACTOR = 8

export interface SampleContext {
  readonly client: Parameters<typeof readBatchAt>[0]
  readonly topic: string
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
  readonly signal: AbortSignal
}

/** A number of offsets whose records lie between two times, both inclusive. */
export interface Stretch {
  readonly fromMs: number
  readonly toMs: number
  readonly count: number
}

/** Returns the size of a batch in `range` whose records are all older than `timeMs`, or null if the probes find none. */
export async function probeForOlderBatch(
  context: SampleContext,
  range: OffsetRange,
  timeMs: number,
): Promise<number | null> {
  const batches = await readBatches(context, range, [1 / 4, 3 / 4])
  return (
    batches.find(({ maxTimestampMs }) => maxTimestampMs >= 0 && maxTimestampMs < timeMs)?.sizeBytes ?? null
  )
}

/** Returns how the offsets of the largest ranges are spread over time. `batchBytes` is the size of a typical batch. */
export async function sampleStretches(
  context: SampleContext,
  ranges: readonly OffsetRange[],
  batchBytes: number,
): Promise<Stretch[]> {
  const chosenRanges = ranges
    .toSorted((left, right) => countOffsets([right]) - countOffsets([left]))
    .slice(0, MAX_PARTITIONS)
  const totalSamples = Math.min(MAX_SAMPLES, MAX_SAMPLE_BYTES / batchBytes)
  const stretches: Stretch[] = []
  for (const range of chosenRanges) {
    const count = Math.max(2, Math.floor((totalSamples * countOffsets([range])) / countOffsets(chosenRanges)))
    const batches = await readBatches(
      context,
      range,
      Array.from({ length: count }, (_, index) => index / (count - 1)),
    )
    const points = [...new Map(batches.map((batch) => [batch.baseOffset, batch])).values()]
      .flatMap((batch) => [
        { offset: Math.max(range.from, batch.baseOffset), timeMs: Number(batch.baseTimestampMs) },
        { offset: Math.min(range.to, batch.lastOffset + 1), timeMs: Number(batch.maxTimestampMs) },
      ])
      .filter(({ timeMs }) => timeMs >= 0 && timeMs <= MAX_DATE_MS)
    const steps = points
      .slice(1)
      .map(({ offset, timeMs }, index) => ({
        fromMs: points[index]?.timeMs ?? timeMs,
        toMs: timeMs,
        count: offset - (points[index]?.offset ?? offset),
      }))
      .filter((step) => step.count > 0)
    const paceOf = ({ fromMs, toMs, count: offsetCount }: Stretch) => (toMs - fromMs) / offsetCount
    const usualPace =
      steps.map(paceOf).sort((left, right) => left - right)[Math.floor(steps.length * 0.75)] ?? 0
    for (const step of steps) {
      const isSteady = paceOf(step) >= 0 && paceOf(step) <= PAUSE_FACTOR * usualPace
      const halves = [step.fromMs, step.toMs].map((timeMs) => ({
        fromMs: timeMs,
        toMs: timeMs,
        count: step.count / 2,
      }))
      stretches.push(...(isSteady ? [step] : halves))
    }
  }
  return stretches
}

/** Reads the batches at these fractions of a range. The last offset can be a marker, so the one before it is read. */
async function readBatches(
  { client, topic, ...options }: SampleContext,
  range: OffsetRange,
  fractions: readonly number[],
) {
  const read = (fraction: number) => {
    const from = range.from + Math.floor(fraction * Math.max(0, range.to - range.from - 2))
    return readBatchAt(client, { ...range, topic, from }, options)
  }
  const batches = []
  for (let start = 0; start < fractions.length; start += MAX_PARALLEL_READS)
    batches.push(...(await Promise.all(fractions.slice(start, start + MAX_PARALLEL_READS).map(read))))
  return batches.filter((batch) => batch !== null)
}
