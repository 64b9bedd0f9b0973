/** Joins what the binary log says about a table with what only the catalog knows. */
import { BoundedCache } from '../../../../base/index.ts'
import { DataError } from '../../../../data/serde/index.ts'
import type { RowsEvent } from './binlog/binlog-events.ts'
import { ByteReader } from './binlog/byte-reader.ts'
import { CharacterSets } from './binlog/character-sets.ts'
import { type RowImage, readTablePath, TableMap } from './binlog/table-map.ts'
import { warnOfHiddenChanges } from './missing-rights.ts'
import type { MysqlCapture, MysqlTable } from './mysql-capture.ts'
import { describeMysqlTable, isMariaDbServer, type TablePath } from './mysql-catalog.ts'

const MAX_CACHED_TABLES = 10_000
/** The end of a current row in a system-versioned table, before and since MariaDB 11.5, or as a transaction id. */
const OPEN_ENDS: readonly unknown[] = [
  '2038-01-19 03:14:07.999999',
  '2106-02-07 06:28:15.999999',
  '18446744073709551615',
]

/** A table at the time of a change. */
export interface LoggedTable {
  /** Null if it is not captured. Its rows still count for the offset. */
  readonly table: MysqlTable | null
  /** A row of a table's history is null. */
  readonly readRows: (event: RowsEvent) => ReturnType<TableMap['readRows']>
}

/** The tables of one stream. */
export class LoggedTables {
  readonly #capture: MysqlCapture
  readonly #characterSets: CharacterSets
  /** By the bytes of their description, because the ids of tables change. */
  #tables = new BoundedCache<string, LoggedTable>(MAX_CACHED_TABLES)

  constructor(capture: MysqlCapture) {
    this.#capture = capture
    this.#characterSets = new CharacterSets(capture.session)
  }

  /** Call it after DDL, which can change a key without changing the description. */
  forget(): void {
    this.#tables = new BoundedCache(MAX_CACHED_TABLES)
  }

  /** @throws ConnectError if a captured table cannot be read. */
  async find(bytes: Buffer): Promise<LoggedTable> {
    const key = bytes.toString('latin1')
    const cachedTable = this.#tables.get(key)
    if (cachedTable !== undefined) return cachedTable
    const reader = new ByteReader(bytes)
    const path = readTablePath(reader)
    const report = (error: unknown) => {
      if (!(error instanceof DataError || error instanceof RangeError)) throw error
      if (this.#capture.isCaptured(path))
        this.#capture.events.problems.reportLoss(
          `The changes of ${path.join('.')} cannot be read. ${error.message}`,
        )
      return []
    }
    const { table, readRows } = await this.#define(path, reader).catch((error: unknown) => {
      report(error)
      return { table: null, readRows: () => [] }
    })
    const guardedTable: LoggedTable = {
      table,
      readRows: (event) => {
        try {
          return readRows(event)
        } catch (error) {
          return report(error)
        }
      },
    }
    this.#tables.set(key, guardedTable)
    return guardedTable
  }

  async #define(path: TablePath, reader: ByteReader): Promise<LoggedTable> {
    const { session, isCaptured } = this.#capture
    const map = new TableMap(reader)
    if (!isCaptured(path)) return { table: null, readRows: (event) => map.readRows(event, []) }
    const logged = await map.describe(this.#characterSets, await isMariaDbServer(session))
    const current = await describeMysqlTable(session, path)
    const currentTypes = new Map(current.columns.map(({ name, type }) => [name, type]))
    const oldColumn = current.columns.find(({ type }) => /\(\d\).{0,100}mariadb-5\.3/.test(type))
    if (oldColumn !== undefined)
      throw new DataError(
        `The column ${oldColumn.name} has the time format of MariaDB 5.3. Convert it with ALTER TABLE … FORCE.`,
      )
    const names = logged.columns.map(({ name }) => name)
    const internalNames =
      current.rowEndName === null ? /^(DB_ROW_HASH_\d+$|!hidden!)/ : /^(DB_ROW_HASH_\d+|row_start|row_end)$/
    const visibleFlags = names.map((name) => currentTypes.has(name) || !internalNames.test(name))
    const isVisible = (_: unknown, index: number) => visibleFlags[index]
    const columns = logged.columns.filter(isVisible).map((column) => {
      // MariaDB logs these types as bytes.
      const known = current.columns.find(({ name }) => name === column.name)
      const type = known?.type ?? ''
      const isBytes = /^(binary|blob)/.test(column.type) && /^(uuid|inet|vector)/.test(type)
      return { ...known, ...column, type: isBytes ? type : column.type }
    })
    await warnOfHiddenChanges(this.#capture, path, {
      logged: names.filter(isVisible),
      current: [...currentTypes.keys()],
    })
    const usesCurrentKey =
      logged.keyNames.length === 0 && current.keyNames.every((name) => names.includes(name))
    const endIndex = names.indexOf(current.rowEndName ?? '')
    const toCurrent = (row: RowImage | null) =>
      row === null || (row[endIndex] !== undefined && !OPEN_ENDS.includes(row[endIndex]))
        ? null
        : row.filter(isVisible)
    return {
      table: this.#capture.defineTable(path, {
        ...current,
        columns,
        keyNames: (usesCurrentKey ? current : logged).keyNames,
      }),
      readRows: (event) =>
        map
          .readRows(event, logged.columns)
          .map(({ before, after }) => ({ before: toCurrent(before), after: toCurrent(after) })),
    }
  }
}
