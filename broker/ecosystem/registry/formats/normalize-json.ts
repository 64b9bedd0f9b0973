import { jsonStringsOr } from '../../../data/index.ts'
import { parseExactJson, sortedJson } from '../../../data/serde/index.ts'

const STRINGS_AND_NUMBERS = jsonStringsOr(/-?\d[\d.e+-]*/i)

/** Spells the strings of JSON without comments in one way. Python, for example, escapes all that is not ASCII. */
export function withPlainEscapes(text: string): string {
  return text.replace(STRINGS_AND_NUMBERS, (token) =>
    token.includes('\\') ? JSON.stringify(JSON.parse(token)) : token,
  )
}

/** Returns a key for JSON without comments. It ignores the order of properties, and rounds no number. */
export function normalizeJson(text: string): string {
  // Numbers become strings, and a prefix tells the strings from them.
  const markedText = text.replace(STRINGS_AND_NUMBERS, (token) =>
    token.startsWith('"')
      ? `"s${token.slice(1)}`
      : `"${/^-?\d+\.\d+$/.test(token) ? token.replace(/\.0+$|(?<=[1-9])0+$/, '') : token}"`,
  )
  return sortedJson(parseExactJson(markedText))
}
