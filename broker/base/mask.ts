/** The text that replaces a masked value. Its length is fixed, so it does not reveal the length of the value. */
export const MASK = '••••'
