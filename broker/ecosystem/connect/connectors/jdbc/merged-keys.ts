/**
 * Finds keys that differ in Kafka, but are one row in a table, because its collation ignores case, accents or spaces.
 * Such a collation is MySQL's default and harmless for most keys, so the sink checks the keys and not the collation.
 */
import { DataError } from '../../../../data/serde/index.ts'
import { type Column, type Database, quoteTable, type SqlValue, type TableName } from './database.ts'

/** SQLite allows 500 parts in a compound query. */
const MAX_QUERY_KEYS = 100
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i

/** A change. The keys come first in `columns` and `values`. */
export interface KeyedRow {
  readonly verb: string
  readonly table: { readonly name: TableName }
  readonly columns: readonly Column[]
  readonly keyCount: number
  readonly values: readonly SqlValue[]
}

/**
 * Checks that the key of each change finds no row with a different key. The changes have the same table and columns.
 * With `areWritten`, they are upserts that have run.
 * @throws DataError.
 */
export async function checkMergedKeys(
  database: Database,
  rows: readonly KeyedRow[],
  { areWritten }: { readonly areWritten: boolean },
): Promise<void> {
  const [first] = rows
  if (first === undefined || first.verb === 'insert') return
  const keys = first.columns.slice(0, first.keyCount)
  const looseKeys = keys.filter(({ isComparedLoosely }) => isComparedLoosely)
  if (looseKeys.length === 0) return
  const toId = (values: readonly SqlValue[]) =>
    JSON.stringify(looseKeys.map((key, index) => normalize(values[index] ?? null, key)))
  for (let start = 0; start < rows.length; start += MAX_QUERY_KEYS) {
    const batch = rows.slice(start, start + MAX_QUERY_KEYS)
    const storedRows = await readStoredKeys(database, batch, looseKeys)
    const storedByIndex = Map.groupBy(storedRows, ([index]) => Number(index))
    for (const [index, { values }] of batch.entries()) {
      const id = toId(values.filter((_, position) => keys[position]?.isComparedLoosely))
      const matches = storedByIndex.get(index) ?? []
      // In SQLite, only the index can have the collation. A merged key then finds no row.
      const isMissing =
        areWritten &&
        database.dialect === 'sqlite' &&
        matches.length === 0 &&
        !values.slice(0, keys.length).includes(null)
      if (isMissing || matches.some(([, ...stored]) => toId(stored) !== id))
        throw new DataError(describeMerge(database, first, looseKeys))
    }
  }
}

/** Lists the names of the key columns. */
export function formatKey({ columns, keyCount }: KeyedRow): string {
  return columns
    .slice(0, keyCount)
    .map(({ name }) => name)
    .join(', ')
}

/** Each result starts with the index of the change whose key has found it. */
function readStoredKeys(database: Database, rows: readonly KeyedRow[], looseKeys: readonly Column[]) {
  const names = looseKeys.map(({ name }) => database.quote(name)).join(', ')
  const parameters: SqlValue[] = []
  const queries = rows.map(({ table, columns, keyCount, values }, rowIndex) => {
    const conditions = columns.slice(0, keyCount).map((key, index) => {
      const value = values[index] ?? null
      return `${database.quote(key.name)} ${value === null ? 'IS NULL' : `= ${database.placeholder(parameters.push(value), key)}`}`
    })
    return `SELECT ${rowIndex}, ${names} FROM ${quoteTable(database, table.name)} WHERE ${conditions.join(' AND ')}`
  })
  return database.query(queries.join(' UNION ALL '), parameters)
}

/** A UUID is the same in either letter case, and CHAR pads or trims its values. */
function normalize(value: SqlValue, { type }: Column): string {
  const text = type === 'char' || type === 'bpchar' ? String(value).replace(/(?<! ) +$/, '') : String(value)
  return UUID.test(text) ? text.toLowerCase() : text
}

function describeMerge(database: Database, row: KeyedRow, looseKeys: readonly Column[]): string {
  const clauses = looseKeys.flatMap((key) => database.exactComparison?.(key) ?? [])
  const advice =
    clauses.length === 0
      ? 'Create the table and its indexes without COLLATE, and restart the task.'
      : `Run this statement, and restart the task: ALTER TABLE ${quoteTable(database, row.table.name)} ${clauses.join(', ')};`
  const reminder =
    database.dialect === 'mysql' && looseKeys.some(({ isCustomized }) => isCustomized)
      ? ' Add the default, the comment and the other attributes of each column, because MODIFY removes them.'
      : ''
  return `The table ${row.table.name.join('.')} treats the key ${formatKey(row)} of the record as equal to a different key, because it ignores letter case, accents or trailing spaces. The record was not applied, because it would change the row of that key. ${advice}${reminder}`
}
