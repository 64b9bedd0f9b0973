/** The one way in which the filter of a list compares a text. */

/**
 * A text can hold several names, as in `User:alice` or `retention.ms=1`. So a pattern starts and ends at one of these
 * characters, or at an end of the text.
 */
const SEPARATOR = /[\s,:;="'()]/

/**
 * True if the text contains the filter, in any letter case. A filter with `*` is also a pattern for whole names:
 * `orders*` starts with orders, and `*.dlq` ends with .dlq. `\*` is only a star. It uses no regular expression, so
 * many stars cannot make it slow.
 */
export function matchesFilter(text: string, filter: string): boolean {
  const lowerCaseText = text.toLowerCase()
  if (!filter.includes('*')) return lowerCaseText.includes(filter.toLowerCase())
  const parts = splitAtWildcards(filter.toLowerCase())
  return lowerCaseText.includes(parts.join('*')) || (parts.length > 1 && matchesParts(lowerCaseText, parts))
}

/** True if the whole name matches, in its letter case. `*` stands for any text. */
export function matchesPattern(name: string, pattern: string): boolean {
  if (!pattern.includes('*')) return name === pattern
  const [first = '', ...parts] = pattern.split('*')
  const last = parts.pop() ?? ''
  let position = first.length
  for (const part of parts) {
    const start = name.indexOf(part, position)
    if (start < 0) return false
    position = start + part.length
  }
  return name.startsWith(first) && name.endsWith(last) && position <= name.length - last.length
}

/** Returns `matchesFilter` as a regular expression for text in lower case. Use it only with DuckDB, which never backtracks. */
export function toFilterPattern(filter: string): string {
  const parts = splitAtWildcards(filter.toLowerCase()).map((part) =>
    part.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&'),
  )
  const literal = parts.join('\\*')
  const separator = SEPARATOR.source
  return parts.length === 1
    ? literal
    : `${literal}|(^|${separator})${parts.join('[\\s\\S]*')}(${separator}|$)`
}

/** Returns the texts between the wildcards of a filter. */
function splitAtWildcards(filter: string): string[] {
  return filter.split(/(?<!\\)\*/).map((part) => part.replaceAll('\\*', '*'))
}

/** The earliest place of each part leaves the most room for the later ones. */
function matchesParts(text: string, parts: readonly string[]): boolean {
  const isBoundary = (index: number) => SEPARATOR.test(text[index] ?? ' ')
  let position = 0
  for (const [index, part] of parts.entries()) {
    if (part === '') continue
    const fits = (start: number) =>
      (index > 0 || isBoundary(start - 1)) && (index < parts.length - 1 || isBoundary(start + part.length))
    let start = text.indexOf(part, position)
    while (start >= 0 && !fits(start)) start = text.indexOf(part, start + 1)
    if (start < 0) return false
    position = start + part.length
  }
  return true
}
