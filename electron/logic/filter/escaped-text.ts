import { listCaseVariants } from './letter-case.ts'

/**
 * Matches the characters that some serializers escape although JSON does not require it. Python escapes all
 * characters outside ASCII, PHP also escapes `/`, and Go, Gson and .NET escape characters that have a meaning in HTML.
 */
const OPTIONAL_ESCAPE = /[&'+/<=>\u{80}-\u{10ffff}]/u

/** The characters that a search also finds in another spelling. */
const VARIABLE_CHARACTERS = /[^!#-%(-*,-.\d:;?-[\]-~]+/

/** Maximum length of white space that counts as one gap. */
const MAX_GAP_LENGTH = 200
/** V8 compiles a pattern with one level of recursion for each group of alternatives, and a few thousand overflow its stack. */
const MAX_GROUPS_PER_PIECE = 1_000
const SPACE = String.raw`(?:[ \t\r\n]|\\{1,2}[nrt])`

/** Returns the position of the first match in a text, or -1. */
export type TextSearch = (text: string) => number

/** Returns a search for the spellings of `buildSearchPatterns`, or null if the text has only one. */
export function compileSpellingSearch(text: string, isCaseSensitive: boolean): TextSearch | null {
  const [first, ...others] = buildSearchPatterns(text, isCaseSensitive).map(
    // Pattern cost: the source lists the spellings of each character, and every repetition has a limit.
    (source, index) => new RegExp(source, `${index === 0 ? 'g' : 'y'}${isCaseSensitive ? 'u' : 'iu'}`),
  )
  if (first === undefined) return null
  return (haystack) => {
    first.lastIndex = 0
    for (let match = first.exec(haystack); match !== null; match = first.exec(haystack)) {
      let end = first.lastIndex
      const continues = (piece: RegExp) => {
        piece.lastIndex = end
        const isFound = piece.test(haystack)
        end = piece.lastIndex
        return isFound
      }
      if (others.every(continues)) return match.index
      // A pattern that starts in the middle of a surrogate pair steps back, and would find the same match again.
      first.lastIndex = match.index + ((haystack.codePointAt(match.index) ?? 0) > 0xffff ? 2 : 1)
    }
    return -1
  }
}

/**
 * Like `buildEscapedTextPattern`, for a text that a user searches for. It also matches the text inside a JSON string, also two
 * levels deep, and with other white space: screens and clipboards change line breaks and indentation.
 *
 * A very long text has several patterns, which must match one after the other. A text with one spelling has none.
 */
export function buildSearchPatterns(text: string, isCaseSensitive: boolean): string[] {
  if (!VARIABLE_CHARACTERS.test(text)) return []
  const isJson = isPartOfJson(text)
  const toPattern = (token: string, index: number) => {
    const [before, after] = [text.charAt(index - 1), text.charAt(index + token.length)]
    const gap = (minLength: number) => `${SPACE}{${minLength},${MAX_GAP_LENGTH}}`
    if (/^[ \t\r\n]/.test(token)) return gap(isJson && (/[:,{[]/.test(before) || /[}\]]/.test(after)) ? 0 : 1)
    // One repetition takes all backslashes before a slash. Two could share them in several ways, at an exponential cost.
    if (token.startsWith('\\') && after === '/') return `\\\\{${token.length},${4 * token.length + 3}}`
    if (token === '/' && before === '\\') return String.raw`(?:\/|u002[fF])`
    if (token.startsWith('\\'))
      return `(?:${[1, 2, 4].map((factor) => `\\\\{${factor * token.length}}`).join('|')})`
    if (token === '"') return String.raw`(?:\\{0,3}"|\\u0022)`
    if (token < ' ') return `(?:${token}|\\\\{1,2}${JSON.stringify(token).slice(2, -1)})`
    const literal = buildEscapedTextPattern(token, isCaseSensitive) ?? RegExp.escape(token)
    return isJson && /[:,]/.test(token) && /\S/.test(after) ? `${literal} ?` : literal
  }
  const patterns = ['']
  let groupCount = 0
  for (const { 0: token, index } of text.matchAll(/[ \t\r\n]+|\\+|[^]/gu)) {
    const pattern = toPattern(token, index)
    patterns[patterns.length - 1] += pattern
    groupCount += Number(pattern.length > 2)
    // No pattern can give back what it has taken, so it should not end with a gap or a backslash, whose length can vary.
    if (groupCount < MAX_GROUPS_PER_PIECE * (/[\s\\:,]/.test(token) ? 2 : 1)) continue
    patterns.push('')
    groupCount = 0
  }
  return patterns
}

/** Returns true if spaces around the commas and colons of a search text mean nothing. */
export function isPartOfJson(text: string): boolean {
  return text.includes('":') || /^\[[\d-]+, /.test(text)
}

/** Returns the longest part of a search text that every match contains as it is. It is ASCII, and can be empty. */
export function findSearchAnchor(text: string): string {
  return text
    .split(VARIABLE_CHARACTERS)
    .flatMap((part) => (isPartOfJson(text) ? part.split(/[:,]/) : part))
    .reduce((longest, part) => (part.length > longest.length ? part : longest), '')
}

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
    const escapes = [...new Set(caseVariants)].flatMap((variant) =>
      [1, 2].map((depth) => buildUnicodeEscapePattern(variant, depth)),
    )
    if (character === '/') escapes.push(String.raw`\\\/`, String.raw`\\\\\/`, String.raw`\\\\\\\/`)
    return `(?:${[literal, ...escapes].join('|')})`
  }).join('')
}

/**
 * Returns a pattern for the JSON escape of a character. JSON escapes each UTF-16 code unit separately, and the
 * hexadecimal digits can be upper or lower case. JSON inside a string has the `depth` 2, and doubles the backslash.
 */
function buildUnicodeEscapePattern(character: string, depth: number): string {
  return character
    .split('')
    .map((unit) => {
      const digits = unit.charCodeAt(0).toString(16).padStart(4, '0')
      return `${'\\\\'.repeat(depth)}u${digits.replaceAll(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`)}`
    })
    .join('')
}
