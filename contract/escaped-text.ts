/**
 * Characters that JSON writers escape although JSON does not require it. Python escapes all characters outside ASCII,
 * PHP also escapes `/`, and Go, Gson and .NET escape characters that have a meaning in HTML.
 */
const OPTIONAL_ESCAPE = /[&'+/<=>\u{80}-\u{10ffff}]/u

/**
 * Returns the source of a regular expression that matches the text with or without JSON escapes: `ü` also matches
 * `\u00fc`. Returns null if JSON writers escape none of its characters. Use the flag `u`, and `i` to ignore case.
 */
export function escapedTextPattern(text: string, isCaseSensitive: boolean): string | null {
  if (!OPTIONAL_ESCAPE.test(text)) return null
  return Array.from(text, (character) => {
    const literal = character.replace(/[$()*+./?[\\\]^{|}]/, String.raw`\$&`)
    if (!OPTIONAL_ESCAPE.test(character)) return literal
    const cases = isCaseSensitive ? [character] : [character.toLowerCase(), character.toUpperCase()]
    const escapes = [...new Set(cases)].map(unicodeEscapePattern)
    if (character === '/') escapes.push(String.raw`\\\/`)
    return `(?:${[literal, ...escapes].join('|')})`
  }).join('')
}

/** JSON escapes each UTF-16 code unit, and allows both cases for the hexadecimal digits. */
function unicodeEscapePattern(character: string): string {
  return character
    .split('')
    .map((unit) => {
      const digits = unit.charCodeAt(0).toString(16).padStart(4, '0')
      return `\\\\u${digits.replaceAll(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`)}`
    })
    .join('')
}
