/** Adds a full stop to `text` unless it already ends with sentence punctuation, so that another sentence can follow. */
export function asSentence(text: string): string {
  const trimmedText = text.trimEnd()
  return /[.!?…]$/.test(trimmedText) ? trimmedText : `${trimmedText}.`
}

const MAX_LISTED_NAMES = 10

/** Lists the first names, and counts the others. */
export function formatNames(names: readonly string[]): string {
  const distinctNames = [...new Set(names)]
  const otherCount = distinctNames.length - MAX_LISTED_NAMES
  return `${distinctNames.slice(0, MAX_LISTED_NAMES).join(', ') || 'none'}${otherCount > 0 ? ` and ${otherCount} more` : ''}`
}
