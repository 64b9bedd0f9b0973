/**
 * The exact JSON parser of the encoders, the schema editor and the UI. Unlike `JSON.parse`, it preserves the original
 * text of numbers and strings, the order of keys, and the position of each value. The UI bundles this file, so it
 * imports nothing but its error.
 */
import type { PlacedProperty } from '../../base/paths/is-envelope.ts'
import { PayloadError } from '../payload-error.ts'

interface Range {
  /** The position of a value in the text. `start` is inclusive, and `end` is exclusive. */
  readonly start: number
  readonly end: number
}

/** A parsed JSON value and its range in the text. */
export type JsonNode = Range &
  (
    | { readonly kind: 'null' }
    | { readonly kind: 'boolean'; readonly value: boolean }
    | { readonly kind: 'number'; readonly text: string }
    | { readonly kind: 'string'; readonly value: string; readonly text: string }
    | { readonly kind: 'array'; readonly items: readonly JsonNode[] }
    | { readonly kind: 'object'; readonly entries: readonly JsonEntry[] }
  )

/** One key of a JSON object and its value. */
export interface JsonEntry {
  readonly key: string
  /** The key as written, with its quotes. */
  readonly keyText: string
  readonly value: JsonNode
}

/** Maximum nesting depth of objects and arrays. */
export const MAX_JSON_DEPTH = 500

const WHITESPACE = /[ \t\r\n]*/y
// oxlint-disable-next-line no-control-regex -- JSON does not allow control characters in strings
const STRING = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y
const SCALAR = /(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.+-])/y

/** Parses JSON text into a tree of nodes. @throws PayloadError with the position of the first syntax error. */
export function parseJsonNode(text: string, { allowsDuplicateKeys = false } = {}): JsonNode {
  const parser = new Parser(text, allowsDuplicateKeys)
  const node = parser.readValue(0)
  parser.expectEnd()
  return node
}

/** Returns the line and the column of a character offset. Both start at 1. */
export function positionAt(text: string, offset: number): { line: number; column: number } {
  const textBefore = text.slice(0, offset)
  return { line: textBefore.split('\n').length, column: offset - textBefore.lastIndexOf('\n') }
}

/** Returns the value of a key, or undefined if the node is not an object or lacks the key. */
export function getJsonProperty(node: JsonNode, key: string): JsonNode | undefined {
  return node.kind === 'object' ? node.entries.findLast((entry) => entry.key === key)?.value : undefined
}

/**
 * Returns the path of a value for error messages, for example `items[2].price`. Returns an empty string for the whole
 * document.
 */
export function jsonPathAtRange(root: JsonNode, { start, end }: Range): string {
  let path = ''
  let node = root
  for (;;) {
    const child = childContaining(node, { start, end })
    if (child === null) return path
    path += child.step
    node = child.node
  }
}

/**
 * Returns the value at a path of keys and indexes. If a part of the path does not exist, returns the deepest value that
 * exists.
 */
export function nodeAt(root: JsonNode, path: readonly string[]): JsonNode {
  let node = root
  for (const step of path) {
    const child =
      node.kind === 'array'
        ? node.items[Number(step)]
        : node.kind === 'object'
          ? node.entries.find(({ key }) => key === step)?.value
          : undefined
    if (child === undefined) return node
    node = child
  }
  return node
}

function childContaining(node: JsonNode, { start, end }: Range): { step: string; node: JsonNode } | null {
  const contains = (child: JsonNode) => child.start <= start && end <= child.end
  if (node.kind === 'array') {
    const index = node.items.findIndex(contains)
    const item = node.items[index]
    return item === undefined ? null : { step: `[${index}]`, node: item }
  }
  if (node.kind !== 'object') return null
  const entry = node.entries.find(({ value }) => contains(value))
  if (entry === undefined) return null
  const isIdentifier = /^[A-Za-z_$][\w$]*$/.test(entry.key)
  return { step: isIdentifier ? `.${entry.key}` : `[${JSON.stringify(entry.key)}]`, node: entry.value }
}

class Parser {
  readonly #text: string
  readonly #allowsDuplicateKeys: boolean
  #offset = 0

  constructor(text: string, allowsDuplicateKeys: boolean) {
    this.#allowsDuplicateKeys = allowsDuplicateKeys
    this.#text = text
  }

  readValue(depth: number): JsonNode {
    this.#consume(WHITESPACE)
    const start = this.#offset
    if (depth > MAX_JSON_DEPTH) this.#fail(`JSON can be nested at most ${MAX_JSON_DEPTH} levels deep.`)
    const firstChar = this.#text[start]
    if (firstChar === '{') {
      const entries = this.#readEntries(depth)
      return { kind: 'object', entries, start, end: this.#offset }
    }
    if (firstChar === '[') {
      const items: JsonNode[] = []
      this.#readList(']', () => items.push(this.readValue(depth + 1)))
      return { kind: 'array', items, start, end: this.#offset }
    }
    if (firstChar === '"') return { kind: 'string', ...this.#readString(), start, end: this.#offset }
    const scalar = this.#consume(SCALAR)
    if (scalar === null) return this.#fail('A JSON value is expected here.')
    const range = { start, end: this.#offset }
    if (scalar === 'null') return { kind: 'null', ...range }
    if (scalar === 'true' || scalar === 'false')
      return { kind: 'boolean', value: scalar === 'true', ...range }
    return { kind: 'number', text: scalar, ...range }
  }

  expectEnd(): void {
    this.#consume(WHITESPACE)
    if (this.#offset < this.#text.length) this.#fail('The JSON document must end here.')
  }

  #readEntries(depth: number): readonly JsonEntry[] {
    const entries: JsonEntry[] = []
    const keys = new Set<string>()
    this.#readList('}', () => {
      if (this.#text[this.#offset] !== '"') this.#fail('A key in double quotes is expected here.')
      const start = this.#offset
      const { value: key, text: keyText } = this.#readString()
      if (keys.has(key)) throw new PayloadError(`The key ${key} occurs twice.`, { start, end: this.#offset })
      if (!this.#allowsDuplicateKeys) keys.add(key)
      this.#consume(WHITESPACE)
      if (this.#text[this.#offset] !== ':') this.#fail('A colon is expected here.')
      this.#offset += 1
      entries.push({ key, keyText, value: this.readValue(depth + 1) })
    })
    return entries
  }

  /** Reads a comma-separated list in brackets. */
  #readList(closingBracket: '}' | ']', readElement: () => void): void {
    this.#offset += 1
    this.#consume(WHITESPACE)
    if (this.#text[this.#offset] === closingBracket) {
      this.#offset += 1
      return
    }
    for (;;) {
      this.#consume(WHITESPACE)
      readElement()
      this.#consume(WHITESPACE)
      const nextChar = this.#text[this.#offset]
      if (nextChar !== ',' && nextChar !== closingBracket)
        this.#fail(`A comma or ${closingBracket} is expected here.`)
      this.#offset += 1
      if (nextChar === closingBracket) return
    }
  }

  #readString(): { value: string; text: string } {
    const source = this.#consume(STRING)
    if (source === null) return this.#fail('This string is not valid JSON.')
    return { value: JSON.parse(source) as string, text: source } // `STRING` matches only string literals
  }

  #consume(pattern: RegExp): string | null {
    pattern.lastIndex = this.#offset
    const matchedText = pattern.exec(this.#text)?.[0] ?? null
    this.#offset += matchedText?.length ?? 0
    return matchedText
  }

  #fail(message: string): never {
    throw new PayloadError(message, { start: this.#offset, end: this.#offset + 1 })
  }
}

/** Returns the names of an object with the places of their values, and nothing for any other node. */
export function listJsonProperties(node: JsonNode): PlacedProperty[] {
  const entries = node.kind === 'object' ? node.entries : []
  return entries.map(({ key, value }) => ({ name: key, start: value.start, end: value.end }))
}
