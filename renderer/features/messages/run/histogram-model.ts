/**
 * Calculations for the time histogram of the message browser: which bars the scan has read, the filter matches per bar,
 * and the SVG paths.
 */

import type { RecordPreview, ScanRange } from '#contract/kafka/messages'
import type { Histogram } from '#contract/types/histogram'
import { BASELINE_Y, barPath } from '../../../ui/charts/bars-path.ts'
import { failedPartitions, placeKey, type ScanModel } from '../scan/scan-model.ts'

export interface TimeBars {
  readonly fromMs: number
  readonly toMs: number
  /** Number of records in each bar. */
  readonly counts: readonly number[]
}

/**
 * Estimates for each bar whether its records have been scanned. A scan proceeds in time order, so the scanned bars are
 * contiguous and start at the oldest or newest bar.
 */
export function estimateScannedBars(
  { counts }: TimeBars,
  { readCount, order }: { readonly readCount: number; readonly order: 'newest' | 'oldest' },
): readonly boolean[] {
  const scannedFlags = counts.map(() => false)
  let remainingCount = readCount
  for (let step = 0; step < counts.length && remainingCount > 0; step += 1) {
    const barIndex = order === 'newest' ? counts.length - 1 - step : step
    const count = counts[barIndex] ?? 0
    if (count > 0) scannedFlags[barIndex] = remainingCount >= count / 2
    remainingCount -= count
  }
  return scannedFlags
}

/** Returns for each bar whether the scan has read it. A period that one partition lacks is not read. */
export function markScannedBars(
  histogram: Histogram,
  model: ScanModel,
  order: 'newest' | 'oldest',
): readonly boolean[] {
  const failed = failedPartitions(model)
  const isUneven = model.waitingFor !== undefined || failed.length > 0
  // A partition without offsets, or outside the histogram's sample, can have unread records in any bar.
  const lacksRange = failed.some(({ fromOffset, toOffset }) => fromOffset === toOffset)
  const sampled = new Set(histogram.edges?.map(placeKey))
  if (lacksRange || (isUneven && model.rest.some((range) => !sampled.has(placeKey(range)))))
    return histogram.counts.map(() => false)
  return (isUneven || model.hasReadAhead) && histogram.edges
    ? findScannedBars(histogram, model.rest)
    : estimateScannedBars(histogram, { readCount: model.scannedRecords, order })
}

/** Returns for each bar whether, in each partition, most of its offsets are outside `rest`. */
export function findScannedBars(
  { counts, edges = [] }: Pick<Histogram, 'counts' | 'edges'>,
  rest: readonly ScanRange[],
): readonly boolean[] {
  const restByPartition = Map.groupBy(rest, placeKey)
  return counts.map((_, bar) => {
    let isScanned = false
    for (const { offsets, ...place } of edges) {
      const [start = 0, end = 0] = offsets.slice(bar, bar + 2)
      if (start === end) continue
      let unreadCount = 0
      for (const { from, to } of restByPartition.get(placeKey(place)) ?? [])
        unreadCount += Math.max(0, Math.min(to, end) - Math.max(from, start))
      if (2 * unreadCount >= end - start) return false
      isScanned = true
    }
    return isScanned
  })
}

/** Returns the number of matches in each bar. Sampled bars end before the outermost records, so the outer bars get those. */
export function countMatchesPerBar(
  bars: TimeBars & Pick<Histogram, 'isSampled'>,
  rows: readonly Pick<RecordPreview, 'timestampMs'>[],
): readonly number[] {
  const matchCounts = bars.counts.map(() => 0)
  for (const { timestampMs } of rows) {
    const atMs = Number(timestampMs)
    const barIndex = barIndexAt(
      bars,
      bars.isSampled ? Math.min(Math.max(atMs, bars.fromMs), bars.toMs - 1) : atMs,
    )
    if (barIndex !== null) matchCounts[barIndex] = (matchCounts[barIndex] ?? 0) + 1
  }
  return matchCounts
}

/** Returns the index of the bar for a time, or null if the time is outside of the histogram. */
export function barIndexAt({ fromMs, toMs, counts }: TimeBars, atMs: number): number | null {
  if (atMs < fromMs || atMs >= toMs || counts.length === 0) return null
  return Math.min(counts.length - 1, Math.floor(((atMs - fromMs) / (toMs - fromMs)) * counts.length))
}

/** Returns the time range that a selection of bars covers. The two bar indexes can be in either order. */
export function getSelectedTimeRange(
  { fromMs, toMs, counts }: TimeBars,
  [first, last]: readonly [number, number],
): { readonly fromMs: number; readonly toMs: number } {
  const barDurationMs = (toMs - fromMs) / counts.length
  const [start, end] = first <= last ? [first, last] : [last, first]
  return {
    fromMs: Math.floor(fromMs + start * barDurationMs),
    toMs: Math.ceil(fromMs + (end + 1) * barDurationMs),
  }
}

const MAX_MATCH_BAR_HEIGHT = 9
const MIN_MATCH_BAR_HEIGHT = 4

/** Returns the SVG path for the match bars, which are drawn below the baseline. */
export function matchBarsPath(matchCounts: readonly number[]): string {
  const maxCount = Math.max(1, ...matchCounts)
  return matchCounts
    .map((count, barIndex) => {
      if (count <= 0) return ''
      const height =
        Math.round((count / maxCount) * (MAX_MATCH_BAR_HEIGHT - MIN_MATCH_BAR_HEIGHT)) + MIN_MATCH_BAR_HEIGHT
      return barPath(barIndex, BASELINE_Y + 1, height)
    })
    .join('')
}
