/** Validates and compiles the regular expressions of `pattern` and `patternProperties`. */
import { RE2JS } from 're2js'

/**
 * True when JavaScript or RE2 supports the expression. Confluent's registry uses Java regular expressions, whose syntax
 * is similar to both.
 */
export function isValidPattern(pattern: string): boolean {
  return compileJavaScript(pattern) !== null || compileRe2(pattern) !== null
}

/**
 * Returns a function that tests property names. Prefers RE2, which runs in linear time. Falls back to RegExp for
 * look-arounds and back-references.
 */
export function compilePattern(pattern: string): (name: string) => boolean {
  const re2 = compileRe2(pattern)
  if (re2 !== null) return (name) => re2.matcher(name).find()
  const expression = compileJavaScript(pattern)
  return (name) => expression?.test(name) ?? false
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
 * mode rejects unnecessary escapes.
 */
function compileJavaScript(pattern: string): RegExp | null {
  for (const flags of ['u', '']) {
    try {
      return new RegExp(pattern, flags)
    } catch {
      // JavaScript does not support the expression with these flags.
    }
  }
  return null
}
