/** Reads the files of `loupe produce`, each as the value of one record. */
import { isUtf8 } from 'node:buffer'
import fs from 'node:fs'
import { findJsonError } from '#broker/data'
import { AppError } from '#contract/errors'
import { MAX_BATCH_RECORDS } from '#contract/kafka/producing'
import { lineNumberAt } from '#logic/files/text-file'
import { UsageError } from '../../flags/options.ts'
import { readUserBytes } from '../terminal/read-input.ts'
import type { Terminal } from '../terminal/terminal.ts'

export interface ValueFile {
  readonly name: string
  readonly bytes: Buffer
}

interface FileRules {
  readonly terminal: Terminal
  /** If true, each file must be UTF-8. */
  readonly isText: boolean
  /** A larger file ends its batch: the broker may refuse it, and then no later file should be on its way. */
  readonly maxFileBytes: number
  /** A batch ends with the file that reaches this size. */
  readonly window: { readonly maxBytes: number }
}

/** Finds a mistyped name before any record is written. `-` is stdin. @throws UsageError. */
export function checkFileNames(names: readonly string[]): void {
  for (const name of names.filter((each) => each !== '-')) {
    const stats = fs.existsSync(name) ? fs.statSync(name) : null
    if (stats === null) throw new UsageError(`The file ${name} does not exist. Nothing was written.`)
    if (stats.isDirectory())
      throw new UsageError(`${name} is a folder. Specify the files in it. Nothing was written.`)
  }
}

/** Ends early after Ctrl-C. @throws AppError with code `invalid-input` for a file, after the files before it. */
export async function* readFileBatches(
  names: readonly string[],
  { terminal, isText, maxFileBytes, window }: FileRules,
): AsyncGenerator<ValueFile[]> {
  const files: ValueFile[] = []
  let sizeBytes = 0
  for (const name of names) {
    try {
      const bytes = await readUserBytes(name, terminal)
      if (isText && !isUtf8(bytes))
        throw new AppError(
          'invalid-input',
          `${name} is not UTF-8. If you do not specify a value format, its bytes are sent unchanged.`,
        )
      files.push({ name, bytes })
      sizeBytes += bytes.length
    } catch (error) {
      if (terminal.signal.aborted) return
      if (files.length > 0) yield files
      throw error
    }
    if (sizeBytes < Math.min(window.maxBytes, maxFileBytes) && files.length < MAX_BATCH_RECORDS) continue
    yield files.splice(0)
    sizeBytes = 0
  }
  if (files.length > 0) yield files
}

/** A `.json` file that is not JSON is taken for plain bytes. Returns why it is not JSON, or null. */
export function describeBrokenJson(file: ValueFile | undefined): string | null {
  if (file === undefined || !/\.json$/i.test(file.name)) return null
  if (!isUtf8(file.bytes)) return 'The file is not UTF-8, so it is not read as JSON.'
  const text = new TextDecoder().decode(file.bytes)
  const error = findJsonError(text)
  return error && `Line ${lineNumberAt(text, error.start)} is not valid JSON. ${error.message}`
}
