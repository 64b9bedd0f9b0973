/** Compares two texts line by line, for the marks in the editor. */

/** Lines that only the earlier text has. */
export interface RemovedLines {
  /** The line of the current text that is before the removed lines; 0 for the start of the text. */
  readonly afterLine: number
  readonly lines: readonly string[]
}

export interface LineChanges {
  /** Numbers of the lines that only the current text has. The first line is 1. */
  readonly added: readonly number[]
  readonly removed: readonly RemovedLines[]
}

/** Maximum size of the comparison table. With more changed lines, the whole changed part counts as replaced. */
const MAX_CELLS = 4_000_000

/** Ignores commas at the end of lines, because appending a JSON element adds a comma to the previous line. */
export function lineChanges(before: string, after: string): LineChanges {
  const old = before.split(/\r\n|\r|\n/)
  const current = after.split(/\r\n|\r|\n/)
  const isSame = (oldIndex: number, index: number) => keyOf(old[oldIndex]) === keyOf(current[index])
  let start = 0
  while (start < old.length && start < current.length && isSame(start, start)) start++
  let oldEnd = old.length
  let end = current.length
  while (oldEnd > start && end > start && isSame(oldEnd - 1, end - 1)) {
    oldEnd--
    end--
  }
  const kept = commonLines(old.slice(start, oldEnd).map(keyOf), current.slice(start, end).map(keyOf))
  const added: number[] = []
  const removed: RemovedLines[] = []
  let oldIndex = start
  let index = start
  for (const [keptOld, keptCurrent] of [...kept, [oldEnd - start, end - start] as const]) {
    const lines = old.slice(oldIndex, start + keptOld)
    if (lines.length > 0) removed.push({ afterLine: index, lines })
    for (; index < start + keptCurrent; index++) added.push(index + 1)
    oldIndex = start + keptOld + 1
    index++
  }
  return { added, removed }
}

function keyOf(line: string | undefined): string {
  return (line ?? '').trimEnd().replace(/,$/, '')
}

/** Returns the indexes of a longest common subsequence. */
function commonLines(
  before: readonly string[],
  after: readonly string[],
): readonly (readonly [before: number, after: number])[] {
  const width = after.length + 1
  if ((before.length + 1) * width > MAX_CELLS) return []
  // Each cell has the length of the longest common subsequence of the remaining lines.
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
  const common: (readonly [number, number])[] = []
  let row = 0
  let column = 0
  while (row < before.length && column < after.length) {
    if (before[row] === after[column]) common.push([row++, column++])
    else if (lengthAt(row + 1, column) >= lengthAt(row, column + 1)) row++
    else column++
  }
  return common
}
