import { listCaseVariants } from './letter-case.ts'

/**
 * Matches the characters that some serializers escape although JSON does not require it. Python escapes all
 * characters outside ASCII, PHP also escapes `/`, and Go, Gson and .NET escape characters that have a meaning in HTML.
 */
const OPTIONAL_ESCAPE = /[&'+/<=>\u{80}-\u{10ffff}]/u

/**
 * Returns the source of a regular expression that matches the text with or without JSON escapes: `ü` also matches
 * `\u00fc`. Returns null if the text contains no character whose escaping is optional. Compile the pattern
 * with the `u` flag, and add the `i` flag to ignore case.
 */
export function buildEscapedTextPattern(text: string, isCaseSensitive: boolean): string | null {
  if (!OPTIONAL_ESCAPE.test(text)) return null
  return Array.from(text, (character) => {
    const literal = character.replace(/[$()*+./?[\\\]^{|}]/, String.raw`\$&`)
    if (!OPTIONAL_ESCAPE.test(character)) return literal
    const caseVariants = isCaseSensitive ? [character] : listCaseVariants(character)
    const escapes = [...new Set(caseVariants)].map(buildUnicodeEscapePattern)
    if (character === '/') escapes.push(String.raw`\\\/`)
    return `(?:${[literal, ...escapes].join('|')})`
  }).join('')
}

/**
 * Returns a pattern for the JSON escape of a character. JSON escapes each UTF-16 code unit separately, and the
 * hexadecimal digits can be upper or lower case.
 */
function buildUnicodeEscapePattern(character: string): string {
  return character
    .split('')
    .map((unit) => {
      const digits = unit.charCodeAt(0).toString(16).padStart(4, '0')
      return `\\\\u${digits.replaceAll(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`)}`
    })
    .join('')
}
