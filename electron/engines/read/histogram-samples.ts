/**
 * Estimates a histogram from the batches at some offsets. ListOffsets finds the first record at or after a time, so one
 * late timestamp hides all earlier ones that follow it in the log. An import that keeps timestamps has this shape: the
 * marker of its first transaction has the time of the import.
 */
import pMap from 'p-map'
import { KIB, MIB } from '#broker/base'
import type { Runtime } from '#broker/base/runtime'
import type { OffsetRange } from '#broker/client'
import { MAX_DATE_MS } from '#contract/values'
import { countOffsets } from './scan-ranges.ts'
import { visitRecordsAt } from './time-range.ts'

/** Limits of the batches that are read for one histogram. */
const MAX_SAMPLES = 120
const MAX_SAMPLE_BYTES = 8 * MIB
const MAX_PARTITIONS = 4
const MAX_PARALLEL_READS = 8
/** Small batches are read together, so that a sample has a median. */
const MIN_SAMPLE_BYTES = 8 * KIB
const SAMPLE_RECORDS = 32
/** Between two samples that are this many times further apart than is usual, the producers probably paused. */
const PAUSE_FACTOR = 8

export type TopicRange = OffsetRange & { readonly topic: string }

export interface SampleContext {
  readonly client: Parameters<typeof visitRecordsAt>[0]
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
  readonly signal: AbortSignal
}

/** A number of offsets whose records lie between two times, both inclusive. */
export interface Stretch {
  readonly fromMs: number
  readonly toMs: number
  readonly count: number
}

/** Returns the size of a sample in `range` whose records are mostly older than `timeMs`, or null if the probes find none. */
export async function probeForOlderBatch(
  context: SampleContext,
  range: TopicRange,
  timeMs: number,
): Promise<number | null> {
  const batches = await readBatches(context, range, [1 / 4, 3 / 4])
  return batches.find(({ last }) => last.timeMs >= 0 && last.timeMs < timeMs)?.sizeBytes ?? null
}

/** Returns how the offsets of the largest ranges are spread over time. `batchBytes` is the size of a typical batch. */
export async function sampleStretches(
  context: SampleContext,
  ranges: readonly TopicRange[],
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
    let endOffset = 0
    const points = batches
      .flatMap(({ first, last }) => {
        const newPoints = [first, last].filter(({ offset }) => offset >= endOffset)
        endOffset = Math.max(endOffset, last.offset)
        return newPoints
      })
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

interface Point {
  readonly offset: number
  readonly timeMs: number
}

/** Reads the batches at these fractions of a range. */
async function readBatches(
  { client, ...options }: SampleContext,
  range: TopicRange,
  fractions: readonly number[],
) {
  const read = async (fraction: number) => {
    const from = range.from + Math.floor(fraction * Math.max(0, range.to - range.from - SAMPLE_RECORDS))
    const points: Point[] = []
    let sizeBytes = MIN_SAMPLE_BYTES
    await visitRecordsAt(
      client,
      { ...range, from },
      {
        ...options,
        maxBytes: MIN_SAMPLE_BYTES,
        visit: ({ offset, timestampMs }, batch) => {
          sizeBytes = Math.max(sizeBytes, batch.sizeBytes)
          return points.push({ offset, timeMs: Number(timestampMs) }) < SAMPLE_RECORDS
        },
      },
    )
    return points.length === 0 ? null : { ...toEnds(points), sizeBytes }
  }
  const batches = await pMap(fractions, read, { concurrency: MAX_PARALLEL_READS })
  return batches.filter((batch) => batch !== null)
}

/** Returns where the records begin and end. If they are out of order, the quartiles leave out those that are far off. */
function toEnds(points: readonly Point[]): { readonly first: Point; readonly last: Point } {
  const timesMs = points.map(({ timeMs }) => timeMs).sort((left, right) => left - right)
  const cutCount = points.every(({ timeMs }, index) => timeMs === timesMs[index]) ? 0 : points.length >> 2
  return {
    first: { offset: points[cutCount]?.offset ?? 0, timeMs: timesMs[cutCount] ?? 0 },
    last: { offset: (points.at(-1 - cutCount)?.offset ?? 0) + 1, timeMs: timesMs.at(-1 - cutCount) ?? 0 },
  }
}
