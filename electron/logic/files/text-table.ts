/**
 * Reads CSV as people and spreadsheets write it: with any common separator, mixed line ends, spaces around cells, empty
 * rows and a title above the table. Every place that reads a table uses `readTable`.
 *
 * No library splits the rows (ADR 39). `papaparse` cannot tell `""` from a missing cell, which is a tombstone in an export, and
 * `csv-parse` takes ten times as long.
 */

import { restoreCsvText } from '#broker/data'
import { AppError } from '#contract/errors'
import { unwrapText } from './text-file.ts'

/** One row of a table. */
export interface TableRow {
  /** The line in which the row starts. The first line is 1. */
  readonly line: number
  /** Spaces outside quotes are removed. A cell without content and without quotes is null. */
  readonly cells: readonly (string | null)[]
}

/** A table in a text. */
export interface TextTable {
  readonly separator: string
  /** True if the text was taken for one column of numbers such as `1,5`, although it could be two columns. */
  readonly isDecimalColumn: boolean
  /** The rows above the table that are not empty, such as a title or a comment. */
  readonly titleRows: readonly TableRow[]
  /** The first rows below the title that are not empty. */
  readonly sample: readonly TableRow[]
  /**
   * Returns all rows below the title, including the header and empty rows.
   * @throws AppError with code `invalid-input` if a quote is not closed.
   */
  readonly rows: () => Generator<TableRow, void>
}

/** If two separators fit equally well, the first one wins: commas also occur inside numbers and names. */
export const SEPARATORS: readonly string[] = ['\t', ';', ',', '|']

/** Number of rows from which the separator and the title are detected. */
const SAMPLE_ROWS = 100
const MAX_TITLE_ROWS = 20

/** Detects the layout of a table. A space as a separator stands for any number of spaces. */
export function readTable(fileText: string, separators = SEPARATORS): TextTable {
  // Excel names the separator in a first line such as `sep=;`. The line end stays, so that line numbers are right.
  const unwrappedText = unwrapText(fileText)
  const [prefix = '', declaredSeparator] = /^"?sep=(.)"?[,;\t]*(?=[\r\n])/i.exec(unwrappedText) ?? []
  const text = unwrappedText.slice(prefix.length)
  const isDecimalColumn =
    declaredSeparator === undefined && separators.length > 1 && hasOnlyDecimalCommas(text)
  // A spreadsheet that writes decimal commas separates with semicolons, so its single column has no quotes.
  const knownSeparator = isDecimalColumn ? ';' : declaredSeparator
  const layouts = (knownSeparator === undefined ? separators : [knownSeparator]).map((separator) =>
    measureLayout(text, separator),
  )
  const { separator, titleRows, sample } =
    layouts.filter(({ fit }) => fit > 0).toSorted((a, b) => b.fit - a.fit)[0] ??
    measureLayout(text, knownSeparator ?? (separators.length === 1 ? separators[0] : undefined) ?? ',')
  return {
    separator,
    isDecimalColumn,
    titleRows,
    sample,
    *rows() {
      const firstLine = sample[0]?.line ?? 1
      for (const row of splitRows(text, separator)) if (row.line >= firstLine) yield row
    },
  }
}

/** Returns the number of cells up to the last one that has content. It is 0 for an empty row. */
export function filledWidth({ cells }: TableRow): number {
  return cells.findLastIndex((cell) => cell !== null && cell !== '') + 1
}

/** Returns the text of a cell as it was before an export protected it from spreadsheets. */
export function cellText({ cells }: TableRow, index: number): string {
  return restoreCsvText(cells[index] ?? '')
}

/** True if the row looks like the sum that a spreadsheet has below its data. */
export function isTotalRow(row: TableRow): boolean {
  return /^((Grand )?Total|(GRAND )?TOTAL|Sum|Summe|Gesamt):?$/.test(row.cells[0] ?? '')
}

/** Converts a column name to the form in which names are compared: `Resource Type` becomes `resourcetype`. */
export function normalizeColumnName(name: string): string {
  return name.toLowerCase().replace(/[\s_-]/g, '')
}

/** @throws AppError with code `invalid-input` if the row has content to the right of the last column. */
export function checkRowWidth(row: TableRow, columnCount: number): void {
  if (row.cells.length > columnCount && filledWidth(row) > columnCount)
    throw new AppError(
      'invalid-input',
      `Line ${row.line} has ${filledWidth(row)} cells, but the table has ${columnCount} ${columnCount === 1 ? 'column' : 'columns'}. Put double quotes around a value that contains the separator.`,
    )
}

/** Returns the warning that names the rows above the table, or null if there are none. */
export function describeTitleRows(titleRows: readonly TableRow[]): string | null {
  const [first] = titleRows
  if (first === undefined) return null
  const lines =
    titleRows.length === 1
      ? `Line ${first.line} was`
      : `Lines ${first.line} to ${titleRows.at(-1)?.line} were`
  return `${lines} skipped as a title: “${first.cells.join(' ').trim().slice(0, 60)}”.`
}

/**
 * `fit` grows with the number and the share of sampled rows that have the usual number of cells.
 * It is 0 if the separator splits no table.
 */
function measureLayout(text: string, separator: string) {
  const sample = sampleRows(text, separator)
  const cellCounts = sample.map(({ cells }) => cells.length)
  const cellCount = mostCommon(cellCounts.filter((count) => count > 1))
  const matchingRows = sample.filter(({ cells }) => cells.length === cellCount)
  const width = Math.max(0, ...matchingRows.map(filledWidth))
  const isTitle = (row: TableRow) =>
    /^#\s/.test(row.cells[0] ?? '') ||
    (filledWidth(row) < mostCommon(matchingRows.map(filledWidth)) && row.cells.length < cellCount) ||
    // A spreadsheet pads its title with separators.
    (filledWidth(row) === 1 && width > 1 && /\p{L}/u.test(row.cells[0] ?? ''))
  const titleCount = sample.findIndex((row) => !isTitle(row))
  const tableRows = sample.slice(titleCount)
  // A separator that most rows lack is part of a value in a table with one column.
  const isTable =
    cellCount > 1 &&
    titleCount >= 0 &&
    titleCount <= MAX_TITLE_ROWS &&
    tableRows.filter(({ cells }) => cells.length > 1).length * 2 >= tableRows.length
  const titleRows = isTable ? sample.slice(0, titleCount) : []
  return {
    separator,
    titleRows,
    sample: sample.slice(titleRows.length),
    fit: isTable ? matchingRows.length ** 2 / sample.length : 0,
  }
}

/** True for one name directly above numbers, of which some have a comma that is not in quotes. */
function hasOnlyDecimalCommas(text: string): boolean {
  const [header, ...rows] = sampleRows(text, ',')
  return (
    header?.cells.length === 1 &&
    /^(?=.*\p{L})[^;\t|]*$/su.test(header.cells[0] ?? '') &&
    rows[0]?.line === header.line + 1 &&
    rows.some(({ cells }) => cells.length === 2) &&
    rows.every(({ cells }) => /^-?(\d+|\d{1,3}(\.\d{3})+)(,\d+)?$/.test(cells.join()))
  )
}

function sampleRows(text: string, separator: string): TableRow[] {
  const rows: TableRow[] = []
  try {
    for (const row of splitRows(text, separator))
      if (filledWidth(row) > 0 && rows.push(row) === SAMPLE_ROWS) break
  } catch {
    // With a wrong separator, quotes need not match. With the right one, `rows` reports the error.
  }
  return rows
}

/** Of equally common values, the largest wins. Returns 0 for an empty list. */
function mostCommon(values: readonly number[]): number {
  const groups = [...Map.groupBy(values, (value) => value)]
  return groups.toSorted(([a, as], [b, bs]) => bs.length - as.length || b - a)[0]?.[0] ?? 0
}

/**
 * Splits a text, or a piece of it that begins with a row in `firstLine`, into rows.
 * @throws AppError with code `invalid-input` if a quote is not closed. `detail.rowLine` and `detail.rowStart` are the
 * line and the position at which its row starts.
 */
export function* splitRows(text: string, separator: string, firstLine = 1): Generator<TableRow> {
  const separatorCode = separator.charCodeAt(0)
  let position = 0
  let line = firstLine
  let rowLine = line
  let rowStart = 0
  const skipSpaces = () => {
    while (text[position] === ' ' || (text[position] === '\t' && separator !== '\t')) position += 1
  }
  const readUnquoted = () => {
    const start = position
    for (; position < text.length; position += 1) {
      const code = text.charCodeAt(position)
      if (code === separatorCode || code === 10 || code === 13) break
    }
    return text.slice(start, position)
  }
  const readCell = () => {
    skipSpaces()
    if (text[position] !== '"') return readUnquoted().trim() || null
    const start = position
    position = closingQuoteIndex(text, start) + 1
    const quotedText = text.slice(start, position)
    const lineEndCount = quotedText.match(/\r\n?|\n/g)?.length ?? 0
    // With text after the closing quote, as in `"Big" box`, the quotes are part of the value. In a later line, such a
    // quote belongs to another row.
    const rest = position === 0 ? null : readUnquoted().trimEnd()
    if (rest === null || (rest !== '' && lineEndCount > 0))
      throw new AppError('invalid-input', `The double quote that opens on line ${line} is never closed.`, {
        detail: { rowLine, rowStart },
      })
    line += lineEndCount
    return rest === '' ? quotedText.slice(1, -1).replaceAll('""', '"') : quotedText + rest
  }
  while (position < text.length) {
    rowLine = line
    rowStart = position
    const row = { line, cells: [readCell()] }
    while (text[position] === separator) {
      position += 1
      row.cells.push(readCell())
    }
    position += text.startsWith('\r\n', position) ? 2 : 1
    line += 1
    yield row
  }
}

/** Returns -1 if the quote at `start` is not closed. */
function closingQuoteIndex(text: string, start: number): number {
  let index = text.indexOf('"', start + 1)
  while (index >= 0 && text[index + 1] === '"') index = text.indexOf('"', index + 2)
  return index
}
