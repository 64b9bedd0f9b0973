/** Splits SQL text into tokens. It never throws: what it cannot read becomes an `invalid` token, so that an editor can go on. */
import type { Span } from './ast.ts'

/** One token. `text` is a word in upper case, a quoted name or string without its quotes, or the problem of an invalid token. */
export interface Token {
  readonly kind: 'word' | 'quotedName' | 'string' | 'number' | 'symbol' | 'variable' | 'invalid' | 'end'
  readonly text: string
  /** The token as written. */
  readonly raw: string
  readonly span: Span
}

const SPACE = /\s+|--[^\r\n]*/y
const WORD = /[A-Za-z_][\w@]*/y
const NUMBER = /(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?/y
const WORD_REST = /[\w@]+/y
const VARIABLE = /\$\{[A-Za-z_][\w@]*\}/y
const SYMBOL = /::|:=|->|=>|\|\||<>|!=|<=|>=|[-+*/%=<>(),.;[\]]/y

/** Returns the tokens in a part of the text, without comments. The last token has the kind `end`. */
export function tokenize(text: string, range: Span = { start: 0, end: text.length }): Token[] {
  const source = text.slice(0, range.end)
  const tokens: Token[] = []
  let start = skipSpace(source, range.start)
  while (start < source.length) {
    const token = readToken(source, start)
    tokens.push(token)
    start = skipSpace(source, token.span.end)
  }
  const end = tokens.at(-1)?.span.end ?? range.start
  tokens.push({ kind: 'end', text: '', raw: '', span: { start: end, end } })
  return tokens
}

/** Returns the spans of the statements of a script, each with its semicolon. The last one may lack it. */
export function splitStatements(script: string): Span[] {
  const spans: Span[] = []
  let start: number | null = null
  for (const { kind, text, span } of tokenize(script)) {
    if (kind === 'end' || (kind === 'symbol' && text === ';')) {
      if (start !== null) spans.push({ start, end: span.end })
      start = null
    } else start ??= span.start
  }
  return spans
}

function matchAt(pattern: RegExp, text: string, start: number): string | undefined {
  pattern.lastIndex = start
  return pattern.exec(text)?.[0]
}

function skipSpace(text: string, start: number): number {
  let position = start
  for (;;) {
    const commentEnd = text.startsWith('/*', position) ? text.indexOf('*/', position + 2) : -1
    const length = commentEnd >= 0 ? commentEnd + 2 - position : matchAt(SPACE, text, position)?.length
    if (length === undefined) return position
    position += length
  }
}

function readToken(source: string, start: number): Token {
  const token = (kind: Token['kind'], raw: string, text = raw): Token => ({
    kind,
    text,
    raw,
    span: { start, end: start + raw.length },
  })
  const first = String.fromCodePoint(source.codePointAt(start) ?? 0)
  if (first === "'" || first === '"' || first === '`') {
    const end = findClosingQuote(source, start)
    if (end < 0) return token('invalid', source.slice(start), `The closing ${first} is missing.`)
    const text = source.slice(start + 1, end).replaceAll(first + first, first)
    return token(first === "'" ? 'string' : 'quotedName', source.slice(start, end + 1), text)
  }
  if (source.startsWith('/*', start))
    return token('invalid', source.slice(start), 'The closing */ is missing.')
  const word = matchAt(WORD, source, start)
  if (word !== undefined) return token('word', word, word.toUpperCase())
  const number = matchAt(NUMBER, source, start)
  if (number !== undefined) {
    // A name can start with digits, such as 1ST.
    const rest = number.includes('.') ? undefined : matchAt(WORD_REST, source, start + number.length)
    if (rest === undefined) return token('number', number)
    return token('word', number + rest, (number + rest).toUpperCase())
  }
  const variable = matchAt(VARIABLE, source, start)
  if (variable !== undefined) return token('variable', variable, variable.slice(2, -1))
  const symbol = matchAt(SYMBOL, source, start)
  if (symbol !== undefined) return token('symbol', symbol)
  const hint = /[‘’“”]/.test(first) ? ' Use straight quotes.' : ''
  const name = /\p{C}/u.test(first)
    ? `U+${first.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`
    : first
  return token('invalid', first, `The character ${name} is not allowed here.${hint}`)
}

function findClosingQuote(text: string, start: number): number {
  const quote = text.charAt(start)
  let end = text.indexOf(quote, start + 1)
  while (end >= 0 && text[end + 1] === quote) end = text.indexOf(quote, end + 2)
  return end
}
