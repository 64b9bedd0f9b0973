/** What the JDBC connectors need from a database. Values travel as text or bytes, so no driver can round them. */
import type { PrimitiveType } from '../../../../data/serde/index.ts'

/** A parameter, or a value of a result. Times are like `YYYY-MM-DD HH:MM:SS.ffffff`. */
export type SqlValue = string | Buffer | null

/** The types of columns, as far as they differ in Connect. */
export type ColumnKind = PrimitiveType | 'decimal' | 'date' | 'time' | 'timestamp'

/** A column of a table or of a result. */
export interface Column {
  readonly name: string
  readonly kind: ColumnKind
  /** Only for a decimal or float that declares them. */
  readonly size?: { readonly precision: number; readonly scale: number } | undefined
  /** True for a timestamp with a time zone, whose values travel in UTC. */
  readonly isInstant?: boolean
  /** This and the following are only for the columns of a table. */
  readonly isRequired?: boolean
  /** True if the database fills the column of a new row, as with a default or a sequence. */
  readonly hasDefault?: boolean
  /** The database's own name, such as `interval`. */
  readonly type?: string
  /** The type as the table declares it, such as `varchar(20)`. */
  readonly declaredType?: string
  /** The digits after the point that a time or timestamp keeps, if they are limited. */
  readonly fractionDigits?: number | undefined
  /** Only for PostgreSQL, whose errors do not name the column. */
  readonly maxCharacters?: number | undefined
  /** True if the database can take different texts for equal, as with a collation that ignores case. */
  readonly isComparedLoosely?: boolean
  /** Only for a text column of MySQL. */
  readonly collation?: string
  /** True if a change of the type would lose something else, such as a domain or a default. */
  readonly isCustomized?: boolean
  /** True if MySQL leaves the column out of `SELECT *`. */
  readonly isInvisible?: boolean
  /** Only for a bit string of a fixed length. */
  readonly bitCount?: number | undefined
  /** Only for an array. */
  readonly items?: Column | undefined
  /** The database computes the value, or takes it only in an insert. */
  readonly generation?: 'computed' | 'identity' | undefined
}

/** The parts of the name of a table, such as its schema and its own name. */
export type TableName = readonly string[]

/** What a poll cannot tell from the rows of a table. */
export interface TableState {
  /** Changes when another table takes the name. It also does with MySQL's ALTER TABLE, and it can with SQLite's VACUUM. */
  readonly identity: string
  /** True if row-level security applies to the user. */
  readonly hidesRows: boolean
}

/** Some rows of a result. */
export interface RowBatch {
  readonly columns: readonly Column[]
  readonly rows: readonly (readonly SqlValue[])[]
}

/** An open connection. Its methods throw ConnectError, RetriableError, or DataError if the database refuses a value. */
export interface Database {
  readonly dialect: 'postgres' | 'mysql' | 'sqlite'
  quote(name: string): string
  /** `position` starts at 1. */
  placeholder(position: number, column?: Column): string
  /** Returns the SQL type for a new column. */
  typeName(column: Column, isKey: boolean): string
  /** Returns the clause of ALTER TABLE that makes a text column compare its values exactly. SQLite has none. */
  exactComparison?(column: Column): string
  /** Returns an expression for a timestamp that can be compared with another such expression. */
  comparableTime(expression: string): string
  /** Returns the number of rows that the statement has matched. */
  run(sql: string, parameters?: readonly SqlValue[]): Promise<number>
  /** Reads a small result of texts and numbers. Unlike `read`, it can run inside a transaction. */
  query(sql: string, parameters: readonly SqlValue[]): Promise<RowBatch['rows']>
  /** Reads a result of any size. Nothing else can run on the connection until it has ended. */
  read(sql: string, parameters: readonly SqlValue[], batchSize: number): AsyncIterable<RowBatch>
  /** Returns the current time of the server, in UTC. */
  now(): Promise<string>
  /** SQLite only: true while a transaction holds the write lock. Null if the file is read-only, which hides the lock. */
  hasWriter?(): boolean | null
  /** The names have the parts that Java has in its offsets. */
  listTables(withViews: boolean): Promise<TableName[]>
  /** Returns no columns if the table does not exist. */
  describeTable(table: TableName): Promise<Column[]>
  /** Returns null if the table does not exist. */
  readTableState(table: TableName): Promise<TableState | null>
  close(): Promise<void>
}

/** Returns the name of a table for SQL. */
export function quoteTable(database: Database, table: TableName): string {
  return table.map((part) => database.quote(part)).join('.')
}
