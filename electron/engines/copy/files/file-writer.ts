/** Writes an export. The lines go to a `.part` file, so that an incomplete export never has the name of a complete one. */

import { existsSync } from 'node:fs'
import { open, rm, truncate } from 'node:fs/promises'
import { rename } from '#broker/system'
import { AppError } from '#contract/errors'
import type { FileTarget } from '#contract/kafka/copy'
import { CSV_HEADER } from '#logic/records/record-text'
import { toFileError } from '../../../runtime/file-error.ts'
import { partialPath } from '../../../runtime/partial-path.ts'
import { cannotResume } from '../cannot-resume.ts'
import type { Checkpoint } from '../checkpoint.ts'
import type { SourceRecord } from '../source-record.ts'
import type { Writer } from '../target/writer.ts'
import { convertToParquet } from './parquet.ts'

/** Removes what an earlier run has written after `start`. @throws AppError with code `invalid-input`. */
export async function openFileWriter(
  { path: filePath, format, usesTabs }: FileTarget,
  { start, convert }: { readonly start: Checkpoint; readonly convert: (record: SourceRecord) => string },
): Promise<Writer<string>> {
  const partPath = partialPath(filePath)
  const withFileErrors = <T>(task: Promise<T>) =>
    task.catch((error: unknown) => Promise.reject(toFileError(error, filePath, 'written')))
  const file = await withFileErrors(open(partPath, 'a'))
  let sizeBytes = start.fileSizeBytes
  let isEmpty = start.progress.counts.written === 0
  const append = async (text: string) => {
    const bytes = Buffer.from(format === 'csv' && usesTabs ? separateWithTabs(text) : text)
    await withFileErrors(file.writeFile(bytes))
    sizeBytes += bytes.length
  }
  try {
    if ((await file.stat()).size < sizeBytes)
      throw cannotResume('not-found', `${partPath} was removed or shortened.`)
    await withFileErrors(truncate(partPath, sizeBytes))
    if (sizeBytes === 0)
      await append(format === 'csv' ? `${CSV_HEADER.trimEnd()},original\r\n` : format === 'json' ? '[' : '')
  } catch (error) {
    await file.close()
    throw error
  }
  return {
    start,
    convert,
    mappings: () => [],
    async write(lines) {
      if (lines.length === 0) return
      if (format === 'json') await append(`${isEmpty ? '' : ','}\n${lines.join(',\n')}`)
      else await append(format === 'csv' ? lines.join('') : `${lines.join('\n')}\n`)
      isEmpty = false
    },
    async commit(checkpoint) {
      await withFileErrors(file.datasync())
      return { ...checkpoint, fileSizeBytes: sizeBytes }
    },
    async finish() {
      if (format === 'json') await append('\n]\n')
      await file.close()
      if (existsSync(filePath))
        throw new AppError(
          'invalid-input',
          `${filePath} already exists. Move it away, and resume the export.`,
        )
      if (format !== 'parquet') return withFileErrors(rename(partPath, filePath))
      const parquetPath = partialPath(partPath)
      await convertToParquet(partPath, parquetPath)
      await withFileErrors(rename(parquetPath, filePath))
      await rm(partPath)
    },
    close: () => file.close(),
  }
}

function separateWithTabs(csv: string): string {
  return csv.replace(/"[^"]*"|,|([^",\r\n]+)/g, (token, unquoted?: string) => {
    if (token === ',') return '\t'
    return unquoted?.includes('\t') ? `"${token}"` : token
  })
}
