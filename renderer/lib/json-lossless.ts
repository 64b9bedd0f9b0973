/**
 * Parses and formats JSON without changing values: `12345678901234567890` and `1.0` keep their source text. Key order
 * and duplicate keys are preserved. Numbers are never parsed with JSON.parse.
 */
export type JsonNode =
  | { readonly type: 'object'; readonly entries: readonly JsonEntry[]; readonly span: Span }
  | { readonly type: 'array'; readonly items: readonly JsonNode[]; readonly span: Span }
  | { readonly type: 'string'; readonly value: string; readonly source: string; readonly span: Span }
  | { readonly type: 'number'; readonly source: string; readonly span: Span }
  | { readonly type: 'boolean'; readonly value: boolean; readonly span: Span }
  | { readonly type: 'null'; readonly span: Span }

export interface JsonEntry {
  readonly key: string
  readonly keySource: string
  readonly value: JsonNode
}

/** A part of the source text, from `start` (inclusive) to `end` (exclusive). */
export interface Span {
  readonly start: number
  readonly end: number
}

export interface JsonProblem {
  readonly message: string
  readonly offset: number
  readonly line: number
  readonly column: number
}

export type JsonResult =
  | { readonly isOk: true; readonly root: JsonNode }
  | { readonly isOk: false; readonly problem: JsonProblem }

export type JsonTokenType = 'punctuation' | 'key' | 'string' | 'number' | 'boolean' | 'null' | 'space'

/** A part of the source text, for syntax colouring. Together, the tokens cover the whole text. */
export interface JsonToken extends Span {
  readonly type: JsonTokenType
}

/** Maximum nesting depth; deeper documents would exhaust the stack. */
export const MAX_JSON_DEPTH = 500

const NUMBER_PATTERN = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y
// JSON strings must not contain unescaped control characters, so the pattern excludes them.
// oxlint-disable-next-line no-control-regex
const STRING_PATTERN = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y
const WHITESPACE_PATTERN = /[ \t\n\r]+/y
const LITERAL_PATTERN = /true|false|null/y

/** Parses one JSON document; only white space may follow it. */
export function parseJson(text: string): JsonResult {
  const parser = new Parser(text)
  try {
    return { isOk: true, root: parser.parseDocument() }
  } catch (error) {
    if (error instanceof JsonSyntaxError) return { isOk: false, problem: toJsonProblem(text, error) }
    throw error
  }
}

/**
 * Formats a node with `indent` spaces per level, or on one line if `indent` is 0. Strings and numbers keep their source
 * text.
 */
export function formatJson(node: JsonNode, indent = 2): string {
  const parts: string[] = []
  writeNode(node, { parts, indent, depth: 0 })
  return parts.join('')
}

/** Splits JSON into tokens. Returns null if the JSON is invalid. */
export function tokenizeJson(text: string): readonly JsonToken[] | null {
  const parser = new Parser(text)
  try {
    parser.parseDocument()
    return parser.tokens
  } catch (error) {
    if (error instanceof JsonSyntaxError) return null
    throw error
  }
}

class JsonSyntaxError extends Error {
  readonly offset: number

  constructor(message: string, offset: number) {
    super(message)
    this.name = 'JsonSyntaxError'
    this.offset = offset
  }
}

class Parser {
  readonly tokens: JsonToken[] = []
  readonly #text: string
  #position = 0

  constructor(text: string) {
    this.#text = text
  }

  parseDocument(): JsonNode {
    this.#skipWhitespace()
    const root = this.#parseValue(0)
    this.#skipWhitespace()
    if (this.#position < this.#text.length) this.#fail('Unexpected text after the end of the document')
    return root
  }

  #parseValue(depth: number): JsonNode {
    if (depth > MAX_JSON_DEPTH) this.#fail(`Nested deeper than ${MAX_JSON_DEPTH} levels`)
    const character = this.#text.charAt(this.#position)
    if (character === '{') return this.#parseObject(depth)
    if (character === '[') return this.#parseArray(depth)
    if (character === '"') return this.#parseString('string')
    if (character === '-' || (character >= '0' && character <= '9')) return this.#parseNumber()
    return this.#parseLiteral()
  }

  #parseObject(depth: number): JsonNode {
    const start = this.#position
    const entries: JsonEntry[] = []
    this.#expectPunctuation('{')
    this.#skipWhitespace()
    while (this.#text.charAt(this.#position) !== '}') {
      if (entries.length > 0) {
        this.#expectPunctuation(',')
        this.#skipWhitespace()
      }
      if (this.#text.charAt(this.#position) !== '"') this.#fail('Expected a key in double quotes')
      const key = this.#parseString('key')
      this.#skipWhitespace()
      this.#expectPunctuation(':')
      this.#skipWhitespace()
      entries.push({ key: key.value, keySource: key.source, value: this.#parseValue(depth + 1) })
      this.#skipWhitespace()
    }
    this.#expectPunctuation('}')
    return { type: 'object', entries, span: { start, end: this.#position } }
  }

  #parseArray(depth: number): JsonNode {
    const start = this.#position
    const items: JsonNode[] = []
    this.#expectPunctuation('[')
    this.#skipWhitespace()
    while (this.#text.charAt(this.#position) !== ']') {
      if (items.length > 0) {
        this.#expectPunctuation(',')
        this.#skipWhitespace()
      }
      items.push(this.#parseValue(depth + 1))
      this.#skipWhitespace()
    }
    this.#expectPunctuation(']')
    return { type: 'array', items, span: { start, end: this.#position } }
  }

  #parseString(type: 'key' | 'string'): Extract<JsonNode, { type: 'string' }> {
    const start = this.#position
    const source = this.#match(STRING_PATTERN)
    if (source === null)
      this.#fail('A string is not closed, or contains a control character or an invalid escape sequence')
    this.tokens.push({ type, start, end: this.#position })
    // The pattern matches only valid JSON strings, so the result is a string and `JSON.parse` cannot throw.
    const value = JSON.parse(source) as string
    return { type: 'string', value, source, span: { start, end: this.#position } }
  }

  #parseNumber(): JsonNode {
    const start = this.#position
    const source = this.#match(NUMBER_PATTERN)
    if (source === null) this.#fail('Not a number')
    if (/[\d.eE+-]/.test(this.#text.charAt(this.#position))) this.#fail('Not a number')
    this.tokens.push({ type: 'number', start, end: this.#position })
    return { type: 'number', source, span: { start, end: this.#position } }
  }

  #parseLiteral(): JsonNode {
    const start = this.#position
    const word = this.#match(LITERAL_PATTERN)
    const span = { start, end: this.#position }
    if (word === null) {
      this.#fail(start >= this.#text.length ? 'The document ends too early' : 'Expected a value')
    }
    this.tokens.push({ type: word === 'null' ? 'null' : 'boolean', ...span })
    return word === 'null' ? { type: 'null', span } : { type: 'boolean', value: word === 'true', span }
  }

  #expectPunctuation(expected: string): void {
    if (this.#text.charAt(this.#position) !== expected) {
      this.#fail(
        this.#position >= this.#text.length ? 'The document ends too early' : `Expected "${expected}"`,
      )
    }
    this.tokens.push({ type: 'punctuation', start: this.#position, end: this.#position + 1 })
    this.#position += 1
  }

  #skipWhitespace(): void {
    const start = this.#position
    if (this.#match(WHITESPACE_PATTERN) !== null)
      this.tokens.push({ type: 'space', start, end: this.#position })
  }

  #match(pattern: RegExp): string | null {
    pattern.lastIndex = this.#position
    const match = pattern.exec(this.#text)
    if (match === null) return null
    this.#position = pattern.lastIndex
    return match[0]
  }

  #fail(message: string): never {
    throw new JsonSyntaxError(message, this.#position)
  }
}

interface Writer {
  readonly parts: string[]
  readonly indent: number
  readonly depth: number
}

function writeNode(node: JsonNode, writer: Writer): void {
  switch (node.type) {
    case 'object':
      return writeList(writer, {
        open: '{',
        close: '}',
        items: node.entries,
        writeItem: (entry, innerWriter) => {
          innerWriter.parts.push(entry.keySource, writer.indent === 0 ? ':' : ': ')
          writeNode(entry.value, innerWriter)
        },
      })
    case 'array':
      return writeList(writer, { open: '[', close: ']', items: node.items, writeItem: writeNode })
    case 'string':
    case 'number':
      writer.parts.push(node.source)
      return
    case 'boolean':
      writer.parts.push(String(node.value))
      return
    case 'null':
      writer.parts.push('null')
  }
}

interface ListShape<T> {
  readonly open: string
  readonly close: string
  readonly items: readonly T[]
  readonly writeItem: (item: T, writer: Writer) => void
}

function writeList<T>(writer: Writer, { open, close, items, writeItem }: ListShape<T>): void {
  const { parts, indent, depth } = writer
  if (items.length === 0) {
    parts.push(open + close)
    return
  }
  const innerWriter = { parts, indent, depth: depth + 1 }
  parts.push(open)
  items.forEach((item, index) => {
    if (index > 0) parts.push(',')
    if (indent > 0) parts.push(`\n${' '.repeat(indent * innerWriter.depth)}`)
    writeItem(item, innerWriter)
  })
  if (indent > 0) parts.push(`\n${' '.repeat(indent * depth)}`)
  parts.push(close)
}

function toJsonProblem(text: string, error: JsonSyntaxError): JsonProblem {
  const textBeforeError = text.slice(0, error.offset)
  const lineStart = textBeforeError.lastIndexOf('\n') + 1
  return {
    message: error.message,
    offset: error.offset,
    line: textBeforeError.split('\n').length,
    column: error.offset - lineStart + 1,
  }
}
