/**
 * The file that lets the next start skip recovery. It exists only between a complete close and the next open. As in
 * Kafka, it contains the broker epoch, which proves to the controller that the logs have lost nothing (KIP-966).
 */
import type { Disk } from '../../../base/runtime/index.ts'
import { CLEAN_WITHOUT_EPOCH, NO_BROKER_EPOCH } from '../../../model/index.ts'
import { CLEAN_SHUTDOWN_FILE } from '../checkpoint.ts'

/** What Loupe 0.6.0 and earlier wrote. */
const MARK_WITHOUT_EPOCH = '{"version":0}'

/** Call this when all logs of the directory are synced and closed. @throws DiskError. */
export function markCleanShutdown(disk: Disk, directory: string, brokerEpoch: number): void {
  const content = Buffer.from(JSON.stringify({ version: 0, brokerEpoch }))
  disk.replaceFile(disk.join(directory, CLEAN_SHUTDOWN_FILE), content)
}

/** Removes the mark, and returns its broker epoch, or null if the last shutdown was not clean. @throws DiskError. */
export function takeCleanShutdownMark(disk: Disk, directory: string): number | null {
  const path = disk.join(directory, CLEAN_SHUTDOWN_FILE)
  if (!disk.exists(path)) return null
  const text = Buffer.from(disk.readFile(path)).toString()
  const file = disk.open(path, { create: false })
  try {
    // A power failure can undo the removal. The file is then empty, and recovery still finds the torn writes.
    file.truncate(0)
    file.syncNow()
  } finally {
    file.close()
  }
  disk.removeFile(path)
  if (text === '') return null
  if (text === MARK_WITHOUT_EPOCH) return CLEAN_WITHOUT_EPOCH
  return Number(/^\{"version":0,"brokerEpoch":(\d{1,15})\}$/.exec(text)?.[1] ?? NO_BROKER_EPOCH)
}
