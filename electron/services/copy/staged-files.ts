/** The files in the data directory that copies read: uploads, and SQL results. */
import fs from 'node:fs/promises'
import path from 'node:path'
import { toFileError } from '../../runtime/file-error.ts'

/** After this time, a file is deleted unless a copy that can continue reads it. */
const MAX_AGE_MS = 24 * 3_600_000

export class StagedFiles {
  readonly #folder: string

  constructor(copiesFolder: string) {
    this.#folder = path.join(copiesFolder, 'files')
  }

  /** `id` must be a UUID. */
  pathOf(id: string, name: string): string {
    return path.join(this.#folder, id, name.replace(/[^\p{L}\p{N} ._()-]|^\.+$/gu, '_'))
  }

  async append(filePath: string, bytes: Buffer): Promise<void> {
    try {
      await fs.mkdir(path.dirname(filePath), { recursive: true, mode: 0o700 })
      await fs.appendFile(filePath, bytes, { mode: 0o600 })
    } catch (error) {
      await fs.rm(filePath, { force: true })
      throw toFileError(error, filePath, 'written')
    }
  }

  async removeOld({
    nowMs,
    usedPaths,
  }: {
    readonly nowMs: number
    readonly usedPaths: readonly string[]
  }): Promise<void> {
    for (const id of await fs.readdir(this.#folder).catch(() => [])) {
      if ((await fs.stat(path.join(this.#folder, id))).mtimeMs < nowMs - MAX_AGE_MS)
        await this.remove(id, usedPaths)
    }
  }

  /** Keeps the file if it is one of `usedPaths`. */
  async remove(id: string, usedPaths: readonly string[]): Promise<void> {
    const folder = path.join(this.#folder, id)
    if (!usedPaths.some((usedPath) => path.dirname(usedPath) === folder))
      await fs.rm(folder, { recursive: true, force: true })
  }
}
