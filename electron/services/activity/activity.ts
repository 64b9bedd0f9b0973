/**
 * The activity log, stored in DuckDB. Entries are written in the background, so a slow or failed write does not affect
 * the change that is being logged.
 */
import type { CancelTimer, Clock } from '#broker/base/clock'
import { describeError, type Logger } from '#broker/base/logger'
import type { AppServices } from '#contract'
import { type ActivityEntry, type ActivityFilter, MAX_ACTIVITY_ENTRIES } from '#contract/activity'
import { ClusterChange } from '#contract/changes'
import { AppError } from '#contract/errors'
import { ConnectionId, withoutVariant } from '#contract/values'
import type { Database, SqlRow, SqlValue } from '../../store/database.ts'
import type { NewActivityEntry } from '../shared/cluster/cluster-access.ts'
import { normalizeAll } from '../shared/cluster/config-values.ts'
import { watchValue } from '../shared/runtime/watch.ts'

/** Maximum number of entries. The oldest entries are deleted first. */
export const MAX_STORED_ENTRIES = 200_000

/** Number of inserts after which the table is trimmed to `MAX_STORED_ENTRIES` again. */
const INSERTS_PER_PRUNE = 1_000

/** Maximum number of entries in the write queue. The oldest entries are dropped first. */
const MAX_PENDING_ENTRIES = 10_000

const MAX_ROWS_PER_INSERT = 100

/** How often queued entries are written again while the database cannot be opened. */
const RETRY_INTERVAL_MS = 5_000

/** Maximum length of the `before`, `after`, `error` and `command` fields of an entry. Longer text is truncated. */
const MAX_VALUE_CHARACTERS = 10_000

interface PendingEntry extends NewActivityEntry {
  readonly timeMs: number
}

export class ActivityLog {
  readonly #database: Database
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #listeners = new Set<() => void>()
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

  /** Adds an entry with the current time. */
  record(entry: NewActivityEntry): void {
    this.#pendingEntries.push({
      ...entry,
      connectionId: withoutVariant(entry.connectionId),
      timeMs: this.#clock.nowMs(),
    })
    if (this.#pendingEntries.length > MAX_PENDING_ENTRIES)
      this.#pendingEntries = this.#pendingEntries.slice(-MAX_PENDING_ENTRIES)
    this.#startWriting()
  }

  /**
   * Waits until all queued entries are written, or until the database has refused them once more. Returns the reason
   * why entries are missing from the log, or null.
   */
  async close(): Promise<string | null> {
    if (this.#pendingEntries.length > 0) this.#startWriting()
    await this.#pendingWrite
    this.#cancelRetry()
    return this.#pendingEntries.length > 0 ? this.#database.problem : this.#writeProblem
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
        ({ isUndo, change }, index) =>
          isUndo || change?.type === 'deleteTopic' || index + 1 === MAX_ROWS_PER_INSERT,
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
    const insertedRows = await this.#database.run(
      `INSERT INTO activity (time, connection, kind, action, object, before, after, error, command, undo)
       VALUES ${entries.map(() => `(make_timestamp(?::BIGINT * 1000)${', ?::VARCHAR'.repeat(9)})`).join()}
       RETURNING id::DOUBLE AS id`,
      entries.flatMap((entry) => [
        entry.timeMs,
        entry.connectionId,
        entry.kind ?? 'change',
        entry.action,
        entry.objectName,
        truncate(entry.before),
        truncate(entry.after),
        truncate(entry.error),
        truncate(entry.command),
        entry.undo ? formatChange(entry.undo) : null,
      ]),
    )
    const entry = entries.at(-1)
    if (entry?.isUndo === true && entry.change !== undefined)
      await this.#markUndone(entry, Number(insertedRows.at(-1)?.['id']))
    if (entry?.change?.type === 'deleteTopic')
      await this.#removeConfigUndo(entry.connectionId, entry.change.topic)
    this.#insertsUntilPrune -= entries.length
    if (this.#insertsUntilPrune > 0) return
    this.#insertsUntilPrune = INSERTS_PER_PRUNE
    await this.#database.run('DELETE FROM activity WHERE id <= (SELECT max(id) FROM activity) - $1::BIGINT', [
      MAX_STORED_ENTRIES,
    ])
  }

  /**
   * If the change reverts an earlier entry, marks that entry as undone. If that entry had itself reverted an older
   * change, the older change applies again, so it is no longer marked as undone.
   */
  async #markUndone({ connectionId, change }: PendingEntry, id: number): Promise<void> {
    const [undoneRow] = await this.#database.run(
      `UPDATE activity SET undone_by = $1::BIGINT WHERE id = (
         SELECT max(id) FROM activity WHERE connection = $2 AND undo IN ($3, $4) AND undone_by IS NULL AND id < $1::BIGINT
       ) RETURNING id::DOUBLE AS id`,
      [id, connectionId, formatChange(change), formatChange(change && { ...change, leftAs: undefined })],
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

  async #read(filter: ActivityFilter) {
    const { where, values } = buildWhereClause(filter)
    const rows = await this.#database.run(
      `SELECT id::DOUBLE AS id, epoch_ms(time)::DOUBLE AS timeMs, connection, kind, action, object, before, after, error,
         command, undo, undone_by::DOUBLE AS undoneBy, count(*) OVER ()::DOUBLE AS matchCount,
         (SELECT epoch_ms(other.time)::DOUBLE FROM activity other WHERE other.id = activity.undone_by) AS undoneMs
       FROM activity WHERE ${where} AND ${SHOW_CONDITIONS[filter.show]} ORDER BY id DESC LIMIT ${MAX_ACTIVITY_ENTRIES}`,
      values,
    )
    const [counts] = await this.#database.run(
      `SELECT count(*)::DOUBLE AS failed FROM activity WHERE ${where} AND ${SHOW_CONDITIONS.failed}`,
      values,
    )
    return {
      entries: rows.map(toActivityEntry),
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

function buildWhereClause({ connectionId, search, sinceMs }: ActivityFilter): {
  readonly where: string
  readonly values: SqlValue[]
} {
  const values: SqlValue[] = []
  const bind = (value: SqlValue) => `$${values.push(value)}`
  const conditions = ['true']
  if (connectionId !== null) conditions.push(`connection = ${bind(withoutVariant(connectionId))}`)
  if (sinceMs !== null) conditions.push(`time >= make_timestamp(${bind(sinceMs)}::BIGINT * 1000)`)
  for (const word of search.toLowerCase().split(/\s+/).filter(Boolean)) {
    conditions.push(
      `contains(lower(concat_ws(' ', action, object, before, after, error, command)), ${bind(word)})`,
    )
  }
  return { where: conditions.join(' AND '), values }
}

function toActivityEntry(row: SqlRow): ActivityEntry {
  const readTextColumn = (name: string) => (typeof row[name] === 'string' ? row[name] : null)
  return {
    id: Number(row['id']),
    timeMs: Number(row['timeMs']),
    connectionId: ConnectionId.parse(readTextColumn('connection')),
    kind: readTextColumn('kind') === 'job' ? 'job' : 'change',
    action: readTextColumn('action') ?? '',
    objectName: readTextColumn('object') ?? '',
    before: readTextColumn('before'),
    after: readTextColumn('after'),
    error: readTextColumn('error'),
    command: readTextColumn('command'),
    undo: parseUndo({
      text: readTextColumn('undo'),
      action: readTextColumn('action'),
      after: readTextColumn('after'),
    }),
    undoneBy:
      typeof row['undoneBy'] === 'number' && typeof row['undoneMs'] === 'number'
        ? { id: row['undoneBy'], timeMs: row['undoneMs'] }
        : null,
  }
}

/** Parsing puts the fields in one order, so that equal changes have the same text. */
function formatChange(change: ClusterChange | undefined): string {
  return JSON.stringify(ClusterChange.safeParse(change).data ?? change)
}

/** Entries of earlier releases have no `leftAs`. For a config or a quota, their `after` tells it. */
function parseUndo({
  text,
  action,
  after,
}: Record<'text' | 'action' | 'after', string | null>): ClusterChange | null {
  const undo = text === null ? null : (ClusterChange.safeParse(JSON.parse(text)).data ?? null)
  if (undo?.leftAs !== undefined || (undo?.type !== 'topicConfig' && undo?.type !== 'quota')) return undo
  if (action === 'Reset config' || action === 'Remove quota') return { ...undo, leftAs: {} }
  const [, name, value = ''] = /^(.*?)=(.*)$/s.exec(after ?? '') ?? []
  return name === undefined ? undo : { ...undo, leftAs: normalizeAll({ [name]: value }) }
}

function truncate(text: string | null): string | null {
  return text !== null && text.length > MAX_VALUE_CHARACTERS
    ? `${text.slice(0, MAX_VALUE_CHARACTERS)}…`
    : text
}
