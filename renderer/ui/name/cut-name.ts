/**
 * Decides which parts of a name to hide when it does not fit.
 *
 * A company's names share a long start, and differ in the middle or at the end. So the start that a neighbour shares goes
 * first, and then whole words. A part is hidden only if what remains, read with the ellipsis as a wildcard, fits no other
 * name. The text that a name shows always fits that name itself, so two different names cannot show the same text.
 */

/** A run of characters. A hidden part is shown as one ellipsis. */
export interface NamePart {
  readonly text: string
  readonly isHidden: boolean
}

type Range = readonly [start: number, end: number]

/** Beyond twice this length, the middle of a name is hidden without a search, whose cost grows with the square of the length. */
const MAX_SEARCHED_HALF = 130
/** Stands for that middle. No valid text contains this code point. */
const MIDDLE = '\uffff'
/** A shared segment of up to this length, such as `eu-west-1.`, goes as a whole, so that the rows of a list stay aligned. */
const MAX_SEGMENT_LENGTH = 12
/** A longer word is an id. Its start says more than the free room would. */
const MAX_WORD_LENGTH = 16

const SEPARATOR = /[\s._:/,=@|-]/
const SEGMENTS = /[^.:/]+[.:/]*/g
/** A word ends after its separators, or where camelCase starts the next one. */
const WORD_ENDS = /(?<=[\s._:/,=@|-])(?![\s._:/,=@|-])|(?<=[a-z])(?=[A-Z])/g
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i
const COMMON_NAME = /(?<=^|[:,/] ?)CN=(?:\\.|[^,/\\])+/i
const ATTRIBUTES = /,?(?:\\.|[^,\\])+/g
/** These take two columns, or a little less, in a monospaced font. */
const WIDE_CHARACTERS =
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{Emoji_Presentation}\u3000-\u303f\uff01-\uff60]/gu

/** Returns the width of a text in a monospaced font, in characters. */
export function countColumns(text: string): number {
  return /[^ -~]/.test(text)
    ? Array.from(text).length + (text.match(WIDE_CHARACTERS)?.length ?? 0)
    : text.length
}

/** Returns the range of `CN=…` in a certificate's name, or null. */
export function findCommonName(name: string): Range | null {
  const match = COMMON_NAME.exec(name)
  return match === null ? null : [match.index, match.index + match[0].length]
}

/** Returns parts that take at most `room` columns. With only a few columns, they may fit another name too. */
export function cutName(name: string, room: number, neighbours: readonly string[]): readonly NamePart[] {
  const shorten = (text: string) =>
    text.length > 2 * MAX_SEARCHED_HALF
      ? text.slice(0, MAX_SEARCHED_HALF) + MIDDLE + text.slice(-MAX_SEARCHED_HALF)
      : text
  const middle = () => name.slice(MAX_SEARCHED_HALF, -MAX_SEARCHED_HALF)
  return searchCut(shorten(name), room, neighbours.map(shorten)).map(({ text, isHidden }) => ({
    text: text.replace(MIDDLE, middle),
    isHidden,
  }))
}

function searchCut(name: string, room: number, neighbours: readonly string[]): readonly NamePart[] {
  let hidden = name.split('').map(() => false)
  let parts = toParts(name, hidden)
  if (measure(parts) <= room) return parts
  const characters = listRanges(name, /./gsu)
  const { leadingRanges, words } = listRemovals(name, neighbours)
  const steps = [
    { ranges: leadingRanges, rivals: neighbours },
    { ranges: words, rivals: neighbours },
    { ranges: characters, rivals: neighbours },
    { ranges: characters, rivals: [] },
  ]
  for (const { ranges, rivals } of steps) {
    const before = hidden
    for (const [start, end] of ranges) {
      const nextHidden = hidden.slice().fill(true, start, end)
      const nextParts = toParts(name, nextHidden)
      if (isAmbiguous(name, nextParts, rivals)) continue
      ;[hidden, parts] = [nextHidden, nextParts]
      if (measure(parts) > room) continue
      // One long word can free more room than was needed, so some of the words before it may fit again.
      const removedWords = ranges === words ? words.filter(([at]) => hidden[at] && !before[at]) : []
      const idStarts = removedWords
        .filter(([from, to]) => to - from > MAX_WORD_LENGTH)
        .flatMap(([from, to]) =>
          characters.filter(([at]) => at >= from && at < to).map(([, last]): Range => [from, last]),
        )
      return restore(name, hidden, { ranges: [...removedWords.toReversed(), ...idStarts], room })
    }
  }
  return parts
}

/** Shows those of the hidden ranges again that fit into the room. */
function restore(
  name: string,
  hidden: readonly boolean[],
  { ranges, room }: { readonly ranges: readonly Range[]; readonly room: number },
): NamePart[] {
  const restored = ranges.reduce((current, [start, end]) => {
    const next = current.slice().fill(false, start, end)
    return measure(toParts(name, next)) <= room ? next : current
  }, hidden)
  return toParts(name, restored)
}

/** True if the parts of `name` could also be those of one of its neighbours. */
export function isAmbiguous(
  name: string,
  parts: readonly NamePart[],
  neighbours: readonly string[],
): boolean {
  return neighbours.some((other) => other !== name && fits(parts, other))
}

function fits(parts: readonly NamePart[], name: string): boolean {
  const last = parts.at(-1)
  if (last?.isHidden === false && !name.endsWith(last.text)) return false
  let position = 0
  for (const [index, { text, isHidden }] of parts.entries()) {
    if (isHidden) continue
    const start = index === 0 ? (name.startsWith(text) ? 0 : -1) : name.indexOf(text, position)
    if (start < 0) return false
    position = start + text.length
  }
  return parts.length > 1 || last?.isHidden === true || position === name.length
}

/** Lists the ranges in the order in which they may go. */
function listRemovals(name: string, neighbours: readonly string[]) {
  const wordEnds = [...name.matchAll(WORD_ENDS)].map(({ index }) => index).filter((end) => end < name.length)
  const words = [...wordEnds, name.length].map((end, index): Range => [wordEnds[index - 1] ?? 0, end])
  const sharedLength = neighbours.reduce(
    (longest, other) => (other === name ? longest : Math.max(longest, countSharedStart(name, other))),
    0,
  )
  const sharedSegments = listRanges(name, SEGMENTS).filter(
    ([start, end]) => end <= sharedLength && end - start <= MAX_SEGMENT_LENGTH,
  )
  const leadingSegments = sharedSegments.filter((_, index) =>
    sharedSegments.slice(0, index + 1).every(([start], at) => start === (sharedSegments[at - 1]?.[1] ?? 0)),
  )
  // The first word that no neighbour shares says the most, so it goes last.
  const firstOwnWord = words.filter(([start, end]) => start <= sharedLength && end > sharedLength)
  return {
    leadingRanges: [...listUuidGroups(name), ...listLesserAttributes(name), ...leadingSegments],
    words: [...words.filter((word) => !firstOwnWord.includes(word)), ...firstOwnWord],
  }
}

/** The first eight digits of a UUID are enough to recognise it. */
function listUuidGroups(name: string): Range[] {
  const start = UUID.exec(name)?.index
  return start === undefined ? [] : [23, 18, 13, 8].map((offset) => [start + offset, start + 36])
}

/** Of a certificate's name, everything before the CN goes first, and then the other attributes from the right. */
function listLesserAttributes(name: string): Range[] {
  const commonName = findCommonName(name)
  if (commonName === null) return []
  const [start, end] = commonName
  const following = listRanges(name, ATTRIBUTES).filter(([from]) => from >= end)
  const before: Range = [0, start]
  return name.lastIndexOf(',', start) < 0
    ? [...following.reverse(), before]
    : [before, ...following.reverse()]
}

function listRanges(name: string, pattern: RegExp): Range[] {
  return [...name.matchAll(pattern)].map(({ index, 0: text }) => [index, index + text.length])
}

function countSharedStart(name: string, other: string): number {
  let length = 0
  while (length < name.length && name[length] === other[length]) length += 1
  return length
}

/** The separator before an ellipsis is hidden too, because `billing.…` reads badly. */
function toParts(name: string, hidden: readonly boolean[]): NamePart[] {
  const isHiddenAt = (index: number) =>
    hidden[index] === true ||
    name[index] === MIDDLE ||
    (hidden[index + 1] === true && SEPARATOR.test(name[index] ?? ''))
  const parts: NamePart[] = []
  for (let start = 0, end = 1; start < name.length; end += 1) {
    if (end < name.length && isHiddenAt(end) === isHiddenAt(start)) continue
    parts.push({ text: name.slice(start, end), isHidden: isHiddenAt(start) })
    start = end
  }
  return parts
}

function measure(parts: readonly NamePart[]): number {
  return parts.reduce((sum, { text, isHidden }) => sum + (isHidden ? 1 : countColumns(text)), 0)
}
