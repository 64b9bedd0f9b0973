/** The output formats of `npm run sql`. */
import type { SqlColumn, SqlRow } from '#contract/sql'
import { kindOfType, rowJson } from '#contract/sql-text'
import type { SqlFlags } from './sql-flags.ts'

/** A longer value is printed completely, but does not widen its column. */
const MAX_COLUMN_WIDTH = 60

export interface OutputFormat {
  readonly start: string
  readonly row: (row: SqlRow, index: number) => string
  readonly end: string
}

/** `firstRows` determine the widths of a table. */
export function outputFormat(
  { format, hasHeader }: Pick<SqlFlags, 'format' | 'hasHeader'>,
  columns: readonly SqlColumn[],
  firstRows: readonly SqlRow[],
): OutputFormat {
  const names = columns.map(({ name }) => name)
  if (format === 'csv') return { start: hasHeader ? csvLine(names) : '', row: csvLine, end: '' }
  if (format === 'json')
    return { start: '[', row: (row, index) => (index > 0 ? ',\n' : '') + rowJson(columns, row), end: ']\n' }
  const widths = names.map((name, index) =>
    Math.min(
      MAX_COLUMN_WIDTH,
      Math.max(name.length, ...firstRows.map((row) => printable(row[index]).length)),
    ),
  )
  const line = (row: SqlRow) => {
    const cells = columns.map(({ type }, index) =>
      printable(row[index])[kindOfType(type) === 'number' ? 'padStart' : 'padEnd'](widths[index] ?? 0),
    )
    return `${cells.join('  ').trimEnd()}\n`
  }
  return { start: line(names) + line(widths.map((width) => '-'.repeat(width))), row: line, end: '' }
}

/** NULL is an empty field. An empty string is quoted. */
function csvLine(row: SqlRow): string {
  return `${row.map((value) => (value !== null && /^$|[",\r\n]/.test(value) ? `"${value.replaceAll('"', '""')}"` : (value ?? ''))).join(',')}\n`
}

/** Records must not send control sequences to the terminal. */
function printable(value: string | null | undefined): string {
  return (value ?? 'NULL').replace(/\p{Cc}/gu, ' ')
}
