/** The parser's position in the tokens. It remembers what the parser tried at this position, for the message of a syntax error. */
import { positionAt } from '../../../data/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Name, Span } from './ast.ts'
import { hintAtSyntax } from './dialect-hints.ts'
import type { Token } from './tokens.ts'

/** An error in the text of a statement. Line and column start at 1. */
export class SqlSyntaxError extends KsqlError {
  readonly line: number
  readonly column: number
  /** What could stand at this place: keywords in upper case, symbols in quotes, and phrases such as `a name`. */
  readonly expected: readonly string[]

  constructor(
    problem: string,
    place: { readonly script: string; readonly span: Span; readonly expected?: readonly string[] },
  ) {
    const { line, column } = positionAt(place.script, place.span.start)
    super(`Line ${line}, column ${column}: ${problem}`, place.span)
    this.line = line
    this.column = column
    this.expected = place.expected ?? []
  }
}

/** The words that need backticks to be a name. */
export const RESERVED_WORDS: ReadonlySet<string> = new Set(
  `AND AS AT BETWEEN BY CASE CAST CREATE DISTINCT DROP ELSE END EXISTS FALSE FROM FULL GROUP HAVING IN INNER INSERT INTO IS JOIN LEFT
  LIKE LIMIT NOT NULL ON OR OUTER RIGHT SELECT STREAM TABLE THEN TRUE VALUES WHEN WHERE WINDOW WITH WITHIN`.split(
    /\s+/,
  ),
)

/** The longest part of a token that an error message quotes. */
const MAX_QUOTED_LENGTH = 40

/** Returns true if the token can be a name. */
export function isName(token: Token): boolean {
  return token.kind === 'quotedName' || (token.kind === 'word' && !RESERVED_WORDS.has(token.text))
}

/** Reads tokens from left to right. */
export class TokenReader {
  readonly #script: string
  readonly #tokens: readonly Token[]
  readonly #expected = new Set<string>()
  #index = 0

  /** The last token must have the kind `end`. */
  constructor(script: string, tokens: readonly Token[]) {
    this.#script = script
    this.#tokens = tokens
  }

  /** The offset of the next token. */
  get start(): number {
    return this.peek().span.start
  }

  peek(ahead = 0): Token {
    // The index is clamped to the tokens, and the end token always exists.
    return this.#tokens[Math.max(0, Math.min(this.#index + ahead, this.#tokens.length - 1))] as Token
  }

  next(): Token {
    const token = this.peek()
    this.#index += 1
    this.#expected.clear()
    return token
  }

  /** Returns the span from an offset to the end of the last token that was read. */
  spanFrom(start: number): Span {
    return { start, end: this.peek(-1).span.end }
  }

  /** Returns true if a token is this keyword or symbol. */
  isAt(text: string, ahead = 0): boolean {
    const token = this.peek(ahead)
    return token.text === text && (token.kind === 'word' || token.kind === 'symbol')
  }

  /** Reads a keyword, a symbol or a phrase such as `IF NOT EXISTS`, if all of it comes next. */
  accept(phrase: string): boolean {
    const words = phrase.split(' ')
    if (!words.every((word, ahead) => this.isAt(word, ahead))) {
      this.#expected.add(/^[A-Z]/.test(phrase) ? phrase : `'${phrase}'`)
      return false
    }
    for (const _ of words) this.next()
    return true
  }

  acceptOneOf<const Phrase extends string>(phrases: readonly Phrase[]): Phrase | null {
    return phrases.find((phrase) => this.accept(phrase)) ?? null
  }

  expect(phrase: string): void {
    for (const word of phrase.split(' ')) if (!this.accept(word)) throw this.unexpected()
  }

  expectOneOf<const Phrase extends string>(phrases: readonly Phrase[]): Phrase {
    const phrase = this.acceptOneOf(phrases)
    if (phrase === null) throw this.unexpected()
    return phrase
  }

  name(): Name {
    if (!isName(this.peek())) {
      const { kind, text } = this.peek()
      throw this.unexpected('a name', kind === 'word' ? ` To use ${text} as a name, write \`${text}\`.` : '')
    }
    const { text, span } = this.next()
    if (text === '') throw this.error('A name cannot be empty.', span)
    return { text, span }
  }

  string(): string {
    if (this.peek().kind !== 'string') throw this.unexpected('a string in single quotes')
    return this.next().text
  }

  wholeNumber(): number {
    const { kind, text } = this.peek()
    if (kind !== 'number' || !/^\d+$/.test(text)) throw this.unexpected('a whole number')
    if (!Number.isSafeInteger(Number(text)))
      throw this.error(`The number ${text} is too large.`, this.peek().span)
    return Number(this.next().text)
  }

  /** Reads one or more items with commas between them. */
  list<Item>(readItem: () => Item): Item[] {
    const items = [readItem()]
    while (this.accept(',')) items.push(readItem())
    return items
  }

  /** Reads any number of items, and the closing symbol. */
  listUntil<Item>(closing: string, readItem: () => Item): Item[] {
    if (this.accept(closing)) return []
    const items = this.list(readItem)
    this.expect(closing)
    return items
  }

  /** Returns the error for the next token, with everything that was tried at this position. */
  unexpected(alternative?: string, hint = ''): SqlSyntaxError {
    const { kind, text, raw, span } = this.peek()
    const expected = [...this.#expected, ...(alternative === undefined ? [] : [alternative])]
    const place = { script: this.#script, span, expected }
    if (kind === 'invalid') return new SqlSyntaxError(text, place)
    const choices =
      expected.length > 1 ? `${expected.slice(0, -1).join(', ')} or ${expected.at(-1)}` : expected.join('')
    const found = kind === 'end' ? 'the end of the statement' : raw.slice(0, MAX_QUOTED_LENGTH)
    const advice = hintAtSyntax((ahead) => this.peek(ahead)) || hint
    return new SqlSyntaxError(`Expected ${choices}, but found ${found}.${advice}`, place)
  }

  error(problem: string, span: Span): SqlSyntaxError {
    return new SqlSyntaxError(problem, { script: this.#script, span })
  }
}
