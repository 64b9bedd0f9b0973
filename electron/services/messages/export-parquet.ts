/**
 * Exports records to a Parquet file. Parquet is a columnar format and cannot be written record by record. The records
 * are therefore first written to a temporary file, which DuckDB then converts.
 */
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import type * as DuckDB from '@duckdb/node-api'
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { type ExportOptions, type ExportProgress, exportRecords } from './export-records.ts'

/** Maximum size of a record in the temporary file. DuckDB allocates buffers of several times this size. */
const MAX_RECORD_BYTES = 128 * 1024 * 1024

const DUCKDB_LIMITS = { threads: '1', memory_limit: '1GB' } as const

/**
 * The columns of the Parquet file. Text payloads are stored unchanged. Binary payloads are stored as base64, and the
 * `keyEncoding` or `valueEncoding` column then contains `base64`. The headers are a JSON list.
 */
const COLUMNS =
  "{partition:'INTEGER','offset':'BIGINT','timestamp':'BIGINT',key:'VARCHAR',headers:'VARCHAR',value:'VARCHAR',keyEncoding:'VARCHAR',valueEncoding:'VARCHAR'}"

/** @throws The same errors as `exportRecords`, and AppError with code `unsupported` if DuckDB is not available. */
export async function* exportParquet(options: Omit<ExportOptions, 'format'>): AsyncGenerator<ExportProgress> {
  const { filePath } = options
  if (existsSync(filePath)) throw new AppError('invalid-input', `${filePath} already exists.`)
  const duckdb = await loadDuckDb()
  const temporaryPath = `${filePath}.records`
  try {
    yield* exportRecords({ ...options, filePath: temporaryPath, format: 'columns' })
  } finally {
    // After an error, the temporary file has already been deleted, so nothing is converted. If the user stopped the
    // export, the records that were read so far are converted.
    if (existsSync(temporaryPath)) await convertToParquet(duckdb, temporaryPath, filePath)
  }
}

/** Loads DuckDB. Call this before reading records, so that the export fails early if DuckDB is missing. */
async function loadDuckDb(): Promise<typeof DuckDB> {
  try {
    return await import('@duckdb/node-api')
  } catch (cause) {
    throw new AppError(
      'unsupported',
      'Parquet needs DuckDB, which cannot be loaded. Select another format.',
      { cause },
    )
  }
}

async function convertToParquet(
  { DuckDBInstance }: typeof DuckDB,
  sourcePath: string,
  targetPath: string,
): Promise<void> {
  try {
    const instance = await DuckDBInstance.create(':memory:', DUCKDB_LIMITS)
    const connection = await instance.connect()
    try {
      const readSql = `read_json(${quoteSqlString(sourcePath)}, format='newline_delimited', columns=${COLUMNS}, maximum_object_size=${MAX_RECORD_BYTES})`
      await connection.run(
        `COPY (SELECT * FROM ${readSql}) TO ${quoteSqlString(targetPath)} (FORMAT parquet, COMPRESSION zstd)`,
      )
    } finally {
      connection.closeSync()
      instance.closeSync()
    }
  } catch (cause) {
    await rm(targetPath, { force: true })
    throw new AppError(
      'invalid-input',
      `${targetPath} cannot be written: ${describeError(cause).split('\n')[0]}`,
      {
        cause,
      },
    )
  } finally {
    await rm(sourcePath, { force: true })
  }
}

function quoteSqlString(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}
