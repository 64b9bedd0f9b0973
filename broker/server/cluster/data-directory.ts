/**
 * The data directory of a local cluster. It contains a lock file, `cluster.json` and one subdirectory per node. Only
 * one process can use the directory at a time. If the process that holds the lock crashes, the next process replaces
 * the stale lock.
 */

import fs from 'node:fs'
import path from 'node:path'
import { describeError } from '../../base/index.ts'
import { REMOTE_STORAGE_FOLDER } from '../../base/runtime/index.ts'
import {
  CONSUMER_POSITIONS_FILE,
  type ConsumerPositions,
  decodeConsumerPositions,
  encodeConsumerPositions,
} from '../../model/index.ts'
import { DataDirectoryError, lockDirectory, renameSync, replaceFileSync } from '../../system/index.ts'

/** Version of the directory layout. A directory with another version is rejected. */
export const LAYOUT_VERSION = 1

const LOCK_FILE = 'cluster.lock'
const NODE_DIRECTORY_PATTERN = /^node-\d+$/
/** Matches the names of a node's additional log directories. The first log directory is `node-<id>` itself. */
const ADDITIONAL_LOG_DIRECTORY_PATTERN = /^node-(\d+)\.dir-(\d+)$/
const DESCRIPTION_FILE = 'cluster.json'

/** The file that stores the first broker's port from the previous run. */
const PORTS_FILE = 'ports.json'

/** The file that stores the broker ids. It is written only when a broker is added or removed. */
const BROKERS_FILE = 'brokers.json'

/** The file that stores which clients the user has assigned to which application. */
const APPLICATIONS_FILE = 'applications.json'
const APPLICATIONS_VERSION = 1

/** The subdirectory with the passwords and certificates of a secured cluster. */
export const SECURITY_FOLDER = 'security'

/** The subdirectory with the files that point the containers of a Compose project at the cluster. */
export const COMPOSE_FOLDER = 'compose-override'

/** Files and subdirectories that belong to the cluster, except the lock file and the node directories. */
const CLUSTER_FILES: readonly string[] = [
  DESCRIPTION_FILE,
  PORTS_FILE,
  BROKERS_FILE,
  APPLICATIONS_FILE,
  SECURITY_FOLDER,
  COMPOSE_FOLDER,
]

/** What the services beside the brokers and the demo store (`start-services.ts`). It has no meaning without the topics. */
export const SERVICE_FILES: readonly string[] = [
  'connect.json',
  'connect-approvals.json',
  'demo.json',
  'ksql',
]

/**
 * The stages of `replaceState`. The folder with the new state takes these names in turn, and each rename is atomic.
 * From `complete` on, the replacement continues after a crash; before, it is dropped.
 */
const RESTORE_FOLDERS = {
  copying: 'restore.copying',
  complete: 'restore.complete',
  installing: 'restore.installing',
  replaced: 'restore.replaced',
}

/** The subdirectory in which a combined node stores the metadata log. */
const METADATA_FOLDER = 'metadata'
const MAX_PORT = 65_535

/** The content of `cluster.json`. */
export interface ClusterDescription {
  readonly layoutVersion: number
  readonly clusterId: string
  /** Set by each `replaceState`. After it, an offset of the same topic id can hold another record. */
  readonly restoreId?: string
  /**
   * Raised by each `replaceState` and `clear`. A controller that finds a lower number in its metadata records the
   * restore there (`controller/restore-commands.ts`).
   */
  readonly restoreCount?: number
}

/** A locked data directory. `release` unlocks the directory. */
export class DataDirectory {
  readonly path: string
  #description: ClusterDescription
  /** True if no node had stored anything when the directory was locked. */
  readonly isNew: boolean
  readonly #unlock: () => void
  #isReleased = false

  private constructor(directory: string, description: ClusterDescription, unlock: () => void) {
    this.path = directory
    this.#description = description
    this.isNew = !fs.readdirSync(directory).some((name) => NODE_DIRECTORY_PATTERN.test(name))
    this.#unlock = unlock
  }

  get description(): ClusterDescription {
    return this.#description
  }

  /**
   * Locks the directory. Creates the directory if it is missing. @throws DataDirectoryError LOCKED, NOT_WRITABLE or
   * INCOMPATIBLE if the directory cannot be used.
   */
  static lock(directory: string, newClusterId: () => string): DataDirectory {
    const absolutePath = path.resolve(directory)
    const unlock = lockDirectory(absolutePath, LOCK_FILE)
    try {
      finishReplacement(absolutePath)
      for (const name of [RESTORE_FOLDERS.copying, RESTORE_FOLDERS.replaced])
        fs.rmSync(path.join(absolutePath, name), { recursive: true, force: true })
      return new DataDirectory(absolutePath, readOrCreateDescription(absolutePath, newClusterId), unlock)
    } catch (error) {
      unlock()
      throw error
    }
  }

  /** Lists the cluster files that `release({ remove: true })` would delete. Does not lock the directory. */
  static existingFiles(directory: string): readonly string[] {
    if (!fs.existsSync(directory) || !fs.statSync(directory).isDirectory()) return []
    return fs.readdirSync(directory).filter(isClusterFile).sort()
  }

  /**
   * Returns the stored port of the first broker, or null. The port is stored only if the cluster selected its ports
   * automatically.
   */
  storedPort(): number | null {
    const { firstPort } = this.#readJsonFile(PORTS_FILE)
    if (typeof firstPort !== 'number' || !Number.isInteger(firstPort)) return null
    return firstPort >= 1 && firstPort <= MAX_PORT ? firstPort : null
  }

  /** Stores the first broker's port for the next run. */
  storePort(firstPort: number): void {
    replaceFileSync(path.join(this.path, PORTS_FILE), JSON.stringify({ firstPort }))
  }

  /**
   * Returns the stored broker ids if the cluster was created with `brokerCount` brokers. Otherwise, returns
   * null.
   */
  storedBrokerIds(brokerCount: number): readonly number[] | null {
    const { brokerCount: initialCount, brokerIds } = this.#readJsonFile(BROKERS_FILE)
    if (initialCount !== brokerCount || !Array.isArray(brokerIds) || brokerIds.length === 0) return null
    return brokerIds.every((id) => Number.isInteger(id) && id > 0) ? brokerIds : null
  }

  /** Stores the broker ids after a broker was added or removed. */
  storeBrokerIds(brokerCount: number, brokerIds: readonly number[]): void {
    replaceFileSync(path.join(this.path, BROKERS_FILE), JSON.stringify({ brokerCount, brokerIds }))
  }

  /** Returns the application for each assigned client. A file of another version counts as empty. */
  storedAssignments(): [string, string][] {
    const { version, assignments } = this.#readJsonFile(APPLICATIONS_FILE)
    if (version !== APPLICATIONS_VERSION || !Array.isArray(assignments)) return []
    return assignments.filter(
      (pair) => Array.isArray(pair) && pair.length === 2 && pair.every((name) => typeof name === 'string'),
    )
  }

  /** Replaces the stored assignments. */
  storeAssignments(assignments: ReadonlyMap<string, string>): void {
    const text = JSON.stringify({ version: APPLICATIONS_VERSION, assignments: [...assignments] })
    replaceFileSync(path.join(this.path, APPLICATIONS_FILE), text)
  }

  /** The consumers of the data that `replaceState` or `clear` has replaced last. */
  discardedPositions(): ConsumerPositions {
    return decodeConsumerPositions(this.#readJsonFile(CONSUMER_POSITIONS_FILE))
  }

  /** Returns the content of a file with the positions that the brokers have stored when they stopped. */
  #collectPositions(): string {
    const files = this.nodeIds().map((id) =>
      this.#readJsonFile(path.join(`node-${id}`, CONSUMER_POSITIONS_FILE)),
    )
    return encodeConsumerPositions(files.map(decodeConsumerPositions))
  }

  /**
   * Reads a stored JSON object. If the file is missing or corrupt, returns an empty object, so that the
   * defaults apply.
   */
  #readJsonFile(name: string): Readonly<Record<string, unknown>> {
    try {
      return parseObject(fs.readFileSync(path.join(this.path, name), 'utf8')) ?? {}
    } catch {
      return {} // the file does not exist
    }
  }

  /** Ids of the combined nodes, whose directories contain both broker and controller data. */
  combinedNodeIds(): readonly number[] {
    return this.nodeIds().filter((nodeId) =>
      fs.existsSync(path.join(this.nodeDirectory(nodeId), METADATA_FOLDER)),
    )
  }

  /** The directories that can contain the data of a controller, whether it is separate or combined with a broker. */
  controllerDirectories(): string[] {
    return this.nodeIds()
      .map((nodeId) => this.nodeDirectory(nodeId))
      .flatMap((directory) => [directory, path.join(directory, METADATA_FOLDER)])
  }

  /** Deletes the data of a node. */
  removeNode(nodeId: number): void {
    fs.rmSync(this.nodeDirectory(nodeId), { recursive: true, force: true })
    for (const name of this.#additionalLogDirectories(nodeId)) {
      fs.rmSync(path.join(this.path, name), { recursive: true, force: true })
    }
  }

  /**
   * Returns the log directories of a node: `node-<id>`, then `node-<id>.dir-2`, `node-<id>.dir-3` and so on.
   */
  logDirectories(nodeId: number, count: number): string[] {
    const firstDirectory = this.nodeDirectory(nodeId)
    return Array.from({ length: count }, (_, index) =>
      index === 0 ? firstDirectory : `${firstDirectory}.dir-${index + 1}`,
    )
  }

  /** Returns the highest number of log directories that any node has. */
  logDirectoryCount(): number {
    return this.#additionalLogDirectories(null).reduce(
      (largestCount, name) =>
        Math.max(largestCount, Number(ADDITIONAL_LOG_DIRECTORY_PATTERN.exec(name)?.[2])),
      1,
    )
  }

  #additionalLogDirectories(nodeId: number | null): string[] {
    return fs.readdirSync(this.path).filter((name) => {
      const match = ADDITIONAL_LOG_DIRECTORY_PATTERN.exec(name)
      return match !== null && (nodeId === null || Number(match[1]) === nodeId)
    })
  }

  get isReleased(): boolean {
    return this.#isReleased
  }

  /** Directory of a node. */
  nodeDirectory(nodeId: number): string {
    return path.join(this.path, `node-${nodeId}`)
  }

  /** Ids of the nodes that have a directory, ascending. */
  nodeIds(): readonly number[] {
    return fs
      .readdirSync(this.path)
      .filter((name) => NODE_DIRECTORY_PATTERN.test(name))
      .map((name) => Number(name.slice('node-'.length)))
      .sort((a, b) => a - b)
  }

  /** Deletes the data of all nodes and keeps the lock. */
  clear(): void {
    const positions = this.#collectPositions()
    this.#deleteData()
    replaceFileSync(path.join(this.path, CONSUMER_POSITIONS_FILE), positions)
    const description = { ...this.#description, restoreCount: nextRestoreCount(this.#description) }
    replaceFileSync(path.join(this.path, DESCRIPTION_FILE), `${JSON.stringify(description, null, 2)}\n`)
    this.#description = description
  }

  #deleteData(): void {
    for (const name of fs.readdirSync(this.path)) {
      if (isDataFile(name)) fs.rmSync(path.join(this.path, name), { recursive: true, force: true })
    }
  }

  /** The files and folders that make up the state of the cluster: all but its ports, passwords and certificates. */
  listState(): string[] {
    return fs.readdirSync(this.path).filter(isStateFile)
  }

  /**
   * Replaces the state with what `write` puts into a new folder. If `write` rejects, the state is unchanged. After a
   * crash, the next lock finds the whole old or the whole new state. No node may run, and the directory must be locked
   * again before one starts. @throws DataDirectoryError NOT_WRITABLE if the next lock must finish the replacement.
   */
  async replaceState(restoreId: string, write: (folder: string) => Promise<void>): Promise<void> {
    const copying = path.join(this.path, RESTORE_FOLDERS.copying)
    try {
      await write(copying)
      const description = readOrCreateDescription(copying, () => this.description.clusterId)
      const restoreCount = nextRestoreCount(description, this.#description)
      const text = JSON.stringify({ ...description, restoreId, restoreCount }, null, 2)
      fs.writeFileSync(path.join(copying, DESCRIPTION_FILE), text, { flush: true })
      fs.writeFileSync(path.join(copying, CONSUMER_POSITIONS_FILE), this.#collectPositions(), { flush: true })
      renameSync(copying, path.join(this.path, RESTORE_FOLDERS.complete))
    } finally {
      await fs.promises.rm(copying, { recursive: true, force: true })
    }
    try {
      finishReplacement(this.path)
      await fs.promises.rm(path.join(this.path, RESTORE_FOLDERS.replaced), { recursive: true, force: true })
    } catch (cause) {
      const message = `The restore was interrupted and will continue at the next start: ${describeError(cause)}`
      throw new DataDirectoryError('NOT_WRITABLE', message, { cause })
    }
  }

  /** Free bytes on the volume. */
  freeBytes(): number {
    const stats = fs.statfsSync(this.path)
    return stats.bavail * stats.bsize
  }

  /**
   * Unlocks the directory. With `remove`, deletes the files of the cluster first. If no other files remain, also
   * deletes the directory itself.
   */
  release(options: { readonly remove: boolean }): void {
    if (this.#isReleased) return // another process may have locked the directory since it was released
    this.#isReleased = true
    if (options.remove) {
      this.#deleteData()
      for (const name of CLUSTER_FILES)
        fs.rmSync(path.join(this.path, name), { recursive: true, force: true })
    }
    this.#unlock()
    if (options.remove && fs.readdirSync(this.path).length === 0) fs.rmdirSync(this.path)
  }
}

/** Moves the old state out and the new state in, if there is a complete one. It can be interrupted and repeated. */
function finishReplacement(directory: string): void {
  const complete = path.join(directory, RESTORE_FOLDERS.complete)
  const installing = path.join(directory, RESTORE_FOLDERS.installing)
  if (fs.existsSync(complete)) {
    const replaced = path.join(directory, RESTORE_FOLDERS.replaced)
    fs.mkdirSync(replaced, { recursive: true })
    // The description stays until the new one replaces it, because the app finds the directory by it.
    for (const name of fs
      .readdirSync(directory)
      .filter((each) => isStateFile(each) && each !== DESCRIPTION_FILE))
      renameSync(path.join(directory, name), path.join(replaced, name))
    renameSync(complete, installing)
  }
  if (!fs.existsSync(installing)) return
  for (const name of fs.readdirSync(installing).filter(isStateFile))
    renameSync(path.join(installing, name), path.join(directory, name))
  fs.rmSync(installing, { recursive: true })
}

function nextRestoreCount(...descriptions: readonly ClusterDescription[]): number {
  return Math.max(...descriptions.map(({ restoreCount = 0 }) => restoreCount)) + 1
}

function isStateFile(name: string): boolean {
  return isDataFile(name) || name === DESCRIPTION_FILE || name === BROKERS_FILE
}

function isClusterFile(name: string): boolean {
  return isDataFile(name) || CLUSTER_FILES.includes(name)
}

function isDataFile(name: string): boolean {
  return (
    NODE_DIRECTORY_PATTERN.test(name) ||
    ADDITIONAL_LOG_DIRECTORY_PATTERN.test(name) ||
    name === REMOTE_STORAGE_FOLDER ||
    name === CONSUMER_POSITIONS_FILE ||
    SERVICE_FILES.includes(name)
  )
}

function readOrCreateDescription(directory: string, newClusterId: () => string): ClusterDescription {
  const file = path.join(directory, DESCRIPTION_FILE)
  if (!fs.existsSync(file)) {
    const newDescription: ClusterDescription = { layoutVersion: LAYOUT_VERSION, clusterId: newClusterId() }
    replaceFileSync(file, `${JSON.stringify(newDescription, null, 2)}\n`)
    return newDescription
  }
  const { layoutVersion, clusterId, restoreId, restoreCount } =
    parseObject(fs.readFileSync(file, 'utf8')) ?? {}
  if (layoutVersion === LAYOUT_VERSION && typeof clusterId === 'string')
    return {
      layoutVersion,
      clusterId,
      ...(typeof restoreId === 'string' && { restoreId }),
      ...(Number.isInteger(restoreCount) && { restoreCount: Number(restoreCount) }),
    }
  throw new DataDirectoryError(
    'INCOMPATIBLE',
    `${file} was not written by this version of Loupe, which reads layout ${LAYOUT_VERSION}. Choose another directory with --data-dir, or move this directory to another location.`,
  )
}

/** Returns null if the text is not a JSON object. */
function parseObject(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : null // Safe cast: `value` is a non-null object.
  } catch {
    return null // the caller handles corrupt files
  }
}
