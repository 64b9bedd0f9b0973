/**
 * Converts lines of JSON to Parquet files. The lines are first written to temporary JSON files, called parts. DuckDB
 * converts up to two parts while the next one is being written. Any later record can change an inferred column type, so
 * the parts stay on disk. If a type changes, the parts are converted again.
 */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { assert, MIB } from '#broker/base'
import { writeParquetSql } from '#broker/system'
import { AppError } from '#contract/errors'
import type { DuckDbSession } from '../duckdb-session.ts'
import type { SqlLimits } from '../engine-contract.ts'
import { OVER_LIMIT_MESSAGE } from '../sql-errors.ts'

const MIN_PART_BYTES = 16 * MIB
/**
 * Minimum size of a part, as a fraction of all bytes written so far. Parts therefore grow, and 16 GiB of data needs
 * only about 50 files.
 */
const MIN_PART_FRACTION = 1 / 8
/** Target size of a Parquet row group. Each DuckDB thread buffers one row group in memory. */
const ROW_GROUP_BYTES = 16 * MIB
const MAX_ROW_GROUP_ROWS = 122_880
/**
 * Number of parts that are converted in parallel. DuckDB converts a small part on a single thread, and one thread is
 * slower than reading from Kafka.
 */
const PARALLEL_CONVERSIONS = 2

interface Part {
  readonly file: string
  sizeBytes: number
  lineCount: number
  lineSizeLimitBytes: number
  /** The SELECT statement of the last successful conversion, or null if the part has not been converted. */
  selectSql: string | null
}

interface WriterOptions {
  readonly session: DuckDbSession
  readonly workFolder: string
  readonly limits: SqlLimits
  readonly signal: AbortSignal
  /** Returns the SELECT statement that reads a part with the currently inferred column types. */
  readonly buildSelectSql: (part: Pick<Part, 'file' | 'lineSizeLimitBytes'>) => string
}

export class ParquetWriter {
  readonly #options: WriterOptions
  readonly #closeController = new AbortController()
  readonly #parts: Part[] = []
  #currentPart: Part | null = null
  /**
   * Limits concurrency. Holds the last `PARALLEL_CONVERSIONS` queued conversions. A new conversion removes the oldest
   * one from the array and waits for it to finish.
   */
  readonly #conversions: Promise<unknown>[] = Array.from({ length: PARALLEL_CONVERSIONS }, () =>
    Promise.resolve(),
  )
  #totalBytes = 0

  constructor(options: WriterOptions) {
    this.#options = options
  }

  get lineCount(): number {
    return this.#parts.reduce((sum, part) => sum + part.lineCount, 0)
  }

  /** Appends complete lines. @throws AppError with code `invalid-input` if the disk limit is exceeded. */
  write(bytes: Buffer, lineCount: number): void {
    this.#totalBytes += bytes.length
    if (this.#totalBytes > this.#options.limits.diskBytes)
      throw new AppError('invalid-input', OVER_LIMIT_MESSAGE)
    const part = this.#currentPart ?? this.#startPart()
    fs.appendFileSync(part.file, bytes)
    part.sizeBytes += bytes.length
    part.lineCount += lineCount
    part.lineSizeLimitBytes = Math.max(part.lineSizeLimitBytes, bytes.length)
    if (part.sizeBytes < Math.max(MIN_PART_BYTES, this.#totalBytes * MIN_PART_FRACTION)) return
    this.#queueConversion(part)
  }

  /** Completes all conversions and returns the Parquet files in the order in which they were written. */
  async finish(): Promise<string[]> {
    if (this.#currentPart !== null) this.#queueConversion(this.#currentPart)
    await Promise.all(this.#conversions)
    for (const part of this.#parts) {
      await this.#convert(part)
      fs.rmSync(part.file)
    }
    return this.#parts.map(({ file }) => `${file}.parquet`)
  }

  /** Stops the conversions. Call this method before the DuckDB session closes. */
  async close(): Promise<void> {
    this.#closeController.abort()
    await Promise.all(this.#conversions)
  }

  #queueConversion(part: Part): void {
    this.#currentPart = null
    const oldestConversion = this.#conversions.shift() ?? Promise.resolve()
    // `finish` retries a failed conversion, and reports its error.
    this.#conversions.push(oldestConversion.then(() => this.#convert(part)).catch(() => {}))
  }

  #startPart(): Part {
    const file = path.join(this.#options.workFolder, randomUUID())
    this.#currentPart = { file, sizeBytes: 0, lineCount: 0, lineSizeLimitBytes: MIB, selectSql: null }
    this.#parts.push(this.#currentPart)
    return this.#currentPart
  }

  async #convert(part: Part): Promise<void> {
    const { session, buildSelectSql, signal } = this.#options
    const selectSql = buildSelectSql(part)
    if (selectSql === part.selectSql) return
    const rowsPerRowGroup = Math.min(
      MAX_ROW_GROUP_ROWS,
      1 + Math.floor((ROW_GROUP_BYTES * part.lineCount) / (part.sizeBytes + 1)),
    )
    const [[rowCount] = []] = await session.queryAsStrings(
      writeParquetSql(selectSql, { file: `${part.file}.parquet`, groupRowCount: rowsPerRowGroup }),
      AbortSignal.any([signal, this.#closeController.signal]),
    )
    // DuckDB is told to ignore errors, so a line that it cannot read would vanish.
    assert(Number(rowCount) === part.lineCount, 'each line is one row', {
      rowCount,
      lineCount: part.lineCount,
    })
    part.selectSql = selectSql
  }
}
