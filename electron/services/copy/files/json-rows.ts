/** Splits plain lines, JSON lines and JSON documents into rows. Numbers and nested values keep their exact text. */
import { isJson } from '#broker/serde/text-decoder'
import { findJsonRoot, type JsonSpan, listJsonChildren, readJsonScalar } from '#contract/logic/json-outline'
import { type Cell, type FileRow, INVALID_TEXT_PROBLEM } from './file-rows.ts'
import { checkRowLength, type TextReader } from './text-reader.ts'

const NO_CELLS = new Map<string, Cell>()
const CUT_OFF = 'The file ends in the middle of this record, so it is probably truncated.'

export async function* readLines(reader: TextReader, format: 'lines' | 'ndjson'): AsyncGenerator<FileRow[]> {
  let line = 0
  for await (const { text, isLast } of reader.wholeLines()) {
    const lines = text.split(/\r\n?|\n/)
    if (!isLast) lines.pop()
    yield lines.flatMap((lineText): FileRow | [] => {
      line += 1
      if (lineText.trim() === '') return []
      if (format === 'ndjson') return toJsonRow(lineText.trim(), line, isLast)
      return lineText.isWellFormed()
        ? { line, cells: NO_CELLS, text: lineText }
        : { line, problem: INVALID_TEXT_PROBLEM }
    })
  }
}

/** Reads the items of an array, or documents that follow each other, as `jq` prints them. */
export async function* readJsonDocuments(reader: TextReader): AsyncGenerator<FileRow[]> {
  const splitter = new JsonSplitter(reader.head.trimStart().startsWith('['))
  for await (const piece of reader.pieces()) yield splitter.push(piece)
  yield splitter.end()
}

/** Returns the properties of a JSON object, or the items of an array. The text must be valid. */
export function readJsonCells(text: string): ReadonlyMap<string, Cell> {
  const root = findJsonRoot(text)
  if (root.type !== 'object' && root.type !== 'array') return NO_CELLS
  const { children } = listJsonChildren(text, root, Number.POSITIVE_INFINITY)
  return new Map(children.map((child) => [child.name, toCell(text, child)]))
}

function toCell(text: string, span: JsonSpan): Cell {
  return span.type === 'null' ? null : { text: readJsonScalar(text, span) }
}

function toJsonRow(text: string, line: number, isAtEnd: boolean): FileRow {
  if (!text.isWellFormed()) return { line, problem: INVALID_TEXT_PROBLEM }
  if (isJson(text)) {
    // Indentation and line ends belong to the file, not to the value.
    const json = /[\r\n]/.test(text) ? text.replace(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, '$1') : text
    return { line, text: json, cells: json.startsWith('{') ? readJsonCells(json) : NO_CELLS }
  }
  return {
    line,
    problem: isAtEnd ? CUT_OFF : 'The line is not valid JSON. Check its commas, quotes and brackets.',
  }
}

/** Finds the ends of values by their brackets. After a broken value, it continues with the next one that starts a line. */
class JsonSplitter {
  /** `before` and `inside` refer to the array around the values. */
  #array: 'before' | 'inside' | 'none'
  #line = 1
  #column = 0
  #isLineBlank = true
  #previous = ''
  #value: { text: string; readonly line: number; readonly column: number } | null = null
  #depth = 0
  #isInString = false
  #isEscaped = false

  constructor(isArray: boolean) {
    this.#array = isArray ? 'before' : 'none'
  }

  push(piece: string): FileRow[] {
    const rows: FileRow[] = []
    let start = 0
    const finishValue = (end: number) => {
      if (this.#value !== null)
        rows.push(toJsonRow((this.#value.text + piece.slice(start, end)).trim(), this.#value.line, false))
      this.#value = null
      this.#depth = 0
    }
    for (let index = 0; index < piece.length; index += 1) {
      const character = piece.charAt(index)
      if (this.#value !== null && this.#endsValue(character, this.#value.column)) finishValue(index)
      if (this.#value === null && this.#startsValue(character)) {
        this.#value = { text: '', line: this.#line, column: this.#isLineBlank ? this.#column : -1 }
        start = index
      }
      this.#track(character)
      if (this.#depth === 0 && !this.#isInString && (character === '}' || character === ']'))
        finishValue(index + 1)
    }
    if (this.#value === null) return rows
    this.#value.text += piece.slice(start)
    checkRowLength(this.#value.text.length, `The record in line ${this.#value.line}`)
    return rows
  }

  end(): FileRow[] {
    const rows = this.#value === null ? [] : [toJsonRow(this.#value.text.trim(), this.#value.line, true)]
    if (this.#array !== 'inside' || rows.some((row) => 'problem' in row)) return rows
    return [
      ...rows,
      { line: this.#line, problem: 'The array is not closed, so the file is probably truncated.' },
    ]
  }

  #endsValue(character: string, startColumn: number): boolean {
    if (this.#depth === 0)
      return '\r\n'.includes(character) || (!this.#isInString && ',]'.includes(character))
    // Inside a value, an object follows a colon, or is an item and indented. Otherwise the value lacks its end.
    return character === '{' && this.#isLineBlank && this.#column <= startColumn && !this.#isInString
  }

  #startsValue(character: string): boolean {
    if (character === '[' && this.#array === 'before') this.#array = 'inside'
    else if (character === ']' && this.#array === 'inside') this.#array = 'before'
    else return character > ' ' && character !== ','
    return false
  }

  #track(character: string): void {
    const isLineEnd = character === '\n' || character === '\r'
    if (isLineEnd && !(character === '\n' && this.#previous === '\r')) this.#line += 1
    this.#previous = character
    this.#column = isLineEnd ? 0 : this.#column + 1
    this.#isLineBlank = isLineEnd || (this.#isLineBlank && character <= ' ')
    if (this.#value === null) this.#isInString = false
    else if (this.#isInString) this.#isInString = !isLineEnd && (this.#isEscaped || character !== '"')
    else if (character === '"') this.#isInString = true
    else if (character === '{' || character === '[') this.#depth += 1
    else if (character === '}' || character === ']') this.#depth = Math.max(0, this.#depth - 1)
    this.#isEscaped = this.#isInString && character === '\\' && !this.#isEscaped
  }
}
