/** Reads and exports the stored result of a query. */
import fs from 'node:fs'
import path from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { streamTexts, writeLargeParquetSql } from '#broker/ecosystem/parquet'
import { AppError } from '#contract/errors'
import {
  classifySqlType,
  createCsvFormatter,
  formatValueAsJson,
  quoteIdentifier,
} from '#contract/logic/sql/sql-text'
import type { SqlColumn, SqlRow } from '#contract/sql'
import { DuckDbSession } from './duckdb-session.ts'
import type { ExportCall, StoredResult } from './engine-contract.ts'

const PAGE_LIMITS = { rowCount: 10_000, characterCount: 8 * 1024 * 1024 }

export function readRows(
  result: StoredResult & { readonly offset: number },
  signal: AbortSignal,
): Promise<SqlRow[]> {
  return withResultConnection(result, signal, (connection) => selectRows(connection, result))
}

/** Returns one page of the table `result`. */
export async function selectRows(
  connection: DuckDBConnection,
  result: Omit<StoredResult, 'resultFile'> & { readonly offset: number },
): Promise<SqlRow[]> {
  const rowCount = Math.max(0, Math.min(PAGE_LIMITS.rowCount, result.rowCount - result.offset))
  const sql = `SELECT ${result.columns.map(textExpression).join(', ')} FROM (FROM result LIMIT ${rowCount} OFFSET ${result.offset})`
  for await (const rows of streamTexts(connection, sql, PAGE_LIMITS)) return rows
  return []
}

/** Yields all rows in pages. Unlike calls of `readRows`, it reads each of DuckDB's chunks once. */
export async function* readPages(result: StoredResult, signal: AbortSignal): AsyncGenerator<SqlRow[]> {
  const session = await openResult(result)
  const connection = await session.connect()
  try {
    for await (const rows of streamRows(
      connection,
      result.columns.map(textExpression).join(', '),
      result.rowCount,
    )) {
      signal.throwIfAborted()
      yield rows
    }
  } finally {
    connection.closeSync()
    session.close()
  }
}

/** Writes the result to a new file. Throws an `already-exists` error if the file exists. */
export async function exportResult(result: ExportCall, signal: AbortSignal): Promise<null> {
  const { format, filePath } = result
  if (fs.existsSync(filePath))
    throw new AppError('already-exists', `${filePath} already exists. Enter another name.`)
  fs.mkdirSync(path.dirname(filePath), { recursive: true, mode: 0o700 })
  const formatLines = format === 'csv' ? formatCsv : formatJson
  try {
    await withResultConnection<unknown>(result, signal, (connection) =>
      format === 'parquet'
        ? connection.run(
            writeLargeParquetSql(
              `SELECT ${result.columns.map(parquetExpression).join(', ')} FROM result LIMIT ${result.rowCount}`,
              filePath,
            ),
          )
        : fs.promises.writeFile(filePath, formatLines(connection, result), { signal }),
    )
    return null
  } catch (error) {
    fs.rmSync(filePath, { force: true })
    throw error
  }
}

async function* formatCsv(
  connection: DuckDBConnection,
  { columns, rowCount, csvForm }: ExportCall,
): AsyncGenerator<string> {
  const { header, formatRow } = createCsvFormatter(columns, csvForm)
  // In a file with one column, a reader would take a semicolon or a bar in the values for the separator.
  const quoteSingleCell = (line: string) =>
    columns.length === 1 ? line.replace(/^[^"\n]*[;|\t].*/, '"$&"') : line
  yield quoteSingleCell(header)
  for await (const rows of streamRows(connection, columns.map(textExpression).join(', '), rowCount))
    yield rows.map((row) => quoteSingleCell(formatRow(row))).join('')
}

/** DuckDB's own export writes NaN and Infinity without quotes, which is not JSON. */
async function* formatJson(
  connection: DuckDBConnection,
  { format, columns, rowCount }: ExportCall,
): AsyncGenerator<string> {
  const fields = columns.map(({ name }) => `${quoteIdentifier(name)}: ${quoteIdentifier(name)}`)
  const isArray = format === 'json'
  let separator = '\t'
  if (isArray) yield '[\n'
  for await (const rows of streamRows(connection, `to_json({${fields.join(', ')}})::VARCHAR`, rowCount)) {
    const objects = rows.map(([json = null]) => formatValueAsJson('JSON', json))
    yield isArray ? separator + objects.join(',\n\t') : `${objects.join('\n')}\n`
    separator = ',\n\t'
  }
  if (isArray) yield '\n]\n'
}

async function* streamRows(
  connection: DuckDBConnection,
  selectList: string,
  rowCount: number,
): AsyncGenerator<SqlRow[]> {
  let readCount = 0
  for await (const rows of streamTexts(
    connection,
    `SELECT ${selectList} FROM result LIMIT ${rowCount}`,
    PAGE_LIMITS,
  )) {
    readCount += rows.length
    yield rows
  }
  if (readCount < rowCount)
    throw new AppError(
      'invalid-input',
      `The result could be read only up to row ${readCount}. Run the query again.`,
    )
}

function textExpression({ name, type }: SqlColumn): string {
  const column = quoteIdentifier(name)
  // DuckDB's client drops one byte order mark from the start of a text.
  if (type === 'VARCHAR')
    return `if(ascii(${column}) = 65279, chr(65279) || ${column}, ${column}) AS ${column}`
  return `${classifySqlType(type) === 'nested' ? `to_json(${column})` : column}::VARCHAR AS ${column}`
}

/**
 * Casts HUGEINT columns, such as sums of integers, to DECIMAL. Without the cast, DuckDB writes them to Parquet as
 * DOUBLE and loses precision. Also casts arrays of a fixed size to lists, because pyarrow cannot read the file if such
 * an array is NULL.
 */
function parquetExpression({ name, type }: SqlColumn): string {
  const column = quoteIdentifier(name)
  const exactType = type
    .replace(/\bU?HUGEINT(?=$|[,)[])/g, 'DECIMAL(38,0)')
    .replace(/\[\d+\](?=$|[,)[])/g, '[]')
  return exactType === type ? column : `CAST(${column} AS ${exactType}) AS ${column}`
}

function openResult({ resultFile }: StoredResult): Promise<DuckDbSession> {
  return DuckDbSession.open({
    file: resultFile,
    settings: { access_mode: 'READ_ONLY', threads: '1', memory_limit: '1GiB' },
  })
}

async function withResultConnection<T>(
  result: StoredResult,
  signal: AbortSignal,
  task: (connection: DuckDBConnection) => Promise<T>,
): Promise<T> {
  const session = await openResult(result)
  try {
    return await session.withConnection(signal, task)
  } finally {
    session.close()
  }
}
