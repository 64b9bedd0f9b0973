/** Lays a table out for a terminal. A cell that is too long continues on the next lines of its own column. */
import { toPrintableText } from './terminal.ts'

const COLUMN_GAP = '  '
/** A narrower column cannot be read, so a table with very many columns is wider than the terminal instead. */
const MIN_WRAPPED_WIDTH = 16
/**
 * A longer cell loses its middle, because names differ and values stand at the end. The last column often explains the row,
 * and is cut only if it has data. JSON and CSV have each cell whole.
 */
const MAX_CELL_LINES = 4
const DATA_HEADINGS = ['VALUE', 'TOPICS']
/** A column of times in ISO 8601 has this width. Such a column, or a narrower one, is never wrapped. */
const MAX_WHOLE_WIDTH = 24

/** The first of `rows` has the headings. If the table is too wide, it leaves out the columns that are empty in every row. */
export function fitTable(
  rows: readonly (readonly string[])[],
  alignments: readonly boolean[],
  {
    width: terminalWidth,
    maxCellLines = MAX_CELL_LINES,
  }: { readonly width: number; readonly maxCellLines?: number | undefined },
): string {
  const measure = (index: number) =>
    rows.reduce((width, cells) => Math.max(width, cells[index]?.length ?? 0), 1)
  const isTooWide =
    alignments.reduce((sum, _, index) => sum + measure(index) + COLUMN_GAP.length, 0) >
    terminalWidth + COLUMN_GAP.length
  const isShown = alignments.map(
    (_, index) =>
      !isTooWide || rows.length === 1 || rows.slice(1).some((cells) => !/^-?$/.test(cells[index] ?? '')),
  )
  const select = <Item>(items: readonly Item[]) => items.filter((_, index) => isShown[index])
  const isRightAligned = select(alignments)
  const texts = rows.map((cells) => select(cells).map(toPrintableText))
  const lastMaxLineCount = DATA_HEADINGS.includes(texts[0]?.at(-1) ?? '') ? maxCellLines : Infinity
  const widths = chooseWidths(
    isRightAligned.map((_, index) =>
      texts.reduce((width, cells) => Math.max(width, cells[index]?.length ?? 0), 1),
    ),
    terminalWidth - COLUMN_GAP.length * (isRightAligned.length - 1),
  )
  return texts
    .flatMap((cells) => {
      const columns = widths.map((width, index) =>
        wrap(cells[index] ?? '', width, index === widths.length - 1 ? lastMaxLineCount : maxCellLines),
      )
      return Array.from({ length: Math.max(...columns.map(({ length }) => length)) }, (_, line) => {
        const padded = columns.map((lines, index) =>
          (lines[line] ?? '')[isRightAligned[index] ? 'padStart' : 'padEnd'](widths[index] ?? 0),
        )
        return `${padded.join(COLUMN_GAP).trimEnd()}\n`
      })
    })
    .join('')
}

/** Narrows the widest columns to one common width, so that the short ones stay whole. */
function chooseWidths(fullWidths: readonly number[], roomWidth: number): number[] {
  const limitTo = (limit: number) =>
    fullWidths.map((width) => (width <= MAX_WHOLE_WIDTH ? width : Math.min(width, limit)))
  let limit = Math.max(MIN_WRAPPED_WIDTH, roomWidth)
  while (limit > MIN_WRAPPED_WIDTH && limitTo(limit).reduce((sum, width) => sum + width, 0) > roomWidth)
    limit -= 1
  return limitTo(limit)
}

/** Breaks after a space or a separator in the second half of a line, and otherwise at its end. */
function wrap(text: string, width: number, maxLineCount: number): string[] {
  const lines: string[] = []
  let rest = text
  while (rest.length > width) {
    const start = rest.slice(0, width)
    if (lines.length === maxLineCount - 1)
      return [...lines, `…${rest.slice(1 - width).replace(/^[\uDC00-\uDFFF]/, '')}`]
    const breakIndex = Math.max(...[' ', ',', '.', '-'].map((separator) => start.lastIndexOf(separator))) + 1
    const end = breakIndex > width / 2 ? breakIndex : width - (/[\uD800-\uDBFF]$/.test(start) ? 1 : 0)
    lines.push(rest.slice(0, end))
    rest = rest.slice(end)
  }
  return [...lines, rest]
}
