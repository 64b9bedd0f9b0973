/** The scheme of links to pages and records. */
export const LINK_SCHEME = 'loupe'

/** Far above the longest link that Loupe writes, and below what a command line holds on Windows. */
export const MAX_LINK_CHARACTERS = 8_000

/** True if the text is meant as a link to Loupe. It can still be invalid. */
export function isLink(text: string): boolean {
  return text.trimStart().toLowerCase().startsWith(`${LINK_SCHEME}:`)
}
