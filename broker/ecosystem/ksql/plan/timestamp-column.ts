/** Takes the time of a record from a column. */
import type { RecordContext } from '../../streams/index.ts'
import { compileExpression } from '../expressions/compile-expression.ts'
import type { Expression } from '../language/ast.ts'
import { quoteName, suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, type Row, type SqlValue } from '../types/sql-type.ts'
import { columnsOf, type DataSource, type SourceColumn, type TimestampColumn } from './data-source.ts'
import { columnReference, type PlanContext, scopeOf } from './plan-context.ts'
import { type Key, rowOfKey } from './row-serdes.ts'

/** Returns the time in milliseconds. @throws KsqlError if the column has no valid time. */
type TimeReader = (key: Key, values: Row | null, record: RecordContext) => number

/** Returns undefined if the source uses the timestamps of its records. @throws KsqlError if the column or its pattern is invalid. */
export function compileTimestampColumn(source: DataSource, context: PlanContext): TimeReader | undefined {
  if (source.timestamp === null) return undefined
  const { column: name, format } = source.timestamp
  const column = source.columns.find((other) => other.name === name)
  if (column === undefined || column.role === 'headers') {
    const suggestion = suggestName(
      name,
      source.columns.map((other) => other.name),
    )
    throw new KsqlError(
      `The property TIMESTAMP names ${quoteName(name)}, which is no column of ${quoteName(source.name)}.${suggestion}`,
    )
  }
  const toTime = compileConversion(column, format, context)
  const index = columnsOf(source, column.role).indexOf(column)
  const isKey = column.role === 'key'
  return (key, values, record) => {
    const row = isKey ? rowOfKey(key) : values
    // A deleted row has no columns.
    if (row === null && !isKey) return record.timestampMs
    const timeMs = toTime(row?.[index] ?? null)
    if (typeof timeMs === 'number') return timeMs
    throw new KsqlError(
      `The timestamp column ${quoteName(name)} is ${timeMs === null ? 'null' : 'too large'}.`,
    )
  }
}

/** Like `compileTimestampColumn`, but prefers `resultTime`. A record without that is left to the sink, because a filter may drop it. */
export function compileSourceTime(
  source: DataSource,
  context: PlanContext,
  resultTime: TimestampColumn | undefined,
): TimeReader | undefined {
  const readOwn = compileTimestampColumn(source, context)
  const readResult = resultTime && compileTimestampColumn({ ...source, timestamp: resultTime }, context)
  if (readResult === undefined) return readOwn
  return (key, values, record) => {
    const ownMs = readOwn?.(key, values, record) ?? record.timestampMs
    try {
      const timeMs = readResult(key, values, record)
      return ownMs >= 0 && timeMs >= 0 ? timeMs : ownMs
    } catch {
      return ownMs
    }
  }
}

function compileConversion(
  { name, type }: SourceColumn,
  format: string | null,
  context: PlanContext,
): (value: SqlValue) => SqlValue {
  if (type.kind === 'BIGINT' || type.kind === 'TIMESTAMP') {
    if (format !== null)
      throw new KsqlError(
        `TIMESTAMP_FORMAT applies only to a STRING column, and ${quoteName(name)} is a ${type.kind}.`,
      )
    return (value) => value
  }
  if (type.kind !== 'STRING')
    throw new KsqlError(
      `The timestamp column ${quoteName(name)} must be a BIGINT, TIMESTAMP or STRING, not ${formatType(type)}.`,
    )
  if (format === null)
    throw new KsqlError(
      `The timestamp column ${quoteName(name)} is a STRING, so it needs a TIMESTAMP_FORMAT such as 'yyyy-MM-dd HH:mm:ss'.`,
    )
  const span = { start: 0, end: 0 }
  const text = columnReference(null, name, span)
  const call: Expression = {
    kind: 'call',
    name: 'PARSE_TIMESTAMP',
    arguments: [text, { kind: 'string', value: format, span }],
    span,
  }
  const { evaluate } = compileExpression(call, scopeOf([{ expression: text, type }], context))
  return (value) => evaluate([value])
}
