/** The temporary folders of tests. `after-each-file.ts` removes them when the test file has ended. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'

/** Windows refuses to delete a file for a moment after its process has ended. */
const MAX_REMOVAL_RETRIES = 5

const folders: string[] = []

/** Creates an empty folder whose name starts with `prefix`. */
export function createTemporaryFolder(prefix = 'loupe-test-'): string {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), prefix))
  folders.push(folder)
  return folder
}

/** Removes all folders that `createTemporaryFolder` has made. */
export function removeTemporaryFolders(): void {
  for (const folder of folders.splice(0))
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: MAX_REMOVAL_RETRIES })
}
