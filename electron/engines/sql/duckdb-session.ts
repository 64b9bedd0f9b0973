/**
 * A DuckDB instance for SQL queries. It never installs or loads extensions automatically. JSON, Parquet and ICU are
 * built in.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base'
import { AppError } from '#contract/errors'
import { quoteStringLiteral } from '#logic/sql/sql-text'

/**
 * DuckDB ignores an interrupt that arrives before a statement starts, so the interrupt is repeated at this interval.
 */
const INTERRUPT_INTERVAL_MS = 20

/** With the defaults of DuckDB 2.0, a saved query would give another result without an error. */
const DIALECT_SETTINGS = {
  /** A column that is only NULL is an INTEGER, also in an exported Parquet file. */
  legacy_disable_null_type: 'true',
  /** `~` must match the whole text. */
  regex_match_operator_semantics: 'full',
} as const

export interface SessionOptions {
  readonly file: string
  /** DuckDB configuration options. */
  readonly settings: Readonly<Record<string, string>>
}

export class DuckDbSession {
  /** The caller closes the connection. */
  readonly connect: () => Promise<DuckDBConnection>
  readonly close: () => void

  private constructor(connect: () => Promise<DuckDBConnection>, close: () => void) {
    this.connect = connect
    this.close = close
  }

  /** @throws AppError with code `unsupported` if DuckDB is not installed. */
  static async open({ file, settings }: SessionOptions): Promise<DuckDbSession> {
    const { DuckDBInstance } = await import('@duckdb/node-api').catch((cause: unknown) => {
      throw new AppError(
        'unsupported',
        `SQL needs DuckDB, which cannot be loaded: ${describeError(cause).split('\n')[0]}`,
        { cause },
      )
    })
    const instance = await DuckDBInstance.create(file, {
      autoinstall_known_extensions: 'false',
      autoload_known_extensions: 'false',
      ...DIALECT_SETTINGS,
      ...settings,
    })
    const session = new DuckDbSession(
      () => instance.connect(),
      () => instance.closeSync(),
    )
    // With `type_pushdown`, a cast of a CSV column parses the text again as the new type, and so ignores its time zone.
    await session.withConnection(new AbortController().signal, (connection) =>
      connection.run("SET GLOBAL TimeZone = 'UTC'; SET GLOBAL disabled_optimizers = 'type_pushdown'"),
    )
    return session
  }

  /**
   * Runs a task on a new connection. If `signal` aborts, the task is interrupted, and the promise rejects with the
   * abort reason.
   */
  async withConnection<T>(
    signal: AbortSignal,
    task: (connection: DuckDBConnection) => Promise<T>,
  ): Promise<T> {
    signal.throwIfAborted()
    const connection = await this.connect()
    const timer = setInterval(() => {
      if (signal.aborted) connection.interrupt()
    }, INTERRUPT_INTERVAL_MS)
    try {
      return await task(connection)
    } catch (error) {
      signal.throwIfAborted()
      throw error
    } finally {
      clearInterval(timer)
      connection.closeSync()
    }
  }

  /** Runs a statement and returns its rows, with every value converted to a string. */
  queryAsStrings(sql: string, signal: AbortSignal): Promise<string[][]> {
    return this.withConnection(signal, async (connection) =>
      (await connection.runAndReadAll(sql)).getRows().map((row) => row.map(String)),
    )
  }
}

/** Returns statements that permanently limit the file access of a session to these folders. */
export function restrictFileAccessSql(folders: readonly string[]): string {
  return `SET allowed_directories = [${folders.map(quoteStringLiteral).join(', ')}]::VARCHAR[]; SET enable_external_access = false; SET lock_configuration = true`
}
