import { existsSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { AppError } from '#contract/errors'

/**
 * Returns the path of an export file, with a timestamp in its name. If `folder` is blank, uses the Downloads folder, or
 * the home folder if there is no Downloads folder.
 * @throws AppError with code `invalid-input` if `folder` is not an absolute path.
 */
export function buildExportFilePath({
  folder,
  name,
  format,
  nowMs,
}: {
  readonly folder: string
  readonly name: string
  readonly format: string
  readonly nowMs: number
}): string {
  const targetFolder = folder.trim() === '' ? findDownloadsFolder() : folder.trim()
  if (!path.isAbsolute(targetFolder)) {
    throw new AppError(
      'invalid-input',
      `“${targetFolder}” is not an absolute path. Enter a path such as ${findDownloadsFolder()}.`,
    )
  }
  const time = new Date(nowMs).toISOString().replace(/[-:]/g, '').replace('T', '-').slice(0, 15)
  return path.join(targetFolder, `${name}-${time}.${format}`)
}

const FOREIGN_EXTENSION =
  /\.(?:xls[xmb]?|ods|numbers|avro|orc|arrow|feather|pb|bson|cbor|msgpack|xml|html?|ya?ml|toml|pdf|docx?|sql|sqlite3?|db|duckdb|loupe|gz|gzip|tgz|tar|zip|zstd?|bz2|xz|lz4|snappy|br|7z|rar)$/i

/** True if the name of a file promises a format or a compression that no export writes. */
export function isForeignFileName(filePath: string): boolean {
  return FOREIGN_EXTENSION.test(filePath)
}

/** Returns the Downloads folder, or the home folder if there is none. */
export function findDownloadsFolder(): string {
  const downloads = path.join(os.homedir(), 'Downloads')
  return existsSync(downloads) ? downloads : os.homedir()
}
