/** MySQL and MariaDB for the JDBC connectors. */
import type { FieldPacket } from 'mysql2'
import { fieldsOf } from '../../../../base/index.ts'
import { quotePath } from '../mysql/mysql-catalog.ts'
import { connectToMysql, type MysqlAddress, type MysqlValue, quoteMysqlName } from '../mysql/mysql-client.ts'
import type { SessionContext } from '../watch-answer.ts'
import type { Column, ColumnKind, Database, SqlValue } from './database.ts'

/** By the type numbers of the protocol: the kinds of a signed and of an unsigned column. */
const KINDS: Readonly<Record<number, readonly ColumnKind[]>> = {
  1: ['int8', 'int16'],
  2: ['int16', 'int32'],
  3: ['int32', 'int64'],
  4: ['float32'],
  5: ['float64'],
  7: ['timestamp'],
  8: ['int64', 'decimal'],
  9: ['int32'],
  10: ['date'],
  11: ['time'],
  12: ['timestamp'],
  13: ['int32'],
  245: ['string'],
  246: ['decimal'],
}

const TYPE_NAMES: Readonly<Record<ColumnKind, string>> = {
  boolean: 'TINYINT',
  int8: 'TINYINT',
  int16: 'SMALLINT',
  int32: 'INT',
  int64: 'BIGINT',
  float32: 'FLOAT',
  float64: 'DOUBLE',
  decimal: 'DECIMAL',
  date: 'DATE',
  time: 'TIME(6)',
  timestamp: 'DATETIME(6)',
  string: 'LONGTEXT',
  bytes: 'LONGBLOB',
}

const FLAGS = { notNull: 1, unsigned: 32 }
const BINARY_CHARACTER_SET = 63
const TIMESTAMP_TYPE = 7
const MAX_SCALE = 30
const NO_SUCH_TABLE = 1146

/** Opens a connection in strict mode, because the server would otherwise cut values that do not fit, and renumber the id 0. */
export async function openMysqlDatabase(address: MysqlAddress, context: SessionContext): Promise<Database> {
  const session = await connectToMysql(address, context)
  await session.query(
    `SET sql_mode = CONCAT_WS(',', NULLIF(@@sql_mode, ''), 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO')`,
  )
  // With other collations, keys that differ in letter case or in spaces at the end would be one row.
  const [[keyCollation = 'utf8mb4_bin'] = []] = await session.query(
    `SHOW COLLATION WHERE Collation IN ('utf8mb4_nopad_bin', 'utf8mb4_0900_bin')`,
  )
  return {
    dialect: 'mysql',
    quote: quoteMysqlName,
    placeholder: (_, column) => (column?.type === 'bit' ? 'CAST(CONCAT(?) AS UNSIGNED)' : '?'),
    typeName: ({ kind, size }, isKey) => {
      if (kind === 'decimal')
        return `DECIMAL(65, ${Math.min(Math.max(size?.scale ?? MAX_SCALE, 0), MAX_SCALE)})`
      if (isKey && kind === 'string')
        return `VARCHAR(255) CHARACTER SET utf8mb4 COLLATE ${String(keyCollation)}`
      if (kind === 'string') return `${TYPE_NAMES.string} CHARACTER SET utf8mb4`
      return isKey && kind === 'bytes' ? 'VARBINARY(1024)' : TYPE_NAMES[kind]
    },
    exactComparison: ({ name, declaredType, isRequired }) =>
      `MODIFY ${quoteMysqlName(name)} ${declaredType} CHARACTER SET utf8mb4 COLLATE ${String(keyCollation)}${isRequired ? ' NOT NULL' : ''}`,
    comparableTime: (expression) => expression,
    run: (sql, parameters) => session.run(sql, parameters),
    query: async (sql, parameters) => (await session.query(sql, parameters)).map((row) => row.map(toValue)),
    async *read(sql, parameters, batchSize) {
      for await (const { fields, rows } of session.read(sql, parameters, batchSize))
        yield { columns: fields.map(toColumn), rows: rows.map((row) => row.map(toValue)) }
    },
    now: async () => String((await session.query('SELECT NOW(6)'))[0]?.[0]),
    listTables: async (withViews) => {
      const rows = await session.query(
        `SELECT table_schema, table_name FROM information_schema.tables
          WHERE table_schema = DATABASE() AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED', ?) ORDER BY 2`,
        [withViews ? 'VIEW' : 'BASE TABLE'],
      )
      return rows.map((row) => row.map(String))
    },
    describeTable: async (table) => {
      const columns: Column[] = []
      try {
        // `SELECT *` would leave out invisible columns.
        const rows = await session.query(`SHOW FULL COLUMNS FROM ${quotePath(table)}`)
        const names = rows.map(([name]) => quoteMysqlName(String(name))).join(', ')
        for await (const { fields } of session.read(
          `SELECT ${names} FROM ${quotePath(table)} LIMIT 0`,
          [],
          1,
        ))
          columns.push(...fields.map((field, index) => toTableColumn(field, rows[index] ?? [])))
      } catch (error) {
        if (fieldsOf(fieldsOf(error)['cause'])['errno'] !== NO_SUCH_TABLE) throw error
      }
      return columns
    },
    // InnoDB's id of a table would need the right PROCESS.
    readTableState: async (table) => {
      const [row] = await session.query(
        'SELECT create_time FROM information_schema.tables WHERE table_schema = ? AND table_name = ?',
        table,
      )
      return row === undefined ? null : { identity: String(row[0]), hidesRows: false }
    },
    close: () => session.close(),
  }
}

function hasFlag({ flags }: FieldPacket, flag: number): boolean {
  return (Number(flags) & flag) !== 0
}

function toColumn(field: FieldPacket): Column {
  const { name, columnType = 0, columnLength = 0, decimals: scale, characterSet } = field
  const isUnsigned = hasFlag(field, FLAGS.unsigned)
  const kind =
    KINDS[columnType]?.at(isUnsigned ? -1 : 0) ?? (characterSet === BINARY_CHARACTER_SET ? 'bytes' : 'string')
  // The length counts the sign and the point.
  const precision = columnLength - Number(!isUnsigned) - Number(scale > 0)
  return {
    name,
    kind,
    isInstant: columnType === TIMESTAMP_TYPE,
    size: kind === 'decimal' ? { precision, scale } : undefined,
  }
}

/** `row` is that of SHOW FULL COLUMNS. */
function toTableColumn(field: FieldPacket, row: readonly MysqlValue[]): Column {
  const [, declaredType = '', collation = '', , , , extra = '', , comment] = row.map((part) =>
    String(part ?? ''),
  )
  const column = toColumn(field)
  const [, precision, scale] = /^(?:float|double)\((\d+),(\d+)/.exec(declaredType) ?? []
  return {
    ...column,
    ...(scale !== undefined && { size: { precision: Number(precision), scale: Number(scale) } }),
    isRequired: hasFlag(field, FLAGS.notNull),
    type: declaredType.replace(/\W.*/s, ''),
    declaredType,
    collation,
    hasDefault: row[5] !== null || extra !== '',
    isInvisible: extra.includes('INVISIBLE'),
    fractionDigits: column.kind.startsWith('time') ? field.decimals : undefined,
    isComparedLoosely: /^\w*(char|text)\b/.test(declaredType) && !/(nopad|0900)_bin$/.test(collation),
    isCustomized: row[5] !== null || extra !== '' || comment !== '' || /unsigned|year/.test(declaredType),
    generation: /(VIRTUAL|STORED) GENERATED/.test(extra) ? 'computed' : undefined,
  }
}

function toValue(value: MysqlValue): SqlValue {
  return typeof value === 'number' ? String(value) : value
}
