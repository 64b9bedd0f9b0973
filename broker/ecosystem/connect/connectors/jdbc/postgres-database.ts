/** PostgreSQL for the JDBC connectors. */

import { fieldsOf } from '../../../../base/objects.ts'
import { type ConnectError, DataError } from '../../../../serde/model/data-error.ts'
import {
  connectToPostgres,
  type PostgresAddress,
  quoteIdentifier,
  toPostgresError,
} from '../postgres/postgres-client.ts'
import { parseBytea } from '../postgres/postgres-text.ts'
import type { Column, ColumnKind, Database, SqlValue } from './database.ts'

/** By type OID. All other types are strings. */
const KINDS: Readonly<Record<number, ColumnKind>> = {
  16: 'boolean',
  17: 'bytes',
  20: 'int64',
  21: 'int16',
  23: 'int32',
  700: 'float32',
  701: 'float64',
  1082: 'date',
  1083: 'time',
  1114: 'timestamp',
  1184: 'timestamp',
  1700: 'decimal',
}

const TYPE_NAMES: Readonly<Record<ColumnKind, string>> = {
  boolean: 'BOOLEAN',
  int8: 'SMALLINT',
  int16: 'SMALLINT',
  int32: 'INT',
  int64: 'BIGINT',
  float32: 'REAL',
  float64: 'DOUBLE PRECISION',
  decimal: 'DECIMAL',
  date: 'DATE',
  time: 'TIME',
  timestamp: 'TIMESTAMP',
  string: 'TEXT',
  bytes: 'BYTEA',
}

/** Invalid values, broken constraints, and a value that is too large for an index. */
const DATA_STATES = /^(22|23|54000)/

/** `searchPath` has the schemas for names without one, separated by commas. */
export async function openPostgresDatabase(
  address: PostgresAddress,
  signal: AbortSignal,
  searchPath: string | undefined,
): Promise<Database> {
  const session = await connectToPostgres(address, { signal })
  const toError = (cause: unknown): ConnectError => {
    const error = toPostgresError(cause, address)
    return DATA_STATES.test(String(fieldsOf(cause)['code'])) ? new DataError(error.message, { cause }) : error
  }
  const query = (text: string, values: readonly SqlValue[] = []) =>
    session.client
      .query<(string | null)[]>({ text, values: [...values], rowMode: 'array' })
      .catch((error: unknown) => Promise.reject(toError(error)))
  if (searchPath !== undefined) await query(`SELECT set_config('search_path', $1, false)`, [searchPath])
  return {
    dialect: 'postgres',
    quote: quoteIdentifier,
    placeholder: (position) => `$${position}`,
    typeName: ({ kind }) => TYPE_NAMES[kind],
    comparableTime: (expression) => expression,
    run: async (sql, parameters) => void (await query(sql, parameters)),
    async *read(sql, parameters, batchSize) {
      await query('BEGIN READ ONLY')
      try {
        await query(`DECLARE result NO SCROLL CURSOR FOR ${sql}`, parameters)
        for (let isLast = false; !isLast; ) {
          const { rows, fields } = await query(`FETCH ${batchSize} FROM result`)
          const columns = fields.map((field) =>
            toColumn(field.name, field.dataTypeID, field.dataTypeModifier),
          )
          isLast = rows.length < batchSize
          yield { columns, rows: rows.map((row) => row.map((text, index) => toValue(text, columns[index]))) }
        }
      } finally {
        await query('ROLLBACK').catch(() => null) // the error of the query says more
      }
    },
    now: async () => (await query('SELECT localtimestamp')).rows[0]?.[0] ?? '',
    listTables: async (withViews) => {
      const { rows } = await query(
        `SELECT table_catalog, table_schema, table_name FROM information_schema.tables
          WHERE table_schema NOT IN ('pg_catalog', 'information_schema') AND (table_type = 'BASE TABLE' OR $1) ORDER BY 2, 3`,
        [String(withViews)],
      )
      return rows.map((row) => row.map(String))
    },
    describeTable: async (table) => {
      const { rows } = await query(
        `SELECT attname, atttypid, atttypmod, attnotnull, typcategory FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
          WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped ORDER BY attnum`,
        [table.map(quoteIdentifier).join('.')],
      )
      return rows.map(([name, oid, modifier, isRequired, category]) => ({
        ...toColumn(String(name), Number(oid), Number(modifier)),
        isRequired: isRequired === 't',
        isArray: category === 'A',
      }))
    },
    close: () => session.close(),
  }
}

function toColumn(name: string, oid: number, modifier: number): Column {
  const kind = KINDS[oid] ?? 'string'
  // The modifier of a numeric has 4 added to its precision (16 bits) and its signed scale (11 bits).
  const size = { precision: (modifier - 4) >> 16, scale: (((modifier - 4) & 0x7ff) ^ 1_024) - 1_024 }
  return { name, kind, size: kind === 'decimal' && modifier >= 0 ? size : undefined }
}

function toValue(text: string | null, column: Column | undefined): SqlValue {
  if (text === null) return null
  if (column?.kind === 'bytes') return parseBytea(text)
  return column?.kind === 'timestamp' ? text.replace(/\+00$/, '') : text
}
