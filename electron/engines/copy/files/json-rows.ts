/** Splits plain lines, JSON lines and JSON documents into rows. Numbers and nested values keep their exact text. */

import {
  findJsonError,
  findJsonRoot,
  type JsonSpan,
  JsonSplitter,
  listJsonChildren,
  readJsonScalar,
} from '#broker/data'
import { isJson } from '#broker/data/serde'
import { lineNumberAt } from '#logic/files/text-file'
import { type Cell, type FileRow, INVALID_TEXT_PROBLEM, removeJsonLayout } from './file-rows.ts'
import { checkRowLength, type TextReader } from './text-reader.ts'

const NO_CELLS = new Map<string, Cell>()
const CUT_OFF = 'The file ends in the middle of this record, so it is probably truncated.'
/** Matches an item of a list that starts a line without indentation. It does not start another document. */
const UNINDENTED_LIST = /(?:\[|\},)[ \t]*(?:\r\n?|\n)\{/

/** With `fields`, a line of tabs is not empty. */
export async function* readLines(
  reader: TextReader,
  format: 'lines' | 'fields' | 'ndjson',
): AsyncGenerator<FileRow[]> {
  let line = 0
  for await (const { text, isLast } of reader.wholeLines()) {
    const lines = text.split(/\r\n?|\n/)
    if (!isLast) lines.pop()
    yield lines.flatMap((lineText): FileRow | [] => {
      line += 1
      if (lineText.trim() === '' && !(format === 'fields' && lineText.includes('\t'))) return []
      if (format === 'ndjson' && reader.hasRawBytes) {
        if (/^% (Reached end of topic|Auto-selecting) /.test(lineText)) return [] // kcat's stderr
        if (isJson(lineText)) return { line, text: lineText, cells: readJsonCells(lineText) }
      }
      if (format === 'ndjson') return toJsonRow(lineText.trim(), line, isLast)
      return lineText.isWellFormed()
        ? { line, cells: NO_CELLS, text: lineText }
        : { line, problem: INVALID_TEXT_PROBLEM }
    })
  }
}

/** Reads the items of an array, or documents that follow each other, as `jq` prints them. */
export async function* readJsonDocuments(reader: TextReader, layoutVersion = 4): AsyncGenerator<FileRow[]> {
  const isArray = reader.head.trimStart().startsWith('[')
  const splitter = new JsonSplitter(isArray ? 'array' : 'documents', {
    isIndented: layoutVersion < 4 || isArray || !UNINDENTED_LIST.test(reader.head),
  })
  for await (const piece of reader.pieces()) {
    yield splitter.push(piece).map(({ text, line }) => toJsonRow(text, line, false))
    checkRowLength(splitter.pending?.text.length ?? 0, `The record in line ${splitter.pending?.line}`)
  }
  const { pending, isInArray, line } = splitter
  const rows = pending === null ? [] : [toJsonRow(pending.text.trim(), pending.line, true)]
  if (isInArray && !rows.some((row) => 'problem' in row))
    rows.push({ line, problem: 'The array is not closed, so the file is probably truncated.' })
  yield rows
}

/** Returns the properties of a JSON object, or the items of an array. The text must be valid. */
export function readJsonCells(text: string): ReadonlyMap<string, Cell> {
  return new Map(readJsonEntries(text))
}

/** Like `readJsonCells`, but keeps each property of a repeated name. */
export function readJsonEntries(text: string): [string, Cell][] {
  const root = findJsonRoot(text)
  if (root.type !== 'object' && root.type !== 'array') return []
  const { children } = listJsonChildren(text, root, Number.POSITIVE_INFINITY)
  return children.map((child) => [child.name, toCell(text, child)])
}

/** Returns the fields or items of a cell. A cell that is not a JSON object or array has none. */
export function readNestedCells(cell: Cell | undefined): ReadonlyMap<string, Cell> {
  return cell?.json === undefined ? NO_CELLS : readJsonCells(cell.json)
}

function toCell(text: string, span: JsonSpan): Cell {
  if (span.type === 'null') return null
  const content = readJsonScalar(text, span)
  return span.type === 'string' ? { text: content } : { text: content, json: content }
}

function toJsonRow(text: string, line: number, isAtEnd: boolean): FileRow {
  if (!text.isWellFormed()) return { line, problem: INVALID_TEXT_PROBLEM }
  if (isJson(text)) {
    // Indentation and line ends belong to the file, not to the value.
    const json = /[\r\n]/.test(text) ? removeJsonLayout(text) : text
    return { line, text: json, cells: json.startsWith('{') ? readJsonCells(json) : NO_CELLS }
  }
  const { message = '', start = 0 } = findJsonError(text) ?? {}
  // A truncated record is valid up to its last token.
  const isWhole = start < text.length && text[start] !== '"' && /[\]},`]$/.test(text)
  if (isAtEnd && !isWhole) return { line, problem: CUT_OFF }
  const errorLine = line + lineNumberAt(text, start) - 1
  return {
    line,
    problem: `${errorLine === line ? 'The line' : `Line ${errorLine}`} is not valid JSON. ${message}`,
  }
}
