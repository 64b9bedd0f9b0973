/** More colours would be hard to distinguish. */
const MAX_NAMED_LINES = 6
/** Names that do not fit are shortened. */
const MIN_NAMED_LINES = 3
/** The characters that the legend holds in a window of the default size. */
const LEGEND_COLUMNS = 100
/** The colour and the space beside a name. */
const EXTRA_COLUMNS = 3

/** Returns how many of the first lines the legend has room for. Only these get a colour, so each colour has a name. */
export function countNamedLines(names: readonly string[]): number {
  let columnCount = 0
  const fitting = names.slice(0, MAX_NAMED_LINES).filter((name) => {
    columnCount += name.length + EXTRA_COLUMNS
    return columnCount <= LEGEND_COLUMNS
  })
  return Math.min(names.length, Math.max(MIN_NAMED_LINES, fitting.length))
}
