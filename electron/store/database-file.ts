/**
 * Opens the file of the app's database: creates it, migrates it, and recovers it after a kill.
 *
 * Invariant: a file is set aside only if DuckDB says that its content is damaged. Any other failure, such as a lock,
 * a full disk, a missing permission or a newer version, leaves the file in place.
 */
import fs from 'node:fs'
import path from 'node:path'
import type * as DuckDB from '@duckdb/node-api'
import { describeError, type Logger } from '#broker/base'
import { renameSync } from '#broker/system'
import { AppError } from '#contract/errors'
import { setAside } from './set-aside.ts'

const INSTANCE_OPTIONS = {
  // Without these limits, DuckDB uses all cores and most of the memory.
  threads: '2',
  memory_limit: '512MB',
  // With the default of 256 KiB, the tables of metric samples waste a third of each block.
  default_block_size: '65536',
  // Releases of Loupe with DuckDB 1.5 cannot read DuckDB's latest format.
  storage_compatibility_version: 'v0.10.2',
} as const

/** The suffix of DuckDB's write-ahead log, which contains the changes since the last checkpoint. */
const LOG_SUFFIX = '.wal'

/** The suffix of the file that says why the database must be set aside at the next start. */
const DAMAGE_SUFFIX = '.damaged'

// DuckDB errors have no codes, so their text decides.
const LOCKED = /Sharing violation|Could not set lock|already open in|being used by another process/i
const LOG_NOT_REPLAYED = /replaying WAL|WAL file/i
const DAMAGED = /not a valid DuckDB database|corrupt|Could not read (enough|all) bytes|Serialization Error/i
// Words of DuckDB.
const OUT_OF_RESOURCES = /Out of Memory|Permission denied|Too many open files/i

export interface DatabaseFileOptions {
  readonly duckdb: typeof DuckDB
  readonly migrations: readonly string[]
  readonly logger: Logger
}

export function isDiskFull(error: unknown): boolean {
  return /no space left|not enough space|quota exceeded/i.test(describeError(error))
}

/** Returns true if the error means that another program has the file open. */
export function isLocked(error: unknown): boolean {
  return LOCKED.test(describeError(error))
}

/** Returns the database at the latest version. @throws AppError for a newer version, or a DuckDB error. */
export async function openDatabaseFile(
  file: string,
  options: DatabaseFileOptions,
): Promise<DuckDB.DuckDBInstance> {
  if (!fs.existsSync(file)) await createFile(file, options)
  const open = () => openAndMigrate(file, options)
  const log = file + LOG_SUFFIX
  return open()
    .catch(async (error: unknown) => {
      if (!isDamage(error, LOG_NOT_REPLAYED)) throw error
      await replayLog(file, options.duckdb).catch((replayError: unknown) => {
        if (!isDamage(replayError, LOG_NOT_REPLAYED)) throw replayError
        setAside(log, replayError, options.logger) // everything up to the last checkpoint is kept
      })
      return open()
    })
    .catch(async (error: unknown) => {
      if (!isDamage(error, DAMAGED)) throw error
      setAsideWithLog(file, error, options.logger)
      await createFile(file, options)
      return open()
    })
}

/**
 * DuckDB finds a damaged block only when a statement reads it. Returns true for such an error, and marks the file for
 * `setAsideIfMarked`. The file cannot be replaced at once, because the stores hold ids of its rows.
 */
export function markIfDamaged(file: string, error: unknown): boolean {
  if (!isDamage(error, /Corrupt database file/i)) return false
  try {
    fs.writeFileSync(file + DAMAGE_SUFFIX, describeError(error), { mode: 0o600 })
  } catch {
    // The disk may be full. The next start finds the damage again.
  }
  return true
}

export function setAsideIfMarked(file: string, logger: Logger): void {
  const marker = file + DAMAGE_SUFFIX
  if (!fs.existsSync(marker)) return
  if (fs.existsSync(file)) setAsideWithLog(file, fs.readFileSync(marker, 'utf8'), logger)
  fs.rmSync(marker)
}

function setAsideWithLog(file: string, cause: unknown, logger: Logger): void {
  const renamedFile = setAside(file, cause, logger)
  if (fs.existsSync(file + LOG_SUFFIX)) renameSync(file + LOG_SUFFIX, renamedFile + LOG_SUFFIX)
}

/** Runs statements in one transaction. No other statement may use the connection meanwhile. */
export async function runInTransaction(connection: DuckDB.DuckDBConnection, sql: string): Promise<void> {
  try {
    await connection.run(`BEGIN; ${sql}; COMMIT`)
  } catch (error) {
    await connection.run('ROLLBACK').catch(() => {}) // a failed commit has already rolled back
    throw error
  }
}

function isDamage(error: unknown, pattern: RegExp): boolean {
  const text = describeError(error)
  return pattern.test(text) && !OUT_OF_RESOURCES.test(text) && !isDiskFull(error) && !isLocked(error)
}

/** Builds the file under another name, because a kill would otherwise leave a partial file that looks damaged. */
async function createFile(file: string, options: DatabaseFileOptions): Promise<void> {
  fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  const newFile = `${file}.new`
  for (const suffix of ['', LOG_SUFFIX]) fs.rmSync(newFile + suffix, { force: true })
  const instance = await openAndMigrate(newFile, options)
  instance.closeSync()
  if (fs.existsSync(file + LOG_SUFFIX))
    setAside(file + LOG_SUFFIX, 'The database of this log is missing.', options.logger)
  renameSync(newFile, file)
}

async function openAndMigrate(
  file: string,
  { duckdb, migrations }: DatabaseFileOptions,
): Promise<DuckDB.DuckDBInstance> {
  const instance = await duckdb.DuckDBInstance.create(file, INSTANCE_OPTIONS)
  try {
    const connection = await instance.connect()
    await migrate(connection, migrations).finally(() => connection.closeSync())
    return instance
  } catch (error) {
    instance.closeSync()
    throw error
  }
}

async function migrate(connection: DuckDB.DuckDBConnection, migrations: readonly string[]): Promise<void> {
  const readNumber = async (sql: string) => Number((await connection.runAndReadAll(sql)).getRows()[0]?.[0])
  const hasVersion = await readNumber("SELECT count(*) FROM duckdb_tables() WHERE table_name = 'format'")
  const version = hasVersion ? await readNumber('SELECT version FROM format') : 0
  if (version > migrations.length) {
    throw new AppError(
      'unsupported',
      `A newer version of Loupe wrote the database (format ${version}; this version reads up to ${migrations.length}). The file was left unchanged. Update Loupe.`,
    )
  }
  for (const [index, sql] of migrations.entries()) {
    if (index < version) continue
    await runInTransaction(
      connection,
      `${sql}; CREATE OR REPLACE TABLE format AS SELECT ${index + 1} AS version`,
    )
    await connection.run('CHECKPOINT')
  }
}

/**
 * While DuckDB opens its main database, it cannot replay an ALTER TABLE of a table whose default calls a function. It
 * can replay the same log if the file is attached to another database.
 */
async function replayLog(file: string, { DuckDBInstance }: typeof DuckDB): Promise<void> {
  const instance = await DuckDBInstance.create(':memory:', INSTANCE_OPTIONS)
  const connection = await instance.connect()
  try {
    await connection.run(`ATTACH '${file.replaceAll("'", "''")}' AS stored; CHECKPOINT stored`)
  } finally {
    connection.closeSync()
    instance.closeSync()
  }
}
