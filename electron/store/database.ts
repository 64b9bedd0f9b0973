/**
 * The app's embedded database: DuckDB, in one file of the data directory. DuckDB is a native module that starts
 * threads, so it is loaded on first use. If it cannot be loaded, only features that need the database fail.
 *
 * It stores the activity log, the history of groups and topics, metrics, saved offsets, and the events of local
 * clusters.
 */

import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type * as DuckDB from '@duckdb/node-api'
import pLimit from 'p-limit'
import { describeError, type Logger } from '#broker/base'
import { Listeners } from '#broker/model'
import { AppError } from '#contract/errors'
import {
  isDiskFull,
  isLocked,
  markIfDamaged,
  openDatabaseFile,
  runInTransaction,
  setAsideIfMarked,
} from './database-file.ts'
import { DATABASE_MIGRATIONS } from './database-migrations.ts'

/** How long the first attempt waits for another program, such as a virus scanner, to release the file. */
const LOCK_WAIT_MS = 2_000
const LOCK_CHECK_INTERVAL_MS = 200

/** Commands that run at once take turns, so they wait longer, and close the file soon after their last statement. */
const SHARED_LOCK_WAIT_MS = 15_000
const SHARED_IDLE_MS = 100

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
  /** True to keep the file open only while statements run. DuckDB lets only one process open it. */
  readonly isShared?: boolean
  /** Tests replace the migrations. */
  readonly migrations?: readonly string[]
  /** Loads the native module. Tests replace it. */
  readonly load?: () => Promise<typeof DuckDB>
}

export class Database {
  readonly #options: DatabaseOptions
  readonly #file: string
  readonly #listeners = new Listeners()
  #problem: string | null = null
  /** Set when a statement has found a damaged block. */
  #damage: string | null = null
  #openPromise: Promise<OpenDatabase> | null = null
  #closePromise: Promise<void> = Promise.resolve()
  readonly #statements = pLimit(1)
  readonly #scans = pLimit(1)
  #idleTimer: NodeJS.Timeout | undefined

  constructor(options: DatabaseOptions) {
    this.#options = options
    this.#file = path.join(options.dataDirectory, 'loupe.duckdb')
  }

  /** The reason why the last attempt to open the file failed or why the file is damaged, or null. */
  get problem(): string | null {
    return this.#problem ?? this.#damage
  }

  /** Calls `listener` after each attempt to open the file, and when damage is found. */
  readonly onOpenAttempt = this.#listeners.add

  /**
   * Runs a statement and returns its rows. `values` are bound to `$1`, `$2` and so on. Throws an `unsupported` error if
   * DuckDB is not available.
   */
  run(sql: string, values: readonly SqlValue[] = []): Promise<readonly SqlRow[]> {
    return this.#enqueueStatement(async ({ connection }) =>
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
    return this.#enqueueScan(runQuery)
  }

  /** Runs statements, separated by semicolons, so that a failure or a kill leaves either all changes or none. */
  transaction(sql: string): Promise<void> {
    return this.#enqueueScan(({ scanConnection }) => runInTransaction(scanConnection, sql))
  }

  /**
   * Adds rows to a table with DuckDB's appender, which is much faster than `INSERT`. Numbers are converted to the
   * column types. Throws an `unsupported` error if DuckDB is not available.
   */
  append(table: string, rows: readonly (readonly SqlValue[])[]): Promise<void> {
    return this.#enqueueStatement(async ({ connection }) => {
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
    await Promise.all([this.#statements(() => {}), this.#scans(() => {})])
    clearTimeout(this.#idleTimer)
    await this.#closePromise
    // A database that failed to open needs no closing.
    const openDatabase = await this.#openPromise?.catch(() => null)
    this.#openPromise = null
    if (openDatabase) await closeWhenIdle(openDatabase)
  }

  /** Runs one statement at a time, because DuckDB can cancel a statement when another starts on its connection. */
  #enqueueStatement<Result>(task: (database: OpenDatabase) => Promise<Result>): Promise<Result> {
    return this.#statements(() => this.#withDatabase(task))
  }

  #enqueueScan<Result>(task: (database: OpenDatabase) => Promise<Result>): Promise<Result> {
    return this.#scans(() => this.#withDatabase(task))
  }

  /**
   * Runs a task, and first opens the database if necessary. After a fatal error, such as a failed checkpoint on a full
   * disk, the next call reopens the database.
   */
  async #withDatabase<Result>(task: (database: OpenDatabase) => Promise<Result>): Promise<Result> {
    this.#openPromise ??= this.#open()
    const openPromise = this.#openPromise
    const database = await openPromise.catch((error: unknown) => {
      if (error instanceof AppError && error.isRetriable && this.#openPromise === openPromise)
        this.#openPromise = null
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
      if (!markIfDamaged(this.#file, error)) throw error
      this.#damage = `${this.#file} is damaged. Restart Loupe. It will rename this file and create a new database.`
      this.#listeners.emit()
      throw new AppError('unsupported', this.#damage, { cause: error })
    } finally {
      database.runningStatements.delete(taskPromise)
      if (this.#options.isShared === true) this.#closeSoon(openPromise, database)
    }
  }

  #closeSoon(openPromise: Promise<OpenDatabase>, database: OpenDatabase): void {
    clearTimeout(this.#idleTimer)
    this.#idleTimer = setTimeout(() => {
      if (this.#openPromise !== openPromise || database.runningStatements.size > 0) return
      this.#openPromise = null
      this.#closePromise = closeWhenIdle(database)
    }, SHARED_IDLE_MS)
  }

  async #open(): Promise<OpenDatabase> {
    try {
      await this.#closePromise
      const instance = await this.#openWhenUnlocked()
      this.#problem = null
      const [connection, scanConnection] = [await instance.connect(), await instance.connect()]
      return { instance, connection, scanConnection, runningStatements: new Set() }
    } catch (cause) {
      const error = toOpenError(cause, this.#file)
      if (error.message !== this.#problem)
        this.#options.logger.warn('the database is not available', { error: describeError(cause) })
      this.#problem = error.message
      throw error
    } finally {
      this.#listeners.emit()
    }
  }

  async #openWhenUnlocked(): Promise<DuckDB.DuckDBInstance> {
    const {
      load = () => import('@duckdb/node-api'),
      migrations = DATABASE_MIGRATIONS,
      logger,
    } = this.#options
    const duckdb = await load()
    if (this.#damage === null) setAsideIfMarked(this.#file, logger)
    // Only the first attempt waits, so that a lasting lock does not delay every statement.
    const waitMs = this.#options.isShared === true ? SHARED_LOCK_WAIT_MS : LOCK_WAIT_MS
    const deadlineMs = performance.now() + (this.#problem === null ? waitMs : 0)
    for (;;) {
      try {
        return await openDatabaseFile(this.#file, { duckdb, migrations, logger })
      } catch (error) {
        if (!isLocked(error) || performance.now() >= deadlineMs) throw error
        await sleep(LOCK_CHECK_INTERVAL_MS)
      }
    }
  }
}

/** The error is retriable if the cause can end while the app runs. */
function toOpenError(cause: unknown, file: string): AppError {
  if (cause instanceof AppError) return cause
  const [reason = ''] = describeError(cause).split('\n')
  if (isLocked(cause)) {
    const holder =
      /(?:held|open) in\s+(\S.{0,4096}? \(PID \d+\))/.exec(describeError(cause))?.[1] ?? 'Another program'
    return new AppError('unsupported', `${holder} has ${file} open. Close the file there.`, {
      cause,
      isRetriable: true,
    })
  }
  const isRetriable = isDiskFull(cause) || reason.startsWith('IO Error')
  return new AppError('unsupported', `DuckDB cannot be used: ${reason}`, { cause, isRetriable })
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
