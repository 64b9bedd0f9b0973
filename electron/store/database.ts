/**
 * The app's embedded database: DuckDB, in one file of the data directory. DuckDB is a native module that starts
 * threads. It is loaded at the first use. If it cannot be loaded, only features that need the database fail.
 */
import fs from 'node:fs'
import path from 'node:path'
import type * as DuckDB from '@duckdb/node-api'
import { describeError, type Logger } from '#broker/base/logger'
import { AppError } from '#contract/errors'

/** Limits for DuckDB. Without limits, it uses all cores and most of the memory. */
const LIMITS = { threads: '2', memory_limit: '512MB' } as const

/**
 * The block size of new files. With the default of 256 KiB, the tables of metric samples waste a third of each block.
 */
const BLOCK_SIZE = { default_block_size: '65536' } as const

const CANCEL_CHECK_MS = 50

/** After such an error, DuckDB refuses all statements until the file is opened again. */
const FATAL_ERROR = /FATAL Error|database has been invalidated/

export type SqlValue = string | number | null
export type SqlRow = Readonly<Record<string, unknown>>

interface OpenDatabase {
  readonly instance: DuckDB.DuckDBInstance
  readonly connection: DuckDB.DuckDBConnection
  readonly scanConnection: DuckDB.DuckDBConnection
  /** The statements in progress. The connections must stay open until they end. */
  readonly running: Set<Promise<unknown>>
}

export interface DatabaseOptions {
  readonly dataDirectory: string
  readonly logger: Logger
  /** Creates missing tables. Runs at every start. */
  readonly schema: string
  /** Loads the native module. Tests replace it. */
  readonly load?: () => Promise<typeof DuckDB>
}

/** DuckDB has no error codes, but it quotes the message of the operating system. */
export function isDiskFull(error: unknown): boolean {
  return /no space left|not enough space|quota exceeded/i.test(describeError(error))
}

export class Database {
  readonly #options: DatabaseOptions
  readonly #file: string
  #opening: Promise<OpenDatabase> | null = null
  #closing: Promise<void> = Promise.resolve()
  #lastScan: Promise<unknown> = Promise.resolve()

  constructor(options: DatabaseOptions) {
    this.#options = options
    this.#file = path.join(options.dataDirectory, 'loupe.duckdb')
  }

  /** Runs a statement with the parameters `$1`, `$2` and returns its rows. @throws AppError unsupported. */
  run(sql: string, values: readonly SqlValue[] = []): Promise<readonly SqlRow[]> {
    return this.#use(async ({ connection }) =>
      (await connection.runAndReadAll(sql, [...values])).getRowObjects(),
    )
  }

  /**
   * Like `run`, for a query that can take seconds. It has its own connection, so it does not delay other statements. Such
   * queries run one at a time, because each one occupies a thread that Node.js also needs for files and DNS.
   */
  scan(sql: string, values: readonly SqlValue[] = [], signal?: AbortSignal): Promise<readonly SqlRow[]> {
    const read = async ({ scanConnection: connection }: OpenDatabase) => {
      // Poll instead of using an abort listener, because DuckDB ignores an interrupt that arrives before the query
      // starts.
      const timer = setInterval(() => signal?.aborted && connection.interrupt(), CANCEL_CHECK_MS)
      try {
        signal?.throwIfAborted()
        // Pass undefined instead of an empty list, so that DuckDB skips the separate prepare step.
        const reader = await connection.runAndReadAll(sql, values.length === 0 ? undefined : [...values])
        return reader.getRowObjects()
      } catch (error) {
        signal?.throwIfAborted()
        throw error
      } finally {
        clearInterval(timer)
      }
    }
    const result = this.#lastScan.then(() => this.#use(read))
    this.#lastScan = result.catch(() => null) // the caller receives the error
    return result
  }

  /**
   * Adds rows to a table, much faster than `INSERT`. Numbers are converted to the types of the columns.
   * @throws AppError unsupported.
   */
  append(table: string, rows: readonly (readonly SqlValue[])[]): Promise<void> {
    return this.#use(async ({ connection }) => {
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
    await this.#closing
    const openDatabase = await this.#opening?.catch(() => null)
    this.#opening = null
    if (openDatabase) await closeWhenIdle(openDatabase)
  }

  /** Opens the database if necessary. After a fatal error, such as a checkpoint on a full disk, it is opened again. */
  async #use<Result>(task: (database: OpenDatabase) => Promise<Result>): Promise<Result> {
    this.#opening ??= this.#load()
    const opening = this.#opening
    const database = await opening.catch((error: unknown) => {
      if (isDiskFull(error) && this.#opening === opening) this.#opening = null
      throw error
    })
    const result = task(database)
    database.running.add(result)
    try {
      return await result
    } catch (error) {
      if (FATAL_ERROR.test(describeError(error)) && this.#opening === opening) {
        this.#opening = null
        this.#closing = closeWhenIdle(database)
      }
      throw error
    } finally {
      database.running.delete(result)
    }
  }

  async #load(): Promise<OpenDatabase> {
    const { load = () => import('@duckdb/node-api') } = this.#options
    try {
      await this.#closing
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
    const instance = await DuckDBInstance.create(this.#file, { ...LIMITS, ...BLOCK_SIZE })
    const connection = await instance.connect()
    try {
      await connection.run(this.#options.schema)
      return { instance, connection, scanConnection: await instance.connect(), running: new Set() }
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

async function closeWhenIdle({ instance, connection, scanConnection, running }: OpenDatabase): Promise<void> {
  await Promise.allSettled(running)
  connection.closeSync()
  scanConnection.closeSync()
  instance.closeSync()
}
