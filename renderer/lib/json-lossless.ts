/**
 * Parses and formats JSON without changing values: `12345678901234567890` and `1.0` keep their source text. Key order
 * and duplicate keys are preserved. Numbers are never parsed with JSON.parse.
 */
import { type JsonNode, PayloadError, parseJsonNode, positionAt } from '#broker/data'

export type { JsonNode }

export interface JsonProblem {
  readonly message: string
  readonly offset: number
  readonly line: number
  readonly column: number
}

export type JsonResult =
  { readonly isOk: true; readonly root: JsonNode } | { readonly isOk: false; readonly problem: JsonProblem }

export type JsonTokenType = 'punctuation' | 'key' | 'string' | 'number' | 'boolean' | 'null'

/** A part of the source text, for syntax colouring. Together, the tokens cover the whole text. */
export interface JsonToken {
  readonly start: number
  readonly end: number
  readonly type: JsonTokenType
}

/** Parses one JSON document; only white space may follow it. */
export function parseJson(text: string): JsonResult {
  try {
    return { isOk: true, root: parseJsonNode(text, { allowsDuplicateKeys: true }) }
  } catch (error) {
    if (!(error instanceof PayloadError)) throw error
    const offset = error.range?.start ?? 0
    return { isOk: false, problem: { message: error.message, offset, ...positionAt(text, offset) } }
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
  const result = parseJson(text)
  if (!result.isOk) return null
  const tokens: JsonToken[] = []
  let position = 0
  const add = (type: JsonTokenType, start: number, end: number) => {
    if (start > position) tokens.push({ type: 'punctuation', start: position, end: start })
    if (end > start) tokens.push({ type, start, end })
    position = end
  }
  const visit = (node: JsonNode): void => {
    if (node.kind === 'array') return node.items.forEach(visit)
    if (node.kind !== 'object') return add(node.kind, node.start, node.end)
    for (const { keyText, value } of node.entries) {
      const keyStart = text.indexOf('"', position)
      add('key', keyStart, keyStart + keyText.length)
      visit(value)
    }
  }
  visit(result.root)
  add('punctuation', text.length, text.length)
  return tokens
}

interface Writer {
  readonly parts: string[]
  readonly indent: number
  readonly depth: number
}

function writeNode(node: JsonNode, writer: Writer): void {
  switch (node.kind) {
    case 'object':
      return writeList(writer, {
        open: '{',
        close: '}',
        items: node.entries,
        writeItem: (entry, innerWriter) => {
          innerWriter.parts.push(entry.keyText, writer.indent === 0 ? ':' : ': ')
          writeNode(entry.value, innerWriter)
        },
      })
    case 'array':
      return writeList(writer, { open: '[', close: ']', items: node.items, writeItem: writeNode })
    case 'string':
    case 'number':
      writer.parts.push(node.text)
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
