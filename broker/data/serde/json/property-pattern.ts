/**
 * Compiles the regular expressions of `pattern` and `patternProperties`. Confluent's registry and serializers use Java's
 * regular expressions, whose syntax is similar to that of RE2 and of JavaScript.
 */
import { RE2JS } from 're2js'
import { JavaRegex } from '../values/java-regex.ts'

/** What RE2 accepts with another meaning: intersections, nested classes and `\v`. */
const DIFFERS_IN_RE2 = /&&|\[[^\]]{0,1000}(?<!\\)\[|\\v/

/** True when Loupe can match the expression. */
export function isValidPattern(pattern: string): boolean {
  return (compileJavaScript(pattern) ?? compileJava(pattern) ?? compileRe2(pattern)) !== null
}

/**
 * Returns a function that tests a text. Prefers RE2, which runs in linear time, then Java's syntax, then JavaScript's,
 * which JSON Schema specifies. If none supports the expression, the function always returns `fallback`.
 */
export function compilePattern(pattern: string, fallback = false): (text: string) => boolean {
  const re2 = DIFFERS_IN_RE2.test(pattern) ? null : compileRe2(pattern)
  const java = re2 === null ? compileJava(pattern) : null
  if (java !== null) return (text) => java.find(text) !== null
  const expression = re2 === null ? compileJavaScript(pattern) : null
  const test = (text: string) => re2?.matcher(text).find() ?? expression?.test(text) ?? fallback
  // In Java, `$` also matches before a line break at the end.
  return (text) => test(text) || (text.endsWith('\n') && test(text.replace(/\r?\n$/, '')))
}

function compileJava(pattern: string): JavaRegex | null {
  try {
    return new JavaRegex(pattern)
  } catch {
    return null // the expression is not Java's, or cannot be translated
  }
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
      // Pattern cost: values are checked under a time limit (`needsTimeLimit`), and schemas in their own threads.
      return new RegExp(source, flags + mode)
    } catch {
      // JavaScript does not support the expression with these flags.
    }
  }
  return null
}
