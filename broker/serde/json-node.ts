/**
 * Parses JSON for the encoders. Unlike `JSON.parse`, it keeps the digits of numbers, the order of keys, and the
 * position of each value.
 */
import { PayloadError } from './payload-error.ts'

interface Range {
  /** Offset of the first character, and offset after the last character. */
  readonly start: number
  readonly end: number
}

export type JsonNode = Range &
  (
    | { readonly kind: 'null' }
    | { readonly kind: 'boolean'; readonly value: boolean }
    | { readonly kind: 'number'; readonly text: string }
    | { readonly kind: 'string'; readonly value: string }
    | { readonly kind: 'array'; readonly items: readonly JsonNode[] }
    | { readonly kind: 'object'; readonly entries: readonly JsonEntry[] }
  )

export interface JsonEntry {
  readonly key: string
  readonly value: JsonNode
}

/** Maximum nesting depth of objects and arrays. */
const MAX_DEPTH = 500

const SPACE = /[ \t\r\n]*/y
// oxlint-disable-next-line no-control-regex -- JSON does not allow control characters in strings
const STRING = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y
const SCALAR = /(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.+-])/y

/** @throws PayloadError with the position of the first syntax error. */
export function parseJsonNode(text: string): JsonNode {
  const parser = new Parser(text)
  const node = parser.readValue(0)
  parser.expectEnd()
  return node
}

/** Returns the value of a key. Undefined if the node is not an object with this key. */
export function memberOf(node: JsonNode, key: string): JsonNode | undefined {
  return node.kind === 'object' ? node.entries.findLast((entry) => entry.key === key)?.value : undefined
}

/**
 * Returns the path of a value for error messages, for example `items[2].price`. Returns an empty string for the whole
 * document.
 */
export function pathTo(root: JsonNode, { start, end }: Range): string {
  let path = ''
  let node = root
  for (;;) {
    const child = childAround(node, { start, end })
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

function childAround(node: JsonNode, { start, end }: Range): { step: string; node: JsonNode } | null {
  const contains = (child: JsonNode) => child.start <= start && end <= child.end
  if (node.kind === 'array') {
    const index = node.items.findIndex(contains)
    const item = node.items[index]
    return item === undefined ? null : { step: `[${index}]`, node: item }
  }
  if (node.kind !== 'object') return null
  const entry = node.entries.find(({ value }) => contains(value))
  if (entry === undefined) return null
  const isName = /^[A-Za-z_$][\w$]*$/.test(entry.key)
  return { step: isName ? `.${entry.key}` : `[${JSON.stringify(entry.key)}]`, node: entry.value }
}

class Parser {
  readonly #text: string
  #offset = 0

  constructor(text: string) {
    this.#text = text
  }

  readValue(depth: number): JsonNode {
    this.#match(SPACE)
    const start = this.#offset
    if (depth > MAX_DEPTH) this.#fail(`JSON can have at most ${MAX_DEPTH} levels.`)
    const first = this.#text[start]
    if (first === '{') {
      const entries = this.#readEntries(depth)
      return { kind: 'object', entries, start, end: this.#offset }
    }
    if (first === '[') {
      const items: JsonNode[] = []
      this.#readList(']', () => items.push(this.readValue(depth + 1)))
      return { kind: 'array', items, start, end: this.#offset }
    }
    if (first === '"') return { kind: 'string', value: this.#readString(), start, end: this.#offset }
    const scalar = this.#match(SCALAR)
    if (scalar === null) return this.#fail('A JSON value is expected here.')
    const range = { start, end: this.#offset }
    if (scalar === 'null') return { kind: 'null', ...range }
    if (scalar === 'true' || scalar === 'false')
      return { kind: 'boolean', value: scalar === 'true', ...range }
    return { kind: 'number', text: scalar, ...range }
  }

  expectEnd(): void {
    this.#match(SPACE)
    if (this.#offset < this.#text.length) this.#fail('The JSON document must end here.')
  }

  #readEntries(depth: number): readonly JsonEntry[] {
    const entries: JsonEntry[] = []
    const keys = new Set<string>()
    this.#readList('}', () => {
      if (this.#text[this.#offset] !== '"') this.#fail('A key in double quotes is expected here.')
      const start = this.#offset
      const key = this.#readString()
      if (keys.has(key)) throw new PayloadError(`The key ${key} occurs twice.`, { start, end: this.#offset })
      keys.add(key)
      this.#match(SPACE)
      if (this.#text[this.#offset] !== ':') this.#fail('A colon is expected here.')
      this.#offset += 1
      entries.push({ key, value: this.readValue(depth + 1) })
    })
    return entries
  }

  /** Reads a comma-separated list in brackets. */
  #readList(bracket: '}' | ']', readPart: () => void): void {
    this.#offset += 1
    this.#match(SPACE)
    if (this.#text[this.#offset] === bracket) {
      this.#offset += 1
      return
    }
    for (;;) {
      this.#match(SPACE)
      readPart()
      this.#match(SPACE)
      const next = this.#text[this.#offset]
      if (next !== ',' && next !== bracket) this.#fail(`A comma or ${bracket} is expected here.`)
      this.#offset += 1
      if (next === bracket) return
    }
  }

  #readString(): string {
    const source = this.#match(STRING)
    if (source === null) return this.#fail('This string is not valid JSON.')
    return JSON.parse(source) as string // the pattern accepts only strings
  }

  #match(pattern: RegExp): string | null {
    pattern.lastIndex = this.#offset
    const found = pattern.exec(this.#text)?.[0] ?? null
    this.#offset += found?.length ?? 0
    return found
  }

  #fail(message: string): never {
    throw new PayloadError(message, { start: this.#offset, end: this.#offset + 1 })
  }
}
