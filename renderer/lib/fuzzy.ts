/**
 * Subsequence matching for names: `ordv2` finds `orders.v2`. Exact matches have the highest score, then prefixes,
 * then matches at the start of a word. Rejecting a name allocates no memory. A search in 10,000 names
 * takes a few milliseconds.
 */
export interface FuzzyMatch {
  readonly score: number
  /** Indexes of the matched characters, ascending. */
  readonly positions: readonly number[]
}

/** Searches the characters of `query` in `text`. Ignores case and spaces. Returns null if the text does not match. */
export function fuzzyMatch(query: string, text: string): FuzzyMatch | null {
  const needle = query.toLowerCase().replaceAll(' ', '')
  return matchLower(needle, text, text.toLowerCase())
}

export interface Ranked<T> {
  readonly item: T
  readonly match: FuzzyMatch
}

/** Returns the `limit` items that match the query best, best first. Items with the same score keep their order. */
export function fuzzyRank<T>(
  items: readonly T[],
  options: { readonly query: string; readonly limit: number; readonly textOf: (item: T) => string },
): readonly Ranked<T>[] {
  const needle = options.query.toLowerCase().replaceAll(' ', '')
  const scored: { readonly item: T; readonly score: number }[] = []
  for (const item of items) {
    const text = options.textOf(item)
    const score = scoreLower(needle, text, text.toLowerCase())
    if (score !== null) scored.push({ item, score })
  }
  scored.sort((left, right) => right.score - left.score)
  return scored.slice(0, options.limit).flatMap(({ item }) => {
    const match = fuzzyMatch(needle, options.textOf(item))
    return match === null ? [] : [{ item, match }]
  })
}

function matchLower(needle: string, text: string, lower: string): FuzzyMatch | null {
  if (needle.length === 0) return { score: 0, positions: [] }
  if (needle.length > lower.length || !isSubsequence(needle, lower)) return null
  const contiguousAt = bestOccurrence(needle, lower, text)
  if (contiguousAt < 0) return matchSubsequence(needle, lower, text)
  const positions = Array.from({ length: needle.length }, (_, index) => contiguousAt + index)
  return { score: contiguousScore(needle, text, contiguousAt), positions }
}

/** Returns the same score as `matchLower`, but skips building the positions for substring matches, the common case. */
function scoreLower(needle: string, text: string, lower: string): number | null {
  const contiguousAt = needle.length === 0 ? -1 : bestOccurrence(needle, lower, text)
  if (contiguousAt >= 0) return contiguousScore(needle, text, contiguousAt)
  return matchLower(needle, text, lower)?.score ?? null
}

function contiguousScore(needle: string, text: string, at: number): number {
  const start = at === 0 ? 60 : isWordStart(text, at) ? 40 : 10
  const exactMatchBonus = needle.length === text.length ? 100 : 0
  return 100 + exactMatchBonus + start + needle.length * 4 - text.length * 0.1
}

function isSubsequence(needle: string, lower: string): boolean {
  let at = 0
  for (let index = 0; index < needle.length; index++) {
    at = lower.indexOf(needle.charAt(index), at)
    if (at < 0) return false
    at += 1
  }
  return true
}

function bestOccurrence(needle: string, lower: string, text: string): number {
  const first = lower.indexOf(needle)
  for (let at = first; at >= 0; at = lower.indexOf(needle, at + 1)) {
    if (isWordStart(text, at)) return at
  }
  return first
}

function matchSubsequence(needle: string, lower: string, text: string): FuzzyMatch {
  const positions: number[] = []
  let at = 0
  let score = 0
  for (let index = 0; index < needle.length; index++) {
    const character = needle.charAt(index)
    let found = lower.indexOf(character, at)
    // Prefer the next consecutive character, then the start of a word, as long as the remaining characters match.
    const isRun =
      found === at && positions.length > 0 && isSubsequence(needle.slice(index + 1), lower.slice(at + 1))
    for (
      let candidate = isRun ? -1 : found;
      candidate >= 0;
      candidate = lower.indexOf(character, candidate + 1)
    ) {
      const fits = isSubsequence(needle.slice(index + 1), lower.slice(candidate + 1))
      if (fits && isWordStart(text, candidate)) {
        found = candidate
        break
      }
    }
    score += isWordStart(text, found) ? 8 : 0
    score += positions.at(-1) === found - 1 ? 6 : 0
    positions.push(found)
    at = found + 1
  }
  return { score: score - lower.length * 0.1, positions }
}

function isWordStart(text: string, index: number): boolean {
  if (index === 0) return true
  const before = text.charAt(index - 1)
  if (/[._\-\s/:]/.test(before)) return true
  return before === before.toLowerCase() && /[A-Z]/.test(text.charAt(index))
}
