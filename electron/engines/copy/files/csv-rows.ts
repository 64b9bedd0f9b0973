/** Splits CSV of any size into rows. The layout and the types of the columns come from the beginning of the file. */
import { AppError } from '#contract/errors'
import { filledWidth, readTable, SEPARATORS, splitRows, type TableRow } from '#logic/files/text-table'
import { type TableChoices, TableColumns } from './columns/table-columns.ts'
import type { FileRow } from './file-rows.ts'
import { checkRowLength, type TextReader } from './text-reader.ts'

export class CsvReader {
  readonly notes: string[]
  readonly layout
  readonly #reader: TextReader
  readonly #columns: TableColumns

  constructor(reader: TextReader, choices: TableChoices) {
    if (choices.separator !== undefined && !/^[^"\r\n]$/.test(choices.separator))
      throw new AppError('invalid-input', 'The column separator must be one character, or \\t for a tab.')
    const { separator, rows, titleRows } = sampleTable(reader.head, choices.separator)
    this.#reader = reader
    this.#columns = new TableColumns(rows, { ...choices, titleRows, separator })
    this.notes = this.#columns.notes
    this.layout = { separator, headerLine: this.#columns.headerLine }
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
        const { rows, unclosed } = takeRows(splitRows(rest, this.layout.separator, line))
        const cutOffRow = isLast && unclosed === null && !rest.endsWith('\r') ? rows.at(-1) : undefined
        yield rows.flatMap((row) => this.#columns.toRow(row, row === cutOffRow))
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
}

/** Returns the rows in the beginning of a file that are not empty. */
export function sampleTable(head: string, chosenSeparator?: string) {
  // These exports do not quote semicolons and tabs, which could pass for the separator.
  const separator = chosenSeparator ?? /^(?:partition|timestamp,partitionID)([,\t])offset\1/.exec(head)?.[1]
  const table = readTable(head, separator === undefined ? SEPARATORS : [separator])
  return { ...table, rows: takeRows(table.rows()).rows.filter((row) => filledWidth(row) > 0) }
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
