/** Finds keys that differ in Kafka, but are one row in a table, because its collation ignores case, accents or spaces. */
import { type Column, type Database, quoteTable, type SqlValue, type TableName } from './database.ts'

const MAX_QUERY_KEYS = 200

/** A committed change. The keys come first in `columns` and `values`. */
export interface KeyedRow {
  readonly verb: string
  readonly table: { readonly name: TableName }
  readonly columns: readonly Column[]
  readonly keyCount: number
  readonly values: readonly SqlValue[]
}

/** An upsert leaves the key of a row as it is, so a merged key cannot be read back. Returns a warning for each table. */
export async function findMergedKeys(database: Database, rows: readonly KeyedRow[]): Promise<string[]> {
  const tables = new Map<string, Map<string, KeyedRow>>()
  for (const row of rows) {
    if (
      row.verb !== 'truncate' &&
      !row.columns.some((each, index) => index < row.keyCount && each.isComparedLoosely)
    )
      continue
    const name = quoteTable(database, row.table.name)
    const upserts = tables.get(name) ?? new Map<string, KeyedRow>()
    const key = JSON.stringify(row.values.slice(0, row.keyCount))
    tables.set(name, upserts)
    if (row.verb === 'truncate') upserts.clear()
    else if (row.verb === 'upsert') upserts.set(key, row)
    else upserts.delete(key)
  }
  const warnings: string[] = []
  for (const upserts of tables.values()) {
    const list = [...upserts.values()]
    while (list.length > 0) warnings.push(...(await checkKeys(database, list.splice(0, MAX_QUERY_KEYS))))
  }
  return warnings
}

async function checkKeys(database: Database, rows: readonly KeyedRow[]): Promise<string[]> {
  const [first] = rows
  if (first === undefined) return []
  const keys = first.columns.slice(0, first.keyCount)
  const isLoose = (_: unknown, index: number) => keys[index]?.isComparedLoosely === true
  const names = keys.filter(isLoose).map(({ name }) => name)
  const parameters: SqlValue[] = []
  const conditions = rows.map(({ values }) =>
    keys
      .map(
        (key, index) =>
          `${database.quote(key.name)} = ${database.placeholder(parameters.push(values[index] ?? null), key)}`,
      )
      .join(' AND '),
  )
  const sql = `SELECT ${names.map((name) => database.quote(name)).join(', ')} FROM ${quoteTable(database, first.table.name)} WHERE ${conditions.join(' OR ')}`
  const toId = (values: readonly SqlValue[]) => JSON.stringify(values.map(String))
  const storedIds = new Set<string>()
  for await (const batch of database.read(sql, parameters, MAX_QUERY_KEYS + 1))
    for (const values of batch.rows) storedIds.add(toId(values))
  return rows.every(({ values }) => storedIds.has(toId(values.filter(isLoose))))
    ? []
    : [
        `The table ${first.table.name.join('.')} takes different values of its key ${names.join(', ')} for equal, so one row has replaced another. Give the key a binary collation without padding.`,
      ]
}
