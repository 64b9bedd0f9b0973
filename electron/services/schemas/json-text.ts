/** A JSON parser that reports the text positions of values and syntax errors. */
import { blankComments } from '#broker/serde/exact-json'
import type { TextPosition } from '#contract/schemas'

/** Maximum nesting depth of objects and arrays. */
const MAX_DEPTH = 500

/** A value in a JSON text. */
export interface JsonNode {
  /** The character range [start, end). */
  readonly start: number
  readonly end: number
  /** The members of an object by name, or the items of an array by index. Null for other values. */
  readonly children: ReadonlyMap<string, JsonNode> | null
}

/** A syntax error. The message says which token was expected. */
export class JsonTextError extends Error {
  override readonly name = 'JsonTextError'
  readonly offset: number

  constructor(offset: number, message: string) {
    super(message)
    this.offset = offset
  }
}

/** Parses the text of a schema, which may contain comments. @throws JsonTextError. */
export function parseJsonText(text: string): JsonNode {
  const parser = new Parser(blankComments(text))
  const root = parser.readValue(0)
  parser.expectEnd()
  return root
}

const WHITE_SPACE = /[ \t\r\n]*/y
// oxlint-disable-next-line no-control-regex -- a JSON string has no control characters
const STRING = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y
const NUMBER_OR_KEYWORD = /(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.])/y

class Parser {
  readonly #text: string
  #offset = 0

  constructor(text: string) {
    this.#text = text
  }

  readValue(depth: number): JsonNode {
    this.#consume(WHITE_SPACE)
    const start = this.#offset
    if (depth > MAX_DEPTH)
      this.#fail(`Objects and arrays must not be nested more than ${MAX_DEPTH} levels deep.`)
    const firstChar = this.#text[start]
    if (firstChar === '{' || firstChar === '[') {
      const children = firstChar === '{' ? this.#readMembers(depth) : this.#readItems(depth)
      return { start, end: this.#offset, children }
    }
    if (this.#consume(STRING) === null && this.#consume(NUMBER_OR_KEYWORD) === null)
      this.#fail(firstChar === '"' ? 'This string is not complete.' : 'A value is expected here.')
    return { start, end: this.#offset, children: null }
  }

  expectEnd(): void {
    this.#consume(WHITE_SPACE)
    if (this.#offset < this.#text.length) this.#fail('The end of the schema is expected here.')
  }

  #readMembers(depth: number): ReadonlyMap<string, JsonNode> {
    const members = new Map<string, JsonNode>()
    this.#readList('}', () => {
      const name = this.#consume(STRING)
      if (name === null) this.#fail('A name in double quotes is expected here.')
      this.#consume(WHITE_SPACE)
      if (this.#text[this.#offset] !== ':') this.#fail('A colon is expected here.')
      this.#offset += 1
      members.set(JSON.parse(name) as string, this.readValue(depth + 1)) // the pattern accepts only strings
    })
    return members
  }

  #readItems(depth: number): ReadonlyMap<string, JsonNode> {
    const items = new Map<string, JsonNode>()
    this.#readList(']', () => void items.set(String(items.size), this.readValue(depth + 1)))
    return items
  }

  /** Reads a comma-separated list up to `closingBracket`. Calls `readElement` for each element. */
  #readList(closingBracket: '}' | ']', readElement: () => void): void {
    this.#offset += 1
    this.#consume(WHITE_SPACE)
    if (this.#text[this.#offset] === closingBracket) {
      this.#offset += 1
      return
    }
    for (;;) {
      this.#consume(WHITE_SPACE)
      readElement()
      this.#consume(WHITE_SPACE)
      const separator = this.#text[this.#offset]
      if (separator !== ',' && separator !== closingBracket)
        this.#fail(`A comma or ${closingBracket} is expected here.`)
      this.#offset += 1
      if (separator === closingBracket) return
    }
  }

  #consume(pattern: RegExp): string | null {
    pattern.lastIndex = this.#offset
    const matchedText = pattern.exec(this.#text)?.[0] ?? null
    this.#offset += matchedText?.length ?? 0
    return matchedText
  }

  #fail(message: string): never {
    throw new JsonTextError(this.#offset, message)
  }
}

/** Returns the line and the column of a character offset. Both start at 1. */
export function positionAt(text: string, offset: number): TextPosition {
  const textBefore = text.slice(0, offset)
  return { line: textBefore.split('\n').length, column: offset - textBefore.lastIndexOf('\n') }
}

/** Returns the value of a string node, or null if the node is not a string. */
export function stringAt(text: string, node: JsonNode | undefined): string | null {
  if (node === undefined || text[node.start] !== '"') return null
  return JSON.parse(text.slice(node.start, node.end)) as string // the parser has checked the string
}

/** Splits a JSON pointer such as `/fields/2`. */
export function splitJsonPointer(pointer: string): readonly string[] {
  return pointer
    .split('/')
    .slice(1)
    .filter((segment) => segment !== '')
    .map((segment) => segment.replaceAll('~1', '/').replaceAll('~0', '~'))
}
