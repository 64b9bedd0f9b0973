/**
 * Compiles the regular expressions of `pattern` and `patternProperties`. Confluent's registry and serializers use Java's
 * regular expressions, whose syntax is similar to that of RE2 and of JavaScript.
 */
import { RE2JS } from 're2js'

/** True when JavaScript or RE2 supports the expression. */
export function isValidPattern(pattern: string): boolean {
  return compileJavaScript(translate(pattern)) !== null || compileRe2(translate(pattern)) !== null
}

/**
 * Returns a function that tests a text. Prefers RE2, which runs in linear time. Falls back to RegExp for look-arounds
 * and back-references. If neither supports the expression, the function always returns `fallback`.
 */
export function compilePattern(pattern: string, fallback = false): (text: string) => boolean {
  if (pattern.includes('&&[')) return () => fallback // both would read Java's intersection of classes as literals
  const source = translate(pattern)
  const re2 = compileRe2(source)
  const expression = re2 === null ? compileJavaScript(source) : null
  const test = (text: string) => re2?.matcher(text).find() ?? expression?.test(text) ?? fallback
  // In Java, `$` also matches before a line break at the end.
  return (text) => test(text) || (text.endsWith('\n') && test(text.replace(/\r?\n$/, '')))
}

/** The content of Java's character classes that RE2 and JavaScript lack. */
const JAVA_CLASSES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '\\h': ' \\t\\xa0',
    '\\p{Lower}': 'a-z',
    '\\p{Upper}': 'A-Z',
    '\\p{ASCII}': '\\x00-\\x7f',
    '\\p{Alpha}': 'a-zA-Z',
    '\\p{Digit}': '0-9',
    '\\p{Alnum}': 'a-zA-Z0-9',
    '\\p{Punct}': '!-\\/:-@\\[-`{-~',
    '\\p{Graph}': '!-~',
    '\\p{Print}': ' -~',
    '\\p{Blank}': ' \\t',
    '\\p{XDigit}': '0-9a-fA-F',
    '\\p{Space}': '\\s',
  }),
)

function translate(pattern: string): string {
  let isInClass = false
  return pattern.replace(/\\p\{\w+\}|\\.|[[\]]/gs, (token) => {
    if (token === '[' || token === ']') isInClass = token === '['
    const content = JAVA_CLASSES.get(token)
    if (content !== undefined) return isInClass ? content : `[${content}]`
    return token === '\\A' ? '^' : token === '\\Z' || token === '\\z' ? '$' : token
  })
}

function compileRe2(pattern: string): RE2JS | null {
  try {
    return RE2JS.compile(pattern)
  } catch {
    return null // RE2 does not support the expression
  }
}

/**
 * Compiles with the `u` flag, which enables Unicode classes. If that fails, retries without the flag, because Unicode
 * mode rejects unnecessary escapes. Flags at the start, such as `(?i)`, become the flags of the expression.
 */
function compileJavaScript(pattern: string): RegExp | null {
  const [, flags = '', source = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(pattern) ?? []
  for (const mode of ['u', '']) {
    try {
      return new RegExp(source, flags + mode)
    } catch {
      // JavaScript does not support the expression with these flags.
    }
  }
  return null
}
