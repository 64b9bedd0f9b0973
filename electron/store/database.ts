/**
 * The app's embedded database: DuckDB, in one file of the data directory. DuckDB is a native module that starts
 * threads, so it is loaded on first use. If it cannot be loaded, only features that need the database fail.
 */
import fs from 'node:fs'
import path from 'node:path'
import type * as DuckDB from '@duckdb/node-api'
import { describeError, type Logger } from '#broker/base/logger'
import { AppError } from '#contract/errors'

/** Without these limits, DuckDB uses all cores and most of the memory. */
const RESOURCE_LIMITS = { threads: '2', memory_limit: '512MB' } as const

/**
 * The block size of new database files. With the default of 256 KiB, the tables of metric samples waste a third of each
 * block.
 */
const BLOCK_SIZE = { default_block_size: '65536' } as const

const CANCEL_CHECK_INTERVAL_MS = 50

/** Matches fatal errors. After a fatal error, DuckDB rejects all statements until the file is reopened. */
const FATAL_ERROR = /FATAL Error|database has been invalidated/

export type SqlValue = string | number | null
export type SqlRow = Readonly<Record<string, unknown>>

interface OpenDatabase {
  readonly instance: DuckDB.DuckDBInstance
  readonly connection: DuckDB.DuckDBConnection
  readonly scanConnection: DuckDB.DuckDBConnection
  /** The statements in progress. The connections must stay open until all these statements finish. */
  readonly runningStatements: Set<Promise<unknown>>
}

export interface DatabaseOptions {
  readonly dataDirectory: string
  readonly logger: Logger
  /** SQL that creates the missing tables. It runs whenever the database is opened. */
  readonly schema: string
  /** Loads the native module. Tests replace it. */
  readonly load?: () => Promise<typeof DuckDB>
}

/**
 * Returns true if the error means that the disk is full. DuckDB errors have no codes, so this function looks for the
 * operating system's error text in the message.
 */
export function isDiskFull(error: unknown): boolean {
  return /no space left|not enough space|quota exceeded/i.test(describeError(error))
}

export class Database {
  readonly #options: DatabaseOptions
  readonly #file: string
  #openPromise: Promise<OpenDatabase> | null = null
  #closePromise: Promise<void> = Promise.resolve()
  #lastScan: Promise<unknown> = Promise.resolve()

  constructor(options: DatabaseOptions) {
    this.#options = options
    this.#file = path.join(options.dataDirectory, 'loupe.duckdb')
  }

  /**
   * Runs a statement and returns its rows. `values` are bound to `$1`, `$2` and so on. Throws an `unsupported` error if
   * DuckDB is not available.
   */
  run(sql: string, values: readonly SqlValue[] = []): Promise<readonly SqlRow[]> {
    return this.#withDatabase(async ({ connection }) =>
      (await connection.runAndReadAll(sql, [...values])).getRowObjects(),
    )
  }

  /**
   * Like `run`, but for a query that can take seconds. It uses a separate connection, so it does not delay other
   * statements. Long queries run one at a time, because each of them occupies a thread that Node.js also needs for file
   * I/O and DNS lookups.
   */
  scan(sql: string, values: readonly SqlValue[] = [], signal?: AbortSignal): Promise<readonly SqlRow[]> {
    const runQuery = async ({ scanConnection: connection }: OpenDatabase) => {
      // Poll instead of using an abort listener, because DuckDB ignores an interrupt that arrives before the query
      // starts.
      const timer = setInterval(() => signal?.aborted && connection.interrupt(), CANCEL_CHECK_INTERVAL_MS)
      try {
        signal?.throwIfAborted()
        // Pass `undefined` instead of an empty list, so that DuckDB skips the separate prepare step.
        const reader = await connection.runAndReadAll(sql, values.length === 0 ? undefined : [...values])
        return reader.getRowObjects()
      } catch (error) {
        signal?.throwIfAborted()
        throw error
      } finally {
        clearInterval(timer)
      }
    }
    const result = this.#lastScan.then(() => this.#withDatabase(runQuery))
    this.#lastScan = result.catch(() => null) // the caller receives the error
    return result
  }

  /**
   * Adds rows to a table with DuckDB's appender, which is much faster than `INSERT`. Numbers are converted to the
   * column types. Throws an `unsupported` error if DuckDB is not available.
   */
  append(table: string, rows: readonly (readonly SqlValue[])[]): Promise<void> {
    return this.#withDatabase(async ({ connection }) => {
      const appender = await connection.createAppender(table)
      try {
        for (const row of rows) {
          for (const value of row) {
            if (value === null) appender.appendNull()
            else if (typeof value === 'string') appender.appendVarchar(value)
            else appender.appendDouble(value)
          }
          appender.endRow()
        }
      } finally {
        appender.closeSync()
      }
    })
  }

  async close(): Promise<void> {
    await this.#lastScan
    await this.#closePromise
    const openDatabase = await this.#openPromise?.catch(() => null)
    this.#openPromise = null
    if (openDatabase) await closeWhenIdle(openDatabase)
  }

  /**
   * Runs a task, and first opens the database if necessary. After a fatal error, such as a failed checkpoint on a full
   * disk, the next call reopens the database.
   */
  async #withDatabase<Result>(task: (database: OpenDatabase) => Promise<Result>): Promise<Result> {
    this.#openPromise ??= this.#open()
    const openPromise = this.#openPromise
    const database = await openPromise.catch((error: unknown) => {
      if (isDiskFull(error) && this.#openPromise === openPromise) this.#openPromise = null
      throw error
    })
    const taskPromise = task(database)
    database.runningStatements.add(taskPromise)
    try {
      return await taskPromise
    } catch (error) {
      if (FATAL_ERROR.test(describeError(error)) && this.#openPromise === openPromise) {
        this.#openPromise = null
        this.#closePromise = closeWhenIdle(database)
      }
      throw error
    } finally {
      database.runningStatements.delete(taskPromise)
    }
  }

  async #open(): Promise<OpenDatabase> {
    const { load = () => import('@duckdb/node-api') } = this.#options
    try {
      await this.#closePromise
      const duckdb = await load()
      fs.mkdirSync(path.dirname(this.#file), { recursive: true })
      return await this.#openFile(duckdb).catch((error: unknown) => {
        if (isDiskFull(error)) throw error
        this.#renameDamagedFile(error)
        return this.#openFile(duckdb)
      })
    } catch (error) {
      this.#options.logger.warn('the database is not available', { error: describeError(error) })
      throw new AppError('unsupported', `DuckDB cannot be used: ${describeError(error).split('\n')[0]}`, {
        cause: error,
      })
    }
  }

  async #openFile({ DuckDBInstance }: typeof DuckDB): Promise<OpenDatabase> {
    const instance = await DuckDBInstance.create(this.#file, { ...RESOURCE_LIMITS, ...BLOCK_SIZE })
    const connection = await instance.connect()
    try {
      await connection.run(this.#options.schema)
      return { instance, connection, scanConnection: await instance.connect(), runningStatements: new Set() }
    } catch (error) {
      connection.closeSync()
      instance.closeSync()
      throw error
    }
  }

  /** Renames a damaged file, so that the app can start with an empty database. */
  #renameDamagedFile(error: unknown): void {
    const renamedFile = `${this.#file}.unreadable-${process.pid}`
    this.#options.logger.error('a damaged database was renamed', {
      file: this.#file,
      renamedFile,
      error: describeError(error),
    })
    for (const suffix of ['', '.wal']) {
      if (fs.existsSync(this.#file + suffix)) fs.renameSync(this.#file + suffix, renamedFile + suffix)
    }
  }
}

async function closeWhenIdle({
  instance,
  connection,
  scanConnection,
  runningStatements,
}: OpenDatabase): Promise<void> {
  await Promise.allSettled(runningStatements)
  connection.closeSync()
  scanConnection.closeSync()
  instance.closeSync()
}
