/** Converts between offsets and timestamps in a partition, and builds the SVG path of its record rate. */
import type { AppReader } from '#contract'
import type { TimeAxis, TimeWindow } from './time-axis.ts'
import { timeToPx } from './time-axis.ts'

type TimelinesResponse = Awaited<ReturnType<AppReader['offsets']['timelines']>>

/** The timeline of one partition: its offsets at evenly spaced times. */
export interface PartitionTimeline extends TimeWindow {
  readonly startOffset: number
  readonly endOffset: number
  readonly startMs: number | null
  readonly offsets: readonly number[]
  readonly error: string | null
}

export function toPartitionTimeline(
  row: TimelinesResponse['timelines'][number],
  { fromMs, toMs }: TimeWindow,
): PartitionTimeline {
  return { ...row, fromMs, toMs }
}

/** Says why a timeline without a start time has no drawing. */
export function describeBlank({
  error,
  startOffset,
  endOffset,
}: Pick<PartitionTimeline, 'error' | 'startOffset' | 'endOffset'>): string {
  if (error !== null) return 'Could not be read'
  return endOffset > startOffset ? 'No timestamps' : 'No records'
}

/** Estimates the offset at a time. Between two known times, records are assumed to be evenly spaced. */
export function offsetAt(timeline: PartitionTimeline, timeMs: number): number {
  const { offsets, fromMs, toMs, startOffset, endOffset } = timeline
  if (timeMs >= toMs) return endOffset
  if (timeline.startMs !== null && timeMs <= timeline.startMs) return startOffset
  const fractionalIndex = ((timeMs - fromMs) / Math.max(1, toMs - fromMs)) * (offsets.length - 1)
  const previousIndex = Math.max(0, Math.floor(fractionalIndex))
  const previousOffset = offsets[previousIndex] ?? startOffset
  const nextOffset = offsets[previousIndex + 1] ?? endOffset
  return Math.round(
    previousOffset + (nextOffset - previousOffset) * Math.max(0, fractionalIndex - previousIndex),
  )
}

/**
 * Estimates the timestamp of an offset. An offset before the timeline's time window maps to `fromMs`, and the log end
 * offset maps to `toMs`.
 */
export function timeAtOffset(timeline: PartitionTimeline, offset: number): number {
  const { offsets, fromMs, toMs, endOffset } = timeline
  if (offset >= endOffset) return toMs
  const nextIndex = offsets.findIndex((sampledOffset) => sampledOffset > offset)
  if (nextIndex <= 0) return nextIndex === 0 ? fromMs : toMs
  const previousOffset = offsets[nextIndex - 1] ?? 0
  const nextOffset = offsets[nextIndex] ?? endOffset
  const stepMs = (toMs - fromMs) / (offsets.length - 1)
  return (
    fromMs + stepMs * (nextIndex - 1 + (offset - previousOffset) / Math.max(1, nextOffset - previousOffset))
  )
}

/** Records per minute in each interval of the timeline. */
export function recordRates({ offsets, fromMs, toMs }: PartitionTimeline): readonly number[] {
  const stepMinutes = Math.max(1, toMs - fromMs) / Math.max(1, offsets.length - 1) / 60_000
  return offsets
    .slice(1)
    .map((nextOffset, index) => Math.max(0, nextOffset - (offsets[index] ?? nextOffset)) / stepMinutes)
}

/** Records per minute at a time, rounded. */
export function recordsPerMinuteAt(timeline: PartitionTimeline, timeMs: number): number {
  const rates = recordRates(timeline)
  const stepMs = (timeline.toMs - timeline.fromMs) / Math.max(1, rates.length)
  const index = Math.min(rates.length - 1, Math.max(0, Math.floor((timeMs - timeline.fromMs) / stepMs)))
  return Math.round(rates[index] ?? 0)
}

export interface StepChartOptions {
  readonly heightPx: number
  /** The rate that is drawn at full height. */
  readonly maxPerMinute: number
  /** Only the period from `fromMs` to `toMs` is drawn. */
  readonly fromMs: number
  readonly toMs: number
}

/** Returns the SVG path of a step chart of the record rate, or an empty string if nothing is visible. */
export function stepChartPath(
  timeline: PartitionTimeline,
  axis: TimeAxis,
  options: StepChartOptions,
): string {
  const rates = recordRates(timeline)
  const stepMs = (timeline.toMs - timeline.fromMs) / Math.max(1, rates.length)
  const startPx = timeToPx(Math.max(options.fromMs, timeline.startMs ?? timeline.toMs), axis)
  const endPx = timeToPx(Math.min(options.toMs, timeline.toMs), axis)
  if (endPx <= startPx || rates.length === 0) return ''
  let path = `M${roundToTenth(startPx)} ${options.heightPx}`
  for (const [index, rate] of rates.entries()) {
    const toPx = Math.min(endPx, timeToPx(timeline.fromMs + stepMs * (index + 1), axis))
    if (toPx <= startPx) continue
    const heightPx = (rate / Math.max(1, options.maxPerMinute)) * options.heightPx
    path += `V${roundToTenth(options.heightPx - Math.min(options.heightPx, heightPx))}H${roundToTenth(toPx)}`
    if (toPx >= endPx) break
  }
  return `${path}V${options.heightPx}Z`
}

function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10
}
