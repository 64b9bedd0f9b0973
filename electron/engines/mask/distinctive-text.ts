/** Tells a copy of a hidden value from a text that is equal to it by chance. */

const MIN_DISTINCTIVE_LENGTH = 6
const MIN_DISTINCTIVE_DIGITS = 9
const WORD_CHARACTER = /[\p{L}\p{N}]/u
/** Up to this number, searching each word is faster than an index. */
const MAX_UNINDEXED_WORDS = 64

/** Returns a function that lists the distinctive `words` for which `hasWord` is true. It reads a text once, however many there are. */
export function createWordFinder(words: readonly string[]): (text: string) => string[] {
  if (words.length <= MAX_UNINDEXED_WORDS) return (text) => words.filter((word) => hasWord(text, word))
  const listWordsAt = indexWords(words)
  return (text) => {
    const found = new Set<string>()
    for (let start = 0; start + MIN_DISTINCTIVE_LENGTH <= text.length; start += 1)
      for (const word of WORD_CHARACTER.test(text.charAt(start - 1)) ? [] : listWordsAt(text, start))
        if (!WORD_CHARACTER.test(text.charAt(start + word.length))) found.add(word)
    return [...found]
  }
}

/** Replaces each occurrence of the words that `createWordFinder` has found. */
export function replaceWords(
  text: string,
  words: readonly string[],
  replace: (word: string) => string,
): string {
  if (words.length <= MAX_UNINDEXED_WORDS)
    return words.reduce((result, word) => result.split(word).join(replace(word)), text)
  const listWordsAt = indexWords(words)
  let [result, end] = ['', 0]
  for (let start = 0; start < text.length; start = Math.max(start + 1, end)) {
    const [word] = listWordsAt(text, start)
    if (word === undefined) continue
    result += text.slice(end, start) + replace(word)
    end = start + word.length
  }
  return result + text.slice(end)
}

/** Returns a function that lists the words that start at a position, the longest first. */
function indexWords(words: readonly string[]): (text: string, start: number) => string[] {
  const allWords = new Set(words)
  const lengthsByPrefix = new Map<string, Set<number>>()
  for (const word of words.toSorted((a, b) => b.length - a.length)) {
    const prefix = word.slice(0, MIN_DISTINCTIVE_LENGTH)
    lengthsByPrefix.set(prefix, (lengthsByPrefix.get(prefix) ?? new Set<number>()).add(word.length))
  }
  return (text, start) =>
    [...(lengthsByPrefix.get(text.slice(start, start + MIN_DISTINCTIVE_LENGTH)) ?? [])]
      .map((length) => text.slice(start, start + length))
      .filter((word) => allWords.has(word))
}

/** True if a text contains a word, other than as a part of a longer word or number. */
export function hasWord(text: string, word: string): boolean {
  for (let start = text.indexOf(word); start >= 0; start = text.indexOf(word, start + 1))
    if (!WORD_CHARACTER.test(text.charAt(start - 1) + text.charAt(start + word.length))) return true
  return false
}

/** Takes a text that equals a hidden value. With `mayBeWord`, a word is no coincidence either, such as a name that is also the key. */
export function isRepeat(text: string, mayBeWord: boolean): boolean {
  return isDistinctive(text) || (mayBeWord && text.length >= 3 && /\p{L}/u.test(text))
}

/** An address, an id or a full name is not equal to another value by chance. A word, an amount or a time can be. */
export function isDistinctive(text: string): boolean {
  if (text.length < MIN_DISTINCTIVE_LENGTH || /^(?:\d{4}-\d\d-\d\d(?:$|[T ])|1\d{12}$)/.test(text))
    return false
  if (/\p{L}/u.test(text)) return /[\d@ ]/.test(text)
  return text.replace(/\D/g, '').length >= MIN_DISTINCTIVE_DIGITS
}

/** Returns what masking has removed. It can change the names of fields, so the texts are counted instead of compared by their places. */
export function listRemoved<Item extends { readonly text: string }>(
  before: readonly Item[],
  after: readonly Item[],
): Item[] {
  const counts = new Map<string, number>()
  for (const { text } of after) counts.set(text, (counts.get(text) ?? 0) + 1)
  return before.filter(({ text }) => {
    const count = counts.get(text) ?? 0
    counts.set(text, count - 1)
    return count <= 0
  })
}
