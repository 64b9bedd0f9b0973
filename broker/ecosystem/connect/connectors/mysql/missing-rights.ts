/** The catalog hides the tables and columns that the user may not read, so snapshots lack them. The binary log has them all. */
import { fieldsOf } from '../../../../base/index.ts'
import type { Settings } from '../../settings.ts'
import { createNameFilter } from '../debezium/capture-settings.ts'
import { toSnapshotAdvice } from '../debezium/snapshot-requests.ts'
import type { MysqlCapture } from './mysql-capture.ts'
import { quotePath, type TablePath } from './mysql-catalog.ts'
import { type MysqlSession, quoteMysqlName } from './mysql-client.ts'

/** Access to a table, or to a column, is denied. */
const DENIED_ERRORS: readonly unknown[] = [1142, 1143]
/** An unknown database, column or table. */
const UNKNOWN_ERRORS: readonly unknown[] = [1049, 1054, 1146]
/** A pattern that is the name of one table. */
const PLAIN_NAME = /^([\w-]+)(?:\\?\.|\[\.\])([\w-]+)$/
/** The names with which a pattern starts. A dot before a quantifier is a wildcard, and ends no name. */
const LEADING_NAMES = /^([\w-]+)(?:$|(?:\\?\.|\[\.\])(?![*+?{])(?:([\w-]+)(?:$|(?:\\?\.|\[\.\])(?![*+?{])))?)/
/** The server checks the rights before it looks for a table, so a missing one shows the rights on its database. */
const MISSING_NAME = 'loupe_checks_rights'

/**
 * True if the user may read every captured column that a pattern can match. That holds for all databases, or for the
 * databases or tables to which the pattern or an include list is limited.
 */
export async function seesAllColumns(
  session: MysqlSession,
  settings: Settings,
  pattern: string,
): Promise<boolean> {
  const canRead = async (source: string) => {
    const [, database, table = MISSING_NAME] = (!source.includes('|') && LEADING_NAMES.exec(source)) || []
    return database !== undefined && !(await isDenied({ session }, [database, table], '*'))
  }
  // A pattern without a dot names no database.
  const ownList = pattern.includes('.') ? [pattern] : []
  for (const list of [ownList, settings.list('table.include.list'), settings.list('database.include.list')]) {
    let isReadable = list.length > 0
    for (const source of list) isReadable &&= await canRead(source)
    if (isReadable) return true
  }
  // MySQL's partial revokes take single databases out of a global grant.
  const grants = await session.query('SHOW GRANTS')
  return !grants.some(([text]) => String(text).startsWith('REVOKE')) && canRead(MISSING_NAME)
}

/** Checks the tables that `table.include.list` names. Those of other patterns show only in the log. */
export async function warnOfHiddenTables(capture: MysqlCapture): Promise<void> {
  const ids = new Set((await capture.listTables()).map((path) => path.join('.').toLowerCase()))
  for (const pattern of capture.settings.list('table.include.list')) {
    const [, database, name] = PLAIN_NAME.exec(pattern) ?? []
    if (database === undefined || name === undefined || ids.has(`${database}.${name}`.toLowerCase())) continue
    if (capture.isCaptured([database, name])) await warnOfHiddenTable(capture, [database, name])
  }
}

/** For a snapshot. With a filter of columns, the hidden ones can be unwanted, and only the log has their names. */
export async function warnOfHiddenColumns(capture: MysqlCapture, path: TablePath): Promise<void> {
  const { settings } = capture
  if (settings.text('column.include.list') + settings.text('column.exclude.list') === '')
    await checkColumns(capture, path, '*')
}

/** Compares the columns of a table in the log with those in the catalog. They also differ after DDL. */
export async function warnOfHiddenChanges(
  capture: MysqlCapture,
  path: TablePath,
  names: Readonly<Record<'logged' | 'current', readonly string[]>>,
): Promise<void> {
  if (names.current.length === 0) return warnOfHiddenTable(capture, path)
  const isColumn = createNameFilter(capture.settings, 'column')
  const hiddenNames = names.logged.filter(
    (name) => !names.current.includes(name) && isColumn([...path, name].join('.')),
  )
  if (hiddenNames.length > 0) await checkColumns(capture, path, hiddenNames.map(quoteMysqlName).join(', '))
}

async function warnOfHiddenTable(capture: MysqlCapture, path: TablePath): Promise<void> {
  const id = path.join('.')
  if (await isDenied(capture, path, '1'))
    capture.events.problems.warn(
      `The user needs SELECT on ${id}. Without it, the existing rows have no events. ${toSnapshotAdvice(id)}`,
    )
}

async function checkColumns(capture: MysqlCapture, path: TablePath, selection: string): Promise<void> {
  if (await isDenied(capture, path, selection))
    capture.events.problems.warn(
      `The user may read only some columns of ${path.join('.')}, so its snapshots lack the others. Grant SELECT on the table, or list them in column.exclude.list.`,
    )
}

async function isDenied(
  { session }: { readonly session: MysqlSession },
  path: TablePath,
  selection: string,
): Promise<boolean> {
  try {
    await session.query(`SELECT ${selection} FROM ${quotePath(path)} LIMIT 0`)
    return false
  } catch (error) {
    const { errno } = fieldsOf(fieldsOf(error)['cause'])
    if (UNKNOWN_ERRORS.includes(errno)) return false
    if (DENIED_ERRORS.includes(errno)) return true
    throw error
  }
}
