/**
 * Subsequence matching for names: `ordv2` finds `orders.v2`. Exact matches have the highest score, then prefixes,
 * then matches at the start of a word. Match positions are computed only for names that match. A search in 10,000 names
 * takes a few milliseconds.
 */
export interface FuzzyMatch {
  readonly score: number
  /** Indexes of the matched characters, ascending. */
  readonly positions: readonly number[]
}

/**
 * Finds the characters of `query` in `text`, in order. Ignores case and spaces. Returns null if the text does not
 * match.
 */
export function fuzzyMatch(query: string, text: string): FuzzyMatch | null {
  const needle = query.toLowerCase().replaceAll(' ', '')
  return matchLowercased(needle, text, text.toLowerCase())
}

export interface RankedItem<T> {
  readonly item: T
  readonly match: FuzzyMatch
}

/**
 * Returns the best matches for the query, at most `limit`, in descending order of score. Items with the same score keep
 * their order.
 */
export function fuzzyRank<T>(
  items: readonly T[],
  options: { readonly query: string; readonly limit: number; readonly textOf: (item: T) => string },
): readonly RankedItem<T>[] {
  const needle = options.query.toLowerCase().replaceAll(' ', '')
  const scoredItems: { readonly item: T; readonly score: number }[] = []
  for (const item of items) {
    const text = options.textOf(item)
    const score = scoreLowercased(needle, text, text.toLowerCase())
    if (score !== null) scoredItems.push({ item, score })
  }
  scoredItems.sort((left, right) => right.score - left.score)
  return scoredItems.slice(0, options.limit).flatMap(({ item }) => {
    const match = fuzzyMatch(needle, options.textOf(item))
    return match === null ? [] : [{ item, match }]
  })
}

function matchLowercased(needle: string, text: string, lowerText: string): FuzzyMatch | null {
  if (needle.length === 0) return { score: 0, positions: [] }
  if (needle.length > lowerText.length || !isSubsequence(needle, lowerText)) return null
  const substringIndex = findBestSubstringIndex(needle, lowerText, text)
  if (substringIndex < 0) return matchSubsequence(needle, lowerText, text)
  const positions = Array.from({ length: needle.length }, (_, index) => substringIndex + index)
  return { score: substringScore(needle, text, substringIndex), positions }
}

/**
 * Like `matchLowercased`, but returns only the score. Substring matches, the most common kind, use a fast path.
 */
function scoreLowercased(needle: string, text: string, lowerText: string): number | null {
  const substringIndex = needle.length === 0 ? -1 : findBestSubstringIndex(needle, lowerText, text)
  if (substringIndex >= 0) return substringScore(needle, text, substringIndex)
  return matchLowercased(needle, text, lowerText)?.score ?? null
}

function substringScore(needle: string, text: string, position: number): number {
  const positionBonus = position === 0 ? 60 : isWordStart(text, position) ? 40 : 10
  const exactMatchBonus = needle.length === text.length ? 100 : 0
  return 100 + exactMatchBonus + positionBonus + needle.length * 4 - text.length * 0.1
}

function isSubsequence(needle: string, lowerText: string): boolean {
  let position = 0
  for (let index = 0; index < needle.length; index++) {
    position = lowerText.indexOf(needle.charAt(index), position)
    if (position < 0) return false
    position += 1
  }
  return true
}

function findBestSubstringIndex(needle: string, lowerText: string, text: string): number {
  const firstIndex = lowerText.indexOf(needle)
  for (let position = firstIndex; position >= 0; position = lowerText.indexOf(needle, position + 1)) {
    if (isWordStart(text, position)) return position
  }
  return firstIndex
}

function matchSubsequence(needle: string, lowerText: string, text: string): FuzzyMatch {
  const positions: number[] = []
  let position = 0
  let score = 0
  for (let index = 0; index < needle.length; index++) {
    const character = needle.charAt(index)
    let matchIndex = lowerText.indexOf(character, position)
    // Prefer the position directly after the previous match, then the start of a word, provided that the rest of the
    // query can still match.
    const isConsecutive =
      matchIndex === position &&
      positions.length > 0 &&
      isSubsequence(needle.slice(index + 1), lowerText.slice(position + 1))
    for (
      let candidate = isConsecutive ? -1 : matchIndex;
      candidate >= 0;
      candidate = lowerText.indexOf(character, candidate + 1)
    ) {
      const canMatchRest = isSubsequence(needle.slice(index + 1), lowerText.slice(candidate + 1))
      if (canMatchRest && isWordStart(text, candidate)) {
        matchIndex = candidate
        break
      }
    }
    score += isWordStart(text, matchIndex) ? 8 : 0
    score += positions.at(-1) === matchIndex - 1 ? 6 : 0
    positions.push(matchIndex)
    position = matchIndex + 1
  }
  return { score: score - lowerText.length * 0.1, positions }
}

function isWordStart(text: string, index: number): boolean {
  if (index === 0) return true
  const previousCharacter = text.charAt(index - 1)
  if (/[._\-\s/:]/.test(previousCharacter)) return true
  return previousCharacter === previousCharacter.toLowerCase() && /[A-Z]/.test(text.charAt(index))
}
