/** Copies files and folders durably. The copy runs outside the main thread, and shares blocks where the file system can. */
import fs from 'node:fs/promises'
import path from 'node:path'
import { AppError } from '#contract/errors'
import { inParallel } from '../../runtime/in-parallel.ts'
import type { JobContext } from '../../runtime/job-runner.ts'

/** A copy leaves this much space, because other clusters write to the same disk. */
const RESERVED_BYTES = 100_000_000
/** Node has four threads for files, and the brokers need some. */
const PARALLEL_FILES = 2

export interface CopyPlan {
  readonly from: string
  /** The entries of `from` to copy. */
  readonly names: readonly string[]
  /** A folder that does not exist yet. */
  readonly to: string
}

/** Returns the bytes copied. After a failure, the caller deletes `to`. @throws AppError if the disk has too little space. */
export async function copyFiles(
  { from, names, to }: CopyPlan,
  { signal, report }: JobContext,
): Promise<number> {
  const folders: string[] = []
  const files: { name: string; size: number; mtime: Date }[] = []
  const pendingNames = [...names]
  // The loop also visits the names that it adds.
  for (const name of pendingNames) {
    signal.throwIfAborted()
    const stats = await fs.stat(path.join(from, name))
    if (stats.isFile()) files.push({ name, size: stats.size, mtime: stats.mtime })
    if (!stats.isDirectory()) continue
    folders.push(name)
    for (const child of await fs.readdir(path.join(from, name))) pendingNames.push(path.join(name, child))
  }
  const total = files.reduce((sum, { size }) => sum + size, 0)
  await fs.mkdir(to, { recursive: true, mode: 0o700 })
  await requireSpace(to, total)
  for (const name of folders) await fs.mkdir(path.join(to, name))
  let done = 0
  const errors: unknown[] = []
  // No copy may still run when the caller deletes the folder, so a failure waits for the others.
  await inParallel(files, PARALLEL_FILES, async ({ name, size, mtime }) => {
    if (signal.aborted || errors.length > 0) return
    await copyFile(path.join(from, name), path.join(to, name), mtime).catch((error: unknown) =>
      errors.push(error),
    )
    done += size
    report({ done, total, unit: 'bytes' })
  })
  if (errors.length > 0) throw errors[0]
  signal.throwIfAborted()
  return total
}

/** @throws AppError if the disk of `folder` has too little space for a copy of `bytes`. */
export async function requireSpace(folder: string, bytes: number): Promise<void> {
  const { bavail, bsize } = await fs.statfs(folder)
  if (bavail * bsize < bytes + RESERVED_BYTES)
    throw new AppError(
      'cluster-error',
      `The disk has ${toMb(bavail * bsize)} free, and the copy needs at least ${toMb(bytes + RESERVED_BYTES)}. Free some space and try again.`,
    )
}

/** Retention uses the time of the file for records without a timestamp. */
async function copyFile(from: string, to: string, mtime: Date): Promise<void> {
  await fs.copyFile(from, to, fs.constants.COPYFILE_FICLONE)
  const handle = await fs.open(to, 'r+')
  try {
    await handle.utimes(mtime, mtime)
    await handle.sync()
  } finally {
    await handle.close()
  }
}

function toMb(bytes: number): string {
  return `${Math.round(bytes / 1_000_000)} MB`
}
