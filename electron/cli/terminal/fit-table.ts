/** Lays a table out for a terminal. A cell that is too long continues on the next lines of its own column. */
import stringWidth from 'string-width'
import wrapAnsi from 'wrap-ansi'
import { COLUMN_GAP, measureColumns, padCells } from './pad-cells.ts'
import { toPrintableText } from './terminal.ts'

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

/** The first of `rows` has the headings. */
export function fitTable(
  rows: readonly (readonly string[])[],
  isRightAligned: readonly boolean[],
  {
    width: terminalWidth,
    maxCellLines = MAX_CELL_LINES,
  }: { readonly width: number; readonly maxCellLines?: number | undefined },
): string {
  const texts = rows.map((cells) => cells.map(toPrintableText))
  const lastMaxLineCount = DATA_HEADINGS.includes(texts[0]?.at(-1) ?? '') ? maxCellLines : Infinity
  const roomWidth = terminalWidth - COLUMN_GAP.length * (isRightAligned.length - 1)
  const widths = chooseWidths(measureColumns(texts, stringWidth), roomWidth)
  return texts
    .flatMap((cells) => {
      const columns = widths.map((width, index) =>
        wrap(cells[index] ?? '', width, index === widths.length - 1 ? lastMaxLineCount : maxCellLines),
      )
      return Array.from({ length: Math.max(...columns.map(({ length }) => length)) }, (_, line) =>
        padCells(
          columns.map((lines) => lines[line] ?? ''),
          { widths, isRightAligned, measure: stringWidth },
        ),
      )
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

function wrap(text: string, width: number, maxLineCount: number): string[] {
  if (stringWidth(text) <= width) return [text]
  const lines = wrapAnsi(text.slice(0, 2 * width * maxLineCount), width, { hard: true }).split('\n')
  if (lines.length <= maxLineCount) return lines
  const end = Array.from(text.slice(-2 * width))
  while (stringWidth(end.join('')) >= width) end.shift()
  return [...lines.slice(0, maxLineCount - 1), `…${end.join('')}`]
}
