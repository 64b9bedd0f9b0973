/** Prints results as a table, as JSON or as CSV. A list has the same columns in a terminal, in a pipe and in CSV. */

import { countOf, isObject } from '#broker/base'
import { formatCsvText, SENTENCE_FIELD, showQuotes } from '#broker/data'
import { approximate, type Caveat, listMessages, mergeCaveats } from '#contract/caveat'
import { ACCURACY_MARKS, type Figure, numberOf } from '#contract/figure'
import type { BackendCall, Call } from '../call.ts'
import type { FORMAT_FLAGS } from '../flags.ts'

import { COLUMN_GAP, measureColumns, padCells } from './pad-cells.ts'
import { EXIT_CODES, toPrintableText } from './terminal.ts'

/** Outside a terminal, a longer value is printed in full, but does not widen its column. */
const MAX_COLUMN_WIDTH = 60
/** For a table that the user approves. Only a list of hundreds of partitions or a large schema is longer. */
export const MAX_PLAN_CELL_LINES = 40
const NOT_ASCII = /[^ -~]/

/** A figure is a marked number in a table. JSON has its kind in a further field, such as `lagAccuracy`. */
type Cell = string | number | boolean | null | readonly (string | number)[] | Figure
export type Row = Readonly<Record<string, Cell>>
export type OutputCall = Pick<Call<typeof FORMAT_FLAGS>, 'flags' | 'terminal'> &
  Partial<Pick<BackendCall<typeof FORMAT_FLAGS>, 'listCaveats'>>

/** Prints the given fields of each row. JSON is an array. */
export async function printRows<Field extends string>(
  { flags, terminal, listCaveats }: OutputCall,
  fields: readonly Field[],
  rows: readonly Readonly<Record<Field, Cell>>[],
): Promise<void> {
  if (flags.format === 'table') return terminal.print(await formatTable(fields, rows))
  if (flags.format === 'json') {
    const objects = rows.map((row) =>
      toJsonRow(Object.fromEntries(fields.map((field) => [field, row[field]]))),
    )
    return terminal.print(`${JSON.stringify(objects, null, 2)}\n`)
  }
  const lines = [fields, ...rows.map((row) => fields.map((field) => row[field]))]
  await terminal.print(lines.map((cells) => formatCsvLine({ flags }, cells)).join(''))
  terminal.report(
    fields.flatMap((field) =>
      describeRoughCells(
        field,
        rows.map((row) => row[field]),
        listCaveats?.() ?? [],
      ),
    ),
  )
}

/** A number in CSV has no mark, because programs add it up. The reason is omitted if a caveat of the result gives it. */
function describeRoughCells(field: string, cells: readonly Cell[], caveats: readonly Caveat[]): Caveat[] {
  const figures = cells.flatMap((cell) => (isFigure(cell) && 'roughValue' in cell ? cell : []))
  const reportedReasons = new Set(listMessages(caveats))
  const reason = figures.find((figure) => !reportedReasons.has(figure.reason))?.reason ?? ''
  const message = `The ${field} is not exact in ${countOf(figures.length, 'row')}. ${reason}`.trimEnd()
  return figures.length === 0 ? [] : [approximate('unknown', message)]
}

export function formatCsvLine({ flags }: Pick<OutputCall, 'flags'>, cells: readonly Cell[]): string {
  const form = flags.spreadsheet ? 'spreadsheet' : 'raw'
  const values = cells.map((cell) => (isFigure(cell) ? numberOf(cell) : cell))
  return `${values.map((value) => (typeof value === 'number' ? value : formatCsvText(String(value ?? ''), form))).join(',')}\n`
}

/** Prints one object: its facts, and its lists as tables. CSV has only the first list, and JSON also has the `caveats`. */
export async function printObject(
  call: OutputCall,
  facts: Row,
  lists: Readonly<Record<string, readonly Row[]>>,
) {
  const { flags, terminal } = call
  const fieldsOf = (rows: readonly Row[]) => Object.keys(rows[0] ?? {})
  if (flags.format === 'json') {
    const caveats = mergeCaveats([...(call.listCaveats?.() ?? []), ...terminal.caveats])
    const object = { ...toJsonRow(facts), ...lists, ...(caveats.length > 0 && { caveats }) }
    return terminal.print(`${JSON.stringify(object, null, 2)}\n`)
  }
  if (flags.format === 'csv') {
    const [rows = [facts]] = Object.values(lists)
    return printRows(call, fieldsOf(rows), rows)
  }
  const factRows = Object.entries(facts).map(([name, cell]) => [toHeading(name), toShownText(name, cell)])
  const formatFact = createLineFormatter(factRows, [])
  const tables = await Promise.all(
    Object.values(lists).flatMap((rows) => (rows.length === 0 ? [] : formatTable(fieldsOf(rows), rows))),
  )
  return terminal.print([factRows.map(formatFact).join(''), ...tables].join('\n'))
}

export async function formatTable<Field extends string>(
  fields: readonly Field[],
  rows: readonly Readonly<Record<Field, Cell>>[],
  maxCellLines?: number,
): Promise<string> {
  const lines = [
    fields.map(toHeading),
    ...rows.map((row) => fields.map((field) => toShownText(field, row[field]))),
  ]
  const isNumber = fields.map((field) =>
    rows.some((row) => typeof row[field] === 'number' || isFigure(row[field])),
  )
  // A script that reads a table through a pipe expects one line for each row.
  if (!isTerminal()) return lines.map(createLineFormatter(lines, isNumber)).join('')
  const { columns: width } = process.stdout
  const widths = measureColumns(lines)
  const fits = widths.reduce((sum, each) => sum + each + COLUMN_GAP.length, 0) <= width + COLUMN_GAP.length
  // The libraries that measure and wrap text take about 15 ms to load, and most tables need neither.
  if (fits && !lines.some((cells) => cells.some((cell) => NOT_ASCII.test(cell))))
    return lines.map((cells) => padCells(cells, { widths, isRightAligned: isNumber })).join('')
  return (await import('./fit-table.ts')).fitTable(lines, isNumber, { width, maxCellLines })
}

/** Returns a function that pads cells to the column widths of `sampleLines`. */
export function createLineFormatter(
  sampleLines: readonly (readonly string[])[],
  isRightAligned: readonly boolean[],
) {
  const widths = measureColumns(sampleLines).map((width) => Math.min(MAX_COLUMN_WIDTH, width))
  const formatLine = (cells: readonly string[]) =>
    padCells(cells.map(toPrintableText), { widths, isRightAligned })
  return Object.assign(formatLine, { widths })
}

function isTerminal(): boolean {
  return process.stdout.isTTY && process.stdout.columns > 0
}

function toShownText(field: string, cell: Cell | undefined): string {
  const mark = isFigure(cell) && 'roughValue' in cell ? ACCURACY_MARKS[cell.kind].sign : ''
  const text = `${mark}${String((isFigure(cell) ? numberOf(cell) : cell) ?? '-')}`
  return isTerminal() && SENTENCE_FIELD.test(field) ? showQuotes(text) : text
}

function isFigure(cell: unknown): cell is Figure {
  return isObject(cell) && 'kind' in cell && 'readAtMs' in cell
}

/** Replaces each figure with its number and its accuracy, for JSON output and for assistants. */
export function toJsonRow(row: object): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(row).flatMap(([field, cell]) =>
      isFigure(cell)
        ? [
            [field, numberOf(cell)],
            [`${field}Accuracy`, cell.kind],
          ]
        : [[field, cell]],
    ),
  )
}

export function toHeading(field: string): string {
  return field.replace(/[A-Z]/g, '-$&').toUpperCase()
}

/** Prints why a change or a check has failed, and returns the exit code. What a result lacks is a caveat instead. */
export function reportFailures(
  { terminal }: Pick<OutputCall, 'terminal'>,
  failures: readonly string[],
): number {
  for (const failure of new Set(failures)) terminal.note(failure)
  return failures.length === 0 ? 0 : EXIT_CODES.failed
}

/** Fields that only JSON has, because they are long lists. */
export function listJsonFields<Field extends string>({ flags }: OutputCall, ...fields: Field[]): Field[] {
  return flags.format === 'json' ? fields : []
}
