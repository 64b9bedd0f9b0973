/** Computes a line diff of two texts, so that the editor can highlight the changes. */
import { diffArrays } from 'diff'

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

/** The time grows with the square of the moved or repeated lines that differ. Above this count, the whole region is shown as replaced. */
const MAX_EDIT_COUNT = 2_000

/** A string in quotes, a word or a symbol. Commas are left out: appending a JSON element adds one to the previous line. */
const TOKEN = /(?<!\\)"(?:[^"\\]|\\.)*"|\w+|[^\s,]/g

/** A part of the current text that is compared with the lines of the old text. */
interface Part {
  readonly key: string
  readonly firstLine: number
  readonly lastLine: number
}

/** Returns the added and removed lines. White space, line breaks and commas are not changes. */
export function diffLines(before: string, after: string): LineChanges {
  const oldLines = splitLines(before)
  const currentLines = splitLines(after)
  const byLine = diffParts(
    oldLines,
    currentLines.map(({ key, number }) => ({ key, firstLine: number, lastLine: number })),
  )
  const byContent = diffParts(oldLines, regroup(currentLines, oldLines))
  return countChanges(byContent) < countChanges(byLine) ? byContent : byLine
}

type Lines = ReturnType<typeof splitLines>

/** Returns the lines that are not blank. */
function splitLines(text: string) {
  return text.split(/\r\n|\r|\n/).flatMap((line, index) => {
    const tokens = line.match(TOKEN)
    return tokens === null ? [] : [{ text: line, number: index + 1, tokens, key: tokens.join(' ') }]
  })
}

/** Splits the current text where the old text has its line breaks. Any other token becomes a part of its own. */
function regroup(currentLines: Lines, oldLines: Lines): readonly Part[] {
  const root: TokenTree = { children: new Map() }
  for (const { tokens, key } of oldLines) {
    let node = root
    for (const token of tokens) {
      const child = node.children.get(token) ?? { children: new Map() }
      node.children.set(token, child)
      node = child
    }
    node.key = key
  }
  const tokens = currentLines.flatMap(({ tokens, number }) => tokens.map((text) => ({ text, number })))
  const parts: Part[] = []
  let nextIndex = 0
  for (const [start, { text, number }] of tokens.entries()) {
    if (start < nextIndex) continue
    let part = { key: text, firstLine: number, lastLine: number }
    nextIndex = start + 1
    let node = root.children.get(text)
    for (let end = start; node !== undefined; node = node.children.get(tokens[++end]?.text ?? '')) {
      if (node.key === undefined) continue
      part = { key: node.key, firstLine: number, lastLine: tokens[end]?.number ?? number }
      nextIndex = end + 1
    }
    parts.push(part)
  }
  return parts
}

/** The old lines by their tokens. `key` is set where a line ends. */
interface TokenTree {
  readonly children: Map<string, TokenTree>
  key?: string
}

function diffParts(oldLines: Lines, parts: readonly Part[]): LineChanges {
  const isSame = (oldIndex: number, partIndex: number) => oldLines[oldIndex]?.key === parts[partIndex]?.key
  let start = 0
  while (start < oldLines.length && start < parts.length && isSame(start, start)) start++
  let oldEnd = oldLines.length
  let partEnd = parts.length
  while (oldEnd > start && partEnd > start && isSame(oldEnd - 1, partEnd - 1)) {
    oldEnd--
    partEnd--
  }
  const commonIndexPairs = findCommonLineIndexes(
    oldLines.slice(start, oldEnd).map(({ key }) => key),
    parts.slice(start, partEnd).map(({ key }) => key),
  )
  const addedLineNumbers = new Set<number>()
  const removedBlocks: RemovedLines[] = []
  let oldIndex = start
  let partIndex = start
  for (const [commonOldIndex, commonPartIndex] of [
    ...commonIndexPairs,
    [oldEnd - start, partEnd - start] as const,
  ]) {
    const lines = oldLines.slice(oldIndex, start + commonOldIndex).map(({ text }) => text)
    if (lines.length > 0) removedBlocks.push({ afterLine: parts[partIndex - 1]?.lastLine ?? 0, lines })
    for (const { firstLine, lastLine } of parts.slice(partIndex, start + commonPartIndex))
      for (let line = firstLine; line <= lastLine; line++) addedLineNumbers.add(line)
    oldIndex = start + commonOldIndex + 1
    partIndex = start + commonPartIndex + 1
  }
  return { addedLineNumbers: [...addedLineNumbers], removedBlocks }
}

function countChanges({ addedLineNumbers, removedBlocks }: LineChanges): number {
  return removedBlocks.reduce((count, { lines }) => count + lines.length, addedLineNumbers.length)
}

/**
 * Finds a longest common subsequence. For each of its lines, returns the index in `before` and the index in `after`.
 */
function findCommonLineIndexes(
  before: readonly string[],
  after: readonly string[],
): readonly (readonly [before: number, after: number])[] {
  // A line that only one text has cannot be common.
  const keepShared = (lines: readonly string[], others: ReadonlySet<string>) =>
    lines.flatMap((key, index) => (others.has(key) ? [{ key, index }] : []))
  const [oldLines, newLines] = [keepShared(before, new Set(after)), keepShared(after, new Set(before))]
  const changes = diffArrays(oldLines, newLines, {
    comparator: (left, right) => left.key === right.key,
    maxEditLength: MAX_EDIT_COUNT,
  })
  const indexPairs: (readonly [number, number])[] = []
  let oldCount = 0
  for (const { added, removed, value } of changes ?? []) {
    // The value of a common part comes from the second text.
    if (!added && !removed)
      for (const [position, { index }] of value.entries())
        indexPairs.push([oldLines[oldCount + position]?.index ?? 0, index])
    if (!added) oldCount += value.length
  }
  return indexPairs
}
