/** Finds a search text in a key, value or header, to show where it is. */
import { buildSearchPatterns } from '../filter/escaped-text.ts'

/** The range of a match in a text: `start` is inclusive, `end` is exclusive. */
export interface Match {
  readonly start: number
  readonly end: number
}

/** Returns the source of a pattern that finds the text in each spelling in which a search finds it. Of a very long text, it finds the beginning. */
export function toSearchSource(text: string, isCaseSensitive: boolean): string {
  return (
    buildSearchPatterns(text, isCaseSensitive)[0] ?? text.replace(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`)
  )
}

/** Returns the first `limit` matches that are not empty, and none if the source is no valid pattern. */
export function findMatches(
  text: string,
  source: string,
  { isCaseSensitive, limit }: { readonly isCaseSensitive: boolean; readonly limit: number },
): Match[] {
  const matches: Match[] = []
  try {
    // Pattern cost: `toSearchSource` escapes a text. For a user's pattern, the caller limits the text or the time.
    for (const { index, 0: found } of text.matchAll(new RegExp(source, isCaseSensitive ? 'gu' : 'giu')))
      if (found !== '' && matches.push({ start: index, end: index + found.length }) >= limit) break
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error // the scan reports an invalid pattern to the user
  }
  return matches
}
