/** Converts between the offsets and the times of a partition, and draws its record rate. */
import type { AppClient } from '#contract'
import type { TimeAxis, TimeWindow } from './time-axis.ts'
import { positionOf } from './time-axis.ts'

type LanesOutput = Awaited<ReturnType<AppClient['offsets']['lanes']>>

/** The timeline of one partition: its offsets at evenly spaced times. */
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
  const index = ((timeMs - fromMs) / Math.max(1, toMs - fromMs)) * (offsets.length - 1)
  const before = Math.max(0, Math.floor(index))
  const first = offsets[before] ?? startOffset
  const next = offsets[before + 1] ?? endOffset
  return Math.round(first + (next - first) * Math.max(0, index - before))
}

/** Estimates the time of an offset. Earlier offsets map to the start of the window, and the log end maps to its end. */
export function timeAtOffset(lane: Lane, offset: number): number {
  const { offsets, fromMs, toMs, endOffset } = lane
  if (offset >= endOffset) return toMs
  const after = offsets.findIndex((known) => known > offset)
  if (after <= 0) return after === 0 ? fromMs : toMs
  const first = offsets[after - 1] ?? 0
  const next = offsets[after] ?? endOffset
  const stepMs = (toMs - fromMs) / (offsets.length - 1)
  return fromMs + stepMs * (after - 1 + (offset - first) / Math.max(1, next - first))
}

/** Records per minute in each interval of the lane. */
export function ratesOf({ offsets, fromMs, toMs }: Lane): readonly number[] {
  const stepMinutes = Math.max(1, toMs - fromMs) / Math.max(1, offsets.length - 1) / 60_000
  return offsets.slice(1).map((next, index) => Math.max(0, next - (offsets[index] ?? next)) / stepMinutes)
}

/** Records per minute at a time, rounded. */
export function perMinuteAt(lane: Lane, timeMs: number): number {
  const rates = ratesOf(lane)
  const stepMs = (lane.toMs - lane.fromMs) / Math.max(1, rates.length)
  const index = Math.min(rates.length - 1, Math.max(0, Math.floor((timeMs - lane.fromMs) / stepMs)))
  return Math.round(rates[index] ?? 0)
}

export interface StepsBox {
  readonly heightPx: number
  /** The rate that is drawn at full height. */
  readonly maxPerMinute: number
  /** Only this part is drawn. */
  readonly fromMs: number
  readonly toMs: number
}

/** The path of an SVG with one step for each rate. Empty if nothing is visible. */
export function stepsPath(lane: Lane, axis: TimeAxis, box: StepsBox): string {
  const rates = ratesOf(lane)
  const stepMs = (lane.toMs - lane.fromMs) / Math.max(1, rates.length)
  const startPx = positionOf(Math.max(box.fromMs, lane.startMs ?? lane.toMs), axis)
  const endPx = positionOf(Math.min(box.toMs, lane.toMs), axis)
  if (endPx <= startPx || rates.length === 0) return ''
  let path = `M${round(startPx)} ${box.heightPx}`
  for (const [index, rate] of rates.entries()) {
    const toPx = Math.min(endPx, positionOf(lane.fromMs + stepMs * (index + 1), axis))
    if (toPx <= startPx) continue
    const heightPx = (rate / Math.max(1, box.maxPerMinute)) * box.heightPx
    path += `V${round(box.heightPx - Math.min(box.heightPx, heightPx))}H${round(toPx)}`
    if (toPx >= endPx) break
  }
  return `${path}V${box.heightPx}Z`
}

function round(value: number): number {
  return Math.round(value * 10) / 10
}
