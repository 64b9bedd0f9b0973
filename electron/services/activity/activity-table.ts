/** Writes entries into the table of the activity log. Writing the same entries again changes nothing, if they have keys. */
import type { Database, SqlValue } from '../../store/database.ts'
import { type StoredEntry, TEXT_COLUMNS } from './activity-rows.ts'

/** Maximum number of entries. The oldest entries are deleted first. */
const MAX_STORED_ENTRIES = 200_000

/** Number of inserts after which the table is trimmed to `MAX_STORED_ENTRIES` again. */
const INSERTS_PER_PRUNE = 1_000

const MAX_ROWS_PER_INSERT = 100

const TEXT_PARAMETERS = TEXT_COLUMNS.map(() => '?::VARCHAR').join()

/**
 * Removes the next batch from the start of `entries`. An entry that changes earlier rows ends its batch, but the
 * deletions of topics that follow each other share one batch.
 */
export function takeBatch(entries: StoredEntry[]): StoredEntry[] {
  const endIndex = entries.findIndex(
    ({ appliedUndo, deletedTopic }, index) =>
      appliedUndo !== undefined ||
      (deletedTopic !== undefined && entries[index + 1]?.deletedTopic === undefined) ||
      index + 1 === MAX_ROWS_PER_INSERT,
  )
  return entries.splice(0, endIndex < 0 ? MAX_ROWS_PER_INSERT : endIndex + 1)
}

export class ActivityTable {
  readonly #database: Database
  #insertsUntilPrune = 0

  constructor(database: Database) {
    this.#database = database
  }

  /** Writes a batch of `takeBatch`. An entry replaces the row that has its key. */
  async write(entries: readonly StoredEntry[]): Promise<void> {
    const latestEntries = [...new Map(entries.map((entry) => [entry.row.key ?? entry, entry])).values()]
    const idByKey = await this.#replace(latestEntries.filter(({ row }) => row.key !== null))
    const newEntries = latestEntries.filter(({ row }) => !idByKey.has(row.key))
    const insertedRows =
      newEntries.length === 0
        ? []
        : await this.#database.run(
            `INSERT INTO activity (time, ${TEXT_COLUMNS.join()})
             VALUES ${newEntries.map(() => `(make_timestamp(?::BIGINT * 1000), ${TEXT_PARAMETERS})`).join()}
             RETURNING id::DOUBLE AS id`,
            newEntries.flatMap((entry) => [entry.timeMs, ...toTextValues(entry)]),
          )
    const last = entries.at(-1)
    if (last?.appliedUndo !== undefined) {
      const id = idByKey.get(last.row.key) ?? Number(insertedRows[newEntries.indexOf(last)]?.['id'])
      await this.#markUndone(last.row.connection, last.appliedUndo, id)
    }
    await this.#removeConfigUndo(entries.filter(({ deletedTopic }) => deletedTopic !== undefined))
    this.#insertsUntilPrune -= entries.length
    if (this.#insertsUntilPrune > 0) return
    this.#insertsUntilPrune = INSERTS_PER_PRUNE
    await this.#database.run('DELETE FROM activity WHERE id <= (SELECT max(id) FROM activity) - $1::BIGINT', [
      MAX_STORED_ENTRIES,
    ])
  }

  /** Returns the ids of the rows that had these keys. */
  async #replace(entries: readonly StoredEntry[]): Promise<Map<unknown, number>> {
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
   * If the entry `id` reverts an earlier entry, marks that entry as undone. If that entry had itself reverted an older
   * change, the older change applies again, so it is no longer marked as undone.
   */
  async #markUndone(connection: SqlValue, undoTexts: readonly string[], id: number): Promise<void> {
    // The conditions on `$1` hold for an undo that is written again: it has marked its entry, or was itself undone.
    const [undoneRow] = await this.#database.run(
      `UPDATE activity SET undone_by = $1::BIGINT WHERE id = (
         SELECT max(id) FROM activity WHERE connection = $2 AND undo IN ($3, $4) AND undone_by IS NULL AND id < $1::BIGINT
       ) AND NOT EXISTS (
         SELECT 1 FROM activity WHERE undone_by = $1::BIGINT OR (id = $1::BIGINT AND undone_by IS NOT NULL)
       ) RETURNING id::DOUBLE AS id`,
      [id, connection, ...undoTexts],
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
  async #removeConfigUndo(deletions: readonly StoredEntry[]): Promise<void> {
    if (deletions.length === 0) return
    await this.#database.run(
      `UPDATE activity SET undo = NULL FROM (VALUES ${deletions.map(() => '(?::VARCHAR, ?::VARCHAR)').join()}) deleted (connection, topic)
       WHERE activity.connection = deleted.connection AND object = topic AND contains(undo, '"type":"topicConfig"')`,
      deletions.flatMap(({ row, deletedTopic = null }) => [row.connection, deletedTopic]),
    )
  }
}

function toTextValues({ row }: StoredEntry): SqlValue[] {
  return TEXT_COLUMNS.map((column) => row[column])
}
