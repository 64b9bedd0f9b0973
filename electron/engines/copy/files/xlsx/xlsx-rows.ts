/** Reads one sheet of an .xlsx workbook as a table. */
import { AppError, refusal } from '#contract/errors'
import { type SheetRow, type TableChoices, TableColumns } from '../columns/table-columns.ts'
import type { FileRows } from '../file-rows.ts'
import { type InputFile, toDamageError } from '../input-file.ts'
import { SheetParser } from './sheet-parser.ts'
import { readWorkbook, type Workbook } from './workbook.ts'
import { openWorkbookArchive, type WorkbookArchive } from './workbook-archive.ts'

/** The header and the types are detected from this many cells. */
const SAMPLE_CELLS = 100_000
const MAX_TITLE_ROWS = 20

/** @throws AppError with code `invalid-input`. */
export async function openXlsxRows(
  input: InputFile,
  source: TableChoices,
  signal: AbortSignal,
): Promise<FileRows> {
  const fail = (cause: unknown): never => {
    signal.throwIfAborted()
    throw toDamageError(input, 'workbook', cause)
  }
  const { workbook, sheet } = await openSheet(input, source, signal).catch(fail)
  const notes = new Set<string>()
  let fraction = 0
  async function* readRows(): AsyncGenerator<SheetRow[]> {
    const archive = await openWorkbookArchive(input).catch(fail)
    const parser = new SheetParser(workbook)
    try {
      for await (fraction of archive.stream(sheet.part, parser)) {
        signal.throwIfAborted()
        for (const note of parser.notes) notes.add(note)
        yield parser.rows.splice(0)
      }
    } catch (cause) {
      fail(cause)
    } finally {
      archive.close()
    }
  }
  const { titleRows, rows, margin } = await sampleSheet(readRows())
  const columns = new TableColumns(rows, { ...source, titleRows, separator: null })
  const sheetNames = workbook.sheets.map(({ name }) => name)
  if (source.sheet === undefined && sheetNames.length > 1)
    notes.add(`Only the sheet ${sheet.name} is read. The workbook has ${sheetNames.join(', ')}.`)
  return {
    layout: { sheet: sheet.name, sheetNames, headerLine: columns.headerLine },
    get notes() {
      return [...notes, ...columns.notes]
    },
    fraction: () => fraction,
    async *chunks() {
      for await (const chunk of readRows())
        yield chunk.flatMap((row) => columns.toRow(withoutMargin(row, margin)))
    },
  }
}

async function openSheet(
  input: InputFile,
  { sheet: wantedName, isStartedEarlier }: TableChoices,
  signal: AbortSignal,
) {
  const archive = await openWorkbookArchive(input)
  try {
    const workbook = await readWorkbook(archive, signal)
    const sheets = workbook.sheets.filter(({ name, isHidden }) =>
      wantedName === undefined ? !isHidden : name.toLowerCase() === wantedName.toLowerCase(),
    )
    const tables =
      sheets.length > 1 && !isStartedEarlier ? await findTables(archive, { ...workbook, sheets }, signal) : []
    if (tables.length > 1)
      throw refusal(
        `${input.name} has a table in ${tables.length} sheets, and an import reads one.`,
        tables.map(({ name }) => ({ label: `Read the sheet ${name}`, option: 'sheet', value: name })),
      )
    const sheet = tables[0] ?? sheets[0]
    if (sheet === undefined)
      throw new AppError(
        'invalid-input',
        `${input.name} has no sheet ${wantedName === undefined ? 'that is visible' : `“${wantedName}”`}. It has ${workbook.sheets.map(({ name }) => name).join(', ') || 'none'}.`,
      )
    await archive.read(sheet.part, null, signal)
    return { workbook, sheet }
  } finally {
    archive.close()
  }
}

/** Leaves out empty sheets, and a cover with a few lines of text if another sheet has more. */
async function findTables(archive: WorkbookArchive, workbook: Workbook, signal: AbortSignal) {
  const tables = []
  const covers = []
  for (const sheet of workbook.sheets) {
    const parser = new SheetParser(workbook)
    const { rows } = parser
    for await (const _ of archive.stream(sheet.part, parser)) {
      signal.throwIfAborted()
      if (rows.length > MAX_TITLE_ROWS) break
    }
    const hasNumbers = rows.some(
      ({ cells, textIndexes }) => cells.filter(Boolean).length > (textIndexes?.size ?? 0),
    )
    if (rows.length > MAX_TITLE_ROWS || rows.filter(isWide).length > 1 || (rows.length > 1 && hasNumbers))
      tables.push(sheet)
    else if (rows.length > 0) covers.push(sheet)
  }
  return tables.length > 0 ? tables : covers
}

function isWide({ cells }: SheetRow): boolean {
  return cells.filter(Boolean).length > 1
}

/** `margin` is the number of empty columns at the left of the table. */
async function sampleSheet(chunks: AsyncIterable<SheetRow[]>) {
  const sample: SheetRow[] = []
  let width = 0
  for await (const chunk of chunks) {
    sample.push(...chunk)
    width = Math.max(width, ...chunk.map(({ cells }) => cells.length))
    if (sample.length * (width || 1) >= SAMPLE_CELLS) break
  }
  const firstWide = sample.findIndex(isWide)
  // In a table with one column, a remark beside one row does not turn the rows above it into a title.
  const isTable = firstWide <= MAX_TITLE_ROWS && sample.filter(isWide).length > 1
  const titleRows = sample.splice(0, isTable ? firstWide : 0)
  const margin = sample.reduce(
    (least, { cells }) => (cells.length === 0 ? least : Math.min(least, cells.findIndex(Boolean))),
    width,
  )
  const padded = sample
    .slice(0, Math.ceil(SAMPLE_CELLS / (width || 1)))
    .map((row) => ({ ...row, cells: Array.from({ length: width }, (_, index) => row.cells[index] ?? null) }))
  return { titleRows, margin, rows: padded.map((row) => withoutMargin(row, margin)) }
}

function withoutMargin(row: SheetRow, margin: number): SheetRow {
  if (margin === 0) return row
  if (row.cells.slice(0, margin).some(Boolean))
    return { ...row, problem: 'The row has a cell at the left of the table.' }
  return {
    ...row,
    cells: row.cells.slice(margin),
    textIndexes: new Set([...(row.textIndexes ?? [])].map((index) => index - margin)),
  }
}
