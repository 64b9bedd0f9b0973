/** Translates Java's regular expressions to JavaScript's, and refuses what would mean something else. */
import { KsqlError } from '../types/ksql-error.ts'
import { createLimitedRunner } from './limited-runner.ts'

/** A search that may need more steps runs under the time limit, which costs too much for every search. */
const MAX_UNLIMITED_STEPS = 1e8
const TOKENS =
  /\\Q[\s\S]*?(?:\\E|$)|\\[pPx]\{[^}]*\}|\\[pP]\w|\\x[\da-fA-F]{2}|\\u[\da-fA-F]{4}|\\0[0-7]{1,3}|\\c[A-Z]|\\k<\w+>|\(\?(?:<?[=!]|<\w+>|[:>]|[a-zA-Z-]+[:)])|\{\d+(?:,\d*)?\}|\[\^?|&&|\\?[\s\S]/gu
const CLASSES: Readonly<Record<string, string>> = {
  Lower: 'a-z',
  Upper: 'A-Z',
  Alpha: 'a-zA-Z',
  Digit: '0-9',
  Alnum: 'a-zA-Z0-9',
  XDigit: '0-9a-fA-F',
  ASCII: '\\x00-\\x7f',
  Blank: ' \\t',
  Cntrl: '\\x00-\\x1f\\x7f',
  Punct: '\\x21-\\x2f\\x3a-\\x40\\x5b-\\x60\\x7b-\\x7e',
  Graph: '\\x21-\\x7e',
  Print: '\\x20-\\x7e',
  Space: ' \\t-\\r',
  s: ' \\t-\\r',
  h: '\\t\\p{Zs}',
  v: '\\n-\\r\\x85\\u2028\\u2029',
}
const ESCAPES: Readonly<Record<string, string>> = {
  A: '(?<![\\s\\S])',
  z: '(?![\\s\\S])',
  Z: '(?=(?:\\r?\\n)?(?![\\s\\S]))',
  R: '(?:\\r\\n|[\\n-\\r\\x85\\u2028\\u2029])',
  a: '\\x07',
  e: '\\x1b',
}

/** Runs a search of the text with the global RegExp. @throws KsqlError after the time limit. */
export type JavaRegex = <Result>(text: string, search: (regex: RegExp) => Result) => Result

/** @throws KsqlError. */
export function compileJavaRegex(pattern: string): JavaRegex {
  const [start = '', flags = ''] = /^\(\?([imsu]+)\)/.exec(pattern) ?? []
  const tokens = pattern.slice(start.length).match(TOKENS) ?? []
  const name = `The pattern ${pattern.slice(0, 60)}`
  let regex: RegExp
  try {
    regex = new RegExp(translate(tokens, flags.includes('m')), `gv${flags.replace('u', '')}`)
  } catch (cause) {
    throw new KsqlError(`${name} is invalid, or uses a part of Java's syntax that Loupe lacks.`, undefined, {
      cause,
    })
  }
  const isRepeat = (token = '') => /^[*+{]/.test(token)
  const canExplode = tokens.some(
    (token, index) => (token === ')' && isRepeat(tokens[index + 1])) || /^\\[1-9k]/.test(token),
  )
  const repeatCount = tokens.filter((token) => /^[*+]|^\{\d+,/.test(token)).length
  const choiceSteps = 2 ** tokens.filter((token) => token === '?' || token === '|').length
  const maxLength = canExplode ? 0 : (MAX_UNLIMITED_STEPS / choiceSteps) ** (1 / (repeatCount + 1))
  const runLimited = createLimitedRunner(name)
  return (text, search) => {
    regex.lastIndex = 0
    return text.length < maxLength - 1 ? search(regex) : runLimited(() => search(regex))
  }
}

function translate(tokens: readonly string[], isMultiline: boolean): string {
  let depth = 0
  const parts = tokens.map((token, index) => {
    const isFirstInClass = tokens[index - 1]?.startsWith('[') === true
    if (token.startsWith('[')) {
      depth += 1
      return `${token}[`
    }
    if (token === ']' && depth > 0 && !isFirstInClass) {
      depth -= 1
      return ']]'
    }
    if (token.startsWith('\\')) return translateEscape(token)
    if (depth === 0)
      return token === '$' && !isMultiline ? ESCAPES['Z'] : /^[\]}]$/.test(token) ? `\\${token}` : token
    if (token === '&&') return ']&&['
    return token === '-' &&
      !isFirstInClass &&
      tokens[index + 1] !== ']' &&
      !/^\\[dwsDWSpP]/.test(tokens[index - 1] ?? '')
      ? token
      : toLiteral(token)
  })
  return parts.join('')
}

function translateEscape(token: string): string {
  const letter = token.charAt(1)
  if (letter === 'Q') return toLiteral(token.slice(2).replace(/\\E$/, ''))
  if (letter === '0') return toLiteral(String.fromCharCode(Number.parseInt(token.slice(1), 8)))
  if (token.startsWith('\\x{')) return `\\u${token.slice(2)}`
  if (/^[^a-zA-Z\d]/.test(letter)) return toLiteral(token.slice(1))
  const name = /[pP]/.test(letter) ? token.slice(2).replace(/[{}]/g, '') : letter.toLowerCase()
  if (Object.hasOwn(CLASSES, name)) return `[${/[A-Z]/.test(letter) ? '^' : ''}${CLASSES[name]}]`
  if (!/[pP]/.test(letter)) return ESCAPES[letter] ?? token
  return `\\${letter}{${name.replace(/^Is(?=Latin|Greek|Cyrillic|Han|Arabic|Hebrew|Hiragana|Katakana|Thai)/, 'Script=').replace(/^Is/, '')}}`
}

function toLiteral(text: string): string {
  return text.replace(/[\s\S]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`)
}
