/** Computes a line diff of two texts, so that the editor can highlight the changes. */

/** Consecutive lines that exist only in the old text. */
export interface RemovedLines {
  /** The number of the line in the current text that precedes the removed lines. 0 means the start of the text. */
  readonly afterLine: number
  readonly lines: readonly string[]
}

export interface LineChanges {
  /** The numbers of the lines that exist only in the current text. The first line is 1. */
  readonly addedLineNumbers: readonly number[]
  readonly removedBlocks: readonly RemovedLines[]
}

/**
 * Maximum size of the table for the longest common subsequence. If the table would be larger, the whole changed region
 * is reported as replaced.
 */
const MAX_LCS_TABLE_CELLS = 4_000_000

/**
 * Returns the added and removed lines. Trailing commas are ignored, because appending a JSON element adds a comma to
 * the previous line.
 */
export function diffLines(before: string, after: string): LineChanges {
  const oldLines = before.split(/\r\n|\r|\n/)
  const currentLines = after.split(/\r\n|\r|\n/)
  const isSame = (oldIndex: number, currentIndex: number) =>
    normalizeLine(oldLines[oldIndex]) === normalizeLine(currentLines[currentIndex])
  let start = 0
  while (start < oldLines.length && start < currentLines.length && isSame(start, start)) start++
  let oldEnd = oldLines.length
  let currentEnd = currentLines.length
  while (oldEnd > start && currentEnd > start && isSame(oldEnd - 1, currentEnd - 1)) {
    oldEnd--
    currentEnd--
  }
  const commonIndexPairs = findCommonLineIndexes(
    oldLines.slice(start, oldEnd).map(normalizeLine),
    currentLines.slice(start, currentEnd).map(normalizeLine),
  )
  const addedLineNumbers: number[] = []
  const removedBlocks: RemovedLines[] = []
  let oldIndex = start
  let currentIndex = start
  for (const [commonOldIndex, commonCurrentIndex] of [
    ...commonIndexPairs,
    [oldEnd - start, currentEnd - start] as const,
  ]) {
    const lines = oldLines.slice(oldIndex, start + commonOldIndex)
    if (lines.length > 0) removedBlocks.push({ afterLine: currentIndex, lines })
    for (; currentIndex < start + commonCurrentIndex; currentIndex++) addedLineNumbers.push(currentIndex + 1)
    oldIndex = start + commonOldIndex + 1
    currentIndex++
  }
  return { addedLineNumbers, removedBlocks }
}

function normalizeLine(line: string | undefined): string {
  return (line ?? '').trimEnd().replace(/,$/, '')
}

/**
 * Finds a longest common subsequence. For each of its lines, returns the index in `before` and the index in `after`.
 */
function findCommonLineIndexes(
  before: readonly string[],
  after: readonly string[],
): readonly (readonly [before: number, after: number])[] {
  const width = after.length + 1
  if ((before.length + 1) * width > MAX_LCS_TABLE_CELLS) return []
  // A cell stores the length of the longest common subsequence of `before.slice(row)` and `after.slice(column)`.
  const lengths = new Uint32Array((before.length + 1) * width)
  const lengthAt = (row: number, column: number) => lengths[row * width + column] ?? 0
  for (let row = before.length - 1; row >= 0; row--) {
    for (let column = after.length - 1; column >= 0; column--) {
      lengths[row * width + column] =
        before[row] === after[column]
          ? lengthAt(row + 1, column + 1) + 1
          : Math.max(lengthAt(row + 1, column), lengthAt(row, column + 1))
    }
  }
  const indexPairs: (readonly [number, number])[] = []
  let row = 0
  let column = 0
  while (row < before.length && column < after.length) {
    if (before[row] === after[column]) indexPairs.push([row++, column++])
    else if (lengthAt(row + 1, column) >= lengthAt(row, column + 1)) row++
    else column++
  }
  return indexPairs
}
