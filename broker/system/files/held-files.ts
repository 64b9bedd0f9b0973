/**
 * On Windows, a virus scanner or the search index holds a file for a moment after it was written, and a rename fails in that time.
 * Only this file renames; `scripts/checks/tidy.ts` checks that.
 */
import fs from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { fieldsOf } from '../../base/index.ts'

const MAX_WAIT_MS = 3_000
const RETRY_MS = 20

/** The errors with which Windows reports a file that another program holds. */
const HELD_FILE_CODES: ReadonlySet<unknown> = new Set(['EBUSY', 'EPERM', 'EACCES'])

/** Renames a file or a folder. It blocks the thread between attempts, as a slow disk would. */
export function renameSync(from: string, to: string, platform = process.platform): void {
  retryWhileHeld(() => fs.renameSync(from, to), platform)
}

/** Like `renameSync`, but does not block. */
export async function rename(from: string, to: string, platform = process.platform): Promise<void> {
  for (let waitedMs = 0; ; waitedMs += RETRY_MS) {
    try {
      return await fs.promises.rename(from, to)
    } catch (error) {
      if (!mayRetry(error, waitedMs, platform)) throw error
      await sleep(RETRY_MS)
    }
  }
}

/** Repeats any operation on a file while the file is held. */
export function retryWhileHeld<T>(operation: () => T, platform: NodeJS.Platform): T {
  for (let waitedMs = 0; ; waitedMs += RETRY_MS) {
    try {
      return operation()
    } catch (error) {
      if (!mayRetry(error, waitedMs, platform)) throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS)
    }
  }
}

function mayRetry(error: unknown, waitedMs: number, platform: NodeJS.Platform): boolean {
  return platform === 'win32' && waitedMs < MAX_WAIT_MS && HELD_FILE_CODES.has(fieldsOf(error)['code'])
}
