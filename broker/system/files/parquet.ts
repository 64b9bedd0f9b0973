/** Converts lines of JSON to Parquet with DuckDB, for Connect, exports and SQL. Parquet cannot be written row by row. */

import type { DuckDBConnection, DuckDBDataChunk } from '@duckdb/node-api'
import { MIB } from '../../base/index.ts'

/** A writer keeps a whole row group in memory, and a reader much of it. */
const ROW_GROUP_BYTES = 16 * MIB
/** About the memory that a cell takes besides its text. */
const CELL_OVERHEAD_CHARACTERS = 4

/** Loads DuckDB, which is optional, and opens an empty database that downloads and loads no extension. */
export async function openDuckDb(settings: Readonly<Record<string, string>> = {}) {
  const { DuckDBInstance } = await import('@duckdb/node-api')
  const instance = await DuckDBInstance.create(':memory:', {
    threads: '1',
    autoinstall_known_extensions: 'false',
    autoload_known_extensions: 'false',
    ...settings,
  })
  const connection = await instance.connect()
  const close = () => {
    connection.closeSync()
    instance.closeSync()
  }
  return { connection, close }
}

interface JsonLines {
  readonly file: string
  /** The names of the fields, with their types in DuckDB. */
  readonly columns: readonly (readonly [string, string])[]
  /** DuckDB allocates buffers of several times this size. */
  readonly maxLineBytes: number
}

/** Returns the table function that reads a file of JSON lines. */
export function readJsonLinesSql({ file, columns, maxLineBytes }: JsonLines): string {
  const types = columns.map(([name, type]) => `${quote(name)}: ${quote(type)}`).join(', ')
  return `read_json(${quotePath(file)}, format = 'newline_delimited', hive_partitioning = false, maximum_object_size = ${maxLineBytes}, columns = {${types}})`
}

interface ParquetFile {
  readonly file: string
  readonly codec?: string
  readonly groupRowCount?: number
  readonly groupSizeBytes?: number
}

/** Returns the statement that writes the result of `selectSql` as Parquet. */
export function writeParquetSql(
  selectSql: string,
  { file, codec = 'snappy', groupRowCount, groupSizeBytes }: ParquetFile,
): string {
  const options = [
    `COMPRESSION ${quote(codec === 'none' ? 'uncompressed' : codec)}`,
    ...(groupRowCount === undefined ? [] : [`ROW_GROUP_SIZE ${groupRowCount}`]),
    ...(groupSizeBytes === undefined ? [] : [`ROW_GROUP_SIZE_BYTES ${groupSizeBytes}`]),
  ]
  return `COPY (${selectSql}) TO ${quote(file)} (FORMAT parquet, ${options.join(', ')})`
}

/** Returns the statements that write rows of any size. The database must have one thread, which keeps the order of the rows. */
export function writeLargeParquetSql(selectSql: string, file: string): string {
  const copySql = writeParquetSql(selectSql, { file, codec: 'zstd', groupSizeBytes: ROW_GROUP_BYTES })
  return `SET preserve_insertion_order = false; ${copySql}`
}

/** Yields the rows of the queries as texts, in lists that end at either limit. DuckDB's own chunks have 2,048 rows of any size. */
export async function* streamTexts(
  connection: DuckDBConnection,
  queries: readonly string[],
  limits: Readonly<Record<'rowCount' | 'characterCount', number>>,
): AsyncGenerator<(string | null)[][]> {
  let rows: (string | null)[][] = []
  let characterCount = 0
  for await (const chunk of streamChunks(connection, queries))
    for (let index = 0; index < chunk.rowCount; index += 1) {
      const row = chunk.getRowValues(index).map((value) => (value === null ? null : String(value)))
      for (const text of row) characterCount += (text?.length ?? 0) + CELL_OVERHEAD_CHARACTERS
      rows.push(row)
      if (rows.length < limits.rowCount && characterCount < limits.characterCount) continue
      yield rows
      rows = []
      characterCount = 0
    }
  if (rows.length > 0) yield rows
}

/** Frees what DuckDB holds as soon as it is used, because the garbage collector does not know its size. */
async function* streamChunks(
  connection: DuckDBConnection,
  queries: readonly string[],
): AsyncGenerator<DuckDBDataChunk> {
  for (const sql of queries) {
    const result = await connection.stream(sql)
    let isFinished = false
    try {
      for await (const chunk of result)
        try {
          yield chunk
        } finally {
          chunk.reset()
        }
      isFinished = true
    } finally {
      // An unfinished result keeps its database open, even after the database is closed. The failure of a fetch ends the result.
      if (!isFinished) {
        connection.interrupt()
        await result.fetchChunk().catch(() => {}) // the interruption is expected
      }
    }
  }
}

/** Returns the query for a warning about each decimal column that DuckDB reads as DOUBLE. `pathSql` is a literal. */
export function warnOfRoundedColumnsSql(pathSql: string): string {
  return `SELECT DISTINCT 'The decimal column ' || name || ' can have more than 38 digits, so it is rounded to about 15 digits.'
    FROM parquet_schema(${pathSql}) WHERE precision > 38 ORDER BY 1`
}

/** Quotes the path of a file to read. DuckDB would take it for a pattern. */
export function quotePath(file: string): string {
  return quote(file.replace(/[*?[]/g, '[$&]'))
}

function quote(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}
