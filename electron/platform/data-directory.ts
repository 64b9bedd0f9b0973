/**
 * The data directory of the app and of `npm run cluster`. A lock ensures that only one process uses it at a time. The
 * local cluster stores its data in the subfolder `cluster`.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { lockDirectory } from '#broker/system'

const LOCK_FILE = 'loupe.lock'

/**
 * Returns the absolute path of the default data directory, which might not exist yet. The environment variable
 * `LOUPE_HOME` overrides the default.
 */
export function defaultDataDirectory(
  env: Readonly<Record<string, string | undefined>> = process.env,
  platform: NodeJS.Platform = process.platform,
): string {
  const home = os.homedir()
  if (env['LOUPE_HOME']) return path.resolve(env['LOUPE_HOME'])
  if (platform === 'win32')
    return path.join(env['LOCALAPPDATA'] ?? path.join(home, 'AppData', 'Local'), 'Loupe')
  if (platform === 'darwin') return path.join(home, 'Library', 'Application Support', 'Loupe')
  return path.join(env['XDG_DATA_HOME'] ?? path.join(home, '.local', 'share'), 'loupe')
}

/**
 * Creates the directory if it is missing and locks it for this process.
 * @returns a function that releases the lock.
 * @throws DataDirectoryError with the code `LOCKED` or `NOT_WRITABLE`. Its message is a single line that can be shown
 * to the user.
 */
export function lockDataDirectory(directory: string): () => void {
  const release = lockDirectory(directory, LOCK_FILE)
  const clusterDirectory = resolveClusterDirectory(directory)
  try {
    // Another process might already run a cluster in this directory. Acquire and release the cluster lock here, so that
    // the error appears before the local cluster starts.
    if (fs.existsSync(clusterDirectory)) lockDirectory(clusterDirectory, 'cluster.lock')()
  } catch (error) {
    release()
    throw error
  }
  return release
}

/**
 * Returns the folder in which the local cluster stores its data. This is normally the subfolder `cluster`. Returns the
 * data directory itself if it has a `cluster.json` and the subfolder has none.
 */
export function resolveClusterDirectory(directory: string): string {
  const subfolder = path.join(directory, 'cluster')
  const isClusterDirectory = (folder: string) => fs.existsSync(path.join(folder, 'cluster.json'))
  return isClusterDirectory(directory) && !isClusterDirectory(subfolder) ? directory : subfolder
}
