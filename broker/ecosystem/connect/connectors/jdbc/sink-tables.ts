/** Finds the table of a JDBC sink, recognises the tables that a sink has created, and lets their keys contain NULL. */
import { DataError } from '../../../../data/serde/index.ts'
import { type Column, type Database, quoteTable, type TableName } from './database.ts'
import { formatKey, type KeyedRow } from './merged-keys.ts'

/** The comment of a table that a sink has created. Tables keep it, so it must not change. */
const CREATION_COMMENT = 'Created by a JDBC sink of Loupe.'

/** A table that does not exist has no columns. */
export interface Table {
  readonly name: TableName
  readonly columns: readonly Column[]
}

/** Returns the statement that creates a table with its comment. PostgreSQL runs both parts in one transaction. */
export function toCreateTable(database: Database, name: TableName, parts: readonly string[]): string {
  const table = quoteTable(database, name)
  const comment = {
    postgres: `; COMMENT ON TABLE ${table} IS '${CREATION_COMMENT}'`,
    mysql: ` COMMENT '${CREATION_COMMENT}'`,
    sqlite: '',
  }
  return `CREATE TABLE ${table} (${parts.join(', ')})${comment[database.dialect]}`
}

/** Splits the name of a table into its parts, as the database sees them. */
export function toTableName(
  { dialect }: Database,
  text: string,
  { keepsLetterCase }: { readonly keepsLetterCase: boolean },
): TableName {
  if (dialect === 'sqlite') return [text]
  return (keepsLetterCase || dialect === 'mysql' ? text : text.toLowerCase()).split('.')
}

/**
 * Returns the table with this name, or else the only one whose name differs in letter case. If a sink has created that
 * table, it belongs to another topic, so it is left to a sink that cannot create its own.
 */
export async function findTable(
  database: Database,
  name: TableName,
  { createsTables }: { readonly createsTables: boolean },
): Promise<Table> {
  const exact = { name, columns: await database.describeTable(name) }
  if (exact.columns.length > 0) return exact
  const candidates = (await database.listTables(true))
    .map((listed) => listed.slice(-name.length))
    .filter((listed) => listed.join('.').toLowerCase() === name.join('.').toLowerCase())
  const tables: Table[] = []
  for (const each of new Map(candidates.map((listed) => [listed.join('.'), listed])).values()) {
    const columns = await database.describeTable(each)
    if (columns.length > 0 && !(createsTables && (await isCreatedBySink(database, each))))
      tables.push({ name: each, columns })
  }
  return tables.length === 1 ? (tables[0] ?? exact) : exact
}

/** Returns the key columns in which a row has NULL. */
export function listNullKeys({ columns, keyCount, values }: KeyedRow): Column[] {
  return columns.slice(0, keyCount).filter((_, index) => values[index] === null)
}

/**
 * Replaces the primary key with a unique index, so that the table can store the row. Streaming SQL declares every key as
 * optional, so a table keeps its primary key until it meets a NULL.
 * @throws DataError with the statement, unless a sink has created the table.
 */
export async function allowNullKeys(database: Database, row: KeyedRow): Promise<void> {
  const { name } = row.table
  const sql = await toNullableKeys(database, row)
  if (sql === null || !(await isCreatedBySink(database, name))) throw new DataError(describeNullKey(row, sql))
  await database.run(sql).catch(async (error: unknown) => {
    // Another task can make the same change first.
    const nullNames = listNullKeys(row).map((column) => column.name)
    const columns = await database.describeTable(name)
    if (columns.some((column) => column.isRequired && nullNames.includes(column.name))) throw error
  })
}

/** `sql` makes the table accept the row. */
export function describeNullKey(row: KeyedRow, sql: string | null = null): string {
  const choice =
    sql === null ? '' : ` To store such rows, run this statement, and restart the task: ${sql}; Otherwise:`
  return `The key ${formatKey(row)} of the record contains NULL, which the table ${row.table.name.join('.')} does not allow.${choice} If a query writes the topic, drop its table with DELETE TOPIC, and create it again with COALESCE around each nullable key.`
}

async function isCreatedBySink(database: Database, name: TableName): Promise<boolean> {
  if (database.dialect === 'sqlite') return false
  const [[comment] = []] =
    database.dialect === 'postgres'
      ? await database.query(`SELECT obj_description(to_regclass($1), 'pg_class')`, [
          quoteTable(database, name),
        ])
      : await database.query(
          'SELECT table_comment FROM information_schema.tables WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ?',
          [name.at(-2) ?? null, name.at(-1) ?? null],
        )
  return String(comment) === CREATION_COMMENT
}

/** Returns null for SQLite, which cannot change a key. */
async function toNullableKeys(database: Database, row: KeyedRow): Promise<string | null> {
  if (database.dialect === 'sqlite') return null
  const table = quoteTable(database, row.table.name)
  const isPostgres = database.dialect === 'postgres'
  // In both results, the name of the constraint is followed by that of a column.
  const primaryKey = isPostgres
    ? await database.query(
        `SELECT conname, attname FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
          WHERE conrelid = to_regclass($1) AND contype = 'p' ORDER BY array_position(conkey, attnum)`,
        [table],
      )
    : (await database.query(`SHOW INDEX FROM ${table} WHERE Key_name = 'PRIMARY'`, [])).map((index) =>
        index.slice(3, 5),
      )
  const primaryNames = primaryKey.map(([, column]) => database.quote(String(column)))
  const columns = listNullKeys(row).filter(({ isRequired }) => isRequired)
  const clauses = columns.map(({ name, declaredType, collation }) =>
    isPostgres
      ? `ALTER ${database.quote(name)} DROP NOT NULL`
      : `MODIFY ${database.quote(name)} ${declaredType}${collation ? ` COLLATE ${collation}` : ''} NULL`,
  )
  if (columns.some(({ name }) => primaryNames.includes(database.quote(name)))) {
    clauses.unshift(
      isPostgres ? `DROP CONSTRAINT ${database.quote(String(primaryKey[0]?.[0]))}` : 'DROP PRIMARY KEY',
    )
    clauses.push(`ADD UNIQUE (${primaryNames.join(', ')})`)
    // PostgreSQL refuses to update a published table that has neither a primary key nor this identity.
    if (isPostgres) clauses.push('REPLICA IDENTITY FULL')
  }
  return `ALTER TABLE ${table} ${clauses.join(', ')}`
}
