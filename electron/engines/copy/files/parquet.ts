/** Reads and writes Parquet files with DuckDB. */
import { createReadStream } from 'node:fs'
import { rm } from 'node:fs/promises'
import type { DuckDBConnection, DuckDBType } from '@duckdb/node-api'
import { describeError, MIB } from '#broker/base'
import {
  openDuckDb,
  quotePath,
  readJsonLinesSql,
  streamTexts,
  warnOfRoundedColumnsSql,
  writeLargeParquetSql,
} from '#broker/system'
import { AppError } from '#contract/errors'
import { classifySqlType, formatValueAsJson, quoteIdentifier } from '#logic/sql/sql-text'
import type { Cell, FileRow, FileRows } from './file-rows.ts'

/** DuckDB reads lines in buffers of twice the longest line, and of at least twice this size. */
const MIN_LINE_BUFFER_BYTES = 4 * MIB
const CHUNK_LIMITS = { rowCount: 2_048, characterCount: MIB }
/** A file is read once. By default, DuckDB caches it, and keeps hundreds of megabytes that it has freed. */
const SETTINGS = {
  memory_limit: '1GB',
  enable_external_file_cache: 'false',
  read_ahead_depth: '0',
  allocator_flush_threshold: '1MB',
  allocator_bulk_deallocation_flush_threshold: '1MB',
}

/** The columns of an export. Payloads are text, or base64 if their encoding column says so. The headers are JSON. */
const COLUMNS = [
  ['partition', 'INTEGER'],
  ['offset', 'BIGINT'],
  ['timestamp', 'BIGINT'],
  ...['key', 'headers', 'value', 'keyEncoding', 'valueEncoding', 'original'].map(
    (name) => [name, 'VARCHAR'] as const,
  ),
] as const

/** Converts a file with the lines of `recordAsFlatJson`. Parquet is columnar, and cannot be written record by record. */
export async function convertToParquet(sourcePath: string, targetPath: string): Promise<void> {
  const { connection, close } = await requireDuckDb()
  try {
    const maxLineBytes = Math.max(MIN_LINE_BUFFER_BYTES, await measureLongestLine(sourcePath))
    const rows = readJsonLinesSql({ file: sourcePath, columns: COLUMNS, maxLineBytes })
    await connection.run(writeLargeParquetSql(`SELECT * FROM ${rows}`, targetPath))
  } catch (cause) {
    await rm(targetPath, { force: true })
    throw toParquetError(`${targetPath} cannot be written`, cause)
  } finally {
    close()
  }
}

async function measureLongestLine(file: string): Promise<number> {
  let [longestBytes, lineBytes] = [0, 0]
  const pieces: AsyncIterable<Buffer> = createReadStream(file, { highWaterMark: MIB })
  for await (const piece of pieces)
    for (let start = 0; start < piece.length;) {
      const end = piece.indexOf(0x0a, start) + 1 || piece.length
      lineBytes += end - start
      longestBytes = Math.max(longestBytes, lineBytes)
      if (piece[end - 1] === 0x0a) lineBytes = 0
      start = end
    }
  return longestBytes
}

export function readParquet(filePath: string): FileRows {
  let readCount = 0
  let totalCount = 1
  const losses: string[] = []
  async function* readRows(connection: DuckDBConnection): AsyncGenerator<FileRow[]> {
    const table = `read_parquet(${quotePath(filePath)}, hive_partitioning=false)`
    const query = async (sql: string) => (await connection.runAndReadAll(sql)).getRows()
    totalCount = Number((await query(`SELECT count(*) FROM ${table}`))[0]?.[0]) || 1
    const types = (await connection.run(`SELECT * FROM ${table} LIMIT 0`)).columnTypes()
    const columns = (await query(`DESCRIBE SELECT * FROM ${table}`)).map(([name, type], index) =>
      describeColumn(String(name), String(type), types[index]),
    )
    const warnings = await query(warnOfRoundedColumnsSql(quotePath(filePath)))
    losses.splice(0, losses.length, ...warnings.map(String))
    const sql = `SELECT ${columns.map((column) => `(${column.sql})::VARCHAR`).join(', ')} FROM ${table}`
    readCount = 0
    for await (const rows of streamTexts(connection, [sql], CHUNK_LIMITS))
      yield rows.map((row) => {
        readCount += 1
        const cells = columns.map(({ name, toCell }, index) => {
          const text = row[index]
          return [name, typeof text === 'string' ? toCell(text) : null] as const
        })
        return { line: readCount, text: null, cells: new Map(cells) }
      })
    // A stream that fails ends like a complete one.
    if (readCount > 0 && readCount < totalCount)
      throw new AppError('invalid-input', `It is damaged after row ${readCount}.`)
  }
  return {
    notes: [],
    losses,
    fraction: () => readCount / totalCount,
    async *chunks() {
      const { connection, close } = await requireDuckDb()
      try {
        yield* readRows(connection)
      } catch (cause) {
        // Words of DuckDB.
        if (describeError(cause).startsWith('Out of Memory'))
          throw toParquetError(
            `${filePath} needs more than the limit of 1 GB. Write it with smaller row groups`,
            cause,
          )
        throw toParquetError(`${filePath} is not a complete Parquet file`, cause)
      } finally {
        close()
      }
    },
  }
}

/** Selects each column as text, so that no number is rounded. */
function describeColumn(
  name: string,
  type: string,
  structure: DuckDBType | undefined,
): { name: string; sql: string; toCell: (text: string) => Cell } {
  const column = quoteIdentifier(name)
  if (type === 'BLOB') return { name, sql: `base64(${column})`, toCell: (text) => ({ text, isBase64: true }) }
  if (/^TIMESTAMP[\w ]*$/.test(type)) {
    const utcTime = type.endsWith('_NS')
      ? `make_timestamp_ns(epoch_ns(${column}))`
      : `make_timestamp(epoch_us(${column}))`
    const sql = `coalesce(replace(${utcTime}::VARCHAR, ' ', 'T') || 'Z', ${column}::VARCHAR)` // infinity has no epoch
    return { name, sql, toCell: (text) => ({ text }) }
  }
  const toJsonCell = (text: string) => {
    const json = formatValueAsJson(type, text)
    return { text: json, json }
  }
  if (classifySqlType(type) === 'nested') {
    const hasBase64Values = /(value"?|,) BLOB\)(\[\])?$/i.test(type)
    const base64Paths = listBlobPaths(structure)
    return {
      name,
      sql: `to_json(${encodeBlobsSql(column, structure)})::VARCHAR`,
      toCell: (text) => ({ ...toJsonCell(text), hasBase64Values, base64Paths }),
    }
  }
  const isLiteral = /INT(EGER)?$|^(BOOLEAN|FLOAT|DOUBLE|DECIMAL)/.test(type)
  const toCell = (text: string) => (isLiteral && !/nan|inf/.test(text) ? toJsonCell(text) : { text })
  return { name, sql: `${column}::VARCHAR`, toCell }
}

/** Converts the bytes inside a nested value to base64. DuckDB's JSON would have its own escapes, such as \x22. */
function encodeBlobsSql(sql: string, type: DuckDBType | undefined): string {
  if (type === undefined || !String(type).includes('BLOB')) return sql
  if ('entryNames' in type) {
    const fields = type.entryNames.map(
      (name, index) =>
        `${quoteIdentifier(name)} := ${encodeBlobsSql(`(${sql}).${quoteIdentifier(name)}`, type.entryTypes[index])}`,
    )
    return `CASE WHEN ${sql} IS NOT NULL THEN struct_pack(${fields.join(', ')}) END`
  }
  const item = 'item' // an inner lambda needs only its own item, so it may hide the outer one
  if ('keyType' in type) {
    const key = encodeBlobsSql(`(${item}).key`, type.keyType)
    const value = encodeBlobsSql(`(${item}).value`, type.valueType)
    return `map_from_entries(list_transform(map_entries(${sql}), lambda ${item}: {k: ${key}, v: ${value}}))`
  }
  if ('valueType' in type)
    return `list_transform(${sql}, lambda ${item}: ${encodeBlobsSql(item, type.valueType)})`
  return String(type) === 'BLOB' ? `base64(${sql})` : sql
}

function listBlobPaths(type: DuckDBType | undefined): (string | null)[][] {
  if (type === undefined) return []
  if ('entryNames' in type)
    return type.entryNames.flatMap((name, index) =>
      listBlobPaths(type.entryTypes[index]).map((path) => [name, ...path]),
    )
  if ('valueType' in type) return listBlobPaths(type.valueType).map((path) => [null, ...path])
  return String(type) === 'BLOB' ? [[]] : []
}

/** @throws AppError with code `unsupported` if DuckDB is not available. */
export function requireDuckDb() {
  return openDuckDb(SETTINGS).catch((cause: unknown) => {
    throw new AppError(
      'unsupported',
      'Parquet needs DuckDB, which cannot be loaded. Select another format.',
      { cause },
    )
  })
}

function toParquetError(subject: string, cause: unknown): AppError {
  return new AppError('invalid-input', `${subject}: ${describeError(cause).split('\n')[0]}`, { cause })
}
