/** Adds a full stop to `text` unless it already ends with sentence punctuation, so that another sentence can follow. */
export function asSentence(text: string): string {
  const trimmedText = text.trimEnd()
  return /[.!?…]$/.test(trimmedText) ? trimmedText : `${trimmedText}.`
}

const MAX_LISTED_NAMES = 10
/** With a company's names, ten would fill five lines. */
const MAX_LIST_CHARACTERS = 180

/** Lists the first names, and counts the others. */
export function formatNames(names: readonly string[]): string {
  const distinctNames = [...new Set(names)]
  const listedNames = distinctNames.slice(0, MAX_LISTED_NAMES)
  while (listedNames.length > 1 && listedNames.join(', ').length > MAX_LIST_CHARACTERS) listedNames.pop()
  const otherCount = distinctNames.length - listedNames.length
  return `${listedNames.join(', ') || 'none'}${otherCount > 0 ? ` and ${otherCount} more` : ''}`
}
