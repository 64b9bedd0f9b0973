/** Reads and exports the stored result of a query. */
import fs from 'node:fs'
import path from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { AppError } from '#contract/errors'
import type { SqlColumn, SqlExportFormat, SqlRow } from '#contract/sql'
import { kindOfType, quoteName, quoteText } from '#contract/sql-text'
import { DuckDbSession } from './duckdb-session.ts'
import type { StoredResult } from './engine-contract.ts'

const MAX_PAGE_ROWS = 10_000
const MAX_PAGE_CHARACTERS = 8 * 1024 * 1024
const COPY_OPTIONS = {
  csv: 'FORMAT csv, HEADER',
  json: 'FORMAT json, ARRAY true',
  ndjson: 'FORMAT json',
  parquet: 'FORMAT parquet, COMPRESSION zstd',
} as const

export function readRows(
  result: StoredResult & { readonly offset: number },
  signal: AbortSignal,
): Promise<SqlRow[]> {
  return withResult(result, signal, (connection) => selectRows(connection, result))
}

/** Returns one page of the table `result`. */
export async function selectRows(
  connection: DuckDBConnection,
  result: Omit<StoredResult, 'resultFile'> & { readonly offset: number },
): Promise<SqlRow[]> {
  const count = Math.max(0, Math.min(MAX_PAGE_ROWS, result.rowCount - result.offset))
  const stream = await connection.stream(
    `SELECT ${result.columns.map(asText).join(', ')} FROM (FROM result LIMIT ${count} OFFSET ${result.offset})`,
  )
  const rows: SqlRow[] = []
  let characters = 0
  for await (const chunk of stream) {
    for (let index = 0; index < chunk.rowCount && characters < MAX_PAGE_CHARACTERS; index++) {
      const row = chunk.getRowValues(index).map((value) => (value === null ? null : String(value)))
      characters += row.reduce((sum, value) => sum + (value?.length ?? 0) + 4, 0)
      rows.push(row)
    }
  }
  return rows
}

/** @throws AppError already-exists. */
export async function exportResult(
  result: StoredResult & { readonly format: SqlExportFormat; readonly filePath: string },
  signal: AbortSignal,
): Promise<null> {
  const { format, filePath } = result
  if (fs.existsSync(filePath))
    throw new AppError('already-exists', `${filePath} exists already. Enter another name.`)
  fs.mkdirSync(path.dirname(filePath), { recursive: true })
  const columns =
    format === 'csv' || format === 'parquet'
      ? result.columns.map(format === 'csv' ? asText : forParquet).join(', ')
      : '*'
  try {
    await withResult(result, signal, (connection) =>
      connection.run(
        `COPY (SELECT ${columns} FROM result LIMIT ${result.rowCount}) TO ${quoteText(filePath)} (${COPY_OPTIONS[format]})`,
      ),
    )
    return null
  } catch (error) {
    fs.rmSync(filePath, { force: true })
    throw error
  }
}

function asText({ name, type }: SqlColumn): string {
  const column = quoteName(name)
  return `${kindOfType(type) === 'nested' ? `to_json(${column})` : column}::VARCHAR AS ${column}`
}

/** A sum of integers is a HUGEINT, which DuckDB writes to Parquet as a rounded DOUBLE. */
function forParquet({ name, type }: SqlColumn): string {
  const column = quoteName(name)
  const exact = type.replace(/\bU?HUGEINT(?=$|[,)[])/g, 'DECIMAL(38,0)')
  return exact === type ? column : `CAST(${column} AS ${exact}) AS ${column}`
}

async function withResult<T>(
  { resultFile }: StoredResult,
  signal: AbortSignal,
  task: (connection: DuckDBConnection) => Promise<T>,
): Promise<T> {
  const session = await DuckDbSession.open({
    file: resultFile,
    settings: { access_mode: 'READ_ONLY', threads: '1', memory_limit: '1GiB' },
  })
  try {
    return await session.use(signal, task)
  } finally {
    session.close()
  }
}
