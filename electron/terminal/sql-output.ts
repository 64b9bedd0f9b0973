/** The output formats of `npm run sql`. */

import { classifySqlType, createCsvFormatter, formatRowAsJson } from '#contract/logic/sql-text'
import type { SqlColumn, SqlRow } from '#contract/sql'
import type { SqlFlags } from './sql-flags.ts'

/** Maximum column width in the `table` format. A longer value is printed in full, but does not widen its column. */
const MAX_COLUMN_WIDTH = 60

export interface OutputFormatter {
  readonly start: string
  readonly formatRow: (row: SqlRow, index: number) => string
  readonly end: string
}

/**
 * Returns the formatter for the selected output format. In the `table` format, the column widths are computed from
 * `firstRows`.
 */
export function createFormatter(
  { format, hasHeader, csvForm }: Pick<SqlFlags, 'format' | 'hasHeader' | 'csvForm'>,
  columns: readonly SqlColumn[],
  firstRows: readonly SqlRow[],
): OutputFormatter {
  const names = columns.map(({ name }) => name)
  if (format === 'csv') {
    const { header, formatRow } = createCsvFormatter(columns, csvForm)
    return { start: hasHeader ? header : '', formatRow, end: '' }
  }
  if (format === 'json')
    return {
      start: '[',
      formatRow: (row, index) => (index > 0 ? ',\n' : '') + formatRowAsJson(columns, row),
      end: ']\n',
    }
  const widths = names.map((name, index) =>
    Math.min(
      MAX_COLUMN_WIDTH,
      Math.max(name.length, ...firstRows.map((row) => toPrintableText(row[index]).length)),
    ),
  )
  const formatTableRow = (row: SqlRow) => {
    const cells = columns.map(({ type }, index) =>
      toPrintableText(row[index])[classifySqlType(type) === 'number' ? 'padStart' : 'padEnd'](
        widths[index] ?? 0,
      ),
    )
    return `${cells.join('  ').trimEnd()}\n`
  }
  return {
    start: formatTableRow(names) + formatTableRow(widths.map((width) => '-'.repeat(width))),
    formatRow: formatTableRow,
    end: '',
  }
}

/** Replaces control characters with spaces, so that record contents cannot inject terminal escape sequences. */
function toPrintableText(value: string | null | undefined): string {
  return (value ?? 'NULL').replace(/\p{Cc}/gu, ' ')
}
