/** `loupe sql` and `npm run sql` */

import { MIB } from '#broker/base'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import { FormatName } from '#contract/payload-formats'
import { classifySqlType, createCsvFormatter, formatRowAsJson } from '#logic/sql/sql-text'
import type { Call } from '../call.ts'
import { readCommand } from '../command.ts'
import { createWaitReporter } from '../connection/wait-for-registry.ts'
import { choiceFlag, type FORMAT_FLAGS, integerFlag, pairsFlag, switchFlag } from '../flags.ts'
import { OWN_FORMAT_FLAGS, readFormatFlags } from '../records/format-flags.ts'
import { runSql } from '../sql/run-sql.ts'
import { createLineFormatter } from '../terminal/output.ts'
import { readUserFile } from '../terminal/read-input.ts'

const MAX_ROWS = 100_000_000

const FLAGS = {
  header: switchFlag('print the header row of csv output for a single column too'),
  'no-header': switchFlag('print csv output without its header row'),
  param: pairsFlag('the value of :NAME'),
  newest: switchFlag('use only the newest 10,000 records of each topic'),
  memory: integerFlag('memory for DuckDB (default: 1024)', { min: 128, max: 1_048_576, placeholder: 'MIB' }),
  timeout: integerFlag('time limit, excluding the time to read topics (default: 120)', {
    min: 1,
    max: 86_400,
    placeholder: 'SECONDS',
  }),
  'key-format': choiceFlag(
    'how to decode the keys of all topics in the query',
    FormatName.options,
    undefined,
  ),
  'value-format': { ...choiceFlag('', FormatName.options, undefined), description: 'the same for values' },
  ...OWN_FORMAT_FLAGS,
}

export const sql = readCommand({
  usage: 'sql <query>',
  summary: 'run a SQL query over topics and the files in the current directory; - reads it from stdin',
  examples: [
    'sql "SELECT status, count(*) FROM orders GROUP BY ALL"',
    'sql "FROM orders WHERE id = :id" --param id=42 --format json',
  ],
  flags: FLAGS,
  run: async (call) => {
    const { client, flags, terminal, options } = call
    const [text = ''] = call.args
    const reportWait = createWaitReporter(terminal)
    const { runId, columns, rowCount } = await runSql(call, {
      text: text === '-' ? await readUserFile(text, terminal) : text,
      parameters: Object.fromEntries(flags.param.map(([name, value]) => [name.replace(/^:/, ''), value])),
      scope: flags.newest ? 'newest' : 'all',
      formats: await readFormatFlags(call),
      filesFolder: process.cwd(),
      limits: {
        resultRows: MAX_ROWS,
        ...(flags.memory === undefined ? {} : { memoryBytes: flags.memory * MIB }),
        ...(flags.timeout === undefined ? {} : { timeoutMs: flags.timeout * 1_000 }),
      },
      onProgress: ({ step, doneRecords, totalRecords, isWaiting }) => {
        reportWait(isWaiting ? step : null)
        if (!isWaiting)
          terminal.progress(totalRecords === 0 ? step : `${step}: ${doneRecords} of ${totalRecords} records`)
      },
    })
    let offset = 0
    let rows = await client.sql.rows({ runId, offset }, options)
    const { start, formatRow, end } = createFormatter(flags, columns, rows)
    await terminal.print(start)
    while (rows.length > 0) {
      await terminal.print(rows.map((row, index) => formatRow(row, offset + index)).join(''))
      offset += rows.length
      rows = offset < rowCount ? await client.sql.rows({ runId, offset }, options) : []
    }
    await terminal.print(end)
  },
})

interface Formatter {
  readonly start: string
  readonly formatRow: (row: SqlRow, index: number) => string
  readonly end: string
}

/** In a table, `firstRows` determine the column widths. */
function createFormatter(
  {
    format,
    header,
    'no-header': omitsHeader,
    spreadsheet,
  }: Call<typeof FLAGS & typeof FORMAT_FLAGS>['flags'],
  columns: readonly SqlColumn[],
  firstRows: readonly SqlRow[],
): Formatter {
  if (format === 'csv') {
    const csv = createCsvFormatter(columns, spreadsheet ? 'spreadsheet' : 'raw')
    // A single column is a list of values, which scripts read with `$(…)` or `xargs`.
    const hasHeader = !omitsHeader && (header || columns.length > 1)
    return { start: hasHeader ? csv.header : '', formatRow: csv.formatRow, end: '' }
  }
  if (format === 'json')
    return {
      start: '[',
      formatRow: (row, index) => (index > 0 ? ',\n' : '') + formatRowAsJson(columns, row),
      end: ']\n',
    }
  const toCells = (row: SqlRow) => row.map((value) => value ?? 'NULL')
  const names = columns.map(({ name }) => name)
  const formatLine = createLineFormatter(
    [names, ...firstRows.map(toCells)],
    columns.map(({ type }) => classifySqlType(type) === 'number'),
  )
  return {
    start: formatLine(names) + formatLine(formatLine.widths.map((width) => '-'.repeat(width))),
    formatRow: (row) => formatLine(toCells(row)),
    end: '',
  }
}
