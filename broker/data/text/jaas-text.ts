/** Splits the text of a JAAS config. Source: java.io.StreamTokenizer, with which Kafka reads it. */

/** A quoted string, a comment, a separator, or a word. A comment without its end takes the rest. */
const TOKEN =
  /(?<!\\)(?:"((?:\\.|[^\\"])*)"|'((?:\\.|[^\\'])*)')|(\/\/[^\n]*|\/\*.*?(?:\*\/|$))|[^\s"';=]+|\S/gs
const ESCAPE = /\\([0-3][0-7]{2}|[0-7]{1,2}|.)/gs
const ESCAPE_LETTERS = 'abtnvfr'
/** The character code of `\a`. The codes of the other letters follow it in order. */
const FIRST_ESCAPE_CODE = 7

/** Returns the tokens without comments. `text` is a token as written, and `value` has no quotes and no escapes. */
export function splitJaas(config: string): { readonly text: string; readonly value: string }[] {
  return [...config.matchAll(TOKEN)]
    .filter((token) => token[3] === undefined)
    .map(([text, double, single]) => ({
      text,
      value: (double ?? single)?.replaceAll(ESCAPE, resolveEscape) ?? text,
    }))
}

function resolveEscape(_match: string, escaped: string): string {
  if (/^[0-7]/.test(escaped)) return String.fromCharCode(Number.parseInt(escaped, 8))
  const letterIndex = ESCAPE_LETTERS.indexOf(escaped)
  return letterIndex < 0 ? escaped : String.fromCharCode(FIRST_ESCAPE_CODE + letterIndex)
}
