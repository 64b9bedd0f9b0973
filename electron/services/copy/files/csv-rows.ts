/** Splits CSV of any size into rows. The layout and the types of the columns come from the beginning of the file. */
import { AppError } from '#contract/errors'
import { JSON_NUMBER_PATTERN } from '#contract/logic/compare-values'
import { restoreCsvText } from '#contract/logic/csv-text'
import {
  describeTitleRows,
  filledWidth,
  isTotalRow,
  readTable,
  SEPARATORS,
  splitRows,
  type TableRow,
} from '#contract/logic/text-table'
import { type Cell, type FileRow, INVALID_TEXT_PROBLEM } from './file-rows.ts'
import { checkRowLength, type TextReader } from './text-reader.ts'

const DECIMAL_COMMA = /^-?(0|[1-9]\d*)(,\d+)?$/

/** Returns the JSON for a cell, or null if the cell is text. */
type CellType = (text: string) => string | null

const toNumber: CellType = (text) => (JSON_NUMBER_PATTERN.test(text) ? text : null)
const toBoolean: CellType = (text) => (/^(true|false)$/i.test(text) ? text.toLowerCase() : null)
const fromDecimalComma: CellType = (text) => (DECIMAL_COMMA.test(text) ? text.replace(',', '.') : null)

export class CsvReader {
  readonly notes: string[] = []
  readonly #reader: TextReader
  readonly #separator: string
  readonly #headerLine: number
  readonly #columns: readonly { readonly name: string; readonly type: CellType | undefined }[]

  constructor(reader: TextReader) {
    // The raw form of an export does not quote semicolons and tabs, which could pass for the separator.
    const table = readTable(reader.head, reader.head.startsWith('partition,offset,') ? [','] : SEPARATORS)
    const [header, ...rows] = takeRows(table.rows()).rows.filter((row) => filledWidth(row) > 0)
    const types = [toNumber, toBoolean, ...(table.separator === ',' ? [] : [fromDecimalComma])]
    const names =
      header?.cells
        .slice(0, filledWidth(header))
        .map((name, index) => name?.trim() || `column${index + 1}`) ?? []
    const repeatedName = names.find((name, index) => names.indexOf(name) < index)
    if (repeatedName !== undefined)
      throw new AppError(
        'invalid-input',
        `Line ${header?.line} must name the columns, but has “${repeatedName}” twice.`,
      )
    const dataRows = rows.filter(
      (row) =>
        row.cells.length >= names.length &&
        filledWidth(row) <= names.length &&
        !isTotalRow(row) &&
        row.cells.join() !== header?.cells.join(),
    )
    this.#columns = names.map((name, index) => ({
      name,
      type: types.find((type) => dataRows.every(({ cells }) => !cells[index] || type(cells[index]) !== null)),
    }))
    for (const [index, { name, type }] of this.#columns.entries()) {
      const filledRows = type === undefined ? dataRows.filter(({ cells }) => cells[index]) : []
      const textRows = filledRows.filter(({ cells }) =>
        types.every((candidate) => candidate(cells[index] ?? '') === null),
      )
      if (textRows.length > 0 && 2 * textRows.length <= filledRows.length)
        this.notes.push(
          `The column ${name} is read as text, because line ${textRows[0]?.line} has no plain number in it.`,
        )
    }
    this.#reader = reader
    this.#separator = table.separator
    this.#headerLine = header?.line ?? 0
    const titleNote = describeTitleRows(table.titleRows)
    if (titleNote !== null) this.notes.push(titleNote)
    if (names.some((name) => JSON_NUMBER_PATTERN.test(name)))
      this.notes.push(
        `Line ${this.#headerLine} was read as the names of the columns. If it is data, add a line with names above it.`,
      )
  }

  async *chunks(): AsyncGenerator<FileRow[]> {
    let rest = ''
    let line = 1
    let nextAttemptLength = 0
    for await (const { text, isLast } of this.#reader.wholeLines()) {
      rest += text
      checkRowLength(rest.length, `The cell whose double quote opens in line ${line}`)
      // Doubling the length keeps the time linear for a very long cell.
      while (rest !== '' && (isLast || rest.length >= nextAttemptLength)) {
        const { rows, unclosed } = takeRows(splitRows(rest, this.#separator, line))
        const cutOffRow = isLast && unclosed === null && !rest.endsWith('\r') ? rows.at(-1) : undefined
        yield rows.flatMap((row) => this.#toRow(row, row === cutOffRow))
        line = unclosed?.line ?? line + (rest.match(/\r\n?|\n/g)?.length ?? 0)
        rest = unclosed === null ? '' : rest.slice(unclosed.start)
        nextAttemptLength = 2 * rest.length
        if (unclosed === null || !isLast) break
        yield [{ line, problem: 'A double quote in this row is never closed. The file may be truncated.' }]
        rest = rest.replace(/^[^\r\n]*(\r\n?|\n)?/, '')
        line += 1
      }
    }
  }

  #toRow(row: TableRow, lacksLineEnd: boolean): FileRow | [] {
    const { line, cells } = row
    const width = filledWidth(row)
    const columns = this.#columns
    if (line <= this.#headerLine || width === 0) return []
    if (cells.some((cell) => cell?.isWellFormed() === false)) return { line, problem: INVALID_TEXT_PROBLEM }
    if (columns.every(({ name }, index) => cells[index] === name))
      return { line, problem: 'The line repeats the names of the columns.' }
    if (width > columns.length)
      return {
        line,
        problem: `The row has ${width} cells, but the table has ${columns.length} columns. Put double quotes around a value that contains the separator.`,
      }
    if (cells.length < columns.length) {
      const advice = lacksLineEnd ? ' The file is probably truncated.' : ''
      return { line, problem: `The row has only ${cells.length} of ${columns.length} cells.${advice}` }
    }
    if (isTotalRow(row) && columns.some(({ type }) => type !== undefined))
      return { line, problem: 'The row looks like the sum below a table.' }
    const toCell = (text: string | null, type: CellType | undefined): Cell => {
      if (text === null) return null
      const json = type?.(text) ?? null
      return { text: restoreCsvText(text), ...(json === null ? {} : { json }) }
    }
    return {
      line,
      text: null,
      cells: new Map(columns.map(({ name, type }, index) => [name, toCell(cells[index] ?? null, type)])),
    }
  }
}

/** Collects the rows up to one whose quote is not closed. */
function takeRows(allRows: Iterable<TableRow>) {
  const rows: TableRow[] = []
  try {
    for (const row of allRows) rows.push(row)
    return { rows, unclosed: null }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return {
      rows,
      unclosed: { line: Number(error.detail['rowLine']), start: Number(error.detail['rowStart']) },
    }
  }
}
