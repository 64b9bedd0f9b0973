/** A DuckDB instance with limits. It never downloads or loads extensions: JSON, Parquet and ICU are built in. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { quoteText } from '#contract/sql-text'

/**
 * DuckDB ignores an interrupt that arrives before a statement starts, so the interrupt is repeated at this interval.
 */
const INTERRUPT_INTERVAL_MS = 20

export interface SessionOptions {
  readonly file: string
  /** Settings of DuckDB. */
  readonly settings: Readonly<Record<string, string>>
}

export class DuckDbSession {
  readonly #connect: () => Promise<DuckDBConnection>
  readonly close: () => void

  private constructor(connect: () => Promise<DuckDBConnection>, close: () => void) {
    this.#connect = connect
    this.close = close
  }

  /** @throws AppError unsupported if DuckDB is not installed. */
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
      ...settings,
    })
    const session = new DuckDbSession(
      () => instance.connect(),
      () => instance.closeSync(),
    )
    await session.use(new AbortController().signal, (connection) =>
      connection.run("SET GLOBAL TimeZone = 'UTC'"),
    )
    return session
  }

  /** Runs a task with its own connection. An abort interrupts the task, which then rejects with the reason. */
  async use<T>(signal: AbortSignal, task: (connection: DuckDBConnection) => Promise<T>): Promise<T> {
    signal.throwIfAborted()
    const connection = await this.#connect()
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

  /** Returns the rows of a statement as strings. */
  texts(sql: string, signal: AbortSignal): Promise<string[][]> {
    return this.use(signal, async (connection) =>
      (await connection.runAndReadAll(sql)).getRows().map((row) => row.map(String)),
    )
  }
}

/** Returns statements that permanently limit the file access of a session to these folders. */
export function restrictTo(folders: readonly string[]): string {
  return `SET allowed_directories = [${folders.map(quoteText).join(', ')}]::VARCHAR[]; SET enable_external_access = false; SET lock_configuration = true`
}
