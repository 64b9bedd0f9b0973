/**
 * Replaces a file as a whole: a reader, a crash or a full disk sees the old content or the new one.
 *
 * `atomically` and `write-file-atomic` ignore a short write. Under a file size limit of 8 KiB, both replaced a file with the
 * first 8 KiB of its content and reported success (ADR 40). Node's `writeFile` throws instead.
 */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import { rename, renameSync } from './held-files.ts'

interface ReplaceOptions {
  /** Applies from the first byte on, so a secret is never readable by others. */
  readonly mode?: number
  /** With a fixed name, the next attempt overwrites what a killed process has left. */
  readonly temporaryFile?: string
}

/** Returns when the content is on the disk. The folder must exist. */
export function replaceFileSync(
  file: string,
  content: string | Uint8Array,
  options: ReplaceOptions = {},
): void {
  const { mode, temporaryFile = nameTemporaryFile(file) } = options
  try {
    fs.writeFileSync(temporaryFile, content, { mode, flush: true })
    renameSync(temporaryFile, file)
  } catch (error) {
    if (fs.existsSync(temporaryFile)) fs.rmSync(temporaryFile)
    throw error
  }
}

/** Like `replaceFileSync`, but does not block. */
export async function replaceFile(
  file: string,
  content: string | Uint8Array,
  options: ReplaceOptions = {},
): Promise<void> {
  const { mode, temporaryFile = nameTemporaryFile(file) } = options
  try {
    await fs.promises.writeFile(temporaryFile, content, { mode, flush: true })
    await rename(temporaryFile, file)
  } catch (error) {
    await fs.promises.rm(temporaryFile).catch(() => null) // the first error says more
    throw error
  }
}

function nameTemporaryFile(file: string): string {
  return `${file}.${randomUUID().slice(0, 8)}.tmp`
}
