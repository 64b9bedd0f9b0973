/** With a company's names, ten would fill five lines. */
const MAX_LIST_CHARACTERS = 180

/** The limits of a list. */
export interface NameLimits {
  /** A longer list has this many names, and counts the others. Default: 10. */
  readonly maxCount?: number
  /** The number of all names, if only the first ones are given. */
  readonly totalCount?: number | undefined
}

let listFormat: Intl.ListFormat | undefined

/** Lists each name once, for a sentence: `a, b and c`, `a, b and 4 more`, or `none`. */
export function formatNames(
  names: Iterable<string | number>,
  { maxCount = 10, totalCount }: NameLimits = {},
): string {
  const distinctNames = [...new Set(names)]
  const count = totalCount ?? distinctNames.length
  // One further name takes about as much room as "1 more".
  const parts = distinctNames.slice(0, count === maxCount + 1 ? count : maxCount).map(String)
  while (parts.length > 1 && parts.join(', ').length > MAX_LIST_CHARACTERS) parts.pop()
  if (count > parts.length) parts.push(`${count - parts.length} more`)
  // It loads the data of its locale, so a command that lists nothing does not create it. British English has no comma before "and".
  listFormat ??= new Intl.ListFormat('en-GB')
  return listFormat.format(parts) || 'none'
}
