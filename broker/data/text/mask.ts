/** The text that replaces a masked value. Its length is fixed, so it does not reveal the length of the value. */
export const MASK = '••••'

/** In a query and for an assistant, so many characters of Base64 follow the mask. They tell different values apart. */
export const PLACEHOLDER_TAG_LENGTH = 12

/** Replaces a quote in a message. */
export const HIDDEN_QUOTE = '[hidden by masking]'

/** True if masking has replaced a part of the text. */
export function showsMask(text: string): boolean {
  return text.includes(MASK) || text.includes(HIDDEN_QUOTE)
}
