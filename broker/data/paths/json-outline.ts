/**
 * Reads JSON text one level at a time: it finds the children of an object or array without parsing their content. A
 * tree view of a very large document therefore parses only the expanded levels. In invalid JSON, only the children
 * before the first error are found.
 *
 * Searches call this scanner for each record. That of `jsonc-parser` takes three times as long, because it decodes each string (ADR 39).
 */

/** The types of JSON values. */
export type JsonType = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null'

/** The type and position of a value in JSON text. `start` is inclusive and `end` is exclusive. */
export interface JsonSpan {
  readonly type: JsonType
  readonly start: number
  readonly end: number
}

/** A property of an object or an item of an array, with the position of its value in the text. */
export interface JsonChild extends JsonSpan {
  /** The key, or the index in an array. */
  readonly name: string
}

/** The first children of an object or array, and the total number of its children. */
export interface JsonChildren {
  /** The first children, up to the limit that the caller requested. */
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

/** Returns the span of the top-level value. Producers in .NET can write a byte order mark before it. */
export function findJsonRoot(text: string): JsonSpan {
  const start = skipWhitespace(text, text.startsWith('\ufeff') ? 1 : 0)
  return { type: detectType(text, start), start, end: findValueEnd(text, start) }
}

/** Returns the first `limit` children of an object or array, and the total number of its children. */
export function listJsonChildren(text: string, parent: JsonSpan, limit: number): JsonChildren {
  const children: JsonChild[] = []
  const isObject = parent.type === 'object'
  let count = 0
  for (
    let position = skipWhitespace(text, parent.start + 1);
    position < parent.end - 1;
    position = skipWhitespace(text, position)
  ) {
    const keyStart = position
    if (isObject) {
      if (text.charCodeAt(position) !== QUOTE) break
      position = findStringEnd(text, position)
      const keyEnd = position
      position = skipWhitespace(text, position)
      if (text.charCodeAt(position) !== COLON) break
      position = skipWhitespace(text, position + 1)
      const end = findValueEnd(text, position)
      if (end === position) break
      if (count < limit) {
        const name = readString(text.slice(keyStart, keyEnd))
        children.push({ name, type: detectType(text, position), start: position, end })
      }
      position = end
    } else {
      const end = findValueEnd(text, position)
      if (end === position) break
      if (count < limit)
        children.push({ name: String(count), type: detectType(text, position), start: position, end })
      position = end
    }
    count += 1
    position = skipWhitespace(text, position)
    if (text.charCodeAt(position) === COMMA) position += 1
  }
  return { children, count }
}

function detectType(text: string, position: number): JsonType {
  switch (text.charCodeAt(position)) {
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

function skipWhitespace(text: string, from: number): number {
  let position = from
  while (position < text.length && text.charCodeAt(position) <= SPACE) position += 1
  return position
}

function findValueEnd(text: string, start: number): number {
  const firstCharCode = text.charCodeAt(start)
  if (firstCharCode === QUOTE) return findStringEnd(text, start)
  if (firstCharCode === OPEN_OBJECT || firstCharCode === OPEN_ARRAY) return findContainerEnd(text, start)
  let position = start
  while (position < text.length && !isScalarDelimiter(text.charCodeAt(position))) position += 1
  return position
}

function isScalarDelimiter(code: number): boolean {
  return code <= SPACE || code === COMMA || code === CLOSE_OBJECT || code === CLOSE_ARRAY || code === COLON
}

function findContainerEnd(text: string, start: number): number {
  let depth = 0
  for (let position = start; position < text.length; position += 1) {
    const code = text.charCodeAt(position)
    if (code === QUOTE) position = findStringEnd(text, position) - 1
    else if (code === OPEN_OBJECT || code === OPEN_ARRAY) depth += 1
    else if (code === CLOSE_OBJECT || code === CLOSE_ARRAY) {
      depth -= 1
      if (depth === 0) return position + 1
    }
  }
  return text.length
}

/** Returns the position after the closing quote of the string that begins at `start`. */
function findStringEnd(text: string, start: number): number {
  for (
    let position = text.indexOf('"', start + 1);
    position >= 0;
    position = text.indexOf('"', position + 1)
  ) {
    let backslashCount = 0
    while (text.charCodeAt(position - 1 - backslashCount) === BACKSLASH) backslashCount += 1
    if (backslashCount % 2 === 0) return position + 1
  }
  return text.length
}

/**
 * Returns the span of the value at a path of keys and indexes, such as `['items', '0', 'sku']`; null when the path does
 * not exist. If a key is repeated, its last value is used, as in JSON.parse.
 */
export function findJsonValue(text: string, path: readonly string[]): JsonSpan | null {
  let span = findJsonRoot(text)
  for (const name of path) {
    if (span.type !== 'object' && span.type !== 'array') return null
    const { children } = listJsonChildren(text, span, Number.POSITIVE_INFINITY)
    const child = children.findLast((candidate) => candidate.name === name)
    if (child === undefined) return null
    span = child
  }
  return span
}

/**
 * Returns the path and the span of the innermost value at a character position. Returns null if the position is not
 * inside a child of the root value.
 */
export function findJsonPathAtPosition(
  text: string,
  position: number,
): { readonly path: readonly string[]; readonly span: JsonSpan } | null {
  const path: string[] = []
  let span = findJsonRoot(text)
  for (;;) {
    if (span.type !== 'object' && span.type !== 'array') break
    const { children } = listJsonChildren(text, span, Number.POSITIVE_INFINITY)
    // Find the child at this position. A position inside a key selects the value of that key.
    const child = children.find(({ end }) => position < end)
    if (child === undefined || position <= span.start) break
    path.push(child.name)
    span = child
  }
  return path.length === 0 ? null : { path, span }
}

/** Returns the text of a scalar value: a string without quotes and escapes, any other value unchanged. */
export function readJsonScalar(text: string, { type, start, end }: JsonSpan): string {
  const source = text.slice(start, end)
  return type === 'string' ? readString(source) : source
}

function readString(source: string): string {
  if (source.length > 1 && source.endsWith('"') && !source.includes('\\')) return source.slice(1, -1)
  try {
    return String(JSON.parse(source))
  } catch {
    return source // invalid escape sequence
  }
}
