/**
 * Matches a name by its words, in any case style: `x-api-key`, `xApiKey` and `X_API_KEY` have the same words. In a pattern, `~`
 * stands for any whole words, `*` for any text, and `(a|b)` for one of its alternatives. A number at the end of a name is optional.
 */

/** The lower-case letters and digits of a name, and the positions in them at which a word starts or ends. */
export interface Words {
  readonly letters: string
  readonly bounds: readonly number[]
}

/** Of a longer name, only the start and the end are read. */
const MAX_NAME_CHARACTERS = 400

/** The capitals of `APIKey` end before the K, and those of `IBANs` after the N, so both places are bounds. */
const WORD_BOUND =
  /[^\p{L}\p{N}]+|(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})|(?<=\p{Lu}{2})(?=\p{Ll})|(?<=\p{L})(?=\p{N})|(?<=\p{N})(?=\p{L})/u

/** Returns the positions that a part of a pattern can reach from the given ones. */
type Part = (words: Words, starts: readonly number[]) => readonly number[]

/** True if the pattern needs `compileWordPattern`. */
export function isWordPattern(pattern: string): boolean {
  return pattern.includes('~') || pattern.includes('|')
}

/** Splits a name into its words. */
export function splitWords(name: string): Words {
  const half = MAX_NAME_CHARACTERS / 2
  const text = name.length > MAX_NAME_CHARACTERS ? `${name.slice(0, half)} ${name.slice(-half)}` : name
  const bounds = [0]
  let letters = ''
  for (const word of text.split(WORD_BOUND)) {
    letters += word.toLowerCase()
    bounds.push(letters.length)
  }
  return { letters, bounds }
}

/** Returns a test whose time is at most the size of the pattern times that of the name. */
export function compileWordPattern(pattern: string): (words: Words) => boolean {
  const sources = pattern.match(/[~*]|\([^()]*\)|[^~*()]+/g) ?? []
  const parts = sources.map(compilePart)
  // Most names lack the letters of some part, which is much faster to see. A map can have a new name in each entry.
  // Pattern cost: the alternatives have only letters and digits, and nothing repeats.
  const clues = sources.map((source) => new RegExp(listAlternatives(source).join('|')))
  return (words) => {
    if (!clues.every((clue) => clue.test(words.letters))) return false
    let positions: readonly number[] = [0]
    for (const part of parts) {
      positions = part(words, positions)
      if (positions.length === 0) return false
    }
    return positions.some((position) => /^\d*$/.test(words.letters.slice(position)))
  }
}

function listAlternatives(source: string): string[] {
  return source.split('|').map((each) => splitWords(each).letters)
}

function compilePart(source: string): Part {
  if (source === '*')
    return ({ letters }, starts) => {
      const first = Math.min(...starts)
      return Array.from({ length: letters.length + 1 - first }, (_, index) => first + index)
    }
  if (source === '~')
    return ({ bounds }, starts) => {
      const index = bounds.findIndex((bound) => starts.includes(bound))
      return index < 0 ? [] : bounds.slice(index)
    }
  const alternatives = listAlternatives(source)
  const byFirstLetter = Map.groupBy(alternatives, (each) => each.charAt(0))
  return ({ letters }, starts) => {
    const ends = new Set(byFirstLetter.has('') ? starts : [])
    for (const start of starts)
      for (const each of byFirstLetter.get(letters.charAt(start)) ?? [])
        if (letters.startsWith(each, start)) ends.add(start + each.length)
    return [...ends]
  }
}
