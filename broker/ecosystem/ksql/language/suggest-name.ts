/** Finds the name that the user probably meant. */

import { distance as editDistance } from 'fastest-levenshtein'
import { RESERVED_WORDS } from './token-reader.ts'

/** Longer names get no suggestion, because the comparison takes quadratic time. */
const MAX_COMPARED_LENGTH = 100

/** Writes a name so that the parser reads it back unchanged. */
export function quoteName(name: string): string {
  return /^[A-Z_][A-Z\d_]*$/.test(name) && !RESERVED_WORDS.has(name)
    ? name
    : `\`${name.replaceAll('`', '``')}\``
}

/** Returns a string literal. */
export function quoteText(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** Returns a sentence such as ` Did you mean ORDERS?`, with a space before it, or an empty string if no name is near. */
export function suggestName(name: string, candidates: Iterable<string>): string {
  if (name.length > MAX_COMPARED_LENGTH) return ''
  let nearest: string | null = null
  let limit = Math.max(2, Math.floor(name.length / 3)) + 1
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - name.length) >= limit) continue
    const distance = editDistance(name.toUpperCase(), candidate.toUpperCase())
    if (distance < limit && distance < name.length) [nearest, limit] = [candidate, distance]
  }
  if (nearest === null) return ''
  return ` Did you mean ${quoteName(nearest)}?${limit === 0 ? ' A name without backticks is read in upper case.' : ''}`
}
