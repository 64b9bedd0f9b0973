/** Finds the header and the types of a table in its first rows, for CSV and for workbooks. */

import { restoreCsvText } from '#broker/data'
import { AppError, refusal } from '#contract/errors'
import type { FileSource } from '#contract/kafka/copy'
import { createSecondTableCheck } from '#logic/files/second-table'
import { DATA_CELL, describeLabelRow, judgeFirstRow } from '#logic/files/table-header'
import {
  describeTitleRows,
  filledWidth,
  isTotalRow,
  normalizeColumnName,
  type TableRow,
} from '#logic/files/text-table'
import { type Cell, type FileRow, INVALID_TEXT_PROBLEM } from '../file-rows.ts'
import { detectColumns } from '../row-record.ts'
import { isTypedText } from './cell-type.ts'
import { type ColumnReading, chooseReading } from './column-reading.ts'
import { ColumnSums } from './column-sums.ts'

/** The mark in these numbers can be decimal or separate thousands. */
const AMBIGUOUS_NUMBER = /^-?[1-9]\d{0,2}([.,])\d{3}$/
/** A spreadsheet saves a long id in this form. */
const ROUNDED_NUMBER = /^\d([.,]\d+)?E\+1[1-9]$/
const TOTAL_NOTE =
  'A row begins with a word like Total, but is not the sum of the rows above it. It is read as data.'
const SECOND_ROW_CHOICES = [
  { label: 'Skip it as units', option: 'secondRow', value: 'units' },
  { label: 'Take the names from it', option: 'secondRow', value: 'names' },
  { label: 'Import it as data', option: 'secondRow', value: 'data' },
]
const APOSTROPHE_CHOICES = [
  { label: 'Remove such apostrophes', option: 'apostrophes', value: 'remove' },
  { label: 'Keep them as data', option: 'apostrophes', value: 'keep' },
]

export interface SheetRow extends TableRow {
  /** Only in a workbook: the indexes of the cells that are text, even if they look like numbers. */
  readonly textIndexes?: ReadonlySet<number>
  readonly problem?: string | undefined
}

export interface TableChoices extends Omit<FileSource, 'type' | 'path'> {
  /** True for a copy from before layout version 5, which continues as it has begun. */
  readonly isStartedEarlier?: boolean
  /** True for a copy from before layout version 6, which has kept the apostrophes in the names of the columns. */
  readonly keepsNames?: boolean
}

interface TableOptions extends Omit<TableChoices, 'separator'> {
  readonly titleRows: readonly TableRow[]
  /** Null for a workbook. */
  readonly separator: string | null
}

export class TableColumns {
  readonly notes: string[] = []
  readonly headerLine: number | null
  readonly #firstLine: number
  readonly #columns: readonly (ColumnReading & { readonly name: string })[]
  /** The columns that need no further note. */
  readonly #settledNames: Set<string>
  /** False if the user has declared the first column as text, in which Total can be a name. */
  readonly #detectsSums: boolean
  readonly #isAmbiguous: (text: string) => boolean
  readonly #apostrophes: FileSource['apostrophes']
  readonly #sums = new ColumnSums()
  readonly #checkSecondTable: ((row: TableRow) => void) | undefined
  /** The file can be read several times, but each row is checked once. */
  #checkedLine: number

  /** `sample` has no empty rows. @throws AppError with code `invalid-input` or `refused`. */
  constructor(sample: readonly SheetRow[], options: TableOptions) {
    const { hasHeader, secondRow, titleRows, separator, types: chosenTypes, isStartedEarlier } = options
    const hasNames = hasHeader ?? (secondRow !== undefined || judgeFirstRow(sample) !== 'data')
    const topRows = sample.slice(0, hasNames ? ((secondRow ?? 'data') === 'data' ? 1 : 2) : 0)
    const header = topRows[secondRow === 'names' ? 1 : 0]
    // Without a header, a row with one cell is no title.
    const skippedRows = hasHeader === false ? [] : titleRows
    const rows: readonly SheetRow[] =
      hasHeader === false ? [...titleRows, ...sample] : sample.slice(topRows.length)
    const width = header
      ? filledWidth(header)
      : Math.min(
          sample[0]?.cells.length ?? 0,
          sample.reduce((most, row) => Math.max(most, filledWidth(row)), 0),
        )
    // A workbook needs no apostrophes. In an export, `original` has the bytes of each text that begins with one.
    const isExport = header?.cells.join().endsWith(',keyEncoding,valueEncoding,original') === true
    this.#apostrophes =
      separator === null ? 'keep' : (options.apostrophes ?? (isExport ? 'remove' : undefined))
    const names = Array.from({ length: width }, (_, index) => {
      const name = header?.cells[index]?.trim() || `column${index + 1}`
      return options.keepsNames ? name : this.#restore(name, header?.line ?? 0)
    })
    // The cells of an export are payloads, which keep their text.
    const mayRefuse = !isStartedEarlier && detectColumns(names).value === null
    const labelProblem = mayRefuse && header && secondRow === undefined ? describeLabelRow(rows) : null
    if (labelProblem !== null) throw refusal(labelProblem, SECOND_ROW_CHOICES)
    if (mayRefuse && header)
      this.#checkSecondTable = createSecondTableCheck(header, separator === null ? 'workbook' : 'text')
    // The last row of a sample can be cut off.
    for (const row of rows.slice(0, -1)) this.#checkSecondTable?.(row)
    this.#checkedLine = rows.at(-2)?.line ?? 0
    const repeatedName = names.find((name, index) => names.indexOf(name) < index)
    if (repeatedName !== undefined)
      throw new AppError(
        'invalid-input',
        `Line ${header?.line} must name the columns, but has “${repeatedName}” twice. If it is data, set the first row to data.`,
      )
    const findChosenType = (name = '') =>
      chosenTypes?.find((chosen) => normalizeColumnName(chosen.name) === normalizeColumnName(name))?.type
    this.#detectsSums = findChosenType(names[0]) !== 'text'
    const dataRows = rows.filter(
      (row) =>
        row.cells.length >= width &&
        filledWidth(row) <= width &&
        !(this.#detectsSums && isTotalRow(row)) &&
        row.cells.join() !== header?.cells.join(),
    )
    this.#isAmbiguous = (text) => {
      const mark = AMBIGUOUS_NUMBER.exec(text)?.[1]
      return mark === ',' ? separator !== null : mark === '.' && separator === ';'
    }
    this.#settledNames = new Set(chosenTypes?.map(({ name }) => name))
    const parts = { ...detectColumns(names), ...options.columns }
    this.#columns = names.map((name, index) => {
      const filledRows = dataRows.filter(({ cells }) => cells[index])
      if (filledRows.length === 0) return { name }
      const texts = filledRows.map(({ cells }) => cells[index] ?? '')
      const chosenType = findChosenType(name)
      const isText = (row: SheetRow) => row.textIndexes?.has(index) === true
      const mayAsk = chosenType === 'number' || (chosenType === undefined && !options.columns?.value)
      const isPart = (part: keyof typeof parts) =>
        normalizeColumnName(parts[part] ?? '\0') === normalizeColumnName(name)
      const reading: ColumnReading =
        isStartedEarlier && texts.some(isNewNumber)
          ? {}
          : chooseReading(
              filledRows.map((row) => ({
                line: row.line,
                text: row.cells[index] ?? '',
                isText: isText(row),
              })),
              {
                name,
                separator,
                decimalMark: options.decimalMark,
                dateOrder: options.dateOrder,
                isNumber: chosenType === 'number',
                mayRefuse: mayRefuse && mayAsk,
                // A key keeps its text, because the text decides the partition.
                mayConvert:
                  !isStartedEarlier &&
                  (isPart('timestamp') ? chosenType === undefined : mayRefuse && mayAsk && !isPart('key')),
              },
            )
      const { type, textType, toDate, note } = reading
      if (note !== undefined && chosenType === undefined) this.notes.push(`The column ${name} ${note}`)
      const roundedText = separator === null ? undefined : texts.find((text) => ROUNDED_NUMBER.test(text))
      if (roundedText !== undefined)
        this.notes.push(
          `The column ${name} has ${roundedText}. If it is an id, a spreadsheet has rounded it.`,
        )
      const textRows =
        type || toDate ? [] : filledRows.filter((row) => isText(row) || !isTypedText(row.cells[index] ?? ''))
      if (textRows.length > 0 && 2 * textRows.length <= filledRows.length)
        this.#noteOnce(name, `is read as text, because line ${textRows[0]?.line} has no plain number in it.`)
      return { name, type, textType, toDate }
    })
    this.headerLine = header?.line ?? null
    this.#firstLine = header ? (topRows.at(-1) ?? header).line + 1 : (rows[0]?.line ?? 1)
    const titleNote = describeTitleRows(skippedRows)
    if (titleNote !== null) this.notes.push(titleNote)
    if (hasHeader === undefined && names.some((name) => DATA_CELL.test(name)))
      this.notes.push(
        `Line ${this.headerLine} was read as the names of the columns. If it is data, set the first row to data.`,
      )
  }

  toRow(row: SheetRow, lacksLineEnd = false): FileRow | [] {
    const { line, cells } = row
    if (line < this.#firstLine || (filledWidth(row) === 0 && row.problem === undefined)) return []
    if (line > this.#checkedLine) this.#checkSecondTable?.(row)
    this.#checkedLine = Math.max(this.#checkedLine, line)
    const values = this.#columns.map((column, index) => (column.type ? toJson(row, index, column) : ''))
    const problem = row.problem ?? this.#findProblem(row, lacksLineEnd) ?? this.#checkSum(row, values)
    if (problem !== null) return { line, problem }
    const entries = this.#columns.map(({ name, type, toDate }, index): [string, Cell] => {
      const text = cells[index] ?? null
      if (text === null) return [name, null]
      const json = values[index]
      if (json) return [name, { text, json, isUntyped: true }]
      const date = toDate?.(text)
      if (date) return [name, { text: date, isUntyped: true, isDate: true }]
      if ((type || toDate) && text !== '')
        this.#noteOnce(name, `has text in line ${line}, unlike the first rows. Such cells stay text.`)
      return [name, { text: this.#restore(text, line), isUntyped: !this.#isAmbiguous(text) }]
    })
    return { line, text: null, cells: new Map(entries) }
  }

  /** A file does not say whether its writer has protected the cells from being run as formulas. */
  #restore(cell: string, line: number): string {
    const text = restoreCsvText(cell)
    if (text === cell || this.#apostrophes === 'keep') return cell
    if (this.#apostrophes === 'remove') return text
    throw refusal(
      `A cell in line ${line} begins with an apostrophe that can be data, or can keep a spreadsheet from running the cell as a formula.`,
      APOSTROPHE_CHOICES,
    )
  }

  #findProblem(row: SheetRow, lacksLineEnd: boolean): string | null {
    const { cells } = row
    const width = filledWidth(row)
    const columns = this.#columns
    const isCsv = row.textIndexes === undefined
    if (cells.some((cell) => cell?.isWellFormed() === false)) return INVALID_TEXT_PROBLEM
    if (columns.every(({ name }, index) => cells[index] === name))
      return 'The line repeats the names of the columns.'
    if (width > columns.length)
      return `The row has ${width} cells, but the table has ${columns.length} columns. ${isCsv ? 'Put double quotes around a value that contains the separator.' : 'Give each column a name.'}`
    if (isCsv && cells.length < columns.length)
      return `The row has only ${cells.length} of ${columns.length} cells.${lacksLineEnd ? ' The file is probably truncated.' : ''}`
    return null
  }

  /** `values` has the JSON of each cell. It is empty in a column of text, and null for text in another column. */
  #checkSum(row: SheetRow, values: readonly (string | null)[]): string | null {
    if (!this.#detectsSums || values.every((json) => json === '')) return null
    const numbers = values.map((json) => (json ? Number(json) : Number.NaN))
    this.#sums.moveTo(row.line)
    if (isTotalRow(row)) {
      if (this.#sums.matches(numbers) || values.some((json, index) => json === null || !row.cells[index]))
        return 'The row looks like the sum below a table. If it is data, set the type of the first column to text.'
      if (!this.notes.includes(TOTAL_NOTE)) this.notes.push(TOTAL_NOTE)
    }
    this.#sums.add(numbers)
    return null
  }

  #noteOnce(name: string, text: string): void {
    if (!this.#settledNames.has(name)) this.notes.push(`The column ${name} ${text}`)
    this.#settledNames.add(name)
  }
}

/** True for the numbers that were text before layout version 5. */
function isNewNumber(text: string): boolean {
  return /^−|^-?\.\d|\d[\s'’]\d|[.,]\d+[.,]/.test(text)
}

function toJson(
  { cells, textIndexes }: SheetRow,
  index: number,
  { type, textType }: ColumnReading,
): string | null {
  return (textIndexes?.has(index) ? textType : type)?.(cells[index] ?? '') ?? null
}
