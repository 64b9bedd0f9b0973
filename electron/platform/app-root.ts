/** Finds the folder that contains the app's package.json, both in a source checkout and in a packaged app. */
import fs from 'node:fs'
import path from 'node:path'

/** Maximum number of parent folders to search. */
const MAX_DEPTH = 6

/** Absolute path of the nearest ancestor folder that contains a package.json. */
export const APP_ROOT = findRoot(import.meta.dirname)

function findRoot(startFolder: string): string {
  let folder = startFolder
  for (let depth = 0; depth < MAX_DEPTH; depth += 1) {
    if (fs.existsSync(path.join(folder, 'package.json'))) return folder
    folder = path.dirname(folder)
  }
  return startFolder
}
