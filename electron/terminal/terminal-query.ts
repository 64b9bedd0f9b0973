/**
 * Executes a query from `npm run sql` and formats its output. This code runs in the app if the app is running, and
 * otherwise in the command-line process.
 */
import { z } from 'zod'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { CsvForm } from '#contract/logic/csv-text'
import { SqlScope, SqlStatement } from '#contract/sql'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import type { SqlService } from '../services/sql/sql-service.ts'
import { createFormatter } from './sql-output.ts'

const MAX_ROWS = 100_000_000

export const TerminalQuery = SqlStatement.omit({ connectionId: true }).extend({
  /** The name or id of the connection. Default: the local cluster. */
  connection: z.string().optional(),
  scope: SqlScope,
  format: z.enum(['table', 'csv', 'json']),
  hasHeader: z.boolean(),
  csvForm: CsvForm.default('raw'),
  filesFolder: z.string(),
  limits: z.partialRecord(z.enum(['memoryBytes', 'timeoutMs']), z.int().positive()),
})
export type TerminalQuery = z.infer<typeof TerminalQuery>

/** One chunk of the command’s output. Only the last chunk contains `exitCode`. */
export const TerminalOutput = z
  .object({ stdout: z.string(), notice: z.string(), exitCode: z.int() })
  .partial()
export type TerminalOutput = z.infer<typeof TerminalOutput>

export type RunTerminalQuery = (query: TerminalQuery, context: CallContext) => AsyncIterable<TerminalOutput>

interface QueryDependencies extends CallContext, Pick<AppServices, 'connections'> {
  readonly sql: SqlService
}

/** Runs a query and yields its output. If the query fails, yields the error message and exit code 1. */
export async function* runTerminalQuery(
  query: TerminalQuery,
  dependencies: QueryDependencies,
): AsyncGenerator<TerminalOutput> {
  try {
    yield* streamResult(query, dependencies)
  } catch (error) {
    if (dependencies.signal.aborted) return
    if (!(error instanceof AppError)) throw error
    const { offset } = error.detail
    const linesBeforeError = typeof offset === 'number' ? query.text.slice(0, offset).split('\n') : null
    const location =
      linesBeforeError === null
        ? ''
        : `Line ${linesBeforeError.length}, column ${(linesBeforeError.at(-1)?.length ?? 0) + 1}: `
    yield { notice: location + error.message, exitCode: 1 }
  }
}

async function* streamResult(
  query: TerminalQuery,
  { sql, connections, ...context }: QueryDependencies,
): AsyncGenerator<TerminalOutput> {
  const { text, parameters, scope, filesFolder, connection = LOCAL_CONNECTION_ID } = query
  const profiles = await connections.list({}, context)
  const profile =
    profiles.find(({ name }) => name === connection) ?? profiles.find(({ id }) => id === connection)
  if (profile === undefined)
    throw new AppError(
      'not-found',
      `The connection ${connection} does not exist. Available connections: ${profiles.map(({ name }) => name).join(', ')}.`,
    )
  const statement = { connectionId: ConnectionId.parse(profile.id), text, parameters }
  const limits = { ...query.limits, resultRows: MAX_ROWS }
  for await (const run of sql.run(statement, { scope, filesFolder, limits }, context)) {
    if (!('result' in run) || run.result === null) continue
    const { columns, rowCount, notes, isTruncated } = run.result
    let offset = 0
    let rows = await sql.service.rows({ runId: run.id, offset }, context)
    const formatter = createFormatter(query, columns, rows)
    yield { stdout: formatter.start }
    while (rows.length > 0) {
      yield { stdout: rows.map((row, index) => formatter.formatRow(row, offset + index)).join('') }
      offset += rows.length
      rows = offset < rowCount ? await sql.service.rows({ runId: run.id, offset }, context) : []
    }
    yield { stdout: formatter.end }
    for (const notice of notes) yield { notice }
    if (isTruncated) yield { notice: `The result was truncated at the limit of ${rowCount} rows.` }
    yield { exitCode: 0 }
  }
}
