/** Confines file access to the allowed folders, because every local user can reach the REST API. */
import fs from 'node:fs'
import path from 'node:path'
import { ConfigError } from '../errors.ts'

/** Returns the path with its links resolved. A relative path starts in the first folder. @throws ConfigError. */
export function allowPath(folders: readonly string[], setting: string, file: string): string {
  const realPath = resolveLinks(path.resolve(folders[0] ?? '', file))
  const isInside = (folder: string) => {
    const relativePath = path.relative(resolveLinks(folder) ?? folder, realPath ?? '')
    return realPath !== null && relativePath.split(path.sep)[0] !== '..' && !path.isAbsolute(relativePath)
  }
  if (realPath !== null && folders.some(isInside)) return realPath
  const allowed = folders.length === 0 ? 'No folder is allowed.' : `Allowed: ${folders.join(', ')}.`
  throw new ConfigError(setting, `${file} is outside the folders that Connect may use. ${allowed}`)
}

/** Creates the folders that do not exist. */
export function createFolders(folders: readonly string[]): void {
  for (const folder of folders) fs.mkdirSync(folder, { recursive: true })
}

/** Also resolves a file that does not exist yet. Returns null for a link without a target, which could lead anywhere. */
function resolveLinks(file: string): string | null {
  try {
    return fs.realpathSync.native(file)
  } catch {
    const parent = path.dirname(file)
    if (parent === file || isLink(file)) return null
    const realParent = resolveLinks(parent)
    return realParent === null ? null : path.join(realParent, path.basename(file))
  }
}

function isLink(file: string): boolean {
  try {
    return fs.lstatSync(file).isSymbolicLink()
  } catch {
    return false // it does not exist
  }
}
