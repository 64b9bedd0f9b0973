/** Turns a CSV or JSON file of the user into a table. */

import fs from 'node:fs/promises'
import type { Encoding } from '#broker/data'
import { decompress, OutputTooLargeError } from '#broker/protocol'
import { withSubject } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { decodeTextFile, lineNumberAt, parseJsonFile } from '#logic/files/text-file'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import type { FileSource } from '../engine-contract.ts'
import type { LoadedTable } from '../topics/load-topic.ts'
import { loadCsv } from './load-csv.ts'
import { buildReaderCall, NO_PARTITIONS } from './reader-options.ts'

/** Loupe reads a file into memory. DuckDB reads a larger file itself. */
const MAX_FILE_MIB = 64
const MAX_FILE_BYTES = MAX_FILE_MIB * 1024 ** 2

export const CSV_FILE_PATTERN = /\.(csv|tsv)(\.(gz|zst))?$/i

export interface TextFileSource extends FileSource {
  readonly encoding?: Encoding | undefined
}

/**
 * `file` must be inside the folder that queries can read. `copyFile` is a path for temporary files.
 * @throws AppError with code `invalid-input` if the file is not text, or not a table.
 */
export async function loadFile(
  { file, name, encoding }: TextFileSource,
  copyFile: string,
  signal: AbortSignal,
): Promise<LoadedTable> {
  const isCsv = CSV_FILE_PATTERN.test(name)
  const bytes = await readContent(file, signal)
  if (bytes === null && encoding !== undefined)
    throw new AppError('invalid-input', `${name} is larger than ${MAX_FILE_MIB} MiB, so it must be UTF-8.`)
  if (bytes === null)
    return {
      select: `FROM ${buildReaderCall(file, name, name.includes('=') ? '' : NO_PARTITIONS) ?? quoteStringLiteral(file)}`,
      columnNames: [],
      files: [],
      caveats: [],
    }
  const text = isCsv ? decodeCsv(name, bytes, encoding) : decodeTextFile(name, bytes)
  const loading = isCsv
    ? loadCsv({ text, fileName: name }, copyFile, signal)
    : loadJson(text, copyFile, signal)
  const table = await loading.catch((error: unknown) => {
    throw error instanceof AppError ? error.withMessage(`${name}: ${error.message}`) : error
  })
  return { ...table, caveats: table.caveats.map((caveat) => withSubject(name, caveat)) }
}

function decodeCsv(name: string, bytes: Buffer, encoding: Encoding | undefined) {
  try {
    return decodeTextFile(name, bytes, encoding)
  } catch (error) {
    if (!(error instanceof AppError) || [undefined, 'utf-8'].includes(error.detail['encoding']?.toString()))
      throw error
    const call = `read_csv(${quoteStringLiteral(name)}, encoding = '${error.detail['encoding']}')`
    throw error.withMessage(
      `${error.message} You can also name the encoding: ${call} reads it as ${error.detail['example']}`,
    )
  }
}

/** Returns null if the content is too large. */
async function readContent(file: string, signal: AbortSignal): Promise<Buffer | null> {
  if ((await fs.stat(file)).size > MAX_FILE_BYTES) return null
  const bytes = await fs.readFile(file, { signal })
  if (!/\.(gz|zst)$/i.test(file)) return bytes
  try {
    return decompress(/gz$/i.test(file) ? 'gzip' : 'zstd', bytes, MAX_FILE_BYTES)
  } catch (error) {
    if (error instanceof OutputTooLargeError) return null
    throw error
  }
}

async function loadJson(text: string, copyFile: string, signal: AbortSignal): Promise<LoadedTable> {
  // DuckDB's message would name neither the cause nor the line. A JSON string cannot contain a line end.
  const commentStart = text.search(/^[ \t]{0,80}\/[/*]/m)
  if (commentStart >= 0)
    throw new AppError(
      'invalid-input',
      `Line ${lineNumberAt(text, commentStart)} is a comment, which JSON does not allow.`,
    )
  if (/,\s{0,80}\]$/.test(text.trimEnd().slice(-100))) parseJsonFile(text)
  await fs.writeFile(copyFile, text, { signal })
  return {
    select: `FROM ${buildReaderCall(copyFile, '.json', NO_PARTITIONS)}`,
    columnNames: [],
    files: [copyFile],
    caveats: [],
  }
}
