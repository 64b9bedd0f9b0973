/**
 * The activity log, stored in DuckDB. Entries are written in the background, so a slow or failed write does not affect
 * the change that is being logged. Only `recordAhead` is waited for. Its entries have an unknown outcome, and this
 * process hides them until it replaces them.
 */
import { randomUUID } from 'node:crypto'
import { assert } from '#broker/base/assert'
import type { CancelTimer, Clock } from '#broker/base/clock'
import { describeError, type Logger } from '#broker/base/logger'
import type { AppServices } from '#contract'
import { type ActivityFilter, MAX_ACTIVITY_ENTRIES } from '#contract/activity'
import type { ClusterChange } from '#contract/changes'
import { AppError } from '#contract/errors'
import { type ConnectionId, withoutVariant } from '#contract/values'
import type { Database, SqlValue } from '../../store/database.ts'
import type { NewActivityEntry, RecordAhead } from '../shared/cluster/cluster-access.ts'
import type { UnsettledEntry, UnsettledLog } from '../shared/cluster/unsettled-log.ts'
import { watchValue } from '../shared/runtime/watch.ts'
import {
  formatChange,
  type PendingEntry,
  TEXT_COLUMNS,
  toActivityEntry,
  toTextValues,
  toUnsettledEntry,
} from './activity-rows.ts'

/** Maximum number of entries. The oldest entries are deleted first. */
export const MAX_STORED_ENTRIES = 200_000

/** Number of inserts after which the table is trimmed to `MAX_STORED_ENTRIES` again. */
const INSERTS_PER_PRUNE = 1_000

/** Maximum number of entries in the write queue. The oldest entries are dropped first. */
const MAX_PENDING_ENTRIES = 10_000

const MAX_ROWS_PER_INSERT = 100

/** How often queued entries are written again while the database cannot be opened. */
const RETRY_INTERVAL_MS = 5_000

/** Maximum number of unknown outcomes that are decided in one round. */
const MAX_UNSETTLED_ENTRIES = 1_000

const TEXT_PARAMETERS = TEXT_COLUMNS.map(() => '?::VARCHAR').join()
const ENTRY_COLUMNS = `epoch_ms(time)::DOUBLE AS timeMs, ${TEXT_COLUMNS.join()}`

export class ActivityLog implements UnsettledLog {
  readonly #database: Database
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #listeners = new Set<() => void>()
  readonly #unsettledListeners = new Set<(connectionId: ConnectionId) => void>()
  readonly #sender = randomUUID()
  #pendingEntries: PendingEntry[] = []
  #pendingWrite: Promise<void> | null = null
  #cancelRetry: CancelTimer = () => {}
  #insertsUntilPrune = 0
  #writeProblem: string | null = null

  constructor(options: { readonly database: Database; readonly clock: Clock; readonly logger: Logger }) {
    this.#database = options.database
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
    const rows = await this.#database.run(
      `SELECT ${ENTRY_COLUMNS} FROM activity WHERE connection = $1 AND sender IS DISTINCT FROM $2 AND doubt IS NOT NULL
       AND NOT contains(doubt, '"request":null') ORDER BY id DESC LIMIT ${MAX_UNSETTLED_ENTRIES}`,
      [withoutVariant(connectionId), this.#sender],
    )
    return rows.flatMap((row) => toUnsettledEntry(row) ?? []).reverse()
  }

  onUnsettled(listener: (connectionId: ConnectionId) => void): () => void {
    this.#unsettledListeners.add(listener)
    return () => void this.#unsettledListeners.delete(listener)
  }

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
      this.#pendingEntries.push({ ...entry, connectionId: withoutVariant(entry.connectionId), timeMs })
    if (this.#pendingEntries.length > MAX_PENDING_ENTRIES)
      this.#pendingEntries = this.#pendingEntries.slice(-MAX_PENDING_ENTRIES)
    this.#startWriting()
  }

  #emitUnsettled(connectionId: ConnectionId): void {
    for (const listener of this.#unsettledListeners) listener(connectionId)
  }

  #startWriting(): void {
    this.#cancelRetry()
    this.#pendingWrite ??= this.#writeAll().finally(() => {
      this.#pendingWrite = null
    })
  }

  async *#watch(filter: ActivityFilter, signal: AbortSignal) {
    const changes = watchValue(
      () => null,
      (listener) => {
        this.#listeners.add(listener)
        return () => void this.#listeners.delete(listener)
      },
      signal,
    )
    for await (const _ of changes) yield await this.#read(filter)
  }

  async #writeAll(): Promise<void> {
    while (this.#pendingEntries.length > 0) {
      // An entry that changes earlier rows ends its batch.
      const endIndex = this.#pendingEntries.findIndex(
        (entry, index) => isAppliedUndo(entry) || index + 1 === MAX_ROWS_PER_INSERT,
      )
      const entries = this.#pendingEntries.splice(0, endIndex < 0 ? MAX_ROWS_PER_INSERT : endIndex + 1)
      try {
        await this.#write(entries)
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
    for (const listener of this.#listeners) listener()
  }

  async #write(entries: readonly PendingEntry[]): Promise<void> {
    const latestEntries = [...new Map(entries.map((entry) => [entry.key ?? entry, entry])).values()]
    const replacements = latestEntries.filter(({ key, sender }) => key !== undefined && sender === undefined)
    const idByKey = await this.#replace(replacements)
    const newEntries = latestEntries.filter(({ key }) => !idByKey.has(key))
    const insertedRows =
      newEntries.length === 0
        ? []
        : await this.#database.run(
            `INSERT INTO activity (time, ${TEXT_COLUMNS.join()})
             VALUES ${newEntries.map(() => `(make_timestamp(?::BIGINT * 1000), ${TEXT_PARAMETERS})`).join()}
             RETURNING id::DOUBLE AS id`,
            newEntries.flatMap((entry) => [entry.timeMs, ...toTextValues(entry)]),
          )
    const entry = entries.at(-1)
    if (entry !== undefined && isAppliedUndo(entry))
      await this.#markUndone(
        entry,
        idByKey.get(entry.key) ?? Number(insertedRows[newEntries.indexOf(entry)]?.['id']),
      )
    for (const { connectionId, change, error } of latestEntries)
      if (change?.type === 'deleteTopic' && error === null)
        await this.#removeConfigUndo(connectionId, change.topic)
    this.#insertsUntilPrune -= entries.length
    if (this.#insertsUntilPrune > 0) return
    this.#insertsUntilPrune = INSERTS_PER_PRUNE
    await this.#database.run('DELETE FROM activity WHERE id <= (SELECT max(id) FROM activity) - $1::BIGINT', [
      MAX_STORED_ENTRIES,
    ])
  }

  /** Returns the ids of the rows that had these keys. */
  async #replace(entries: readonly PendingEntry[]): Promise<Map<unknown, number>> {
    if (entries.length === 0) return new Map()
    const rows = await this.#database.run(
      `UPDATE activity SET ${TEXT_COLUMNS.map((column) => `${column} = next.${column}`).join()}
       FROM (VALUES ${entries.map(() => `(${TEXT_PARAMETERS})`).join()}) next (${TEXT_COLUMNS.join()})
       WHERE activity.key = next.key RETURNING id::DOUBLE AS id, activity.key AS key`,
      entries.flatMap(toTextValues),
    )
    return new Map(rows.map((row) => [row['key'], Number(row['id'])]))
  }

  /**
   * If the change reverts an earlier entry, marks that entry as undone. If that entry had itself reverted an older
   * change, the older change applies again, so it is no longer marked as undone.
   */
  async #markUndone({ connectionId, change }: AppliedUndo, id: number): Promise<void> {
    const [undoneRow] = await this.#database.run(
      `UPDATE activity SET undone_by = $1::BIGINT WHERE id = (
         SELECT max(id) FROM activity WHERE connection = $2 AND undo IN ($3, $4) AND undone_by IS NULL AND id < $1::BIGINT
       ) RETURNING id::DOUBLE AS id`,
      [id, connectionId, formatChange(change), formatChange({ ...change, leftAs: undefined })],
    )
    if (undoneRow === undefined) return
    await this.#database.run('UPDATE activity SET undone_by = NULL WHERE undone_by = $1::BIGINT', [
      Number(undoneRow['id']),
    ])
  }

  /**
   * Removes the undo action from all config changes of a deleted topic. The configs of a deleted topic cannot be
   * restored, and an undo must not change a new topic that has the same name.
   */
  async #removeConfigUndo(connectionId: ConnectionId, topic: string): Promise<void> {
    await this.#database.run(
      `UPDATE activity SET undo = NULL WHERE connection = $1 AND object = $2 AND contains(undo, '"type":"topicConfig"')`,
      [connectionId, topic],
    )
  }

  /** Waits for queued entries, because an undo of the latest change must not find the one before it. */
  async #read(filter: ActivityFilter) {
    await this.flush()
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

type AppliedUndo = PendingEntry & { readonly change: ClusterChange }

function isAppliedUndo(entry: PendingEntry): entry is AppliedUndo {
  return entry.isUndo === true && entry.change !== undefined && entry.error === null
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
    conditions.push(
      `contains(lower(concat_ws(' ', action, object, before, after, error, command)), ${bind(word)})`,
    )
  }
  return { where: conditions.join(' AND '), values }
}
