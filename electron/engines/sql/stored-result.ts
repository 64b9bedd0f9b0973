/** Reads and exports the stored result of a query. */

import fs from 'node:fs'
import path from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { MIB } from '#broker/base'
import { streamTexts, writeLargeParquetSql } from '#broker/system'
import { AppError } from '#contract/errors'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import { classifySqlType, createCsvFormatter, formatValueAsJson, quoteIdentifier } from '#logic/sql/sql-text'
import { DuckDbSession } from './duckdb-session.ts'
import type { ExportCall, StoredResult } from './engine-contract.ts'

const PAGE_LIMITS = { rowCount: 10_000, characterCount: 8 * 1024 * 1024 }
/** The size of the rows that one query reads, if they have the average size. */
const RANGE_BYTES = 16 * MIB
const MEMORY_LIMIT = '1GiB'
/** DuckDB keeps the blocks that it has read until it reaches its memory limit. */
const EVICT_BLOCKS_SQL = `SET memory_limit = '64MiB'; SET memory_limit = '${MEMORY_LIMIT}';`
const SMALL_MEMORY_BYTES = 256 * MIB

/**
 * Prepares the session that writes a result file. Texts are not compressed: DuckDB decompresses 2,048 texts to read one of them,
 * and compresses long texts very slowly. The write-ahead log is skipped, because it takes several copies of 2,048 rows in memory.
 */
export const RESULT_SETTINGS_SQL = `SET disabled_compression_methods = 'dict_fsst,fsst,zstd';
  SET wal_autocheckpoint = '0B'; SET auto_checkpoint_skip_wal_threshold = 0`

export function readRows(
  result: StoredResult & { readonly offset: number },
  signal: AbortSignal,
): Promise<SqlRow[]> {
  return withResultConnection(result, signal, (connection) => selectRows(connection, result))
}

/** Returns one page of the table `result`. */
export async function selectRows(
  connection: DuckDBConnection,
  result: StoredResult & { readonly offset: number },
): Promise<SqlRow[]> {
  const queries = selectRangesSql(result, result.columns.map(textExpression).join(', '), {
    from: result.offset,
    to: Math.min(result.rowCount, result.offset + PAGE_LIMITS.rowCount),
  })
  for await (const rows of streamTexts(connection, queries, PAGE_LIMITS)) return rows
  return []
}

/** Yields all rows in pages. Unlike calls of `readRows`, it reads each of DuckDB's chunks once. */
export async function* readPages(result: StoredResult, signal: AbortSignal): AsyncGenerator<SqlRow[]> {
  const session = await openResult(result)
  const connection = await session.connect()
  try {
    for await (const rows of streamRows(connection, result.columns.map(textExpression).join(', '), result)) {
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
        ? writeParquet(connection, result, signal)
        : fs.promises.writeFile(filePath, formatLines(connection, result), { signal }),
    )
    return null
  } catch (error) {
    fs.rmSync(filePath, { force: true })
    throw error
  }
}

/** One statement cannot evict blocks as it goes. It first runs with little memory, which suffices unless the rows are very large. */
async function writeParquet(
  connection: DuckDBConnection,
  result: ExportCall,
  signal: AbortSignal,
): Promise<void> {
  const sql = writeLargeParquetSql(
    `SELECT ${result.columns.map(parquetExpression).join(', ')} FROM result LIMIT ${result.rowCount}`,
    result.filePath,
  )
  if (fs.statSync(result.resultFile).size > SMALL_MEMORY_BYTES)
    try {
      await connection.run(`SET memory_limit = '${SMALL_MEMORY_BYTES}B'; ${sql}`)
      return
    } catch {
      // The second attempt reports any error that more memory does not prevent.
      signal.throwIfAborted()
      fs.rmSync(result.filePath, { force: true })
    }
  await connection.run(`SET memory_limit = '${MEMORY_LIMIT}'; ${sql}`)
}

async function* formatCsv(connection: DuckDBConnection, result: ExportCall): AsyncGenerator<string> {
  const { columns, csvForm } = result
  const { header, formatRow } = createCsvFormatter(columns, csvForm)
  // In a file with one column, a reader would take a semicolon or a bar in the values for the separator.
  const quoteSingleCell = (line: string) =>
    columns.length === 1 ? line.replace(/^[^"\n]*[;|\t].*/, '"$&"') : line
  yield quoteSingleCell(header)
  for await (const rows of streamRows(connection, columns.map(textExpression).join(', '), result))
    yield rows.map((row) => quoteSingleCell(formatRow(row))).join('')
}

/** DuckDB's own export writes NaN and Infinity without quotes, which is not JSON. */
async function* formatJson(connection: DuckDBConnection, result: ExportCall): AsyncGenerator<string> {
  const { format, columns } = result
  const fields = columns.map(({ name }) => `${quoteIdentifier(name)}: ${quoteIdentifier(name)}`)
  const isArray = format === 'json'
  let separator = '\t'
  if (isArray) yield '[\n'
  for await (const rows of streamRows(connection, `to_json({${fields.join(', ')}})::VARCHAR`, result)) {
    const objects = rows.map(([json = null]) => formatValueAsJson('JSON', json))
    yield isArray ? separator + objects.join(',\n\t') : `${objects.join('\n')}\n`
    separator = ',\n\t'
  }
  if (isArray) yield '\n]\n'
}

async function* streamRows(
  connection: DuckDBConnection,
  selectList: string,
  result: StoredResult,
): AsyncGenerator<SqlRow[]> {
  const { rowCount } = result
  const queries = selectRangesSql(result, selectList, { from: 0, to: rowCount }).map(
    (sql) => EVICT_BLOCKS_SQL + sql,
  )
  let readCount = 0
  for await (const rows of streamTexts(connection, queries, PAGE_LIMITS)) {
    readCount += rows.length
    yield rows
  }
  if (readCount < rowCount)
    throw new AppError(
      'invalid-input',
      `The result could be read only up to row ${readCount}. Run the query again.`,
    )
}

/** Returns queries for consecutive ranges of rows. With LIMIT and OFFSET, DuckDB would load 2,048 rows of any size. */
function selectRangesSql(
  { resultFile, columns, rowCount }: StoredResult,
  selectList: string,
  { from, to }: Readonly<Record<'from' | 'to', number>>,
): string[] {
  const rangeRowCount = Math.ceil((RANGE_BYTES * rowCount) / fs.statSync(resultFile).size)
  // The aliases keep a column of the result from hiding `rowid`.
  const aliases = columns.map((_, index) => `c${index}`).join(', ')
  const names = columns.map(({ name }, index) => `c${index} AS ${quoteIdentifier(name)}`).join(', ')
  const queries: string[] = []
  for (let start = from; start < to; start += rangeRowCount)
    queries.push(
      `SELECT ${selectList} FROM (SELECT ${names} FROM result t(${aliases}) WHERE rowid >= ${start} AND rowid < ${Math.min(to, start + rangeRowCount)})`,
    )
  return queries
}

function textExpression({ name, type }: SqlColumn): string {
  const column = quoteIdentifier(name)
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
    settings: { access_mode: 'READ_ONLY', threads: '1', memory_limit: MEMORY_LIMIT },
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
