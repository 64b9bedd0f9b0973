/** The size of the map's nodes, which follows their names. */
import { countColumns } from '../../ui/name/cut-name.ts'

/** `columns` is the number of characters that a line has at the least width. */
const NARROW = { minWidth: 156, columns: 17 }
const WIDE = { minWidth: 204, columns: 24 }
/** A longer name is cut to one line. */
const MAX_LINES = 4

export const LINE_HEIGHT = 16
/** The line below a node's name, with the padding. */
export const STATUS_HEIGHT = 22

/** Nodes are wide if a name would need more than two narrow lines. A line count of 0 means that the name is cut. */
export function sizeNodes(names: readonly string[]): {
  readonly minWidth: number
  readonly lineCounts: number[]
} {
  const { minWidth, columns } = names.some((name) => countLines(name, NARROW.columns) > 2) ? WIDE : NARROW
  const lineCounts = names.map((name) => countLines(name, columns))
  return { minWidth, lineCounts: lineCounts.map((count) => (count > MAX_LINES ? 0 : count)) }
}

/** Breaks the lines as `Name` lets the browser do. */
export function countLines(name: string, columns: number): number {
  let [lineCount, used] = [1, 0]
  for (const word of name.split(/(?<=[._:/, -])/)) {
    const width = countColumns(word)
    if (used > 0 && used + width > columns) [lineCount, used] = [lineCount + 1, 0]
    const fullLines = Math.floor((used + width - 1) / columns)
    lineCount += Math.max(0, fullLines)
    used += width - Math.max(0, fullLines) * columns
  }
  return lineCount
}
