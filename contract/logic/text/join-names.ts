/** Maximum number of names in a sentence. */
export const MAX_NAMES = 3

/** Joins names: `a, b and c`, or `a, b and 4 more`. `count` is the number of all names, if `names` has only the first ones. */
export function joinNames(names: readonly (string | number)[], count = names.length): string {
  if (count <= 1) return names.join('')
  const isTruncated = count > MAX_NAMES || count > names.length
  const leadingNames = isTruncated ? names.slice(0, MAX_NAMES - 1) : names.slice(0, -1)
  return `${leadingNames.join(', ')} and ${isTruncated ? `${count - leadingNames.length} more` : names.at(-1)}`
}
