/** Finds the name that a user probably meant. */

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

function editDistance(left: string, right: string): number {
  let row = Array.from({ length: right.length + 1 }, (_, index) => index)
  for (let leftIndex = 0; leftIndex < left.length; leftIndex++) {
    const nextRow = [leftIndex + 1]
    for (let rightIndex = 0; rightIndex < right.length; rightIndex++)
      nextRow.push(
        Math.min(
          (nextRow[rightIndex] ?? 0) + 1,
          (row[rightIndex + 1] ?? 0) + 1,
          (row[rightIndex] ?? 0) + Number(left[leftIndex] !== right[rightIndex]),
        ),
      )
    row = nextRow
  }
  return row.at(-1) ?? 0
}
