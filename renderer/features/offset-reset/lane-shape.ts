/** Converts between offsets and timestamps in a partition, and builds the SVG path of its record rate. */
import type { AppClient } from '#contract'
import type { TimeAxis, TimeWindow } from './time-axis.ts'
import { positionOf } from './time-axis.ts'

type LanesOutput = Awaited<ReturnType<AppClient['offsets']['lanes']>>

/** A lane is the timeline of one partition: its offsets at evenly spaced times. */
export interface Lane extends TimeWindow {
  readonly startOffset: number
  readonly endOffset: number
  readonly startMs: number | null
  readonly offsets: readonly number[]
  readonly error: string | null
}

export function laneOf(row: LanesOutput['lanes'][number], { fromMs, toMs }: TimeWindow): Lane {
  return { ...row, fromMs, toMs }
}

/** Estimates the offset at a time. Between two known times, records are assumed to be evenly spaced. */
export function offsetAt(lane: Lane, timeMs: number): number {
  const { offsets, fromMs, toMs, startOffset, endOffset } = lane
  if (timeMs >= toMs) return endOffset
  if (lane.startMs !== null && timeMs <= lane.startMs) return startOffset
  const fractionalIndex = ((timeMs - fromMs) / Math.max(1, toMs - fromMs)) * (offsets.length - 1)
  const previousIndex = Math.max(0, Math.floor(fractionalIndex))
  const previousOffset = offsets[previousIndex] ?? startOffset
  const nextOffset = offsets[previousIndex + 1] ?? endOffset
  return Math.round(
    previousOffset + (nextOffset - previousOffset) * Math.max(0, fractionalIndex - previousIndex),
  )
}

/**
 * Estimates the timestamp of an offset. An offset before the lane's time window maps to `fromMs`, and the log end
 * offset maps to `toMs`.
 */
export function timeAtOffset(lane: Lane, offset: number): number {
  const { offsets, fromMs, toMs, endOffset } = lane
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

/** Records per minute in each interval of the lane. */
export function recordRates({ offsets, fromMs, toMs }: Lane): readonly number[] {
  const stepMinutes = Math.max(1, toMs - fromMs) / Math.max(1, offsets.length - 1) / 60_000
  return offsets
    .slice(1)
    .map((nextOffset, index) => Math.max(0, nextOffset - (offsets[index] ?? nextOffset)) / stepMinutes)
}

/** Records per minute at a time, rounded. */
export function recordsPerMinuteAt(lane: Lane, timeMs: number): number {
  const rates = recordRates(lane)
  const stepMs = (lane.toMs - lane.fromMs) / Math.max(1, rates.length)
  const index = Math.min(rates.length - 1, Math.max(0, Math.floor((timeMs - lane.fromMs) / stepMs)))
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
export function stepsPath(lane: Lane, axis: TimeAxis, options: StepChartOptions): string {
  const rates = recordRates(lane)
  const stepMs = (lane.toMs - lane.fromMs) / Math.max(1, rates.length)
  const startPx = positionOf(Math.max(options.fromMs, lane.startMs ?? lane.toMs), axis)
  const endPx = positionOf(Math.min(options.toMs, lane.toMs), axis)
  if (endPx <= startPx || rates.length === 0) return ''
  let path = `M${roundToTenth(startPx)} ${options.heightPx}`
  for (const [index, rate] of rates.entries()) {
    const toPx = Math.min(endPx, positionOf(lane.fromMs + stepMs * (index + 1), axis))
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
