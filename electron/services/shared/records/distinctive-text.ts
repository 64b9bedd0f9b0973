/** Tells a copy of a hidden value from a text that is equal to it by chance. */

const MIN_DISTINCTIVE_LENGTH = 6
const MIN_DISTINCTIVE_DIGITS = 9
const WORD_CHARACTER = /[\p{L}\p{N}]/u

/** True if a text contains a word, other than as a part of a longer word or number. */
export function hasWord(text: string, word: string): boolean {
  for (let start = text.indexOf(word); start >= 0; start = text.indexOf(word, start + 1))
    if (!WORD_CHARACTER.test(text.charAt(start - 1) + text.charAt(start + word.length))) return true
  return false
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
