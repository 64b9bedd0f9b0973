/**
 * Writes the records of a scan to a file. The scan pauses during each write, which limits memory use. If the
 * export fails, the incomplete file is deleted. If the user stops the export, the file is kept and is still
 * well-formed.
 */
import { type FileHandle, open, rm } from 'node:fs/promises'
import { AppError } from '#contract/errors'
import type { CsvForm } from '#contract/logic/csv-text'
import { CSV_HEADER, recordAsCsv, recordAsFlatJson, recordAsJson } from '#contract/logic/record-text'
import type { ExportFormat, UndecodedRecords } from '#contract/messages'
import { type ExportRow, isExportRow, toExportRow } from './export-row.ts'
import { type ScanOptions, scan } from './scan.ts'

/** An export includes all matching records, so its scan has no limit. */
const NO_LIMIT = Number.MAX_SAFE_INTEGER

/**
 * `columns` is the intermediate format for Parquet exports. It has one JSON document per line, in which all payloads
 * are strings.
 */
type FileFormat = Exclude<ExportFormat, 'parquet'> | 'columns'

export interface ExportProgress {
  /** `done` is the number of offsets read so far, and `total` is the number of offsets to read. */
  readonly done: number
  readonly total: number
  readonly recordCount: number
  readonly sizeBytes: number
  /** Partitions that could not be read completely. */
  readonly failedPartitions: readonly number[]
  readonly skippedBatchCount: number
  readonly undecoded: UndecodedRecords | null
}

export interface ExportOptions extends Omit<ScanOptions, 'toRow'> {
  readonly filePath: string
  readonly format: FileFormat
  readonly csvForm?: CsvForm | undefined
  /** Creates the file. Fails if the file exists. */
  readonly create?: (filePath: string) => Promise<FileHandle>
}

/** @throws AppError with code `invalid-input` if the file cannot be created or written. */
export async function* exportRecords(options: ExportOptions): AsyncGenerator<ExportProgress> {
  const { filePath, format, create = createFile } = options
  const file = await create(filePath).catch((error: unknown) => Promise.reject(toFileError(error, filePath)))
  const input = { ...options.input, limit: NO_LIMIT, readLimit: null }
  const writer = new RecordWriter(file, format, options.csvForm)
  let shouldKeepFile = false
  try {
    await writer.begin()
    for await (const event of scan({ ...options, input, toRow: toExportRow })) {
      if (event.type === 'records') await writer.write(event.records.filter(isExportRow))
      else if (event.type === 'progress') {
        const { partitions } = event
        yield {
          done: partitions.reduce((sum, { position, fromOffset }) => sum + position - fromOffset, 0),
          total: partitions.reduce((sum, { toOffset, fromOffset }) => sum + toOffset - fromOffset, 0),
          recordCount: writer.recordCount,
          sizeBytes: writer.sizeBytes,
          failedPartitions: partitions
            .filter(({ error }) => error !== null)
            .map(({ partition }) => partition),
          skippedBatchCount: partitions.reduce((sum, { skipped }) => sum + (skipped?.batchCount ?? 0), 0),
          undecoded: event.undecoded,
        }
      }
    }
    await writer.end()
    shouldKeepFile = true
  } catch (error) {
    throw toFileError(error, filePath)
  } finally {
    // If the caller has stopped the export, finish the file, so that it is valid.
    if (!shouldKeepFile && options.signal.aborted)
      shouldKeepFile = await writer.end().then(
        () => true,
        () => false,
      )
    await file.close()
    if (!shouldKeepFile) await rm(filePath, { force: true })
  }
}

function createFile(filePath: string): Promise<FileHandle> {
  return open(filePath, 'wx')
}

class RecordWriter {
  recordCount = 0
  sizeBytes = 0
  readonly #file: FileHandle
  readonly #format: FileFormat
  readonly #csvForm: CsvForm | undefined

  constructor(file: FileHandle, format: FileFormat, csvForm: CsvForm | undefined) {
    this.#csvForm = csvForm
    this.#file = file
    this.#format = format
  }

  begin(): Promise<void> {
    return this.#append(this.#format === 'csv' ? CSV_HEADER : this.#format === 'json' ? '[' : '')
  }

  async write(rows: readonly ExportRow[]): Promise<void> {
    const lines = rows.map((row) => {
      const isFirst = this.recordCount === 0
      this.recordCount += 1
      if (this.#format === 'csv') return recordAsCsv(row, this.#csvForm)
      if (this.#format === 'columns') return `${recordAsFlatJson(row)}\n`
      if (this.#format === 'ndjson') return `${recordAsJson(row)}\n`
      return `${isFirst ? '\n' : ',\n'}${recordAsJson(row)}`
    })
    await this.#append(lines.join(''))
  }

  end(): Promise<void> {
    return this.#append(this.#format === 'json' ? '\n]\n' : '')
  }

  async #append(text: string): Promise<void> {
    if (text === '') return
    const bytes = Buffer.from(text, 'utf8')
    await this.#file.writeFile(bytes)
    this.sizeBytes += bytes.length
  }
}

const FILE_ERROR_MESSAGES: Readonly<Record<string, string>> = {
  ENOSPC: 'The disk is full. The incomplete file was removed.',
  EDQUOT: 'The disk quota is exceeded. The incomplete file was removed.',
  EEXIST: 'The file already exists.',
  ENOENT: 'The folder does not exist.',
  ENOTDIR: 'The folder does not exist.',
  EACCES: 'You do not have write permission.',
  EPERM: 'You do not have write permission.',
  EROFS: 'The file system is read-only.',
}

/** Converts common file system errors to an AppError. Returns other errors unchanged. */
function toFileError(error: unknown, filePath: string): unknown {
  const code: unknown = typeof error === 'object' && error !== null ? Reflect.get(error, 'code') : undefined
  const reason = typeof code === 'string' ? FILE_ERROR_MESSAGES[code] : undefined
  return reason === undefined
    ? error
    : new AppError('invalid-input', `${filePath} cannot be written. ${reason}`, { cause: error })
}
