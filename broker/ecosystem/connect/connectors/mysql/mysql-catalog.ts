/** Describes the tables of MySQL and MariaDB as they are now. */
import { fieldsOf } from '../../../../base/index.ts'
import { type MysqlSession, type MysqlValue, quoteMysqlName } from './mysql-client.ts'

/** An unknown database or table, and one that the user may not read. */
const NO_TABLE_ERRORS: readonly unknown[] = [1049, 1142, 1146]

/** The database and the name of a table. */
export type TablePath = readonly [string, string]

/** `type` is like `decimal(10,2) unsigned`. */
export interface MysqlColumn {
  readonly name: string
  readonly type: string
  readonly isNullable: boolean
  /** The binary log has no defaults, lengths of text or scales of a FLOAT, so these are from the catalog. */
  readonly maxLength?: number | undefined
  readonly hasDefault?: boolean | undefined
  readonly isScaledFloat?: boolean | undefined
}

/** A table that does not exist has no columns. */
export interface TableDescription {
  readonly columns: readonly (MysqlColumn & {
    readonly characterSet: string | null
    readonly extra: string
  })[]
  /** As in Debezium: the primary key, or else the first unique index of columns that are NOT NULL. */
  readonly keyNames: readonly string[]
  /** In a system-versioned table of MariaDB, the column that says until when a row was current. */
  readonly rowEndName: string | null
  readonly characterSet: string | null
}

/** Returns the name of a table for SQL. */
export function quotePath(path: readonly string[]): string {
  return path.map(quoteMysqlName).join('.')
}

/** Asks the server, because either connector class can read either product. */
export async function isMariaDbServer(session: MysqlSession): Promise<boolean> {
  return String(await session.query('SELECT VERSION()')).includes('MariaDB')
}

/** Lists the tables of all databases. */
export async function listMysqlTables(session: MysqlSession): Promise<TablePath[]> {
  const rows = await session.query(
    `SELECT table_schema, table_name FROM information_schema.tables WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY 1, 2`,
  )
  return rows.map(([database, name]) => [String(database), String(name)])
}

/** Reads the columns and the key. */
export async function describeMysqlTable(session: MysqlSession, path: TablePath): Promise<TableDescription> {
  const where = 'WHERE table_schema = ? AND table_name = ?'
  const [[tableType, collation] = []] = await session.query(
    `SELECT table_type, table_collation FROM information_schema.tables ${where}`,
    path,
  )
  const columns = await session.query(
    `SELECT column_name, column_type, is_nullable, character_set_name, extra, generation_expression, column_default
      FROM information_schema.columns ${where} ORDER BY ordinal_position`,
    path,
  )
  // Only SHOW lists the indexes in the server's order, which starts with the primary key.
  const indexRows = await session
    .query(`SHOW INDEX FROM ${quotePath(path)} WHERE Non_unique = 0`)
    .catch((error: unknown): MysqlValue[][] => {
      if (NO_TABLE_ERRORS.includes(fieldsOf(fieldsOf(error)['cause'])['errno'])) return []
      throw error
    })
  const indexes = indexRows.map(([, , name]) =>
    indexRows.filter((row) => row[2] === name).map((row) => (row[9] === 'YES' ? null : row[4])),
  )
  return {
    columns: columns.map(([name, type, isNullable, characterSet, extra, , defaultText = null]) => ({
      name: String(name),
      type: String(type),
      isNullable: isNullable === 'YES',
      characterSet: characterSet ? String(characterSet) : null,
      extra: String(extra),
      // MariaDB shows the lack of a default as the text NULL.
      hasDefault: defaultText !== null && String(defaultText) !== 'NULL',
      maxLength: Number(/^\w*char\((\d+)/.exec(String(type))?.[1] ?? Infinity),
      isScaledFloat: String(type).startsWith('float('),
    })),
    keyNames: indexes.find((names) => !names.includes(null))?.map(String) ?? [],
    rowEndName:
      tableType === 'SYSTEM VERSIONED'
        ? String(columns.find((row) => row[5] === 'ROW END')?.[0] ?? 'row_end')
        : null,
    characterSet: collation ? String(collation).replace(/_.*/, '') : null,
  }
}
