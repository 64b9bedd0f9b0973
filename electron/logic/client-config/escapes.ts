/** Resolves the backslash escapes and the variables of the pasted formats. */
import { UNRESOLVED } from './config-entries.ts'

const CONTROL_CHARACTERS: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

/** Matches a string in double or single quotes. */
export const QUOTED = String.raw`"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'`

/** Matches `$NAME` and `${…}` of a shell or of Compose. */
export const SHELL_VARIABLE = String.raw`\$(?:[a-zA-Z_]\w*|\{[^{}]*\})`

/** Source: java.io.StreamTokenizer, with which Kafka reads `sasl.jaas.config`. */
export function unescapeJaasString(text: string): string {
  return text.replaceAll(/\\(?:([0-3][0-7]{0,2}|[4-7][0-7]?)|([abfnrtv])|(.))/g, toCharacter(8))
}

/** Returns the value of a quoted string of Java, JavaScript or Python. Like Python, keeps an unknown escape. */
export function unquoteCodeString(literal: string): string {
  return literal.slice(1, -1).replaceAll(/\\(?:u([\da-fA-F]{4})|([bfnrt])|([\\"'/$]))/g, toCharacter(16))
}

/** Returns the default of `${NAME:-default}` or `${NAME-default}`. */
export function resolveShellVariable(variable: string): string {
  return /^\$\{\w+:?-(.*)\}$/s.exec(variable)?.[1] ?? UNRESOLVED
}

/** Compose reads `$$` as a dollar sign, and replaces variables even inside quotes. */
export function resolveComposeVariables(value: string): string {
  return value.replaceAll(new RegExp(String.raw`\$\$|${SHELL_VARIABLE}`, 'g'), (variable) =>
    variable === '$$' ? '$' : resolveShellVariable(variable),
  )
}

/** Replaces Spring's `${name:default}` with its default. Kafka's config providers (`${file:path:key}`) have none. */
export function resolveSpringVariables(value: string): string {
  return value.replaceAll(
    /\$\{([\w.-]+)(?::-?((?:[^{}]|\{[^{}]*\})*))?\}/g,
    (_, name: string, fallback?: string) =>
      fallback === undefined || /^(file|dir|directory|env|vault|secrets?|securepass)$/.test(name)
        ? UNRESOLVED
        : resolveSpringVariables(fallback),
  )
}

/** The groups of the pattern are a character code in this radix, the letter of a control character, and a character. */
function toCharacter(radix: number) {
  return (_: string, ...[code, letter, character]: readonly (string | undefined)[]) =>
    code === undefined
      ? (CONTROL_CHARACTERS[letter ?? ''] ?? character ?? '')
      : String.fromCharCode(Number.parseInt(code, radix))
}
