/**
 * The activity log, stored in DuckDB. Entries are written in the background, so a slow or failed write does not affect
 * the change that is being logged. Only `recordAhead` is waited for. Its entries have an unknown outcome, and this
 * process hides them until it replaces them.
 *
 * A command writes to the inbox instead. Whoever uses the database takes the inbox in first, which keeps the order.
 */

import { randomUUID } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import pLimit from 'p-limit'
import { assert, type CancelTimer, type Clock, describeError, type Logger } from '#broker/base'
import { toFilterPattern } from '#broker/data'
import { Listeners } from '#broker/model'
import type { AppServices } from '#contract'
import { type ActivityFilter, MAX_ACTIVITY_ENTRIES } from '#contract/app/activity'
import { AppError } from '#contract/errors'
import { type ConnectionId, withoutVariant } from '#contract/values'
import type { UnsettledEntry, UnsettledLog } from '../../engines/change/index.ts'
import type { NewActivityEntry, RecordAhead } from '../../engines/cluster/index.ts'
import { watchValue } from '../../runtime/watch.ts'
import type { Database, SqlValue } from '../../store/database.ts'
import type { ActivityInbox } from './activity-inbox.ts'
import {
  type PendingEntry,
  type StoredEntry,
  TEXT_COLUMNS,
  toActivityEntry,
  toStoredEntry,
  toUnsettledEntry,
} from './activity-rows.ts'
import { ActivityTable, takeBatch } from './activity-table.ts'

/** Maximum number of entries in the write queue. The oldest entries are dropped first. */
const MAX_PENDING_ENTRIES = 10_000

/** How often queued entries are written again while the database cannot be opened. */
const RETRY_INTERVAL_MS = 5_000

/** Maximum number of unknown outcomes that are decided in one round. */
const MAX_UNSETTLED_ENTRIES = 1_000

const ENTRY_COLUMNS = `epoch_ms(time)::DOUBLE AS timeMs, ${TEXT_COLUMNS.join()}`

interface ActivityLogOptions {
  readonly database: Database
  readonly inbox: ActivityInbox
  /** True to write to the inbox, as long as it has room. */
  readonly isCommand?: boolean
  readonly clock: Clock
  readonly logger: Logger
}

export class ActivityLog implements UnsettledLog {
  readonly #database: Database
  readonly #table: ActivityTable
  readonly #inbox: ActivityInbox
  readonly #isCommand: boolean
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #listeners = new Listeners()
  readonly #unsettledListeners = new Listeners<[connectionId: ConnectionId]>()
  readonly #sender = randomUUID()
  #pendingEntries: StoredEntry[] = []
  #pendingWrite: Promise<void> | null = null
  #cancelRetry: CancelTimer = () => {}
  readonly #inTurn = pLimit(1)
  #writeProblem: string | null = null

  constructor(options: ActivityLogOptions) {
    this.#database = options.database
    this.#table = new ActivityTable(options.database)
    this.#inbox = options.inbox
    this.#isCommand = options.isCommand === true
    this.#clock = options.clock
    this.#logger = options.logger
  }

  get service(): AppServices['activity'] {
    return { watch: (filter, { signal }) => this.#watch(filter, signal) }
  }

  /** Adds an entry with the current time, or replaces the one with its key. */
  record(entry: NewActivityEntry): void {
    this.#enqueue([entry])
    if (entry.doubt?.request) this.#emitUnsettled(entry.connectionId)
  }

  readonly recordAhead: RecordAhead = (entries) => {
    assert(
      entries.every(({ doubt }) => doubt !== undefined),
      'an entry that is stored ahead has no outcome',
    )
    this.#enqueue(entries.map((entry) => ({ ...entry, sender: this.#sender })))
    return this.flush()
  }

  async listUnsettled(connectionId: ConnectionId): Promise<UnsettledEntry[]> {
    await this.flush()
    await this.#takeInbox()
    const rows = await this.#database.run(
      `SELECT ${ENTRY_COLUMNS} FROM activity WHERE connection = $1 AND sender IS DISTINCT FROM $2 AND doubt IS NOT NULL
       AND NOT contains(doubt, '"request":null') ORDER BY id DESC LIMIT ${MAX_UNSETTLED_ENTRIES}`,
      [withoutVariant(connectionId), this.#sender],
    )
    return rows.flatMap((row) => toUnsettledEntry(row) ?? []).reverse()
  }

  readonly onUnsettled = this.#unsettledListeners.add

  async flush(): Promise<void> {
    if (this.#pendingEntries.length > 0) this.#startWriting()
    await this.#pendingWrite
  }

  /** Flushes the queue. Returns the reason why entries are missing from the log, or null. */
  async close(): Promise<string | null> {
    await this.flush()
    this.#cancelRetry()
    return this.#pendingEntries.length > 0 ? this.#database.problem : this.#writeProblem
  }

  #enqueue(entries: readonly Omit<PendingEntry, 'timeMs'>[]): void {
    const timeMs = this.#clock.nowMs()
    for (const entry of entries)
      this.#pendingEntries.push(
        toStoredEntry({ ...entry, connectionId: withoutVariant(entry.connectionId), timeMs }),
      )
    if (this.#pendingEntries.length > MAX_PENDING_ENTRIES)
      this.#pendingEntries = this.#pendingEntries.slice(-MAX_PENDING_ENTRIES)
    this.#startWriting()
  }

  #emitUnsettled(connectionId: ConnectionId): void {
    this.#unsettledListeners.emit(connectionId)
  }

  #startWriting(): void {
    this.#cancelRetry()
    this.#pendingWrite ??= this.#writeAll().finally(() => {
      this.#pendingWrite = null
    })
  }

  async *#watch(filter: ActivityFilter, signal: AbortSignal) {
    const changes = watchValue(() => null, this.#listeners.add, signal)
    for await (const _ of changes) yield await this.#read(filter)
  }

  async #writeAll(): Promise<void> {
    // Each file of the inbox is synced to the disk, so the outcomes of one request share a file.
    if (this.#isCommand) await setImmediate()
    while (this.#pendingEntries.length > 0) {
      const entries = takeBatch(this.#pendingEntries)
      try {
        if (this.#isCommand && this.#inbox.add(entries)) continue
        // Reading the log reports a broken inbox, which must not cost these entries.
        await this.#takeInbox().catch((error: unknown) => {
          if (error instanceof AppError) throw error
        })
        await this.#table.write(entries)
      } catch (error) {
        if (error instanceof AppError && error.isRetriable) {
          this.#pendingEntries.unshift(...entries)
          this.#cancelRetry = this.#clock.after(RETRY_INTERVAL_MS, () => this.#startWriting())
          return
        }
        this.#writeProblem = describeError(error)
        this.#logger.warn('could not write an entry to the activity log', { error: describeError(error) })
      }
    }
    this.#listeners.emit()
  }

  /** One intake runs at a time. If it fails, its files stay for the next. */
  #takeInbox(): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#inbox.list().length === 0) return
      // The open database is the lock against other processes, so the files are listed again.
      await this.#database.run('SELECT 1')
      const names = this.#inbox.list()
      const entries = names.flatMap((name) => this.#inbox.read(name))
      while (entries.length > 0) await this.#table.write(takeBatch(entries))
      for (const name of names) this.#inbox.remove(name)
    })
  }

  /** Waits for queued entries, because an undo of the latest change must not find the one before it. */
  async #read(filter: ActivityFilter) {
    await this.flush()
    await this.#takeInbox()
    const { where, values } = buildWhereClause(filter, this.#sender)
    const rows = await this.#database.run(
      `SELECT id::DOUBLE AS id, ${ENTRY_COLUMNS},
         undone_by::DOUBLE AS undoneBy, count(*) OVER ()::DOUBLE AS matchCount,
         (SELECT epoch_ms(other.time)::DOUBLE FROM activity other WHERE other.id = activity.undone_by) AS undoneMs
       FROM activity WHERE ${where} AND ${SHOW_CONDITIONS[filter.show]} ORDER BY id DESC LIMIT ${MAX_ACTIVITY_ENTRIES}`,
      values,
    )
    const [counts] = await this.#database.run(
      `SELECT count(*)::DOUBLE AS failed FROM activity WHERE ${where} AND ${SHOW_CONDITIONS.failed}`,
      values,
    )
    const entries = rows.map(toActivityEntry)
    for (const { connectionId, doubt } of entries) if (doubt === 'open') this.#emitUnsettled(connectionId)
    return {
      entries,
      matchCount: Number(rows[0]?.['matchCount'] ?? 0),
      failedCount: Number(counts?.['failed'] ?? 0),
    }
  }
}

const SHOW_CONDITIONS: Readonly<Record<ActivityFilter['show'], string>> = {
  all: 'true',
  changes: "kind = 'change'",
  jobs: "kind = 'job'",
  failed: 'error IS NOT NULL',
}

function buildWhereClause(
  { connectionId, search, sinceMs }: ActivityFilter,
  sender: string,
): {
  readonly where: string
  readonly values: SqlValue[]
} {
  const values: SqlValue[] = []
  const bind = (value: SqlValue) => `$${values.push(value)}`
  const conditions = [`sender IS DISTINCT FROM ${bind(sender)}`]
  if (connectionId !== null) conditions.push(`connection = ${bind(withoutVariant(connectionId))}`)
  if (sinceMs !== null) conditions.push(`time >= make_timestamp(${bind(sinceMs)}::BIGINT * 1000)`)
  for (const word of search.toLowerCase().split(/\s+/).filter(Boolean)) {
    const pattern = bind(toFilterPattern(word))
    const columns = ['action', 'object', 'before', 'after', 'error', 'command']
    conditions.push(`(${columns.map((name) => `regexp_matches(lower(${name}), ${pattern})`).join(' OR ')})`)
  }
  return { where: conditions.join(' AND '), values }
}
