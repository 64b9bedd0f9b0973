/** Returns the Levenshtein distance. The time grows with the product of the lengths. */
export function editDistance(left: string, right: string): number {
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
