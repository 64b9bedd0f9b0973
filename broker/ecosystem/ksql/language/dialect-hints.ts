/** Hints for what people know from other SQL dialects. Each hint starts with a space, and is empty if there is none. */
import type { Token } from './tokens.ts'

const toMap = (namesByTarget: Readonly<Record<string, string>>): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(namesByTarget).flatMap(([target, names]) =>
      names.split(' ').map((name) => [name, target] as const),
    ),
  )

const TYPES = toMap({
  STRING: 'TEXT CHAR NVARCHAR UUID JSON JSONB',
  INT: 'SMALLINT TINYINT SHORT INT32',
  BIGINT: 'LONG INT64',
  DOUBLE: 'FLOAT REAL FLOAT64',
  'DECIMAL(precision, scale)': 'NUMERIC NUMBER',
  BOOLEAN: 'BOOL',
  BYTES: 'BINARY VARBINARY BLOB BYTEA',
  TIMESTAMP: 'DATETIME TIMESTAMPTZ',
})

const FUNCTIONS = toMap({
  UCASE: 'UPPER',
  LCASE: 'LOWER',
  LEN: 'LENGTH CHAR_LENGTH',
  SUBSTRING: 'SUBSTR',
  'FROM_UNIXTIME(UNIX_TIMESTAMP())': 'NOW CURRENT_TIMESTAMP',
  "FORMAT_TIMESTAMP, with a pattern of Java such as 'yyyy-MM-dd HH:mm:ss'": 'DATE_FORMAT TO_CHAR STRFTIME',
  "PARSE_TIMESTAMP, with a pattern of Java such as 'yyyy-MM-dd HH:mm:ss'": 'TO_TIMESTAMP STRPTIME',
  IFNULL: 'NVL ISNULL',
  'CASE WHEN': 'IF IIF',
  'FORMAT_TIMESTAMP, or a WINDOW': 'DATE_TRUNC DATE_PART',
  EXPLODE: 'UNNEST',
  COLLECT_LIST: 'ARRAY_AGG',
  EXTRACTJSONFIELD: 'JSON_EXTRACT JSON_VALUE',
  LATEST_BY_OFFSET: 'LAST LAST_VALUE',
  EARLIEST_BY_OFFSET: 'FIRST FIRST_VALUE',
})

/** Names the type that stands for one of another dialect. */
export function hintAtType(name: string): string {
  return TYPES.has(name) ? ` Use ${TYPES.get(name)}.` : ''
}

/** Names the function that stands for one of another dialect. */
export function hintAtFunction(name: string): string {
  return FUNCTIONS.has(name) ? ` Use ${FUNCTIONS.get(name)}.` : ''
}

/** Explains a syntax error. `peek(0)` is the unexpected token. */
export function hintAtSyntax(peek: (ahead: number) => Token): string {
  const textAt = (ahead: number) => (/^(word|symbol)$/.test(peek(ahead).kind) ? peek(ahead).text : '')
  const [previous, found, next] = [textAt(-1), textAt(0), textAt(1)]
  if (found === 'ORDER' && next === 'BY')
    return ' A streaming query cannot sort. Use TOPK, or sort with snapshot SQL.'
  if ((found === 'SELECT' && previous === '(') || (found === '(' && next === 'SELECT'))
    return ' There are no subqueries. Create a stream or table from the inner query first.'
  if (found === 'DISTINCT' && previous === 'SELECT')
    return ' To list each value once, select the columns and COUNT(*), and group by the columns.'
  if (found === 'UNION')
    return ' To merge streams, write each one into the same stream with INSERT INTO … SELECT.'
  if (found === 'UPDATE' || (found === 'DELETE' && next === 'FROM'))
    return ' Records cannot be changed. In a table, a new record replaces the row of its key, and one without a value deletes it.'
  const touchesName = peek(-1).kind === 'word' && peek(-1).span.end === peek(0).span.start
  if (touchesName && (found === '-' || found === '.') && peek(1).span.start === peek(0).span.end)
    return ` A name with ${found} needs backticks. To read a topic, first declare it with CREATE STREAM.`
  return ''
}
