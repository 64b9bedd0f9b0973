/** The SVG paths of a histogram of records. */

/** Distance from the start of one bar to the start of the next, in SVG units. */
export const BAR_PITCH = 5
const BAR_WIDTH = 4
/** The bars for all records are drawn above this y position. The bars for filter matches are drawn below it. */
export const BASELINE_Y = 17
const MAX_RECORD_BAR_HEIGHT = 16

/**
 * Returns the SVG path for the record bars that `isIncluded` selects. The bars are drawn above the baseline. A bar with
 * any records is at least one unit high.
 */
export function recordBarsPath(counts: readonly number[], isIncluded: (barIndex: number) => boolean): string {
  const maxCount = Math.max(1, ...counts)
  return counts
    .map((count, barIndex) => {
      if (count <= 0 || !isIncluded(barIndex)) return ''
      return barPath(
        barIndex,
        BASELINE_Y,
        -Math.max(1, Math.round((count / maxCount) * MAX_RECORD_BAR_HEIGHT)),
      )
    })
    .join('')
}

export function barPath(barIndex: number, top: number, height: number): string {
  return `M${barIndex * BAR_PITCH} ${top}v${height}h${BAR_WIDTH}v${-height}z`
}
