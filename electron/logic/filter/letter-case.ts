/**
 * Letter case in searches. The Greek `Σ` has two lower-case forms, and `toLowerCase` chooses one by the letters around
 * it. A search must treat them as one letter, or `ΟΔΟΣ` is not found in `ΟΔΟΣΤΡΩΜΑ`.
 */
import type { RecordFilter } from '#contract/types/record-filter'

/** Converts a text to lower case, so that a letter has the same form wherever it stands. */
export function foldCase(text: string): string {
  return text.toLowerCase().replaceAll('ς', 'σ')
}

/** Returns the character with its lower-case and upper-case forms. The list can have duplicates. */
export function listCaseVariants(character: string): readonly string[] {
  const folded = foldCase(character)
  return folded === 'σ' ? ['σ', 'ς', 'Σ'] : [character, folded, character.toUpperCase()]
}

/**
 * True for an id such as `x7Kq2a`, in which letter case is significant: it has a digit, a lower-case letter, and an upper-case
 * letter after its start. Hex digits and e-mail addresses are no such ids.
 */
export function isMixedCaseId(text: string): boolean {
  const isMixed = /\d/.test(text) && /[a-z]/.test(text) && /[A-Z]/.test(text.slice(1))
  return isMixed && /^[\w+/=-]+$/.test(text) && !/^(?:0x)?[\da-f-]{16,}$/i.test(text)
}

/** Returns the filter with all its conditions comparing letter case. */
export function withMatchingCase({ or, ...filter }: RecordFilter): RecordFilter {
  return { ...filter, isCaseSensitive: true, ...(or && { or: or.map(withMatchingCase) }) }
}
