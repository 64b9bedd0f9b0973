/** The file that lets the next start skip recovery. It exists only between a complete close and the next open. */
import type { Disk } from '../base/disk.ts'
import { CLEAN_SHUTDOWN_FILE } from './checkpoint.ts'

/** Call this when all logs of the directory are synced and closed. @throws DiskError. */
export function markCleanShutdown(disk: Disk, directory: string): void {
  disk.replaceFile(disk.join(directory, CLEAN_SHUTDOWN_FILE), Buffer.from('{"version":0}'))
}

/** Returns true if the last shutdown was clean, and removes the mark. @throws DiskError. */
export function takeCleanShutdownMark(disk: Disk, directory: string): boolean {
  const path = disk.join(directory, CLEAN_SHUTDOWN_FILE)
  if (!disk.exists(path)) return false
  const file = disk.open(path, { create: false })
  let wasClean: boolean
  try {
    wasClean = file.sizeBytes() > 0
    // A power failure can undo the removal. The file is then empty, and recovery still finds the torn writes.
    file.truncate(0)
    file.syncNow()
  } finally {
    file.close()
  }
  disk.removeFile(path)
  return wasClean
}
