/**
 * Locks a directory, so that only one process uses it. The lock file identifies the process that holds the lock. If
 * that process crashes, the next process replaces the stale lock.
 */
import fs from 'node:fs'
import path from 'node:path'
import { renameSync } from './held-files.ts'
import { OWNER_ONLY, restrictToOwner } from './owner-only.ts'
import { queryProcessStartMs } from './process-start.ts'

/**
 * Maximum number of attempts to replace the lock of a crashed process. If all attempts fail, another process
 * has probably locked the directory.
 */
const MAX_LOCK_ATTEMPTS = 3

/** Allows for a clock that is corrected between the start of a process and its lock. */
const CLOCK_TOLERANCE_MS = 5_000

/** The reason why a data directory cannot be used. */
export type DataDirectoryErrorCode = 'LOCKED' | 'NOT_WRITABLE' | 'INCOMPATIBLE'

/** Thrown if a data directory cannot be used. The message gives the reason and suggests a solution. */
export class DataDirectoryError extends Error {
  readonly code: DataDirectoryErrorCode

  constructor(code: DataDirectoryErrorCode, message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'DataDirectoryError'
    this.code = code
  }
}

/**
 * Creates `lockFile` in `directory`, and creates the directory if it is missing. Only its owner can then read it. Returns
 * a function that removes the lock; calling that function again has no effect. @throws DataDirectoryError LOCKED or NOT_WRITABLE if the directory
 * cannot be locked.
 */
export function lockDirectory(directory: string, lockFile: string): () => void {
  const absolutePath = path.resolve(directory)
  const file = path.join(absolutePath, lockFile)
  try {
    makeDirectories(absolutePath)
    acquireLock(absolutePath, file)
    restrictToOwner(absolutePath)
  } catch (error) {
    if (error instanceof DataDirectoryError) throw error
    throw new DataDirectoryError(
      'NOT_WRITABLE',
      `The data directory ${absolutePath} cannot be written: ${describeSystemError(error, absolutePath)}. Choose another directory with --data-dir.`,
      { cause: error },
    )
  }
  let isReleased = false
  return () => {
    if (isReleased) return // another process may have created a new lock
    isReleased = true
    fs.rmSync(file, { force: true })
  }
}

/**
 * Creates a directory and its parents. Does not use the `recursive` option of `fs.mkdirSync`, which loops forever if
 * `mkdir` fails with ENOENT although the parent exists. This happens in /proc, for example.
 */
function makeDirectories(directory: string): void {
  const missingDirectories: string[] = []
  let ancestor = directory
  while (!fs.existsSync(ancestor) && path.dirname(ancestor) !== ancestor) {
    missingDirectories.push(ancestor)
    ancestor = path.dirname(ancestor)
  }
  for (const missingDirectory of missingDirectories.reverse()) {
    try {
      fs.mkdirSync(missingDirectory, OWNER_ONLY)
    } catch (error) {
      if (!isSystemError(error) || error.code !== 'EEXIST') throw error // EEXIST: another process has just created it
    }
  }
}

/** Creates the lock file with its content in one step, so that no process reads an incomplete file. */
function acquireLock(directory: string, file: string): void {
  const tempFile = `${file}.${process.pid}`
  fs.writeFileSync(
    tempFile,
    JSON.stringify({
      pid: process.pid,
      startedAt: readProcessStartTime(process.pid),
      lockedAtMs: Date.now(),
    }),
  )
  try {
    for (let attempt = 0; attempt < MAX_LOCK_ATTEMPTS; attempt += 1) {
      if (tryCreateLock(tempFile, file)) return
      const owner = readOwner(file)
      if (owner !== null && isAlive(owner)) throw lockedError(directory, owner.pid)
      removeStaleLock(file, `${tempFile}.stale`)
    }
  } finally {
    fs.rmSync(tempFile, { force: true })
  }
  throw new DataDirectoryError('LOCKED', `Another process is locking the data directory ${directory}.`)
}

/** Returns false if the lock already exists. */
function tryCreateLock(tempFile: string, file: string): boolean {
  try {
    fs.linkSync(tempFile, file)
    return true
  } catch (error) {
    if (!isSystemError(error)) throw error
    if (error.code === 'EEXIST') return false
    if (error.code !== 'EPERM' && error.code !== 'ENOTSUP') throw error
  }
  try {
    fs.copyFileSync(tempFile, file, fs.constants.COPYFILE_EXCL) // fallback for file systems without hard links
    return true
  } catch (error) {
    if (isSystemError(error) && error.code === 'EEXIST') return false
    throw error
  }
}

/**
 * Removes the lock of a crashed process. A running process might have locked the directory in the meantime. In that
 * case, this function restores the lock that it removed.
 */
function removeStaleLock(file: string, renamedFile: string): void {
  try {
    renameSync(file, renamedFile)
  } catch (error) {
    if (isSystemError(error) && error.code === 'ENOENT') return // another process has removed it
    throw error
  }
  const owner = readOwner(renamedFile)
  if (owner !== null && isAlive(owner)) tryCreateLock(renamedFile, file)
  fs.rmSync(renamedFile, { force: true })
}

function lockedError(directory: string, pid: number): DataDirectoryError {
  const owner = pid === process.pid ? 'this process' : `process ${pid}`
  return new DataDirectoryError(
    'LOCKED',
    `The data directory ${directory} is in use by ${owner}. Stop that process, or choose another directory with --data-dir.`,
  )
}

interface LockOwner {
  readonly pid: number
  readonly startedAt: string | null
  readonly lockedAtMs: number | null
}

function readOwner(file: string): LockOwner | null {
  try {
    const value: unknown = JSON.parse(fs.readFileSync(file, 'utf8'))
    if (typeof value !== 'object' || value === null || !('pid' in value)) return null
    const startedAt = 'startedAt' in value && typeof value.startedAt === 'string' ? value.startedAt : null
    const lockedAtMs = 'lockedAtMs' in value && typeof value.lockedAtMs === 'number' ? value.lockedAtMs : null
    return typeof value.pid === 'number' ? { pid: value.pid, startedAt, lockedAtMs } : null
  } catch {
    return null // the file is missing or corrupt
  }
}

/**
 * Returns true if the process is running. Also compares the start time, because the system can reuse a PID. A zombie
 * process still has its PID, but counts as stopped.
 */
function isAlive(owner: LockOwner): boolean {
  try {
    process.kill(owner.pid, 0)
  } catch (error) {
    if (isSystemError(error) && error.code === 'ESRCH') return false
  }
  const stat = readProcessStat(owner.pid)
  if (stat !== null && DEAD_STATES.has(stat.state)) return false
  if (stat === null && owner.lockedAtMs !== null) {
    // A process that started after the lock was written cannot be its owner.
    const startMs = queryProcessStartMs(owner.pid)
    return startMs === null || startMs <= owner.lockedAtMs + CLOCK_TOLERANCE_MS
  }
  return owner.startedAt === null || owner.startedAt === readProcessStartTime(owner.pid)
}

/** The states "zombie" and "dead" in proc(5). */
const DEAD_STATES: ReadonlySet<string> = new Set(['Z', 'X', 'x'])

/**
 * Returns the start time of a process as `<boot id>:<clock ticks since boot>`. Returns null on systems other than
 * Linux.
 */
function readProcessStartTime(pid: number): string | null {
  const stat = readProcessStat(pid)
  if (stat === null) return null
  try {
    return `${fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()}:${stat.startTicks}`
  } catch {
    return null // a container may not provide the boot id
  }
}

/**
 * Reads the state and the start time from /proc. Returns null on systems without /proc. Parsing starts after the
 * process name, because the name can contain spaces.
 */
function readProcessStat(pid: number): { readonly state: string; readonly startTicks: string } | null {
  try {
    const text = fs.readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ')
    return { state: fields[0] ?? '', startTicks: fields[19] ?? '' }
  } catch {
    return null // the process has ended, or the system has no /proc
  }
}

function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return error instanceof Error && 'code' in error
}

const REASON_BY_ERROR_CODE: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
  EEXIST: 'a file with this path exists',
  ENOTDIR: 'part of the path is a file',
  ENOENT: 'the directory cannot be created there',
}

/**
 * Describes a system error: the reason and the error code. Adds the path that failed, unless that path is `directory`
 * or one of its files.
 */
function describeSystemError(error: unknown, directory: string): string {
  if (!isSystemError(error) || error.code === undefined) return String(error)
  const location = error.path === undefined || path.dirname(error.path) === directory ? directory : error.path
  return `${REASON_BY_ERROR_CODE[error.code] ?? 'system error'} (${error.code}${location === directory ? '' : ` at ${location}`})`
}
