/** The functions that have an equal in Flink SQL. `e2e/interop/flink/query-cases.ts` compares them with a real Flink. */
import type { Expression } from '../language/ast.ts'
import type { SqlType } from '../types/sql-type.ts'
import { fromDays, fromMillis, toDays, toMillis, writeType } from './flink-text.ts'

/** A call whose arguments are translated. */
export interface FlinkCall {
  readonly sql: readonly string[]
  readonly nodes: readonly Expression[]
  /** The type of the first argument. */
  readonly type: SqlType
  readonly resultType: SqlType
}

/** Returns null for a signature that has no equal. */
type Writer = (call: FlinkCall) => string | null

const UNIT_MS = { MILLISECONDS: 1, SECONDS: 1_000, MINUTES: 60_000, HOURS: 3_600_000, DAYS: 86_400_000 }

/** `$1` stands for the first argument. There is one template for each number of arguments, starting with one argument. */
function template(...templates: readonly (string | null)[]): Writer {
  return ({ sql, type }) =>
    type.kind === 'BYTES'
      ? null
      : (templates[sql.length - 1]?.replaceAll(/\$(\d)/g, (_, index) => sql[Number(index) - 1] ?? '') ?? null)
}

function rename(name: string): Writer {
  return ({ sql, type }) => (type.kind === 'BYTES' ? null : `${name}(${sql.join(', ')})`)
}

/** Gives the result the type that it has in streaming SQL. */
function typed(write: Writer): Writer {
  return (call) => {
    const sql = write(call)
    return sql && `CAST(${sql} AS ${writeType(call.resultType)})`
  }
}

/** Flink returns null if any argument is null. */
function extreme(name: string): Writer {
  return ({ sql }) =>
    sql.length === 1
      ? sql.join('')
      : `${name}(${sql.map((_, index) => `COALESCE(${[...sql.slice(index), ...sql.slice(0, index)].join(', ')})`).join(', ')})`
}

function shiftTimestamp(operator: string): Writer {
  return ({ sql: [, count, time = ''], nodes: [unit] }) =>
    unit?.kind === 'timeUnit'
      ? fromMillis(`${toMillis(time)} ${operator} CAST(${count} AS BIGINT) * ${UNIT_MS[unit.unit]}`)
      : null
}

function shiftDate(sign: string): Writer {
  return ({ sql: [, count, date], nodes: [unit] }) =>
    unit?.kind === 'timeUnit' && unit.unit === 'DAYS' ? `TIMESTAMPADD(DAY, ${sign}(${count}), ${date})` : null
}

/** Flink rounds a tie away from zero, and streaming SQL upwards. */
const round: Writer = ({ sql: [value, places], nodes: [, count], type }) => {
  if (type.kind === 'INTEGER' || type.kind === 'BIGINT') return places === undefined ? (value ?? null) : null
  if (places === undefined) return `FLOOR(${value} + 0.5)`
  if (count?.kind !== 'integer' || count.value < 0 || count.value > 9) return null
  return `FLOOR(${value} * ${10 ** count.value} + 0.5) / ${10 ** count.value}`
}

const SAME_NAMES =
  'ACOS ASIN ATAN ATAN2 COS COSH COT DEGREES EXP LN LOG PI POWER RADIANS SIN SINH SQRT TAN TANH LPAD RPAD MD5 REPLACE COALESCE NULLIF SPLIT ARRAY_DISTINCT ARRAY_MAX ARRAY_MIN MAP_KEYS MAP_VALUES MIN MAX'

/** By the name in streaming SQL. */
export const FLINK_FUNCTIONS: ReadonlyMap<string, Writer> = new Map([
  ...SAME_NAMES.split(' ').map((name) => [name, rename(name)] as const),
  ...Object.entries<Writer>({
    ABS: rename('ABS'),
    CEIL: typed(rename('CEIL')),
    FLOOR: typed(rename('FLOOR')),
    ROUND: typed(round),
    SIGN: typed(rename('SIGN')),
    GREATEST: extreme('GREATEST'),
    LEAST: extreme('LEAST'),
    RANDOM: rename('RAND'),
    UUID: ({ sql }) => (sql.length === 0 ? 'UUID()' : null),
    UCASE: rename('UPPER'),
    LCASE: rename('LOWER'),
    LEN: rename('CHAR_LENGTH'),
    TRIM: template("REGEXP_REPLACE($1, '^\\s+|\\s+$', '')"),
    CONCAT: (call) => rename('CONCAT_WS')({ ...call, sql: ["''", ...call.sql] }),
    CONCAT_WS: rename('CONCAT_WS'),
    SUBSTRING: template(null, 'SUBSTRING($1 FROM $2)', 'SUBSTRING($1 FROM $2 FOR $3)'),
    INSTR: template(null, 'COALESCE(POSITION($2 IN $1), 0)'),
    REGEXP_EXTRACT: template(null, 'REGEXP_EXTRACT($2, $1, 0)', 'REGEXP_EXTRACT($2, $1, $3)'),
    // Flink reads the replacement as plain text.
    REGEXP_REPLACE: (call) =>
      call.nodes[2]?.kind === 'string' && !/[$\\]/.test(call.nodes[2].value)
        ? rename('REGEXP_REPLACE')(call)
        : null,
    URL_EXTRACT_HOST: template("PARSE_URL($1, 'HOST')"),
    URL_EXTRACT_PATH: template("PARSE_URL($1, 'PATH')"),
    URL_EXTRACT_PROTOCOL: template("PARSE_URL($1, 'PROTOCOL')"),
    EXTRACTJSONFIELD: (call) =>
      call.nodes[1]?.kind === 'string'
        ? template(null, 'COALESCE(JSON_VALUE($1, $2), JSON_QUERY($1, $2))')(call)
        : null,
    IFNULL: rename('COALESCE'),
    AS_VALUE: ({ sql: [value] }) => value ?? null,
    ARRAY_LENGTH: rename('CARDINALITY'),
    ARRAY_CONTAINS: template(null, 'COALESCE(ARRAY_CONTAINS($1, $2), FALSE)'),
    ARRAY_JOIN: (call) =>
      call.type.kind === 'ARRAY' && call.type.item.kind === 'STRING'
        ? template("ARRAY_JOIN($1, ',', 'null')", "ARRAY_JOIN($1, $2, 'null')")(call)
        : null,
    FROM_UNIXTIME: template(fromMillis('$1')),
    FROM_DAYS: template(fromDays('$1')),
    UNIX_TIMESTAMP: ({ sql: [time = 'CURRENT_TIMESTAMP'] }) => toMillis(time),
    UNIX_DATE: ({ sql: [date = 'CURRENT_DATE'] }) => toDays(date),
    FORMAT_TIMESTAMP: template(null, 'DATE_FORMAT($1, $2)'),
    FORMAT_DATE: template(null, 'DATE_FORMAT(CAST($1 AS TIMESTAMP(3)), $2)'),
    TIMESTAMPTOSTRING: template(null, `DATE_FORMAT(${fromMillis('$1')}, $2)`),
    PARSE_TIMESTAMP: template(null, 'TO_TIMESTAMP($1, $2)'),
    STRINGTOTIMESTAMP: template(null, toMillis('TO_TIMESTAMP($1, $2)')),
    TIMESTAMPADD: shiftTimestamp('+'),
    TIMESTAMPSUB: shiftTimestamp('-'),
    DATEADD: shiftDate(''),
    DATESUB: shiftDate('-'),
    COUNT: ({ sql: [value = '*'] }) => `COUNT(${value})`,
    COUNT_DISTINCT: template('COUNT(DISTINCT $1)'),
    SUM: template('COALESCE(SUM($1), 0)'),
    AVG: template('COALESCE(AVG(CAST($1 AS DOUBLE)), 0)'),
    LATEST_BY_OFFSET: template('LAST_VALUE($1)'),
    EARLIEST_BY_OFFSET: template('FIRST_VALUE($1)'),
  }),
])
