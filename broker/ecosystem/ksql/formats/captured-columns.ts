/** Finds the declared columns in the rows of a captured table, whose schema can change while a query runs. */
import type { Schema, StructSchema, Value } from '../../../data/serde/index.ts'
import { quoteName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, type Row, type SqlField, type SqlValue } from '../types/sql-type.ts'
import { createValueReader, findName } from './connect-data.ts'

/** With this setting, a decimal that has more digits after the point than its column is rounded. */
export const ROUND_SETTING = 'loupe.round.decimals'
/** Says what it means if the last column of a table has another name: `stop`, `renamed` or `replaced`. */
export const CHANGED_COLUMN_SETTING = 'loupe.changed.columns'

/** What a query knows about a captured table. */
export interface ColumnRules {
  /** All columns of the table at the time of its declaration, in upper case. */
  readonly knownNames: readonly string[]
  /** For each declared column, whether the query reads it. */
  readonly usedColumns: readonly boolean[] | undefined
  readonly roundsDecimals: boolean
  readonly changedColumns: unknown
}

/** Returns the reader for the rows with one schema. Both throw KsqlError. */
export function compileColumns(
  schema: StructSchema,
  columns: readonly SqlField[],
  rules: ColumnRules,
): (values: readonly Value[]) => Row {
  const readers = columns.map((column, position) => {
    const isUsed = rules.usedColumns?.[position] ?? true
    const ownIndex = findName(schema.fields, column.name)
    const index = ownIndex >= 0 ? ownIndex : findRenamed(schema, column.name, { ...rules, isUsed })
    const field = schema.fields[index]
    if (field === undefined) return () => null
    const read = compileColumn(field.schema, column, rules.roundsDecimals || !isUsed)
    return (values: readonly Value[]) => read(values[index] ?? null)
  })
  return (values) => readers.map((read) => read(values))
}

function compileColumn(
  schema: Schema,
  { name, type }: SqlField,
  rounds: boolean,
): (value: Value) => SqlValue {
  const read = createValueReader(schema, type, rounds ? 'half-up' : 'exact')
  return (value) => {
    try {
      return read(value)
    } catch (cause) {
      if (!(cause instanceof KsqlError)) throw cause
      if (cause.code === 'inexact')
        throw new KsqlError(
          `A value of ${quoteName(name)} has more digits after the point than ${formatType(type)}. To round such values, run SET '${ROUND_SETTING}' = 'true'; before the query. To keep all digits, declare a source under a new name, with a wider column and CAPTURED = true.`,
          undefined,
          { cause, code: 'advised' },
        )
      throw new KsqlError(`The column ${quoteName(name)} cannot be read. ${cause.message}`, undefined, {
        cause,
      })
    }
  }
}

/**
 * A renamed column keeps its place between its neighbours, and a new column is added at the end. Only at the end can these
 * two be confused. Returns -1 if the row has no such column.
 */
function findRenamed(
  { fields }: StructSchema,
  name: string,
  { knownNames, changedColumns, isUsed }: ColumnRules & { readonly isUsed: boolean },
): number {
  // ExtractNewRecordState adds the fields that start with two underscores.
  const isColumn = (each: string) => !each.startsWith('__')
  const known = knownNames.filter(isColumn)
  const actual = fields.map((field) => field.name.toUpperCase()).filter(isColumn)
  const position = known.indexOf(name.toUpperCase())
  if (position < 0) return -1
  const before = known.slice(0, position).findLast((each) => actual.includes(each))
  const after = known.slice(position).find((each) => actual.includes(each))
  const between = (names: readonly string[]) =>
    names.slice(names.indexOf(before ?? '') + 1, after === undefined ? undefined : names.indexOf(after))
  const missing = between(known)
  const unknown = between(actual).filter((each) => !known.includes(each))
  if (unknown.length === 0) return -1
  const candidate = unknown[missing.indexOf(name.toUpperCase())] ?? ''
  const isCertain = after !== undefined && unknown.length === missing.length
  if (isCertain || changedColumns === 'renamed') return findName(fields, candidate)
  if (changedColumns === 'replaced' || !isUsed) return -1
  throw new KsqlError(
    `A row has no column ${quoteName(name)}, but has ${unknown.map(quoteName).join(', ')} in its place. If the column was renamed, run SET '${CHANGED_COLUMN_SETTING}' = 'renamed'; before the query. To read it as NULL, set 'replaced' instead.`,
    undefined,
    { code: 'advised' },
  )
}
