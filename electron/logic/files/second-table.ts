/** Finds a second table below the first one, for imports and for SQL. Its rows would get the names of the first table. */
import { AppError } from '#contract/errors'
import { COLUMN_NAME, DATA_CELL, MISSING_VALUE } from './table-header.ts'
import { filledWidth, type TableRow } from './text-table.ts'

/** A row is compared with this many rows at the top of the table. */
const SAMPLE_ROWS = 100

/**
 * Returns a function that receives the rows below `header` in their order, without the empty ones.
 * In a workbook, a line break inside a cell does not start a line.
 * @throws AppError with code `invalid-input`, from that function, at the first row of a second table.
 */
export function createSecondTableCheck(
  header: TableRow,
  source: 'text' | 'workbook',
): (row: TableRow) => void {
  const sample: TableRow[] = []
  let previous = header
  let previousGap = 0
  let candidate: TableRow | null = null
  return (row) => {
    if (candidate !== null && isHeader(candidate, { header, above: sample, below: row }))
      throw new AppError(
        'invalid-input',
        `Line ${candidate.line} looks like the header of a second table: “${candidate.cells.join(' ').trim().slice(0, 60)}”. Move that table to its own file. If the line is data, delete the empty rows above it.`,
      )
    candidate = null
    let gap = row.line - previous.line - 1
    if (gap > 0 && source === 'text') gap -= previous.cells.join().match(/\r\n?|\n/g)?.length ?? 0
    // A title belongs to the gap. Some programs write an empty line after every row.
    if (gap > 0 && filledWidth(row) === 1 && filledWidth(header) > 1) return
    if (gap > previousGap && previous !== header) candidate = row
    if (previous !== header && sample.length < SAMPLE_ROWS) sample.push(previous)
    previous = row
    previousGap = gap
  }
}

/** A header has only words. They are known names, or they interrupt a column of values, or they start one. */
function isHeader(
  { cells }: TableRow,
  { header, above, below }: { header: TableRow; above: readonly TableRow[]; below: TableRow },
): boolean {
  if (cells.some((cell) => cell && DATA_CELL.test(cell))) return false
  if (cells.filter((cell) => cell && (COLUMN_NAME.test(cell) || header.cells.includes(cell))).length > 1)
    return true
  return cells.some((cell, index) => {
    const texts = above.flatMap((row) => row.cells[index] || []).filter((text) => !MISSING_VALUE.test(text))
    if (!cell || MISSING_VALUE.test(cell)) return false
    const valueCount = texts.filter((text) => DATA_CELL.test(text)).length
    return valueCount === 0 ? DATA_CELL.test(below.cells[index] ?? '') : valueCount === texts.length
  })
}
