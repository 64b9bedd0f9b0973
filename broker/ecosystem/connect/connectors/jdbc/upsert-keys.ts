/** Makes sure that an upsert changes the row with its key, and no other one. */
import { ConnectError, DataError } from '../../../../data/serde/index.ts'
import { describeCause } from '../../errors.ts'
import { type Database, quoteTable } from './database.ts'
import { formatKey, type KeyedRow } from './merged-keys.ts'

/** The largest unsigned integer. MySQL fails a statement that adds 1 to it, and quotes the expression. */
const OVERFLOW = '18446744073709551615'

/**
 * MySQL updates the row that collides in any unique key. It has no clause that names the key, and no function that fails a
 * statement, so the first assignment overflows if the row has another key. The names are quoted.
 */
export function toMysqlUpsert(keyNames: readonly string[], updatedNames: readonly string[]): string {
  const isSameRow = keyNames.map((name) => `${name} <=> VALUES(${name})`).join(' AND ') || 'TRUE'
  const assignments = updatedNames.map((name, index) =>
    index === 0
      ? `${name} = IF(${OVERFLOW} + (NOT (${isSameRow})) > 0, VALUES(${name}), ${name})`
      : `${name} = VALUES(${name})`,
  )
  return `ON DUPLICATE KEY UPDATE ${assignments.join(', ')}`
}

/** The databases name no table if the keys of an upsert do not fit. Other errors are returned as they are. */
export function explainUpsertError(error: unknown, row: KeyedRow): unknown {
  const [table, key] = [row.table.name.join('.'), formatKey(row)]
  const text = row.verb === 'upsert' ? describeCause(error) : ''
  if (text.includes(`${OVERFLOW} + `))
    return new DataError(
      `The row has the same value in a unique key of ${table} as a row with another ${key}. It was not written, because it would replace that row.`,
    )
  return /ON CONFLICT (specification|clause does not match)/.test(text)
    ? new ConnectError(describeMissingKey(row), { cause: error })
    : error
}

/**
 * Fails if MySQL can never find the row of an upsert, and so would add a second one. The other databases refuse such a
 * statement. Returns a warning for a view, whose indexes MySQL does not list.
 * @throws ConnectError.
 */
export async function checkUniqueKeys(database: Database, row: KeyedRow): Promise<string[]> {
  if (database.dialect !== 'mysql') return []
  const { name } = row.table
  const keyNames = new Set(row.columns.slice(0, row.keyCount).map((column) => column.name))
  const isWithinKey = new Map<string, boolean>()
  const sql = `SHOW INDEX FROM ${quoteTable(database, name)} WHERE Non_unique = 0`
  for (const [, , index, , column] of await database.query(sql, []))
    isWithinKey.set(String(index), isWithinKey.get(String(index)) !== false && keyNames.has(String(column)))
  if ([...isWithinKey.values()].includes(true)) return []
  const views = await database.query(
    `SELECT 1 FROM information_schema.tables
      WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ? AND table_type = 'VIEW'`,
    [name.at(-2) ?? null, name.at(-1) ?? null],
  )
  if (views.length === 0) throw new ConnectError(describeMissingKey(row))
  return [
    `${name.join('.')} is a view, so the sink cannot check that its table has a unique index on ${formatKey(row)}. Without that index, an upsert adds a second row for a key.`,
  ]
}

function describeMissingKey(row: KeyedRow): string {
  return `The table ${row.table.name.join('.')} has no primary key or unique index on ${formatKey(row)}, so an upsert cannot find its row. Delete any rows that repeat a key, add this primary key, and restart the task. If the table has another primary key, add a unique index instead. If the key of the source has changed, also drop the former key.`
}
