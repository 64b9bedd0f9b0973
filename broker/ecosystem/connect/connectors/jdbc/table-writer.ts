/** Writes row changes to a database, in order, and creates or widens the tables and columns that they need. */

import { BoundedCache } from '../../../../base/index.ts'
import { ConnectError, DataError, writeReadableJson } from '../../../../data/serde/index.ts'
import { JAVA_DIFFERENCES } from '../../checks/java-differences.ts'
import { describeCause, RetriableError } from '../../errors.ts'
import type { SinkContext, SinkRecord } from '../../plugin.ts'
import { TRUNCATE_REPAIR, TRUNCATES_SETTING } from '../debezium/truncates.ts'
import { findLoss, isOutOfRange, roundForColumn, toWidening } from './column-fit.ts'
import { type Column, type Database, quoteTable, type SqlValue } from './database.ts'
import { checkMergedKeys, formatKey, type KeyedRow } from './merged-keys.ts'
import { type Cell, KEY_COLUMNS_SETTING, type RowChange, type SinkOptions, toRowChange } from './sink-rows.ts'
import {
  allowNullKeys,
  describeNullKey,
  findTable,
  listNullKeys,
  type Table,
  toCreateTable,
  toTableName,
} from './sink-tables.ts'
import { toColumn, toSqlValue } from './sql-values.ts'
import type { StaleRows } from './stale-rows.ts'
import { checkUniqueKeys, explainUpsertError, toMysqlUpsert } from './upsert-keys.ts'

/** SQLite allows 32,766 parameters in a statement, the others twice as many. */
const MAX_PARAMETERS = 30_000
const MAX_STATEMENT_ROWS = 500
/** MySQL's default limit for one statement is 16 MiB. */
const MAX_STATEMENT_BYTES = 4_000_000
const MAX_CACHED_TABLES = 1_000
/** Debezium writes a tombstone right after its delete event. A forgotten key only causes a warning. */
const MAX_DELETED_KEYS = 10_000

/** A change with the columns and values for its statement. The keys come first. */
interface Row extends KeyedRow {
  readonly record: SinkRecord
  readonly table: Table
  /** The columns for which the record has only a placeholder. */
  readonly unavailableColumns: readonly Column[]
  readonly misfits: readonly Misfit[]
  /** True if NULL is a part of the record's key, as in a NULL group. In a key from the value, it is a missing id. */
  readonly hasNullKey: boolean
}

/** A value that is too large for its column, or of which the column would lose a part. */
interface Misfit {
  readonly cell: Cell
  readonly column: Column
  readonly loss: string | null
}

type WriterContext = SinkContext & { readonly staleRows: StaleRows | null }

/** One connection of a sink task. */
export class TableWriter {
  readonly #database: Database
  readonly #options: SinkOptions
  readonly #context: WriterContext
  readonly #tables = new BoundedCache<string, Table>(MAX_CACHED_TABLES)
  /** The key columns of the last upsert into each table. */
  readonly #checkedKeys = new WeakMap<Table, string>()
  /** The keys whose last record was a delete event. */
  readonly #deletedKeys = new BoundedCache<string, true>(MAX_DELETED_KEYS)

  constructor(database: Database, options: SinkOptions, context: WriterContext) {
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
        const name = change && this.#options.tableOf(record)
        if (change !== null && this.#options.hasTablesOfEvents) this.#checkTombstone(change)
        if (change === null || name === null) continue
        const cachedTable = this.#tables.get(name)
        const cachedRow = cachedTable && this.#toRow(change, cachedTable)
        const isReady =
          cachedRow?.misfits.every((misfit) => this.#isAccepted(misfit)) && !needsNullableKey(cachedRow)
        const row = isReady ? cachedRow : await this.#prepare(change, name)
        if (!row) continue
        this.#reportLosses(row)
        this.#reportJavaDifferences(change)
        if (row.verb === 'truncate') await this.#checkTruncate(row)
        if (row.verb === 'upsert') await this.#checkKey(row)
        this.#context.staleRows?.noteTable(record.origin.topic, row.table.name)
        rows.push(row)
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

  /** A tombstone does not name its table. It needs none if the delete event before it has done its work. */
  #checkTombstone({ record: { topic, key, value }, action }: RowChange): void {
    const isEvent = value.value !== null
    if (action !== 'delete' && this.#deletedKeys.size === 0) return
    const id = `${topic} ${writeReadableJson(key.schema, key.value)}`
    const wasDeleted = this.#deletedKeys.delete(id)
    if (action === 'delete' && isEvent) this.#deletedKeys.set(id, true)
    if (!isEvent && !wasDeleted)
      this.#context.warn(
        `A tombstone in ${topic} was not applied, because it has no source to name its table, and this task has read no delete event before it. Its row can still exist. To apply tombstones, name the table with \${topic}.`,
      )
  }

  /** False if the table must be read again: the sink can widen it, or a user may have done so. */
  #isAccepted({ cell, column, loss }: Misfit): boolean {
    const { addsColumns, allowsRounding } = this.#options
    if (addsColumns && toWidening(this.#database, column, cell) !== null) return false
    return loss === null || allowsRounding
  }

  /** @throws DataError unless the settings allow the loss. */
  #reportLosses({ record, table, misfits }: Row): void {
    for (const { column, loss } of misfits) {
      if (loss === null) continue
      const subject = `The column ${column.name} of ${table.name.join('.')} is a ${column.declaredType}, which`
      if (!this.#options.allowsRounding)
        throw new DataError(
          `${subject} would lose ${loss}. Change its type, or set loupe.rounding=warn to accept this.`,
        )
      this.#context.noteChange(record.topic, {
        field: column.name,
        cause: 'loss',
        effect: `the column ${column.name} of ${table.name.join('.')} is a ${column.declaredType}, which loses ${loss}`,
        advice: 'Change its type, or set loupe.rounding=fail.',
      })
    }
  }

  #reportJavaDifferences({ record, cells, unavailableCells }: RowChange): void {
    const note = (field: string, { text }: { readonly text: string }) =>
      this.#context.noteChange(record.topic, { field, cause: 'java', text })
    if (this.#options.mode !== 'insert')
      for (const { name } of unavailableCells) note(`column ${name}`, JAVA_DIFFERENCES.unavailableValue)
    // Debezium's own structs, such as shapes and decimals, have column types.
    for (const { name, schema } of cells)
      if (schema.type === 'struct' && !schema.name?.startsWith('io.debezium.data.'))
        note(`struct ${name}`, JAVA_DIFFERENCES.nestedStruct)
  }

  /** The source can get another key while the columns stay the same. */
  async #checkKey(row: Row): Promise<void> {
    const key = formatKey(row)
    if (this.#checkedKeys.get(row.table) === key) return
    for (const warning of await checkUniqueKeys(this.#database, row)) this.#context.warn(warning)
    this.#checkedKeys.set(row.table, key)
  }

  /** A truncate has no key, so it is in only one partition. @throws DataError. */
  async #checkTruncate({ record: { origin }, table }: Row): Promise<void> {
    const { topics } = await this.#context.kafka.own.metadata({ topics: [origin.topic] })
    const hasSeveralPartitions = (topics.get(origin.topic)?.partitions.length ?? 0) > 1
    const { refusesWrongTruncates, canShareTable } = this.#options
    if (refusesWrongTruncates && canShareTable)
      throw new DataError(
        `The table of ${origin.topic} was truncated, but ${table.name.join('.')} can contain the rows of other topics. To keep them, set truncate.enabled=false. To empty the table, set ${TRUNCATES_SETTING.name}=warn.`,
      )
    if (refusesWrongTruncates && hasSeveralPartitions)
      throw new DataError(
        `The table of ${origin.topic} was truncated, but the topic has several partitions, so the sink cannot tell which rows are older than the truncate. ${TRUNCATE_REPAIR}`,
      )
    if (hasSeveralPartitions)
      this.#context.warn(
        `The table ${table.name.join('.')} was emptied, but ${origin.topic} has several partitions, so the truncate can have removed later rows, or missed earlier ones.`,
      )
  }

  async #writeSingly(rows: readonly Row[]): Promise<void> {
    for (const row of rows) {
      await this.#database.run('SAVEPOINT one_row')
      try {
        await this.#run([row])
      } catch (error) {
        if (!(error instanceof DataError)) throw error
        await this.#database.run('ROLLBACK TO SAVEPOINT one_row')
        // PostgreSQL does not name the column.
        const column = row.misfits.find(({ loss }) => loss === null)?.column
        const text = column
          ? `A value is too large for the column ${column.name} of ${row.table.name.join('.')}. ${describeCause(error)}`
          : listNullKeys(row).some(({ isRequired }) => isRequired) && describeNullKey(row)
        this.#context.reject(row.record, text ? new DataError(text, { cause: error }) : error)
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

  /** Letter case matters only if two fields of the record differ in nothing else, and only in PostgreSQL. */
  #findColumn({ columns }: Table, cell: Cell, { keys, cells }: RowChange): Column | undefined {
    const name = this.#toName(cell.name)
    const exact = columns.find((column) => column.name === name)
    if (exact !== undefined) return exact
    const lowerName = name.toLowerCase()
    const similar = columns.find((column) => column.name.toLowerCase() === lowerName)
    const takesColumn = (other: Cell) => other.name === similar?.name && other.name !== cell.name
    const isTaken =
      this.#database.dialect === 'postgres' && (keys.some(takesColumn) || cells.some(takesColumn))
    return isTaken ? undefined : similar
  }

  /** Returns null if the table lacks a column. */
  #toRow(change: RowChange, table: Table): Row | null {
    const { record, action, keys, cells, unavailableCells } = change
    const { mode, zone, keyMode } = this.#options
    const target = { dialect: this.#database.dialect, zone }
    const columns: Column[] = []
    const values: SqlValue[] = []
    const misfits: Misfit[] = []
    for (const cell of [...keys, ...cells]) {
      const column = this.#findColumn(table, cell, change)
      if (column === undefined && cell.origin === 'unnamed-key') continue
      if (column === undefined) return null
      if (column.generation === 'computed' && !keys.includes(cell)) continue
      columns.push(column)
      const text = toSqlValue(cell, column, target)
      const loss = findLoss({ ...cell, text }, column, target)
      const value = roundForColumn(text, column, target)
      if (loss !== null || isOutOfRange(value, column)) misfits.push({ cell, column, loss })
      values.push(value)
    }
    const unavailableColumns = unavailableCells.map(
      (cell) => this.#findColumn(table, cell, change) ?? toColumn(cell.name, cell.schema),
    )
    return {
      record,
      verb: action === 'write' ? mode : action,
      table,
      columns,
      unavailableColumns,
      misfits,
      hasNullKey: keyMode === 'record_key' && keys.some(({ value }) => value === null),
      keyCount: keys.length,
      values,
    }
  }

  /** Reads the table again, and changes it if needed. Returns null for a delete from a table that does not exist yet. */
  async #prepare(change: RowChange, tableName: string): Promise<Row | null> {
    const database = this.#database
    const { createsTables, addsColumns } = this.#options
    const text = this.#toName(tableName)
    let table = await findTable(database, toTableName(database, tableName, this.#options), this.#options)
    const { name } = table
    const describe = async () => ({ name, columns: await database.describeTable(name) })
    const define = (cell: Cell, isKey = false) =>
      `${database.quote(this.#toName(cell.name))} ${database.typeName(toColumn(cell.name, cell.schema), isKey)}`
    if (table.columns.length === 0) {
      if (!createsTables)
        throw new ConnectError(
          `The table ${text} does not exist. Create it, or set ${this.#evolutionSetting('auto.create')}.`,
        )
      if (change.action !== 'write') return null
      const keyNames = change.keys.map((key) => database.quote(this.#toName(key.name)))
      const parts = [
        // SQLite cannot change a key later. It allows NULL in a primary key, unless its type is named INTEGER.
        ...change.keys.map((key) =>
          database.dialect === 'sqlite' && key.schema.optional && this.#options.keyMode === 'record_key'
            ? define(key, true).replace(/INTEGER$/, 'BIGINT')
            : `${define(key, true)} NOT NULL`,
        ),
        ...change.cells.map((cell) => define(cell)),
        ...(keyNames.length === 0 ? [] : [`PRIMARY KEY (${keyNames.join(', ')})`]),
      ]
      await this.#alter(toCreateTable(database, name, parts), table)
      table = await describe()
    }
    for (const cell of [...change.keys, ...change.cells]) {
      if (this.#findColumn(table, cell, change) !== undefined || cell.origin === 'unnamed-key') continue
      const choice =
        cell.origin === 'key'
          ? ` To leave out the key of the record, set ${KEY_COLUMNS_SETTING.name}=false.`
          : ''
      if (!addsColumns)
        throw new DataError(
          `The table ${name.join('.')} has no column ${cell.name}. Add it, or set ${this.#evolutionSetting('auto.evolve')}.${choice}`,
        )
      const definition = define(cell, change.keys.includes(cell))
      await this.#alter(`ALTER TABLE ${quoteTable(database, name)} ADD COLUMN ${definition}`, table)
      table = await describe()
    }
    for (const { cell, column } of (addsColumns && this.#toRow(change, table)?.misfits) || []) {
      const clause = toWidening(database, column, cell)
      if (clause === null) continue
      await database.run(`ALTER TABLE ${quoteTable(database, name)} ${clause}`).catch((cause: unknown) => {
        if (cause instanceof RetriableError) throw cause
        throw new DataError(
          `The column ${column.name} of ${text} cannot be widened. ${describeCause(cause)}`,
          { cause },
        )
      })
      this.#context.log(`Widened the column ${column.name} of ${text}, which was a ${column.declaredType}.`)
      table = await describe()
    }
    const draft = this.#toRow(change, table)
    if (draft !== null) this.#checkUnnamedKey(change, draft)
    if (draft !== null && needsNullableKey(draft)) {
      await allowNullKeys(database, draft)
      this.#context.log(
        `Replaced the primary key of ${text} with a unique index, because a key contains NULL.`,
      )
      table = await describe()
    }
    this.#tables.set(tableName, table)
    const row = this.#toRow(change, table)
    if (row === null) throw new ConnectError(`The table ${text} has changed while its columns were added.`)
    return row
  }

  /** A table need not store the key. But a column that would stay empty can be meant for it. @throws DataError. */
  #checkUnnamedKey(change: RowChange, { table, columns }: Row): void {
    const key = change.cells.find(({ origin }) => origin === 'unnamed-key')
    if (key === undefined || this.#findColumn(table, key, change) !== undefined) return
    const empty = table.columns.find((column) => !column.hasDefault && !columns.includes(column))
    if (empty === undefined || this.#options.keyMode !== 'none') return
    throw new DataError(
      `The key of the record has no name, and no field fills the column ${empty.name} of ${table.name.join('.')}. To store the key there, set ${this.#options.readsEnvelopes ? 'primary.key' : 'pk'}.fields=${empty.name}. To leave out the key, set ${KEY_COLUMNS_SETTING.name}=false.`,
    )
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
    const [first] = rows
    if (first === undefined) return
    const { verb, table, unavailableColumns } = first
    const run = (statement: Row) =>
      this.#database
        .run(...toStatement(this.#database, statement, rows))
        .catch((error: unknown) => Promise.reject(explainUpsertError(error, statement)))
    await checkMergedKeys(this.#database, rows, { areWritten: false })
    // An upsert without a value would break a NOT NULL, even if the row exists. A unique index finds no key with NULL, and
    // no other task can insert that key in between, because a key has one partition.
    const updatesFirst = verb === 'upsert' && (unavailableColumns.length > 0 || first.hasNullKey)
    if (updatesFirst && (await run({ ...first, verb: 'update' })) > 0) return
    if (unavailableColumns.length > 0 && verb !== 'update') {
      // This must not fail the task: after a restart, an update can repeat for a row that a later record has deleted.
      const isSkipped = verb === 'upsert' && unavailableColumns.some(({ isRequired }) => isRequired)
      const names = unavailableColumns.map(({ name }) => name).join(', ')
      this.#context.warn(
        `A new row of ${table.name.join('.')} has only a placeholder for ${names}, and was ${isSkipped ? 'skipped' : 'written without it'}. REPLICA IDENTITY FULL on the source table prevents this.`,
      )
      if (isSkipped) return
    }
    const changedCount = await run(first)
    // The new keys of one statement can also be equal to each other.
    if (verb === 'upsert') await checkMergedKeys(this.#database, rows, { areWritten: true })
    if (verb === 'update' && changedCount === 0)
      this.#context.warn(
        `A record for ${table.name.join('.')} was not applied, because the table has no row with its key. With insert.mode=upsert, the sink adds such rows.`,
      )
  }
}

function needsNullableKey(row: Row | null | undefined): boolean {
  return (
    row?.hasNullKey === true &&
    (row.verb === 'upsert' || row.verb === 'insert') &&
    listNullKeys(row).some(({ isRequired }) => isRequired)
  )
}

/** Returns the SQL and the parameters for rows that have the same table and columns. */
function toStatement(
  database: Database,
  { verb, table: { name: tableName }, columns, keyCount, values }: Row,
  rows: readonly Row[],
): [string, SqlValue[]] {
  const table = quoteTable(database, tableName)
  const parameters: SqlValue[] = []
  const slots = columns.map((column, index) => ({ column, index, name: database.quote(column.name) }))
  const keys = slots.slice(0, keyCount)
  const inserted = slots.filter(({ column }) => column.generation !== 'computed')
  const writable = slots.filter(({ column }) => column.generation === undefined)
  const others = writable.filter(({ index }) => index >= keyCount)
  const updated = others.length === 0 ? writable : others
  type Slots = typeof slots
  const bind = ({ column, index }: Slots[number], row: Row['values']) =>
    database.placeholder(parameters.push(row[index] ?? null), column)
  const assign = (list: Slots, row: Row['values']) => list.map((slot) => `${slot.name} = ${bind(slot, row)}`)
  const compare = (slot: Slots[number], row: Row) =>
    row.hasNullKey && row.values[slot.index] === null ? `${slot.name} IS NULL` : assign([slot], row.values)
  const match = () =>
    rows.map((row) => `(${keys.flatMap((slot) => compare(slot, row)).join(' AND ')})`).join(' OR ')
  const listNames = (list: Slots) => list.map(({ name }) => name).join(', ')
  if (verb === 'truncate') return [`DELETE FROM ${table}`, []] // TRUNCATE would end MySQL's transaction
  if (verb === 'delete') return [`DELETE FROM ${table} WHERE ${match()}`, parameters]
  if (verb === 'update') {
    const start =
      updated.length === 0
        ? `SELECT 1 FROM ${table}`
        : `UPDATE ${table} SET ${assign(updated, values).join(', ')}`
    return [`${start} WHERE ${match()}`, parameters]
  }
  const tuples = rows
    .map((row) => `(${inserted.map((slot) => bind(slot, row.values)).join(', ')})`)
    .join(', ')
  const overriding = columns.some(({ generation }) => generation === 'identity')
    ? ' OVERRIDING SYSTEM VALUE'
    : ''
  const insert = `INSERT INTO ${table} (${listNames(inserted)})${overriding} VALUES ${tuples}`
  if (verb === 'insert') return [insert, parameters]
  if (database.dialect === 'mysql') {
    const checked = keys.filter(({ column }) => column.generation !== 'computed')
    const namesOf = (list: Slots) => list.map(({ name }) => name)
    return [`${insert} ${toMysqlUpsert(namesOf(checked), namesOf(updated))}`, parameters]
  }
  const action =
    updated.length === 0
      ? 'NOTHING'
      : `UPDATE SET ${updated.map(({ name }) => `${name} = excluded.${name}`).join(', ')}`
  return [`${insert} ON CONFLICT (${listNames(keys)}) DO ${action}`, parameters]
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
      first.keyCount === row.keyCount &&
      row.verb !== 'update' &&
      !first.hasNullKey &&
      !row.hasNullKey &&
      first.unavailableColumns.length + row.unavailableColumns.length === 0 &&
      first.columns.length === row.columns.length &&
      first.columns.every((column, index) => column === row.columns[index]) &&
      (key === null || !keys.has(key)) &&
      group.length < Math.min(MAX_STATEMENT_ROWS, Math.floor(MAX_PARAMETERS / row.columns.length)) &&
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
