/**
 * Stores UI state on disk, with one file per value. This way, a small change writes a small file, and a damaged file
 * affects only one value. Writes are asynchronous, run in order, and replace files atomically.
 */

import { createHash } from 'node:crypto'
import fs from 'node:fs/promises'
import path from 'node:path'
import pLimit from 'p-limit'
import pMap from 'p-map'
import { z } from 'zod'
import { describeError, fieldsOf, type Logger, MIB } from '#broker/base'
import { Listeners } from '#broker/model'
import { replaceFile } from '#broker/system'
import { AppError } from '#contract/errors'
import { setAside } from './set-aside.ts'

/**
 * Limits for the number and total size of the values. If a limit is exceeded, the least recently changed values are
 * removed.
 */
export const MAX_VALUES = 2_000
const MAX_TOTAL_CHARACTERS = 128 * MIB

/** Maximum number of files that are read at the same time. */
const MAX_PARALLEL_READS = 32

const StoredFile = z.object({ name: z.string(), value: z.string() })

export type ValueChanges = Readonly<Record<string, string | null>>

interface StoredValue {
  readonly value: string | null
  readonly version: number
}

export class WorkspaceStore {
  readonly #directory: string
  readonly #logger: Logger
  /**
   * The values in the order of their last change. A removed value becomes a `null` tombstone, so that every window is
   * notified of the removal. Old tombstones are dropped when the map grows too large.
   */
  readonly #entries = new Map<string, StoredValue>()
  readonly #listeners = new Listeners()
  #version = 0
  #loadPromise: Promise<void> | null = null
  readonly #inTurn = pLimit(1)
  visibleWindowCount = 0

  constructor(dataDirectory: string, logger: Logger) {
    this.#directory = path.join(dataDirectory, 'workspace')
    this.#logger = logger
  }

  /** The number of changes so far. */
  get version(): number {
    return this.#version
  }

  /** Reads the files on the first call only. Damaged files are set aside. Rejects while the folder cannot be read. */
  load(): Promise<void> {
    this.#loadPromise ??= this.#load().catch((error: unknown) => {
      this.#loadPromise = null
      throw error
    })
    return this.#loadPromise
  }

  /** Returns null for a missing value. */
  async read(name: string): Promise<string | null> {
    await this.load()
    return this.#entries.get(name)?.value ?? null
  }

  /** Returns the values that have changed after `version`. If `version` is 0, returns all values. */
  changedSince(version: number): ValueChanges {
    const changes = [...this.#entries].filter(
      ([, entry]) => entry.version > version && (version > 0 || entry.value !== null),
    )
    return Object.fromEntries(changes.map(([name, { value }]) => [name, value]))
  }

  /** Resolves when the values are on disk, and rejects if the folder is not writable. */
  async write(changes: ValueChanges): Promise<void> {
    await this.load()
    const names = Object.keys(changes)
    for (const name of names) this.#setEntry(name, changes[name] ?? null)
    const removedNames = this.#evictOldestValues()
    this.#listeners.emit()
    await this.#inTurn(async () => {
      for (const name of new Set([...names, ...removedNames])) await this.#writeFile(name)
    })
  }

  readonly onChange = this.#listeners.add

  /** Waits for pending writes. */
  async close(): Promise<void> {
    await this.#inTurn(() => {})
  }

  #setEntry(name: string, value: string | null): void {
    this.#version += 1
    this.#entries.delete(name)
    this.#entries.set(name, { value, version: this.#version })
  }

  #evictOldestValues(): readonly string[] {
    const storedValues = [...this.#entries].flatMap(([name, { value }]) =>
      value === null ? [] : [{ name, value }],
    )
    let valueCount = storedValues.length
    let characterCount = storedValues.reduce((sum, { value }) => sum + value.length, 0)
    const removedNames: string[] = []
    for (const { name, value } of storedValues) {
      if (valueCount <= MAX_VALUES && characterCount <= MAX_TOTAL_CHARACTERS) break
      valueCount -= 1
      characterCount -= value.length
      removedNames.push(name)
      this.#setEntry(name, null)
    }
    for (const [name, { value }] of this.#entries) {
      if (this.#entries.size <= 2 * MAX_VALUES) break
      if (value === null) this.#entries.delete(name)
    }
    return removedNames
  }

  async #writeFile(name: string): Promise<void> {
    const file = path.join(this.#directory, fileNameOf(name))
    const value = this.#entries.get(name)?.value ?? null
    if (value === null) return fs.rm(file, { force: true })
    await fs.mkdir(this.#directory, { recursive: true, mode: 0o700 })
    await replaceFile(file, JSON.stringify({ name, value } satisfies z.infer<typeof StoredFile>), {
      mode: 0o600,
    })
  }

  async #load(): Promise<void> {
    const fileNames = await fs.readdir(this.#directory).catch((cause: unknown) => {
      if (fieldsOf(cause)['code'] === 'ENOENT') return []
      const message = `Loupe cannot read its saved tabs, filters and formats. ${describeError(cause)}`
      throw new AppError('unsupported', message, { cause })
    })
    const jsonFileNames = fileNames.filter((name) => name.endsWith('.json'))
    const storedFiles = await pMap(jsonFileNames, (file) => this.#readFile(file), {
      concurrency: MAX_PARALLEL_READS,
    })
    for (const { name, value } of storedFiles.flat().sort((a, b) => a.writtenAtMs - b.writtenAtMs))
      this.#setEntry(name, value)
  }

  async #readFile(fileName: string) {
    const file = path.join(this.#directory, fileName)
    try {
      const [text, { mtimeMs }] = await Promise.all([fs.readFile(file, 'utf8'), fs.stat(file)])
      return [{ ...StoredFile.parse(JSON.parse(text)), writtenAtMs: mtimeMs }]
    } catch (error) {
      try {
        setAside(file, error, this.#logger)
      } catch {
        this.#logger.warn('a damaged file was skipped', { file, error: describeError(error) })
      }
      return []
    }
  }
}

/** Returns a hash of the value's name, because the name can contain characters that are not allowed in file names. */
function fileNameOf(name: string): string {
  return `${createHash('sha256').update(name).digest('hex').slice(0, 32)}.json`
}
