/**
 * The exact JSON parser of the encoders, the schema editor and the UI. Unlike `JSON.parse`, it preserves the original
 * text of numbers and strings, the order of keys, and the position of each value. `jsonc-parser` reads the grammar.
 * The UI bundles this file, so it must not import Node's modules.
 */
import { printParseErrorCode, visit } from 'jsonc-parser'
import type { PlacedProperty } from '../paths/is-envelope.ts'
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

const VALUE_EXPECTED = 'A JSON value is expected here.'
const INVALID_STRING = 'This string is not valid JSON.'
const SYNTAX_ERRORS: Readonly<Record<string, string>> = {
  PropertyNameExpected: 'A key in double quotes is expected here.',
  ColonExpected: 'A colon is expected here.',
  CommaExpected: 'A comma or a closing bracket is expected here.',
  CloseBraceExpected: 'A closing } is expected here.',
  CloseBracketExpected: 'A closing ] is expected here.',
  EndOfFileExpected: 'The JSON document must end here.',
  InvalidSymbol: 'This is not valid JSON. Keys and strings need double quotes.',
  InvalidCommentToken: 'JSON does not allow comments.',
  UnexpectedEndOfNumber: 'This number is not valid JSON.',
  UnexpectedEndOfString: INVALID_STRING,
  InvalidUnicode: INVALID_STRING,
  InvalidEscapeCharacter: INVALID_STRING,
  InvalidCharacter: INVALID_STRING,
}

/** Parses JSON text into a tree of nodes. @throws PayloadError with the position of the first syntax error. */
export function parseJsonNode(text: string, { allowsDuplicateKeys = false } = {}): JsonNode {
  const parents: OpenNode[] = []
  let current = openNode(0, false)
  const add = (value: JsonNode) =>
    current.isObject
      ? current.entries.push({ key: current.key, keyText: current.keyText, value })
      : current.items.push(value)
  const checkDepth = (start: number) => {
    if (parents.length > MAX_JSON_DEPTH)
      fail(`JSON can be nested at most ${MAX_JSON_DEPTH} levels deep.`, start)
  }
  const begin = (start: number) => {
    checkDepth(start)
    parents.push(current)
    current = openNode(start, text[start] === '{')
  }
  const finish = (last: number) => {
    const { isObject, start, entries, items } = current
    const end = last + 1
    current = parents.pop() ?? current
    add(isObject ? { kind: 'object', entries, start, end } : { kind: 'array', items, start, end })
  }
  visit(
    text,
    {
      onObjectBegin: begin,
      onArrayBegin: begin,
      onObjectEnd: finish,
      onArrayEnd: finish,
      onObjectProperty(key, start, length) {
        if (current.keys?.has(key)) fail(`The key ${key} occurs twice.`, start, length)
        if (!allowsDuplicateKeys) (current.keys ??= new Set()).add(key)
        current.key = key
        current.keyText = text.slice(start, start + length)
      },
      onLiteralValue(value: unknown, start, length) {
        checkDepth(start)
        const end = start + length
        if (typeof value === 'string')
          add({ kind: 'string', value, text: text.slice(start, end), start, end })
        else if (typeof value === 'number') add({ kind: 'number', text: text.slice(start, end), start, end })
        else
          add(
            typeof value === 'boolean'
              ? { kind: 'boolean', value, start, end }
              : { kind: 'null', start, end },
          )
      },
      onError: (code, start) =>
        fail(describeHabit(text, start) ?? SYNTAX_ERRORS[printParseErrorCode(code)] ?? VALUE_EXPECTED, start),
    },
    { disallowComments: true },
  )
  return current.items[0] ?? fail(VALUE_EXPECTED, 0)
}

/** Returns the first syntax error of a text, or null if there is none. The message never quotes the text. */
export function findJsonError(text: string): { readonly message: string; readonly start: number } | null {
  try {
    parseJsonNode(text, { allowsDuplicateKeys: true })
    return null
  } catch (error) {
    if (!(error instanceof PayloadError)) throw error
    return { message: error.message, start: error.range?.start ?? 0 }
  }
}

/** Names what other languages allow, if it causes the error at `start`. */
function describeHabit(text: string, start: number): string | undefined {
  const token = text.slice(start, start + 16)
  if (/^[-+]?(NaN|Infinity)\b/.test(token))
    return 'JSON does not allow NaN or Infinity. Write null or a string.'
  if (token.startsWith('```')) return 'JSON does not allow the fence of a Markdown code block.'
  if (
    /^([\]}]|,\s*$)/.test(token) &&
    text
      .slice(0, start + Number(token[0] === ','))
      .trimEnd()
      .endsWith(',')
  )
    return 'JSON does not allow a comma after the last value.'
  return undefined
}

/** An object or array whose end is still to come. `key` belongs to its next value. */
interface OpenNode {
  readonly start: number
  readonly isObject: boolean
  readonly items: JsonNode[]
  readonly entries: JsonEntry[]
  keys: Set<string> | null
  key: string
  keyText: string
}

function openNode(start: number, isObject: boolean): OpenNode {
  return { start, isObject, items: [], entries: [], keys: null, key: '', keyText: '' }
}

function fail(message: string, start: number, length = 1): never {
  throw new PayloadError(message, { start, end: start + length })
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

/** Returns the names of an object with the places of their values, and nothing for any other node. */
export function listJsonProperties(node: JsonNode): PlacedProperty[] {
  const entries = node.kind === 'object' ? node.entries : []
  return entries.map(({ key, value }) => ({ name: key, start: value.start, end: value.end }))
}
