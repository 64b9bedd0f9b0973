/** Calculates the bars of the histogram, the part that was read, and the matches. */
import type { RecordPreview } from '#contract/messages'

export interface TimeBars {
  readonly fromMs: number
  readonly toMs: number
  /** Number of records in each bar. */
  readonly counts: readonly number[]
}

/**
 * Estimates for each bar whether the scan has covered it. A scan proceeds in time order, so the covered bars are at one
 * end.
 */
export function readBars(
  { counts }: TimeBars,
  { readCount, order }: { readonly readCount: number; readonly order: 'newest' | 'oldest' },
): readonly boolean[] {
  const isRead = counts.map(() => false)
  let remainingCount = readCount
  for (let step = 0; step < counts.length && remainingCount > 0; step += 1) {
    const bar = order === 'newest' ? counts.length - 1 - step : step
    const count = counts[bar] ?? 0
    if (count > 0) isRead[bar] = remainingCount >= count / 2
    remainingCount -= count
  }
  return isRead
}

/** Returns the number of matches in each bar. */
export function matchBars(
  bars: TimeBars,
  rows: readonly Pick<RecordPreview, 'timestampMs'>[],
): readonly number[] {
  const matches = bars.counts.map(() => 0)
  for (const { timestampMs } of rows) {
    const bar = barAt(bars, Number(timestampMs))
    if (bar !== null) matches[bar] = (matches[bar] ?? 0) + 1
  }
  return matches
}

/** Returns the index of the bar for a time, or null if the time is outside of the histogram. */
export function barAt({ fromMs, toMs, counts }: TimeBars, atMs: number): number | null {
  if (atMs < fromMs || atMs >= toMs || counts.length === 0) return null
  return Math.min(counts.length - 1, Math.floor(((atMs - fromMs) / (toMs - fromMs)) * counts.length))
}

/** Returns the start time of the first bar and the end time of the last bar of a selection. */
export function timesOf(
  { fromMs, toMs, counts }: TimeBars,
  [first, last]: readonly [number, number],
): { readonly fromMs: number; readonly toMs: number } {
  const width = (toMs - fromMs) / counts.length
  const [start, end] = first <= last ? [first, last] : [last, first]
  return { fromMs: Math.floor(fromMs + start * width), toMs: Math.ceil(fromMs + (end + 1) * width) }
}

/** Width of a bar, and its distance to the next bar. */
export const BAR_STEP = 5
const BAR_WIDTH = 4
/** Position of the line between records and matches, and the maximum heights above and below the line. */
const BASE_LINE = 17
const MAX_HEIGHT = 16
const MAX_MATCH_HEIGHT = 9
const MIN_MATCH_HEIGHT = 4

/**
 * Returns the SVG path of the bars that `isIncluded` selects, above the line. Even the smallest count has a visible
 * bar.
 */
export function recordPath(counts: readonly number[], isIncluded: (bar: number) => boolean): string {
  const maxCount = Math.max(1, ...counts)
  return counts
    .map((count, bar) => {
      if (count <= 0 || !isIncluded(bar)) return ''
      return rectangle(bar, BASE_LINE, -Math.max(1, Math.round((count / maxCount) * MAX_HEIGHT)))
    })
    .join('')
}

/** Returns the SVG path of the matches, below the line. */
export function matchPath(matches: readonly number[]): string {
  const maxCount = Math.max(1, ...matches)
  return matches
    .map((count, bar) => {
      if (count <= 0) return ''
      const height = Math.round((count / maxCount) * (MAX_MATCH_HEIGHT - MIN_MATCH_HEIGHT)) + MIN_MATCH_HEIGHT
      return rectangle(bar, BASE_LINE + 1, height)
    })
    .join('')
}

function rectangle(bar: number, top: number, height: number): string {
  return `M${bar * BAR_STEP} ${top}v${height}h${BAR_WIDTH}v${-height}z`
}
