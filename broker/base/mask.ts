/** The text that replaces a masked value. Its length is fixed, so it does not reveal the length of the value. */
export const MASK = '••••'

/** Replaces a quote in a message. */
export const HIDDEN_QUOTE = '[hidden by masking]'
