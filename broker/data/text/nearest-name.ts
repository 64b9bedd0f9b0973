/** Finds the name that a user probably meant. */
import { distance as editDistance } from 'fastest-levenshtein'

/** Longer names are not compared, because the time grows with the product of the lengths. */
const MAX_NAME_CHARACTERS = 1_000

/** Returns the most similar of `names`, ignoring letter case, or null if none is similar. */
export function findNearestName(name: string, names: readonly string[]): string | null {
  if (name.length > MAX_NAME_CHARACTERS) return null
  let bestMatch: string | null = null
  let bestDistance = Math.max(3, name.length / 2)
  for (const candidate of names) {
    if (Math.abs(candidate.length - name.length) >= bestDistance) continue
    const distance = editDistance(name.toLowerCase(), candidate.toLowerCase())
    if (distance < bestDistance) [bestMatch, bestDistance] = [candidate, distance]
  }
  return bestMatch
}
