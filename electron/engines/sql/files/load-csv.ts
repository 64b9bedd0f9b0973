/**
 * Turns a CSV file into a table. DuckDB would guess the layout and the types from a sample, and can then round long ids
 * and swap day and month. So Loupe reads the file, and gives DuckDB a copy in one fixed layout, with explicit types.
 */

import fs from 'node:fs/promises'
import { approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import {
  describeVersions,
  findAmountSpelling,
  findDateSpelling,
  mayHaveSpelling,
  type Spelling,
} from '#logic/files/column-spelling'
import { createSecondTableCheck } from '#logic/files/second-table'
import { DATA_CELL, describeLabelRow, judgeFirstRow } from '#logic/files/table-header'
import {
  checkRowWidth,
  describeTitleRows,
  filledWidth,
  isTotalRow,
  readTable,
  type TableRow,
  type TextTable,
} from '#logic/files/text-table'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import type { LoadedTable } from '../topics/load-topic.ts'
import { CsvColumn } from './csv-column.ts'
import { restoreExportedText } from './exported-text.ts'

/** The copy is written in pieces of this size. Between two pieces, the query can be cancelled. */
const WRITE_CHARACTERS = 1024 * 1024
const MAX_COLUMNS = 10_000

/** @throws AppError with code `invalid-input` if the text is not a table. */
export async function loadCsv(
  { text, fileName }: { readonly text: string; readonly fileName: string },
  copyFile: string,
  signal: AbortSignal,
): Promise<LoadedTable> {
  const table = readTable(text)
  const { sample } = table
  const [firstRow] = sample
  if (firstRow === undefined) throw new AppError('invalid-input', 'The file is empty.')
  if (firstRow.cells.length > MAX_COLUMNS)
    throw new AppError('invalid-input', `The file has more than ${MAX_COLUMNS} columns.`)
  const hasHeader = judgeFirstRow(sample) !== 'data'
  const readWith = (header: boolean) => `write read_csv(${quoteStringLiteral(fileName)}, header = ${header})`
  const refuse = (problem: string) =>
    new AppError('invalid-input', `${problem} Delete the line, or ${readWith(hasHeader)} to read it as data.`)
  const labelProblem = hasHeader ? describeLabelRow(sample.slice(1)) : null
  if (labelProblem !== null) throw refuse(labelProblem)
  const headerLine = hasHeader ? firstRow.line : 0
  const writeCopy = async (spellings: readonly (Spelling | null)[]) => {
    const written = new TableCopy(spellings)
    await fs.writeFile(copyFile, written.formatRows(table.rows(), hasHeader ? firstRow : null), { signal })
    return written
  }
  const plainCopy = await writeCopy(firstRow.cells.map(() => null))
  const spellings = findSpellings(table, plainCopy.columns, headerLine)
  const copy = spellings.some(Boolean) ? await writeCopy(spellings) : plainCopy
  const { lastRow } = copy
  if (lastRow !== null && filledWidth(lastRow) > 1 && isTotalRow(lastRow))
    throw refuse(`Line ${lastRow.line} looks like a total of the rows above it.`)
  const names = uniqueNames(firstRow.cells.map((cell) => (hasHeader ? cell : null)))
  // A spreadsheet can add empty columns at the right.
  const columnNames = names.slice(0, Math.max(filledWidth(firstRow), copy.filledWidth))
  const types = columnNames.map((name, index) => {
    const [column, spelling] = [copy.columns[index], spellings[index]]
    const type = column?.chooseType(quoteIdentifier(name), table.separator)
    if (spelling) return { name, ...type, note: spelling.note }
    const note = column?.textValue === null ? describeVersions(name, column.sample) : null
    return note ? { name, expression: quoteIdentifier(name), note } : { name, ...type }
  })
  const source = `read_csv(${quoteStringLiteral(copyFile)}, auto_detect = false, header = false,
    delim = ',', quote = '"', escape = '"', new_line = '\\n', allow_quoted_nulls = false, hive_partitioning = false,
    max_line_size = ${copy.maxLineBytes}, buffer_size = ${copy.maxLineBytes * 4},
    columns = {${names.map((name) => `${quoteStringLiteral(name)}: 'VARCHAR'`).join(', ')}})`
  const notes = [
    describeLayout(table, firstRow),
    hasHeader && names.some((name) => DATA_CELL.test(name))
      ? `Line ${firstRow.line} was read as a header. If it is data, ${readWith(false)}.`
      : null,
    hasHeader
      ? null
      : `Line ${firstRow.line} looks like data, not like a header. The columns are named column0, column1 and so on. If it is the header, ${readWith(true)}.`,
    hasHeader && firstRow.cells.slice(1, columnNames.length).includes(null)
      ? `The header in line ${firstRow.line} has empty cells. If it continues in the next line, join the two lines.`
      : null,
    ...copy.describeChanges(),
  ]
  const items = types.map(({ name, expression }) => {
    const column = quoteIdentifier(name)
    return `${(expression === column && restoreExportedText(name, names)) || expression} AS ${column}`
  })
  return {
    select: `SELECT ${items.join(', ')} FROM ${source}`,
    columnNames,
    files: [copyFile],
    caveats: [
      ...notes.flatMap((note) => (note ? approximate('assumed', note) : [])),
      ...types.flatMap(({ name, note, expression }) =>
        note
          ? {
              ...approximate('assumed', `The column ${name} ${note}`),
              ...(expression === quoteIdentifier(name) && { data: { textColumn: [name] } }),
            }
          : [],
      ),
    ],
  }
}

/** Returns the spelling of each text column that has a type in its plain form. Most files need no second reading. */
function findSpellings(
  table: TextTable,
  columns: readonly CsvColumn[],
  headerLine: number,
): (Spelling | null)[] {
  const textsByColumn = columns.map(({ textValue }) =>
    textValue !== null && mayHaveSpelling(textValue) ? new Set<string>() : null,
  )
  for (const { line, cells } of textsByColumn.some(Boolean) ? table.rows() : [])
    for (const [index, cell] of cells.entries())
      if (cell && line > headerLine) textsByColumn[index]?.add(cell)
  return textsByColumn.map((distinctTexts) => {
    const texts = [...(distinctTexts ?? [])]
    const spelling = findAmountSpelling(texts) ?? findDateSpelling(texts)
    if (!spelling || spelling.doubt) return null
    const column = new CsvColumn()
    for (const text of texts) column.add(spelling.toPlain(text) ?? text)
    return column.chooseType('c', table.separator).expression === 'c' ? null : spelling
  })
}

function describeLayout(
  { isDecimalColumn, titleRows, separator }: TextTable,
  firstRow: TableRow,
): string | null {
  if (isDecimalColumn)
    return 'The file was read as one column. If its commas separate columns, add the first line “sep=,”.'
  const titleNote = describeTitleRows(titleRows)
  const [title] = titleRows
  return title?.cells.length === 1 && title.line + 1 === firstRow.line
    ? `${titleNote} If it is the header of a single column, add the first line “sep=${separator === ';' ? ',' : ';'}”.`
    : titleNote
}

/** Formats the rows for the copy, and collects what their values say about the columns. */
class TableCopy {
  readonly columns: readonly CsvColumn[]
  filledWidth = 0
  lastRow: TableRow | null = null
  /** Starts at DuckDB's default. */
  maxLineBytes = 2_000_000
  readonly #changes = new Map<string, { readonly firstLine: number; count: number }>()

  readonly #spellings: readonly (Spelling | null)[]

  /** `spellings` has an item for each column. */
  constructor(spellings: readonly (Spelling | null)[]) {
    this.#spellings = spellings
    this.columns = spellings.map(() => new CsvColumn())
  }

  *formatRows(rows: Iterable<TableRow>, header: TableRow | null): Generator<string> {
    const checkSecondTable = header && createSecondTableCheck(header, 'text')
    let piece = ''
    for (const row of rows) {
      if (row.line <= (header?.line ?? 0)) continue
      if (filledWidth(row) > 0) checkSecondTable?.(row)
      if (row.cells.some((cell) => cell !== null)) piece += this.#formatRow(row)
      else if (row.cells.length === this.columns.length) this.#count('Rows without values were skipped', row)
      if (piece.length < WRITE_CHARACTERS) continue
      yield piece
      piece = ''
    }
    yield piece
  }

  #formatRow(row: TableRow): string {
    checkRowWidth(row, this.columns.length)
    if (row.cells.length < this.columns.length)
      this.#count('Rows with too few cells were filled with NULL', row)
    this.lastRow = row
    this.filledWidth = Math.max(this.filledWidth, filledWidth(row))
    const cells = this.columns.map((column, index) => {
      const text = row.cells[index] ?? null
      if (text === null) return ''
      const cell = this.#spellings[index]?.toPlain(text) ?? text
      if (cell !== '') column.add(cell)
      return `"${cell.includes('"') ? cell.replaceAll('"', '""') : cell}"`
    })
    const line = `${cells.join(',')}\n`
    this.maxLineBytes = Math.max(this.maxLineBytes, line.length * 3)
    return line
  }

  describeChanges(): string[] {
    return [...this.#changes].map(
      ([change, { firstLine, count }]) =>
        `${change}: line ${firstLine}${count > 1 ? ` and ${count - 1} more` : ''}.`,
    )
  }

  #count(change: string, { line }: TableRow): void {
    const entry = this.#changes.get(change) ?? { firstLine: line, count: 0 }
    entry.count += 1
    this.#changes.set(change, entry)
  }
}

/** Names the columns as DuckDB does: `column0` without a name, and `name_1` for a repeated name. */
function uniqueNames(header: TableRow['cells']): string[] {
  const usedNames = new Set<string>()
  return header.map((cell, index) => {
    const baseName = cell || `column${String(index).padStart(String(header.length - 1).length, '0')}`
    let name = baseName
    for (let suffix = 1; usedNames.has(name.toLowerCase()); suffix += 1) name = `${baseName}_${suffix}`
    usedNames.add(name.toLowerCase())
    return name
  })
}
