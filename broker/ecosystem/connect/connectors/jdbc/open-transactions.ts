/**
 * A row gets its id or time before its transaction commits, so a poll can read a later row first, and never return to the
 * earlier one. A source prevents that in three steps: it notes the highest id or the current time, waits for the transactions
 * that are open at that moment, and reads only up to the noted value. Java does not wait.
 */
import { delay, fieldsOf } from '../../../../base/index.ts'
import { ConfigError } from '../../errors.ts'
import type { SourceContext } from '../../plugin.ts'
import type { SettingDefinition, Settings } from '../../settings.ts'
import type { Database } from './database.ts'

/** The default keeps the behaviour of Java. A new source gets `wait` from `completeConfig`. */
export const OPEN_TRANSACTIONS_SETTING = {
  name: 'loupe.open.transactions',
  default: 'ignore',
  choices: ['ignore', 'wait'],
  doc: 'Whether a poll waits for open transactions, whose rows it could otherwise miss.',
} as const satisfies SettingDefinition

/** InnoDB refreshes its list of transactions only if nobody has read the list for 100 ms. */
const FIRST_PAUSE_MS = 150
const MAX_PAUSE_MS = 2_000
const WARN_AFTER_MS = 60_000
const WARNING_END = `If that transaction writes no polled table, end it, or set ${OPEN_TRANSACTIONS_SETTING.name}=ignore.`
const MYSQL_ACCESS_DENIED = 1227

/**
 * Every user can read these views. A transaction holds a RowExclusiveLock from the moment it takes a value of a sequence or
 * writes. But `now()` is the start of a transaction, so for times, even one that has only read can write an old row later.
 * Autovacuum has no user, and a prepared transaction has no session.
 */
const POSTGRES_TRANSACTIONS = `
  WITH locks AS (SELECT * FROM pg_locks WHERE granted)
  SELECT coalesce(l.virtualxid, l.transactionid::text), l.pid FROM locks l JOIN pg_stat_activity a ON a.pid = l.pid
    WHERE l.locktype IN ('virtualxid', 'transactionid') AND l.mode = 'ExclusiveLock' AND l.pid <> pg_backend_pid()
      AND a.datname = current_database() AND a.usesysid IS NOT NULL
      AND ($1 OR l.pid IN (SELECT pid FROM locks WHERE mode = 'RowExclusiveLock'))
  UNION ALL SELECT transaction::text, NULL FROM pg_prepared_xacts WHERE database = current_database()`

/** True if the polls of a source wait. */
export function waitsForTransactions(settings: Settings): boolean {
  return settings.text(OPEN_TRANSACTIONS_SETTING.name) === 'wait' && settings.text('mode') !== 'bulk'
}

/** Returns when the transactions that are open now have ended, or when the task stops. @throws like `listOpenTransactions`. */
export async function waitForOpenTransactions(
  database: Database,
  settings: Settings,
  { clock, signal, notes, warn }: Pick<SourceContext, 'clock' | 'signal' | 'notes' | 'warn'>,
): Promise<void> {
  let warnAtMs = clock.monotonicMs() + WARN_AFTER_MS
  let pending: Map<string, string> | null = null
  for (let pauseMs = FIRST_PAUSE_MS; !signal.aborted; pauseMs = Math.min(pauseMs * 1.5, MAX_PAUSE_MS)) {
    const open = await listOpenTransactions(database, settings)
    pending ??= open
    for (const id of pending?.keys() ?? []) if (open?.has(id) === false) pending?.delete(id)
    if (pending?.size === 0) return warnAtMs === Infinity ? notes?.withdrawWarnings(WARNING_END) : undefined
    if (clock.monotonicMs() >= warnAtMs) {
      const [session] = pending?.values() ?? []
      warn(
        `No rows are read while a transaction${session ? ` of the database session ${session}` : ''} stays open, because it can still commit earlier rows. ${WARNING_END}`,
      )
      warnAtMs = Infinity
    }
    await delay(clock, pauseMs, signal)
  }
}

/**
 * Returns the session of each transaction that can still commit a row with an earlier id or time, or null if the answer of
 * the database is outdated. @throws ConfigError if the user may not list the transactions.
 */
export async function listOpenTransactions(
  database: Database,
  settings: Settings,
): Promise<Map<string, string> | null> {
  const hasTimes = settings.text('mode').includes('timestamp')
  // SQLite has one writer at a time, whose ids are above all committed ids. But its time can equal that of a committed row.
  if (database.dialect === 'sqlite') return hasTimes ? listSqliteWriter(database) : new Map()
  const rows =
    database.dialect === 'postgres'
      ? await database.query(POSTGRES_TRANSACTIONS, [String(hasTimes)])
      : await listInnoDbTransactions(database)
  return rows && new Map(rows.map(([id, session]) => [String(id), String(session ?? '')]))
}

function listSqliteWriter(database: Database): Map<string, string> {
  const hasWriter = database.hasWriter?.()
  if (hasWriter !== null) return new Map(hasWriter ? [['writer', '']] : [])
  const { name } = OPEN_TRANSACTIONS_SETTING
  throw new ConfigError(
    name,
    `Without write permission for the SQLite file, a poll cannot see an open transaction, and could miss its rows. Grant the permission, or use mode=incrementing. Or set ${name}=ignore, and set timestamp.delay.interval.ms above your longest transaction.`,
  )
}

/** The list is current if it shows this very query. `NOW()` is the start of a statement, so only writers matter. */
async function listInnoDbTransactions(database: Database) {
  const [[mark] = []] = await database.query('SELECT UUID()', [])
  await database.run('START TRANSACTION WITH CONSISTENT SNAPSHOT')
  try {
    const rows = await database.query(
      `SELECT /* ${String(mark)} */ CONCAT(trx_id, ' ', trx_started), trx_mysql_thread_id,
          IF(trx_mysql_thread_id = CONNECTION_ID(), trx_query, NULL)
        FROM information_schema.innodb_trx
        WHERE trx_mysql_thread_id = CONNECTION_ID() OR trx_lock_structs > 0 OR trx_rows_modified > 0`,
      [],
    )
    const otherRows = rows.filter(([, , query]) => !query?.includes(String(mark)))
    return otherRows.length < rows.length ? otherRows : null
  } catch (cause) {
    if (fieldsOf(fieldsOf(cause)['cause'])['errno'] !== MYSQL_ACCESS_DENIED) throw cause
    const { name } = OPEN_TRANSACTIONS_SETTING
    throw new ConfigError(
      name,
      `The user may not list the open transactions, so a poll could miss their rows. Run GRANT PROCESS ON *.* for the user, or set ${name}=ignore to accept this.`,
      { cause },
    )
  } finally {
    await database.run('COMMIT').catch(() => null) // the next query reports a lost connection
  }
}
