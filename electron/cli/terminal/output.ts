/** Prints results as a table, as JSON or as CSV. The field names of JSON and CSV are part of the released interface. */

import { SENTENCE_FIELD, showQuotes } from '#broker/base/quoted-text'
import { type Caveat, incomplete } from '#contract/caveat'
import { ACCURACY_MARKS, type Figure, numberOf } from '#contract/figure'
import type { Gap } from '#contract/gaps'
import { formatCsvText } from '#contract/logic/text/csv-text'
import type { Call } from '../call.ts'
import type { FORMAT_FLAGS } from '../flags.ts'
import { hasFailedRead } from '../watch-caveats.ts'
import { fitTable } from './fit-table.ts'
import { EXIT_CODES, toPrintableText } from './terminal.ts'

/** Outside a terminal, a longer value is printed in full, but does not widen its column. */
const MAX_COLUMN_WIDTH = 60
/** For a table that the user approves. Only a list of hundreds of partitions or a large schema is longer. */
export const MAX_PLAN_CELL_LINES = 40
const MARKED_NUMBER = /^[≥≤≈]\d+$/

type Cell = string | number | boolean | null | readonly (string | number)[]
export type Row = Readonly<Record<string, Cell>>
export type OutputCall = Pick<Call<typeof FORMAT_FLAGS>, 'flags' | 'terminal'>

/** Prints the given fields of each row. JSON is an array. */
export function printRows<Field extends string>(
  { flags, terminal }: OutputCall,
  fields: readonly Field[],
  rows: readonly Readonly<Record<Field, Cell>>[],
): Promise<void> {
  if (flags.format === 'table') return terminal.print(formatTable(fields, rows))
  if (flags.format === 'json') {
    const objects = rows.map((row) => Object.fromEntries(fields.map((field) => [field, row[field]])))
    return terminal.print(`${JSON.stringify(objects, null, 2)}\n`)
  }
  const lines = [fields, ...rows.map((row) => fields.map((field) => row[field]))]
  return terminal.print(lines.map((cells) => formatCsvLine({ flags }, cells)).join(''))
}

export function formatCsvLine({ flags }: Pick<OutputCall, 'flags'>, cells: readonly Cell[]): string {
  const form = flags.spreadsheet ? 'spreadsheet' : 'raw'
  return `${cells.map((cell) => (typeof cell === 'number' ? cell : formatCsvText(toText(cell, ''), form))).join(',')}\n`
}

/** Prints one object: its facts, and its lists as tables. CSV has only the first list. */
export function printObject(call: OutputCall, facts: Row, lists: Readonly<Record<string, readonly Row[]>>) {
  const { flags, terminal } = call
  const fieldsOf = (rows: readonly Row[]) => Object.keys(rows[0] ?? {})
  if (flags.format === 'json') return terminal.print(`${JSON.stringify({ ...facts, ...lists }, null, 2)}\n`)
  if (flags.format === 'csv') {
    const [rows = [facts]] = Object.values(lists)
    return printRows(call, fieldsOf(rows), rows)
  }
  const factRows = Object.entries(facts).map(([name, cell]) => [toHeading(name), toShownText(name, cell)])
  const formatFact = createLineFormatter(factRows, [])
  const tables = Object.values(lists).flatMap((rows) =>
    rows.length === 0 ? [] : formatTable(fieldsOf(rows), rows),
  )
  return terminal.print([factRows.map(formatFact).join(''), ...tables].join('\n'))
}

export function formatTable<Field extends string>(
  fields: readonly Field[],
  rows: readonly Readonly<Record<Field, Cell>>[],
  maxCellLines?: number,
): string {
  const lines = [
    fields.map(toHeading),
    ...rows.map((row) => fields.map((field) => toShownText(field, row[field]))),
  ]
  const isNumber = fields.map((field) =>
    rows.some((row) => typeof row[field] === 'number' || MARKED_NUMBER.test(String(row[field]))),
  )
  // A script that reads a table through a pipe expects one line for each row.
  return isTerminal() && fields.length > 0
    ? fitTable(lines, isNumber, { width: process.stdout.columns, maxCellLines })
    : lines.map(createLineFormatter(lines, isNumber)).join('')
}

/** Returns a function that pads cells to the column widths of `sampleLines`. */
export function createLineFormatter(
  sampleLines: readonly (readonly string[])[],
  isRightAligned: readonly boolean[],
) {
  const widths = (sampleLines[0] ?? []).map((_, index) =>
    Math.min(
      MAX_COLUMN_WIDTH,
      sampleLines.reduce((width, cells) => Math.max(width, cells[index]?.length ?? 0), 0),
    ),
  )
  const formatLine = (cells: readonly string[]) => {
    const paddedCells = cells.map((cell, index) =>
      toPrintableText(cell)[isRightAligned[index] ? 'padStart' : 'padEnd'](widths[index] ?? 0),
    )
    return `${paddedCells.join('  ').trimEnd()}\n`
  }
  return Object.assign(formatLine, { widths })
}

function isTerminal(): boolean {
  return process.stdout.isTTY && process.stdout.columns > 0
}

/** True if the output is a table in a terminal. Any other output keeps its released form. */
export function isForPeople({ flags }: Pick<OutputCall, 'flags'>): boolean {
  return flags.format === 'table' && isTerminal()
}

function toShownText(field: string, cell: Cell | undefined): string {
  const text = toText(cell, '-')
  return isTerminal() && SENTENCE_FIELD.test(field) ? showQuotes(text) : text
}

function toText(cell: Cell | undefined, nullText: string): string {
  return cell === null || cell === undefined ? nullText : String(cell)
}

export function toHeading(field: string): string {
  return field.replace(/[A-Z]/g, '-$&').toUpperCase()
}

/** Prints why a result is incomplete, and returns the exit code. */
export function reportWarnings(
  { terminal }: Pick<OutputCall, 'terminal'>,
  warnings: readonly string[],
): number {
  terminal.report(warnings.map((message) => incomplete('unreadable', message)))
  return warnings.length === 0 ? 0 : EXIT_CODES.failed
}

/**
 * Prints what an answer lacks, and returns the exit code. A part that the login may not see, or that the cluster does
 * not offer, is no failure.
 */
export function reportGaps(
  call: Pick<OutputCall, 'terminal'>,
  { warnings = [], gaps = [] }: { readonly warnings?: readonly string[]; readonly gaps?: readonly Gap[] },
): number {
  const isOptional = (warning: string) => /\((\w+_AUTHORIZATION_FAILED|UNSUPPORTED_VERSION)\)$/.test(warning)
  const reasons = [...gaps.map(({ reason }) => reason), ...warnings.filter(isOptional)]
  call.terminal.report(reasons.map((reason) => incomplete('unknown', reason)))
  return reportWarnings(
    call,
    warnings.filter((warning) => !isOptional(warning)),
  )
}

/** Scripts read CSV by position, so a released list gets no further column there. */
export function listOwnerField({ flags }: OutputCall): 'owner'[] {
  return flags.format === 'csv' ? [] : ['owner']
}

/** Marks a figure that is not exact in a table. JSON and CSV keep the number, as released. */
export function toFigureCell({ flags }: OutputCall, figure: Figure): Cell {
  return flags.format === 'table' && 'roughValue' in figure
    ? `${ACCURACY_MARKS[figure.kind].sign}${figure.roughValue}`
    : numberOf(figure)
}

/** Fields that only JSON has, because a table says the same in a note. */
export function listJsonFields<Field extends string>({ flags }: OutputCall, ...fields: Field[]): Field[] {
  return flags.format === 'json' ? fields : []
}

/** Returns the field `gaps` for `printObject`, if the format is JSON and the result has gaps. */
export function toGapList({ flags }: OutputCall, gaps: readonly Gap[]): Record<string, readonly Gap[]> {
  return flags.format === 'json' && gaps.length > 0 ? { gaps } : {}
}

/** Prints caveats that no result of the contract has, and returns the exit code. */
export function reportCaveats(
  { terminal }: Pick<OutputCall, 'terminal'>,
  caveats: readonly Caveat[],
): number {
  terminal.report(caveats)
  return hasFailedRead(caveats) ? EXIT_CODES.failed : 0
}
