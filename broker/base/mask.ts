/** The text that replaces a masked value. Its length is fixed, so it does not reveal the length of the value. */
export const MASK = '••••'

/** Replaces a quote in a message. */
export const HIDDEN_QUOTE = '[hidden by masking]'

/** True if masking has replaced a part of the text. */
export function showsMask(text: string): boolean {
  return text.includes(MASK) || text.includes(HIDDEN_QUOTE)
}
