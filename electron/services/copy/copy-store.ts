/** Stores the copies, so that they continue after a restart. Each has one file, and one more for its position. */

import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { DataDirectoryError, lockDirectory } from '#broker/system'
import { MaskingRules } from '#contract/app/settings'
import { AppError } from '#contract/errors'
import { Copy } from '#contract/kafka/copy'
import {
  checkpointPath,
  createFirstCheckpoint,
  Decisions,
  openCheckpoints,
  ResolvedSpec,
} from '../../engines/copy/index.ts'
import { toFileError } from '../../runtime/file-error.ts'
import { JsonStore } from '../../store/json-store.ts'
import { convertNotesToCaveats } from '../../store/notes-to-caveats.ts'
import { migrateWritePlan } from './migrate-write-plan.ts'

const StoredCopy = Copy.omit({ progress: true }).extend({
  spec: ResolvedSpec,
  decisions: Decisions,
  /** The rules at the start, so that all records are masked alike. */
  maskingRules: MaskingRules,
  isScreenMasked: z.boolean(),
  /** If true, the app does not continue the copy by itself. */
  isFromCommand: z.boolean().default(false),
})
export type StoredCopy = z.infer<typeof StoredCopy>

const COPY_SUFFIX = '.copy.json'

export class CopyStore {
  readonly folder: string
  readonly #logger: Logger

  constructor(dataDirectory: string, logger: Logger) {
    this.folder = path.join(dataDirectory, 'copies')
    this.#logger = logger
  }

  /** Returns the copies, oldest first. */
  load(): StoredCopy[] {
    const names = fs.existsSync(this.folder) ? fs.readdirSync(this.folder) : []
    return names
      .filter((name) => name.endsWith(COPY_SUFFIX))
      .flatMap((name) => this.#open(name.slice(0, -COPY_SUFFIX.length)).value ?? [])
      .sort((a, b) => a.startedAtMs - b.startedAtMs)
  }

  /** @throws AppError with code `invalid-input` if the data directory cannot be written. */
  create(copy: StoredCopy): void {
    try {
      this.checkpoints(copy.id).save({
        committed: createFirstCheckpoint(copy.decisions.partitions),
        pending: null,
        skipped: [],
        producerIds: [],
      })
      this.save(copy)
    } catch (error) {
      throw toFileError(error, this.folder, 'written')
    }
  }

  /**
   * Keeps the app and commands from running one copy at the same time. Returns the copy as it is stored.
   * @throws AppError with code `invalid-input`.
   */
  lock(id: string): { readonly stored: StoredCopy | null; readonly release: () => void } {
    try {
      return { release: lockDirectory(this.folder, `${id}.lock`), stored: this.#open(id).value }
    } catch (cause) {
      if (!(cause instanceof DataDirectoryError)) throw cause
      const message = cause.code === 'LOCKED' ? 'Another Loupe process is running this copy.' : cause.message
      throw new AppError('invalid-input', message, { cause })
    }
  }

  save(copy: StoredCopy): void {
    this.#open(copy.id).save(copy)
  }

  /** Reads the file again, because the thread of a run writes it. */
  checkpoints(id: string) {
    return openCheckpoints(checkpointPath(this.folder, id), this.#logger)
  }

  remove(id: string): void {
    for (const name of fs.readdirSync(this.folder))
      if (name.startsWith(`${id}.`)) fs.rmSync(path.join(this.folder, name), { force: true })
  }

  /** Returns the key of all hashes. It stays the same, so that the results of different copies can be joined. */
  hashSecret(): string {
    const file = path.join(this.folder, 'hash-key.json')
    const store = new JsonStore({
      file,
      schema: z.string(),
      initialValue: '',
      migrations: [],
      logger: this.#logger,
    })
    if (store.value === '') store.save(randomBytes(32).toString('hex'))
    return store.value
  }

  #open(id: string): JsonStore<StoredCopy | null> {
    const file = path.join(this.folder, id + COPY_SUFFIX)
    return new JsonStore({
      file,
      schema: StoredCopy.nullable(),
      initialValue: null,
      migrations: [convertNotesToCaveats, migrateWritePlan],
      logger: this.#logger,
    })
  }
}
