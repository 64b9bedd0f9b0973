/** Aligns the cells of a table. A width is a number of characters, unless `measure` counts the columns of a terminal. */

export const COLUMN_GAP = '  '

type Measure = (text: string) => number

const countCharacters: Measure = ({ length }) => length

/** Returns the width of each column. */
export function measureColumns(rows: readonly (readonly string[])[], measure = countCharacters): number[] {
  return (rows[0] ?? []).map((_, index) =>
    rows.reduce((width, cells) => Math.max(width, measure(cells[index] ?? '')), 0),
  )
}

/** Returns one line. A cell that is wider than its column is printed in full. */
export function padCells(
  cells: readonly string[],
  {
    widths,
    isRightAligned,
    measure = countCharacters,
  }: {
    readonly widths: readonly number[]
    readonly isRightAligned: readonly boolean[]
    readonly measure?: Measure
  },
): string {
  const padded = cells.map((cell, index) => {
    const padding = ' '.repeat(Math.max(0, (widths[index] ?? 0) - measure(cell)))
    return isRightAligned[index] ? padding + cell : cell + padding
  })
  return `${padded.join(COLUMN_GAP).trimEnd()}\n`
}
