/** SQLite for the JDBC connectors, through Node's own module, which takes the same file locks as other programs. */
import fs from 'node:fs'
import type { SQLOutputValue } from 'node:sqlite'
import { fieldsOf } from '../../../../base/index.ts'
import { ConnectError, DataError } from '../../../../data/serde/index.ts'
import { describeCause, RetriableError } from '../../errors.ts'
import { quoteIdentifier } from '../postgres/postgres-client.ts'
import type { Column, ColumnKind, Database, SqlValue } from './database.ts'

const BUSY_TIMEOUT_MS = 5_000
const SQLITE_BUSY = 5

/** The first match in the declared type wins. SQLite's integers always have 64 bits. */
const KINDS: readonly (readonly [RegExp, ColumnKind])[] = [
  [/BOOL/i, 'boolean'],
  [/INT/i, 'int64'],
  [/TIMESTAMP|DATETIME/i, 'timestamp'],
  [/DATE/i, 'date'],
  [/TIME/i, 'time'],
  [/BLOB/i, 'bytes'],
  [/REAL|FLOA|DOUB|NUMERIC|DECIMAL/i, 'float64'],
]

/** A decimal is text, because SQLite would round a number to 15 digits. */
const TYPE_NAMES: Partial<Record<ColumnKind, string>> = {
  boolean: 'BOOLEAN',
  float32: 'REAL',
  float64: 'REAL',
  decimal: 'TEXT',
  date: 'DATE',
  time: 'TIME',
  timestamp: 'TIMESTAMP',
  string: 'TEXT',
  bytes: 'BLOB',
}

/** Busy, locked, an I/O error, and a full disk. */
const TEMPORARY_CODES = [5, 6, 10, 13]
/** Too large, a broken constraint, and a wrong type. */
const DATA_CODES = [18, 19, 20]

/** Opens a database file with Node's SQLite. @throws RetriableError if a file to read does not exist. */
export function openSqliteDatabase(file: string, access: 'read' | 'write'): Database {
  const sqlite = process.getBuiltinModule('node:sqlite')
  if (access === 'read' && !fs.existsSync(file)) throw new RetriableError(`${file} does not exist.`)
  const attempt = <Result>(work: () => Result): Result => {
    try {
      return work()
    } catch (cause) {
      const code = Number(fieldsOf(cause)['errcode']) & 0xff
      const Type = DATA_CODES.includes(code)
        ? DataError
        : TEMPORARY_CODES.includes(code)
          ? RetriableError
          : ConnectError
      throw new Type(`SQLite in ${file}: ${describeCause(cause)}.`, { cause })
    }
  }
  const connection = attempt(() => new sqlite.DatabaseSync(file, { readOnly: access === 'read' }))
  connection.exec(`PRAGMA busy_timeout = ${BUSY_TIMEOUT_MS}`)
  const selectAll = (sql: string, ...parameters: string[]) =>
    attempt(() => connection.prepare(sql).all(...parameters))
  return {
    dialect: 'sqlite',
    quote: quoteIdentifier,
    placeholder: (position) => `?${position}`,
    typeName: ({ kind }) => TYPE_NAMES[kind] ?? 'INTEGER',
    // Programs store times as text in several forms, and Java stores them as milliseconds.
    comparableTime: (time) =>
      `strftime('%Y-%m-%d %H:%M:%f', iif(typeof(${time}) = 'integer', datetime(${time} / 1000.0, 'unixepoch', 'subsec'), ${time}))`,
    run: async (sql, parameters = []) =>
      attempt(() => {
        const statement = connection.prepare(sql)
        // After a query, `changes` is still that of the last write.
        return statement.columns().length > 0
          ? statement.all(...parameters).length
          : Number(statement.run(...parameters).changes)
      }),
    query: async (sql, parameters) => {
      const statement = attempt(() => connection.prepare(sql))
      statement.setReadBigInts(true)
      statement.setReturnArrays(true)
      return attempt(() => statement.all(...parameters)).map((row) =>
        Object.values(row).map((item) => toValue(item, undefined)),
      )
    },
    async *read(sql, parameters, batchSize) {
      const statement = attempt(() => connection.prepare(sql))
      statement.setReadBigInts(true)
      statement.setReturnArrays(true)
      const columns = statement.columns().map(({ name, type }) => toColumn(name, type ?? ''))
      const iterator = attempt(() => statement.iterate(...parameters))
      try {
        for (let isLast = false; !isLast;) {
          const rows: SqlValue[][] = []
          while (!isLast && rows.length < batchSize) {
            const { done, value } = attempt(() => iterator.next())
            if (done === true) isLast = true
            else rows.push(Object.values(value).map((item, index) => toValue(item, columns[index])))
          }
          yield { columns, rows }
        }
      } finally {
        iterator.return?.()
      }
    },
    now: async () => String(selectAll(`SELECT datetime('now', 'subsec') AS now`)[0]?.['now']),
    hasWriter: () => attempt(() => hasWriter(file)),
    listTables: async (withViews) =>
      selectAll(
        `SELECT name FROM sqlite_schema WHERE type IN ('table', ?) AND name NOT GLOB 'sqlite_*' ORDER BY name`,
        withViews ? 'view' : 'table',
      ).map(({ name }) => [String(name)]),
    describeTable: async (table) =>
      selectAll('SELECT * FROM pragma_table_xinfo(?) WHERE hidden <> 1', table.join('.')).map(
        ({ name, type, notnull, pk, hidden, dflt_value: defaultValue }) => ({
          ...toColumn(String(name), String(type)),
          declaredType: String(type),
          isComparedLoosely: /CHAR|CLOB|TEXT/i.test(String(type)), // no pragma shows the collation
          hasDefault: defaultValue !== null || hidden !== 0 || pk === 1,
          generation: hidden === 0 ? undefined : 'computed',
          isRequired: notnull === 1 || (pk === 1 && /^INTEGER$/i.test(String(type))),
        }),
      ),
    readTableState: async (table) => {
      const [row] = selectAll(
        `SELECT rootpage FROM sqlite_schema WHERE type IN ('table', 'view') AND name = ?`,
        table.join('.'),
      )
      return row === undefined ? null : { identity: String(row['rootpage']), hidesRows: false }
    },
    close: async () => connection.close(),
  }
}

/** SQLite shows its write lock only to a connection that asks for it. The lock is released at once, and nothing is written. */
function hasWriter(file: string): boolean | null {
  try {
    fs.accessSync(file, fs.constants.W_OK)
  } catch {
    return null // SQLite would open the file for reading, and BEGIN IMMEDIATE would succeed without the lock
  }
  const connection = new (process.getBuiltinModule('node:sqlite').DatabaseSync)(file)
  try {
    connection.exec('BEGIN IMMEDIATE; ROLLBACK')
    return false
  } catch (error) {
    if ((Number(fieldsOf(error)['errcode']) & 0xff) === SQLITE_BUSY) return true
    throw error
  } finally {
    connection.close()
  }
}

function toColumn(name: string, type: string): Column {
  return { name, kind: KINDS.find(([pattern]) => pattern.test(type))?.[1] ?? 'string' }
}

function toValue(value: SQLOutputValue, column: Column | undefined): SqlValue {
  if (value === null) return null
  if (value instanceof Uint8Array) return Buffer.from(value)
  const isTime = column?.kind === 'timestamp' || column?.kind === 'date'
  const time = isTime && typeof value === 'bigint' ? new Date(Number(value)).toJSON() : null
  return time?.slice(0, column?.kind === 'date' ? 10 : -1) ?? String(value)
}
