/** Evaluates the values of INSERT and ASSERT, and turns a row into a record. */

import type { Serde } from '../../streams/index.ts'
import { compileAssignment } from '../expressions/compile-expression.ts'
import type { AssertValues, InsertValues, Name } from '../language/ast.ts'
import { quoteName, suggestName } from '../language/suggest-name.ts'
import { columnsOf, type DataSource } from '../plan/data-source.ts'
import { type PlanContext, scopeOf } from '../plan/plan-context.ts'
import { createSourceSerde, IGNORE_RULES_SETTING } from '../plan/row-serdes.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { BIGINT, type Row, type SqlField, type SqlValue } from '../types/sql-type.ts'
import type { InsertedRecord } from './engine-environment.ts'

/** A source asks the registry only for its first row. A change of the catalog makes a new source. */
const writers = new WeakMap<DataSource, Record<'key' | 'value', Serde<Row | null>>>()

/** Values by the name of their column. */
export type RowValues = ReadonlyMap<string, SqlValue>

/** Returns the values of a statement, converted to the types of their columns. `extraColumns` may be named, but have no default position. @throws KsqlError */
export function evaluateValues(
  statement: InsertValues | AssertValues,
  {
    columns,
    extraColumns,
  }: { readonly columns: readonly SqlField[]; readonly extraColumns: readonly SqlField[] },
  context: PlanContext,
): RowValues {
  const { values, target } = statement
  const names: readonly Name[] =
    statement.columns.length > 0
      ? statement.columns
      : columns.map(({ name }) => ({ text: name, span: target.span }))
  if (names.length !== values.length)
    throw new KsqlError(
      `The statement has ${values.length} values for ${names.length} columns: ${names.map(({ text }) => quoteName(text)).join(', ')}.`,
      statement.span,
    )
  const known = [...columns, ...extraColumns]
  const scope = {
    ...scopeOf([], context),
    resolveColumn({ name, span }: { name: string; span: Name['span'] }): never {
      throw new KsqlError(
        `VALUES takes constants, and ${quoteName(name)} is a name. A text needs single quotes.`,
        span,
      )
    },
    onError(error: KsqlError): never {
      throw error
    },
  }
  const result = new Map<string, SqlValue>()
  for (const [index, value] of values.entries()) {
    const { text, span } = names[index] ?? target
    const column = known.find(({ name }) => name === text)
    if (column === undefined)
      throw new KsqlError(
        `${quoteName(target.text)} has no column ${quoteName(text)} that can be written.${suggestName(
          text,
          known.map(({ name }) => name),
        )}`,
        span,
      )
    if (result.has(text)) throw new KsqlError(`The column ${quoteName(text)} is listed twice.`, span)
    result.set(text, compileAssignment(value, column.type, scope).evaluate([]))
  }
  return result
}

/** Returns the columns that INSERT can write: the key first, and the time of the record as an extra. */
export function writableColumnsOf(source: DataSource) {
  return {
    columns: [...columnsOf(source, 'key'), ...columnsOf(source, 'value')],
    extraColumns: [{ name: 'ROWTIME', type: BIGINT }],
  }
}

/** Returns the record for a row. Missing columns are null. It may register the source's schemas. @throws KsqlError */
export async function createRecord(
  source: DataSource,
  values: RowValues,
  context: PlanContext,
): Promise<InsertedRecord> {
  const name = quoteName(source.name)
  if (source.isReadOnly)
    throw new KsqlError(`${name} was created as a SOURCE ${source.kind}, so it is read-only.`)
  if (source.window !== null)
    throw new KsqlError(`The keys of ${name} contain a window, which INSERT cannot write.`)
  const rowOf = (part: 'key' | 'value') =>
    columnsOf(source, part).map((column) => values.get(column.name) ?? null)
  const missingKey =
    source.kind === 'TABLE' ? columnsOf(source, 'key').find((column) => !values.has(column.name)) : undefined
  if (missingKey !== undefined)
    throw new KsqlError(`A row of the table ${name} needs its primary key ${quoteName(missingKey.name)}.`)
  const timestampMs = values.get('ROWTIME') ?? context.nowMs()
  if (typeof timestampMs !== 'number' || timestampMs < 0)
    throw new KsqlError('ROWTIME must be a time in milliseconds since 1970.')
  const serdes = writers.get(source) ?? {
    key: createSourceSerde(source, 'key', context),
    value: createSourceSerde(source, 'value', context),
  }
  // A serde that ignores a rule must not serve a session that has not asked for that.
  if (context.properties[IGNORE_RULES_SETTING] === undefined) writers.set(source, serdes)
  const encode = async (part: 'key' | 'value') => {
    await serdes[part].open?.({ topic: source.topic, isKey: part === 'key', isWritten: true })
    return serdes[part].serialize(rowOf(part))
  }
  return { topic: source.topic, key: await encode('key'), value: await encode('value'), timestampMs }
}
