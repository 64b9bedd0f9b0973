/** Limits the work for a very long name. */
const MAX_NAME_LENGTH = 100

/** Returns ` Did you mean NAME?` for the most similar name, or an empty text if none is similar. */
export function suggestName(name: string, candidates: Iterable<string>): string {
  const wanted = name.slice(0, MAX_NAME_LENGTH).toUpperCase()
  let best = { text: '', distance: Math.max(2, wanted.length / 3) + 0.5 }
  for (const candidate of candidates) {
    const distance = editDistance(wanted, candidate.slice(0, MAX_NAME_LENGTH).toUpperCase())
    if (distance < best.distance) best = { text: ` Did you mean ${candidate}?`, distance }
  }
  return best.text
}

function editDistance(left: string, right: string): number {
  let previous = Array.from({ length: right.length + 1 }, (_, index) => index)
  for (let row = 0; row < left.length; row += 1) {
    const current = [row + 1]
    for (let column = 0; column < right.length; column += 1) {
      const replaced = (previous[column] ?? 0) + (left[row] === right[column] ? 0 : 1)
      current.push(Math.min(replaced, (previous[column + 1] ?? 0) + 1, (current[column] ?? 0) + 1))
    }
    previous = current
  }
  return previous[right.length] ?? 0
}
