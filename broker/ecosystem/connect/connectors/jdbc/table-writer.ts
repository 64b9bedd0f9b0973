/** Writes row changes to a database, in order, and creates the tables and columns that they need. */

import { BoundedCache } from '../../../../base/bounded-cache.ts'
import { ConnectError, DataError } from '../../../../serde/model/data-error.ts'
import type { SinkContext, SinkRecord } from '../../plugin.ts'
import { type Column, type Database, quoteTable, type SqlValue, type TableName } from './database.ts'
import { type Cell, type RowChange, type SinkOptions, toRowChange } from './sink-rows.ts'
import { toColumn, toPostgresArray, toSqlValue } from './sql-values.ts'

/** SQLite allows 32,766 parameters in a statement, the others twice as many. */
const MAX_PARAMETERS = 30_000
const MAX_STATEMENT_ROWS = 500
/** MySQL's default limit for one statement is 16 MiB. */
const MAX_STATEMENT_BYTES = 4_000_000
const MAX_CACHED_TABLES = 1_000

interface Table {
  readonly name: TableName
  readonly columns: readonly Column[]
}

/** A change with the names and values for its statement. The keys come first. */
interface Row {
  readonly record: SinkRecord
  readonly verb: string
  readonly table: Table
  readonly names: readonly string[]
  readonly keyCount: number
  readonly values: readonly SqlValue[]
}

/** One connection of a sink task. */
export class TableWriter {
  readonly #database: Database
  readonly #options: SinkOptions
  readonly #context: SinkContext
  readonly #tables = new BoundedCache<string, Table>(MAX_CACHED_TABLES)

  constructor(database: Database, options: SinkOptions, context: SinkContext) {
    this.#database = database
    this.#options = options
    this.#context = context
  }

  /** Writes all records in one transaction. If the database refuses one, repeats them singly to find it. */
  async write(records: readonly SinkRecord[]): Promise<void> {
    const rows: Row[] = []
    for (const record of records) {
      try {
        const change = toRowChange(record, this.#options)
        if (change === null) continue
        const cachedTable = this.#tables.get(record.topic)
        const row = (cachedTable && this.#toRow(change, cachedTable)) ?? (await this.#prepare(change))
        if (row !== null) rows.push(row)
      } catch (error) {
        if (!(error instanceof DataError)) throw error
        this.#context.reject(record, error)
      }
    }
    try {
      await this.#inTransaction(async () => {
        for (const group of groupRows(rows)) await this.#run(group)
      })
    } catch (error) {
      if (!(error instanceof DataError)) throw error
      await this.#inTransaction(() => this.#writeSingly(rows))
    }
  }

  async #writeSingly(rows: readonly Row[]): Promise<void> {
    for (const row of rows) {
      await this.#database.run('SAVEPOINT one_row')
      try {
        await this.#run([row])
      } catch (error) {
        if (!(error instanceof DataError)) throw error
        await this.#database.run('ROLLBACK TO SAVEPOINT one_row')
        this.#context.reject(row.record, error)
      }
      await this.#database.run('RELEASE SAVEPOINT one_row')
    }
  }

  async #inTransaction(work: () => Promise<void>): Promise<void> {
    await this.#database.run('BEGIN')
    try {
      await work()
      await this.#database.run('COMMIT')
    } catch (error) {
      await this.#database.run('ROLLBACK').catch(() => null) // the first error says more
      throw error
    }
  }

  #toName(name: string): string {
    return this.#options.keepsLetterCase || this.#database.dialect !== 'postgres' ? name : name.toLowerCase()
  }

  #findColumn({ columns }: Table, cell: Cell): Column | undefined {
    const name = this.#toName(cell.name)
    const exact = columns.find((column) => column.name === name)
    if (exact !== undefined || this.#database.dialect === 'postgres') return exact
    return columns.find((column) => column.name.toLowerCase() === name.toLowerCase())
  }

  /** Returns null if the table lacks a column. */
  #toRow({ record, action, keys, cells, isPartial }: RowChange, table: Table): Row | null {
    const { mode } = this.#options
    const names: string[] = []
    const values: SqlValue[] = []
    for (const cell of [...keys, ...cells]) {
      const column = this.#findColumn(table, cell)
      if (column === undefined) return null
      names.push(column.name)
      values.push(
        column.isArray === true
          ? toPostgresArray(cell.schema, cell.value)
          : toSqlValue(cell.schema, cell.value, column.kind, this.#database.dialect),
      )
    }
    // A row with an unchanged large value exists, and an insert without that value could break a NOT NULL.
    const verb = action === 'write' ? (isPartial && mode === 'upsert' ? 'update' : mode) : action
    return { record, verb, table, names, keyCount: keys.length, values }
  }

  /** Reads the table again, and changes it if needed. Returns null for a delete from a table that does not exist yet. */
  async #prepare(change: RowChange): Promise<Row | null> {
    const database = this.#database
    const { tableOf, createsTables, addsColumns } = this.#options
    const text = this.#toName(tableOf(change.record.topic))
    const name = database.dialect === 'sqlite' ? [text] : text.split('.')
    const describe = async () => ({ name, columns: await database.describeTable(name) })
    const define = (cell: Cell, isKey = false) =>
      `${database.quote(this.#toName(cell.name))} ${database.typeName(toColumn(cell.name, cell.schema), isKey)}${isKey ? ' NOT NULL' : ''}`
    let table = await describe()
    if (table.columns.length === 0) {
      if (!createsTables)
        throw new ConnectError(
          `The table ${text} does not exist. Create it, or set ${this.#evolutionSetting('auto.create')}.`,
        )
      if (change.action !== 'write') return null
      const keyNames = change.keys.map((key) => database.quote(this.#toName(key.name)))
      const parts = [
        ...change.keys.map((key) => define(key, true)),
        ...change.cells.map((cell) => define(cell)),
        ...(keyNames.length === 0 ? [] : [`PRIMARY KEY (${keyNames.join(', ')})`]),
      ]
      await this.#alter(`CREATE TABLE ${quoteTable(database, name)} (${parts.join(', ')})`, table)
      table = await describe()
    }
    for (const cell of [...change.keys, ...change.cells]) {
      if (this.#findColumn(table, cell) !== undefined) continue
      if (!addsColumns)
        throw new DataError(
          `The table ${text} has no column ${cell.name}. Add it, or set ${this.#evolutionSetting('auto.evolve')}.`,
        )
      await this.#alter(`ALTER TABLE ${quoteTable(database, name)} ADD COLUMN ${define(cell)}`, table)
      table = await describe()
    }
    this.#tables.set(change.record.topic, table)
    const row = this.#toRow(change, table)
    if (row === null) throw new ConnectError(`The table ${text} has changed while its columns were added.`)
    return row
  }

  /** Another task can make the same change first, so an error counts only if the table has not grown. */
  async #alter(sql: string, { name, columns }: Table): Promise<void> {
    await this.#database.run(sql).catch(async (error: unknown) => {
      if ((await this.#database.describeTable(name)).length <= columns.length) throw error
    })
  }

  #evolutionSetting(name: string): string {
    return this.#options.readsEnvelopes ? 'schema.evolution=basic' : `${name}=true`
  }

  async #run(rows: readonly Row[]): Promise<void> {
    const database = this.#database
    const [first] = rows
    if (first === undefined) return
    const { verb, keyCount, values } = first
    const table = quoteTable(database, first.table.name)
    const names = first.names.map((name) => database.quote(name))
    const [keys, others] = [names.slice(0, keyCount), names.slice(keyCount)]
    let position = 0
    const next = () => database.placeholder(++position)
    const assign = (columns: readonly string[], separator: string) =>
      columns.map((name) => `${name} = ${next()}`).join(separator)
    const tuples = () => rows.map(() => `(${names.map(next).join(', ')})`).join(', ')
    if (verb === 'truncate') return database.run(`DELETE FROM ${table}`) // TRUNCATE would end MySQL's transaction
    if (verb === 'update') {
      if (others.length === 0) return
      const sql = `UPDATE ${table} SET ${assign(others, ', ')} WHERE ${assign(keys, ' AND ')}`
      return database.run(sql, [...values.slice(keyCount), ...values.slice(0, keyCount)])
    }
    const sql =
      verb === 'delete'
        ? `DELETE FROM ${table} WHERE ${rows.map(() => `(${assign(keys, ' AND ')})`).join(' OR ')}`
        : `INSERT INTO ${table} (${names.join(', ')}) VALUES ${tuples()}${verb === 'upsert' ? this.#onConflict(keys, others) : ''}`
    return database.run(
      sql,
      rows.flatMap((row) => row.values),
    )
  }

  #onConflict(keys: readonly string[], others: readonly string[]): string {
    const columns = others.length === 0 ? keys : others
    return this.#database.dialect === 'mysql'
      ? ` ON DUPLICATE KEY UPDATE ${columns.map((name) => `${name} = VALUES(${name})`).join(', ')}`
      : ` ON CONFLICT (${keys.join(', ')}) DO UPDATE SET ${columns.map((name) => `${name} = excluded.${name}`).join(', ')}`
  }
}

/** Joins neighbouring rows that fit into one statement. PostgreSQL refuses an upsert that has a key twice. */
function* groupRows(rows: readonly Row[]): Generator<Row[]> {
  let group: Row[] = []
  let sizeBytes = 0
  const keys = new Set<string>()
  for (const row of rows) {
    const [first = row] = group
    const key = row.verb === 'upsert' ? JSON.stringify(row.values.slice(0, row.keyCount)) : null
    const fits =
      first.verb === row.verb &&
      first.table === row.table &&
      row.verb !== 'update' &&
      first.names.length === row.names.length &&
      first.names.every((name, index) => name === row.names[index]) &&
      (key === null || !keys.has(key)) &&
      group.length < Math.min(MAX_STATEMENT_ROWS, Math.floor(MAX_PARAMETERS / row.names.length)) &&
      sizeBytes < MAX_STATEMENT_BYTES
    if (!fits) {
      yield group
      ;[group, sizeBytes] = [[], 0]
      keys.clear()
    }
    group.push(row)
    if (key !== null) keys.add(key)
    for (const value of row.values) sizeBytes += value?.length ?? 0
  }
  yield group
}
