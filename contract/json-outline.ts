/**
 * Reads JSON text one level at a time: it finds the children of an object or array without parsing their content. A
 * tree view of a very large document therefore parses only the expanded levels. In invalid JSON, only the children
 * before the first error are found.
 */

export type JsonType = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null'

/** A value in the text: [start, end). */
export interface JsonSpan {
  readonly type: JsonType
  readonly start: number
  readonly end: number
}

export interface JsonChild extends JsonSpan {
  /** The key, or the index in an array. */
  readonly name: string
}

export interface JsonChildren {
  /** The first children, up to the requested number. */
  readonly children: readonly JsonChild[]
  /** Total number of children. */
  readonly count: number
}

const QUOTE = 0x22
const BACKSLASH = 0x5c
const COMMA = 0x2c
const COLON = 0x3a
const OPEN_OBJECT = 0x7b
const CLOSE_OBJECT = 0x7d
const OPEN_ARRAY = 0x5b
const CLOSE_ARRAY = 0x5d
const SPACE = 0x20

/** Returns the span of the top-level value. */
export function jsonRoot(text: string): JsonSpan {
  const start = skipSpace(text, 0)
  return { type: typeAt(text, start), start, end: endOfValue(text, start) }
}

/** Returns the first `limit` children of an object or array, and the total number of its children. */
export function jsonChildren(text: string, parent: JsonSpan, limit: number): JsonChildren {
  const children: JsonChild[] = []
  const isObject = parent.type === 'object'
  let count = 0
  for (let at = skipSpace(text, parent.start + 1); at < parent.end - 1; at = skipSpace(text, at)) {
    const keyStart = at
    if (isObject) {
      if (text.charCodeAt(at) !== QUOTE) break
      at = endOfString(text, at)
      const keyEnd = at
      at = skipSpace(text, skipSpace(text, at) + 1) // after the colon
      const end = endOfValue(text, at)
      if (end === at) break
      if (count < limit) {
        const name = readString(text.slice(keyStart, keyEnd))
        children.push({ name, type: typeAt(text, at), start: at, end })
      }
      at = end
    } else {
      const end = endOfValue(text, at)
      if (end === at) break
      if (count < limit) children.push({ name: String(count), type: typeAt(text, at), start: at, end })
      at = end
    }
    count += 1
    at = skipSpace(text, at)
    if (text.charCodeAt(at) === COMMA) at += 1
  }
  return { children, count }
}

function typeAt(text: string, at: number): JsonType {
  switch (text.charCodeAt(at)) {
    case OPEN_OBJECT:
      return 'object'
    case OPEN_ARRAY:
      return 'array'
    case QUOTE:
      return 'string'
    case 0x74: // 't' of true
    case 0x66: // 'f' of false
      return 'boolean'
    case 0x6e: // 'n' of null
      return 'null'
    default:
      return 'number'
  }
}

function skipSpace(text: string, from: number): number {
  let at = from
  while (at < text.length && text.charCodeAt(at) <= SPACE) at += 1
  return at
}

function endOfValue(text: string, start: number): number {
  const first = text.charCodeAt(start)
  if (first === QUOTE) return endOfString(text, start)
  if (first === OPEN_OBJECT || first === OPEN_ARRAY) return endOfContainer(text, start)
  let at = start
  while (at < text.length && !endsScalar(text.charCodeAt(at))) at += 1
  return at
}

function endsScalar(code: number): boolean {
  return code <= SPACE || code === COMMA || code === CLOSE_OBJECT || code === CLOSE_ARRAY || code === COLON
}

function endOfContainer(text: string, start: number): number {
  let depth = 0
  for (let at = start; at < text.length; at += 1) {
    const code = text.charCodeAt(at)
    if (code === QUOTE) at = endOfString(text, at) - 1
    else if (code === OPEN_OBJECT || code === OPEN_ARRAY) depth += 1
    else if (code === CLOSE_OBJECT || code === CLOSE_ARRAY) {
      depth -= 1
      if (depth === 0) return at + 1
    }
  }
  return text.length
}

/** Offset after the closing quote. */
function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashes = 0
    while (text.charCodeAt(at - 1 - backslashes) === BACKSLASH) backslashes += 1
    if (backslashes % 2 === 0) return at + 1
  }
  return text.length
}

/**
 * Returns the value at a path of keys and indexes, such as `['items', '0', 'sku']`; null when the path does not
 * exist. If a key is repeated, its last value is used, as in JSON.parse.
 */
export function jsonAt(text: string, path: readonly string[]): JsonSpan | null {
  let span = jsonRoot(text)
  for (const name of path) {
    if (span.type !== 'object' && span.type !== 'array') return null
    const { children } = jsonChildren(text, span, Number.POSITIVE_INFINITY)
    const child = children.findLast((one) => one.name === name)
    if (child === undefined) return null
    span = child
  }
  return span
}

/** Returns the innermost value at a character position and its path; null outside of all children. */
export function jsonPathAt(
  text: string,
  at: number,
): { readonly path: readonly string[]; readonly span: JsonSpan } | null {
  const path: string[] = []
  let span = jsonRoot(text)
  for (;;) {
    if (span.type !== 'object' && span.type !== 'array') break
    const { children } = jsonChildren(text, span, Number.POSITIVE_INFINITY)
    // The child at this position; a key counts as part of its value.
    const child = children.find(({ end }) => at < end)
    if (child === undefined || at <= span.start) break
    path.push(child.name)
    span = child
  }
  return path.length === 0 ? null : { path, span }
}

/** Returns the text of a scalar value: a string without quotes and escapes, any other value unchanged. */
export function jsonText(text: string, { type, start, end }: JsonSpan): string {
  const source = text.slice(start, end)
  return type === 'string' ? readString(source) : source
}

function readString(source: string): string {
  try {
    return String(JSON.parse(source))
  } catch {
    return source // invalid escape sequence
  }
}
