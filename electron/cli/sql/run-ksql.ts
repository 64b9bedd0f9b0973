/** Runs a script of streaming SQL, and prints its results as they come. */
import { countOf } from '#broker/base'
import { positionAt } from '#broker/data'
import { AppError } from '#contract/errors'
import type { KsqlEvent, KsqlProblem } from '#contract/kafka/ksql'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { joinChanges } from '#logic/sql/ksql-steps'
import { classifySqlType, createCsvFormatter, formatRowAsJson } from '#logic/sql/sql-text'
import { readRunCluster } from '../../platform/local-address.ts'
import type { ChangeCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { pairsFlag, switchFlag, textFlag } from '../flags.ts'
import { createLineFormatter } from '../terminal/output.ts'

export const KSQL_FLAGS = {
  file: textFlag('FILE', 'a script; - reads it from stdin'),
  define: pairsFlag('the value of ${NAME}'),
  latest: switchFlag('queries read only new records, instead of starting at the beginning'),
  'ksql-url': textFlag(
    'URL',
    'with --bootstrap: the server that `loupe ksql serve` or `loupe cluster` starts',
  ),
}

export type KsqlCall = ChangeCall<typeof KSQL_FLAGS>

/** Checks the whole script before it runs any statement. `session` has earlier SET and DEFINE statements. */
export async function runKsql(call: KsqlCall, script: string, session = ''): Promise<void> {
  const { client, connectionId, connection, flags, terminal, options } = call
  const prefix =
    flags.define.map(([name, value]) => `DEFINE ${name} = '${value.replaceAll("'", "''")}';`).join('') +
    session
  const text = prefix + script
  const input = { connectionId, text, startAt: flags.latest ? 'latest' : 'earliest' } as const
  const fail = (problem: KsqlProblem) =>
    new AppError(
      'invalid-input',
      describeProblem(script, { ...problem, start: problem.start - prefix.length }),
    )
  const { steps, problem } = await client.ksql.check(
    { ...input, start: prefix.length, end: text.length },
    options,
  )
  if (problem !== null) throw fail(problem)
  if (steps.length === 0) throw new AppError('invalid-input', 'The script contains no statements.')
  const changes = steps.filter(({ isChange }) => isChange)
  const deletesTopic = changes.some((step) => step.deletesTopic)
  const confirmation =
    changes.length === 0 && !flags['dry-run']
      ? undefined
      : await confirmPlan(call, {
          rows: (flags['dry-run'] ? steps : changes).map(({ label }) => ({ statement: label })),
          notes: deletesTopic ? ['DELETE TOPIC deletes the records. This cannot be undone.'] : [],
          objectName: connection.name,
          isRoutine: !deletesTopic,
        })
  if (confirmation === null) return
  for (const { start, end, isChange } of joinChanges(steps)) {
    if (isChange) {
      const answer = await client.ksql.execute({ ...input, start, end, confirmation }, options)
      for (const message of answer.messages) terminal.note(message)
      if (answer.problem !== null) throw fail(answer.problem)
    } else {
      const failure = await printEvents(call, client.ksql.read({ ...input, start, end }, options))
      if (failure !== null) throw fail(failure)
    }
  }
  const hasOwnServer =
    !call.backend.isApp &&
    flags['ksql-url'] === undefined &&
    call.connection.name !== readRunCluster()?.name &&
    !connectionId.startsWith(`${LOCAL_CONNECTION_ID}#`)
  if (
    hasOwnServer &&
    changes.length > 0 &&
    (await client.ksql.catalog({ connectionId }, options)).queries.length > 0
  )
    terminal.note(
      'Persistent queries stop with this command. To keep them running, open the app or use `loupe ksql serve`.',
    )
}

/** Puts the line and the column before a message that has none. */
function describeProblem(script: string, { message, start }: Pick<KsqlProblem, 'message' | 'start'>): string {
  const { line, column } = positionAt(script, Math.max(0, start))
  return `Line ${line}, column ${column}: ${message.replace(/^Line \d+, column \d+: /i, '')}`
}

/** Returns the problem that ended the statement, or null. */
async function printEvents(
  { flags, terminal }: KsqlCall,
  events: AsyncIterable<KsqlEvent>,
): Promise<KsqlProblem | null> {
  let columns: readonly SqlColumn[] | null = null
  let formatRow: ((row: SqlRow) => string) | null = null
  let errorCount = 0

  const start = (firstRows: readonly SqlRow[]) => {
    const { header, format } = createFormatter(flags, columns ?? [], firstRows)
    formatRow = format
    return header
  }
  for await (const event of events) {
    if (event.type === 'problem') return event
    if (event.type === 'message') terminal.note(event.text)
    if (event.type === 'columns') columns = event.isTable ? [...event.columns, DELETED_COLUMN] : event.columns
    if (event.type === 'rows') {
      const rows = event.rows.map(({ cells, isDeleted }) =>
        [...cells, String(isDeleted)].slice(0, columns?.length),
      )
      const header = formatRow === null ? start(rows) : ''
      await terminal.print(header + rows.map((row) => formatRow?.(row)).join(''))
    }
    if (event.type === 'progress') terminal.report(event.caveats ?? [])
    if (event.type === 'progress' && event.lastError !== null && event.errorCount > errorCount) {
      const { topic, partition, offset, message } = event.lastError
      ;({ errorCount } = event)
      terminal.note(
        `${countOf(errorCount, 'error')} in records, the last at ${topic}-${partition}, offset ${offset}: ${message}`,
      )
    }
  }
  if (columns !== null && formatRow === null) await terminal.print(start([]))
  return null
}

/** The changes of a table include the removal of rows. */
const DELETED_COLUMN = { name: '_deleted', type: 'BOOLEAN' }

/** JSON has one object per line, because a query may never end. In a table, the first rows set the widths. */
function createFormatter(
  { format, spreadsheet }: KsqlCall['flags'],
  columns: readonly SqlColumn[],
  firstRows: readonly SqlRow[],
) {
  if (format === 'json') return { header: '', format: (row: SqlRow) => `${formatRowAsJson(columns, row)}\n` }
  if (format === 'csv') {
    const csv = createCsvFormatter(columns, spreadsheet ? 'spreadsheet' : 'raw')
    return { header: csv.header, format: csv.formatRow }
  }
  const toCells = (row: SqlRow) => row.map((value) => value ?? 'NULL')
  const names = columns.map(({ name }) => name)
  const formatLine = createLineFormatter(
    [names, ...firstRows.map(toCells)],
    columns.map(({ type }) => classifySqlType(type) === 'number'),
  )
  return { header: formatLine(names), format: (row: SqlRow) => formatLine(toCells(row)) }
}
