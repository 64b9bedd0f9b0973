/** PostgreSQL for the JDBC connectors. */

import { BoundedCache, fieldsOf } from '../../../../base/index.ts'
import { DataError } from '../../../../data/serde/index.ts'
import { readPostgresType } from '../postgres/postgres-catalog.ts'
import { connectToPostgres, type PostgresAddress, quoteIdentifier } from '../postgres/postgres-client.ts'
import { parseBytea } from '../postgres/postgres-text.ts'
import type { PostgresType } from '../postgres/postgres-types.ts'
import type { SessionContext } from '../watch-answer.ts'
import type { Column, ColumnKind, Database, SqlValue } from './database.ts'

const MAX_CACHED_TYPES = 10_000

/** All other types are strings. */
const KINDS = new Map(
  Object.entries<ColumnKind>({
    bool: 'boolean',
    bytea: 'bytes',
    int8: 'int64',
    int2: 'int16',
    int4: 'int32',
    float4: 'float32',
    float8: 'float64',
    date: 'date',
    time: 'time',
    timestamp: 'timestamp',
    timestamptz: 'timestamp',
    numeric: 'decimal',
  }),
)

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

/** One key in two spellings, invalid values, broken constraints, and a value that is too large for an index. */
const DATA_STATES = /^(21000|22|23|54000)/

/** `searchPath` has the schemas for names without one, separated by commas. */
export async function openPostgresDatabase(
  address: PostgresAddress,
  context: SessionContext,
  searchPath: string | undefined,
): Promise<Database> {
  const session = await connectToPostgres(address, context)
  const query = (text: string, values: readonly SqlValue[] = []) =>
    session.execute(text, values).catch((error: Error) => {
      const { message, cause } = error
      throw DATA_STATES.test(String(fieldsOf(cause)['code'])) ? new DataError(message, { cause }) : error
    })
  const types = new BoundedCache<string, PostgresType>(MAX_CACHED_TYPES)
  const readColumn = async (name: string, oid: number, modifier: number) => {
    const type = types.get(`${oid} ${modifier}`) ?? (await readPostgresType(session, oid, modifier))
    types.set(`${oid} ${modifier}`, type)
    return toColumn(name, type)
  }
  if (searchPath !== undefined) await query(`SELECT set_config('search_path', $1, false)`, [searchPath])
  return {
    dialect: 'postgres',
    quote: quoteIdentifier,
    placeholder: (position) => `$${position}`,
    typeName: ({ kind }) => TYPE_NAMES[kind],
    exactComparison: ({ name, type, declaredType }) =>
      `ALTER COLUMN ${quoteIdentifier(name)} TYPE ${type === 'citext' ? 'text' : declaredType} COLLATE "default"`,
    comparableTime: (expression) => expression,
    run: async (sql, parameters) => (await query(sql, parameters)).rowCount ?? 0,
    query: async (sql, parameters) => (await query(sql, parameters)).rows,
    async *read(sql, parameters, batchSize) {
      await query('BEGIN READ ONLY')
      try {
        await query(`DECLARE result NO SCROLL CURSOR FOR ${sql}`, parameters)
        for (let isLast = false; !isLast;) {
          const { rows, fields } = await query(`FETCH ${batchSize} FROM result`)
          const columns: Column[] = []
          for (const field of fields)
            columns.push(await readColumn(field.name, field.dataTypeID, field.dataTypeModifier))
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
        `SELECT attname, atttypid, atttypmod, attnotnull, to_jsonb(a) ->> 'attgenerated', attidentity,
            format_type(atttypid, atttypmod), (SELECT typtype FROM pg_type WHERE oid = atttypid),
            (SELECT to_jsonb(c) ->> 'collisdeterministic' FROM pg_collation c WHERE oid = attcollation), atthasdef FROM pg_attribute a
          WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped ORDER BY attnum`,
        [table.map(quoteIdentifier).join('.')],
      )
      const columns: Column[] = []
      for (const [
        name,
        oid,
        modifier,
        isRequired,
        generated,
        identity,
        declaredType,
        typeClass,
        isExact,
        hasDefault,
      ] of rows) {
        const column = await readColumn(String(name), Number(oid), Number(modifier))
        columns.push({
          ...column,
          isRequired: isRequired === 't',
          hasDefault: hasDefault === 't' || Boolean(identity),
          declaredType: String(declaredType),
          isCustomized: typeClass !== 'b' || Boolean(generated),
          isComparedLoosely: isExact === 'false' || column.type === 'citext',
          generation: generated ? 'computed' : identity === 'a' ? 'identity' : undefined,
        })
      }
      return columns
    },
    readTableState: async (table) => {
      const { rows } = await query(
        'SELECT oid, row_security_active(oid) FROM pg_class WHERE oid = to_regclass($1)',
        [table.map(quoteIdentifier).join('.')],
      )
      const [row] = rows
      return row === undefined ? null : { identity: String(row[0]), hidesRows: row[1] === 't' }
    },
    close: () => session.close(),
  }
}

function toColumn(name: string, { name: type, modifier, element }: PostgresType): Column {
  const kind = KINDS.get(type) ?? 'string'
  // The modifier of a numeric has 4 added to its precision (16 bits) and its signed scale (11 bits).
  const size = { precision: (modifier - 4) >> 16, scale: (((modifier - 4) & 0x7ff) ^ 1_024) - 1_024 }
  return {
    name,
    kind,
    size: kind === 'decimal' && modifier >= 0 ? size : undefined,
    type,
    isInstant: type === 'timestamptz',
    fractionDigits: type.startsWith('time') ? (modifier < 0 ? 6 : modifier) : undefined,
    maxCharacters: /^(var|bp)char$/.test(type) && modifier >= 0 ? modifier - 4 : undefined,
    bitCount: type === 'bit' ? modifier : undefined,
    items: element === null ? undefined : toColumn(name, element),
  }
}

function toValue(text: string | null, column: Column | undefined): SqlValue {
  if (text === null) return null
  if (column?.kind === 'bytes') return parseBytea(text)
  return column?.kind === 'timestamp' ? text.replace(/\+00$/, '') : text
}
