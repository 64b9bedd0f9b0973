/** Remembers the tables of a JDBC source across its runs, and warns when its polls miss rows because a table has changed. */
import type { SourceContext } from '../../plugin.ts'
import type { TableName, TableState } from './database.ts'

const PREFIX = 'polled/'

type Context = Pick<SourceContext, 'notes' | 'warn'>
type KnownTable = TableState & { readonly isMissing?: true }

/** Call it before each poll. Without an offset, the poll reads all rows, so a replaced table loses none. */
export function noteTable(
  { notes, warn }: Context,
  table: TableName,
  { hasOffset, ...state }: TableState & { readonly hasOffset: boolean },
): void {
  const key = PREFIX + JSON.stringify(table)
  const known: KnownTable | null = JSON.parse(notes?.entries.get(key) ?? 'null')
  const name = table.join('.')
  if (hasOffset && known !== null && known.identity !== state.identity)
    warn(
      `The table ${name} was replaced or rebuilt. Its rows up to the stored offset are not read again. If they have changed, reset the offsets.`,
    )
  if (state.hidesRows && !known?.hidesRows)
    warn(`Row-level security can hide rows of ${name}. Give the user BYPASSRLS, and reset the offsets.`)
  notes?.set(key, JSON.stringify(state))
}

/** Warns once of each earlier table that the settings include, but that `tables` lacks. */
export function noteMissingTables(
  { notes, warn }: Context,
  tables: readonly TableName[],
  isIncluded: (table: TableName) => boolean,
): void {
  const keys = new Set(tables.map((table) => PREFIX + JSON.stringify(table)))
  for (const [key, value] of notes?.entries ?? []) {
    if (!key.startsWith(PREFIX) || keys.has(key)) continue
    const table: TableName = JSON.parse(key.slice(PREFIX.length))
    const known: KnownTable = JSON.parse(value)
    if (known.isMissing || !isIncluded(table)) continue
    warn(
      `The table ${table.join('.')} is no longer read. It was dropped or renamed, or the user has lost the right to read it.`,
    )
    notes?.set(key, JSON.stringify({ ...known, isMissing: true }))
  }
}
