/** Adds a full stop to `text` unless it already ends with sentence punctuation, so that another sentence can follow. */
export function asSentence(text: string): string {
  const trimmedText = text.trimEnd()
  return /[.!?…]$/.test(trimmedText) ? trimmedText : `${trimmedText}.`
}
