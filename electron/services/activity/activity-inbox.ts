/**
 * Entries of the activity log that commands have written, and that the database has not taken in yet. Opening the
 * database would take longer than most commands run.
 *
 * Each write is one new file, which appears whole or not at all. The names sort in the order of writing. A file is deleted only after its
 * entries are in the database, and each entry has a key, so taking it in again after a crash adds nothing.
 */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { replaceFileSync } from '#broker/system'
import { setAside } from '../../store/set-aside.ts'
import { StoredEntry } from './activity-rows.ts'

/** A command that finds this many files opens the database, which takes them in. */
export const MAX_INBOX_FILES = 500

const INBOX_VERSION = 1
const InboxFile = z.object({ version: z.literal(INBOX_VERSION), entries: z.array(StoredEntry) })

/** The version is part of the name, so that the files of a later release wait for that release. */
const FILE_SUFFIX = `.v${INBOX_VERSION}.json`
const NAME_DIGITS = 16

export class ActivityInbox {
  readonly #folder: string
  readonly #logger: Logger

  constructor(dataDirectory: string, logger: Logger) {
    this.#folder = path.join(dataDirectory, 'activity-inbox')
    this.#logger = logger
  }

  /** Returns the names of the files, oldest first. */
  list(): string[] {
    if (!fs.existsSync(this.#folder)) return []
    return fs
      .readdirSync(this.#folder)
      .filter((name) => name.endsWith(FILE_SUFFIX))
      .sort()
  }

  /** Returns false if the inbox is full. The entries are on the disk when it returns true. */
  add(entries: readonly StoredEntry[]): boolean {
    const names = this.list()
    if (names.length >= MAX_INBOX_FILES) return false
    // A number instead of the time, because the clock can be set back between a change and its outcome.
    const number = (Number.parseInt(names.at(-1) ?? '', 10) || 0) + 1
    const file = path.join(this.#folder, `${String(number).padStart(NAME_DIGITS, '0')}-${randomUUID()}`)
    const content: z.infer<typeof InboxFile> = {
      version: INBOX_VERSION,
      entries: entries.map((entry) => ({
        ...entry,
        row: { ...entry.row, key: entry.row.key ?? randomUUID() },
      })),
    }
    fs.mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
    replaceFileSync(file + FILE_SUFFIX, JSON.stringify(content), { mode: 0o600 })
    return true
  }

  /** A file that cannot be read is kept under another name, and has no entries. */
  read(name: string): StoredEntry[] {
    const file = path.join(this.#folder, name)
    try {
      return InboxFile.parse(JSON.parse(fs.readFileSync(file, 'utf8'))).entries
    } catch (error) {
      setAside(file, error, this.#logger)
      return []
    }
  }

  remove(name: string): void {
    fs.rmSync(path.join(this.#folder, name), { force: true })
  }
}
