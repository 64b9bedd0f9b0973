/**
 * A replica does not know which transactions are open on its primary, so a source cannot wait for them there. Even the snapshot
 * of a PostgreSQL standby omits an open transaction if its id is above that of the latest committed transaction.
 */
import { ConfigError } from '../../errors.ts'
import type { Database, TableName } from './database.ts'
import { OPEN_TRANSACTIONS_SETTING } from './open-transactions.ts'

const SUBSCRIBED_TABLES = `
  SELECT current_database(), nspname, relname FROM pg_subscription_rel
    JOIN pg_class c ON c.oid = srrelid JOIN pg_namespace n ON n.oid = relnamespace`

/**
 * SHOW REPLICA STATUS needs another privilege, but PROCESS shows the threads that apply changes. While replication is stopped,
 * only `read_only` marks a replica.
 */
const MYSQL_REPLICA = `
  SELECT 1 FROM information_schema.processlist
    WHERE @@read_only NOT IN ('0', 'OFF') OR @@innodb_read_only OR (user = 'system user' AND command <> 'Daemon') LIMIT 1`

/** @throws ConfigError if another server writes the database, or a table for which `isPolled` is true. */
export async function refuseReplica(
  database: Database,
  isPolled: (table: TableName) => boolean,
): Promise<void> {
  if (!(await isReplica(database, isPolled))) return
  const { name } = OPEN_TRANSACTIONS_SETTING
  throw new ConfigError(
    name,
    `The database is a replica, which does not show the open transactions of its primary, so a poll could miss their rows. Connect to the primary. Or set ${name}=ignore, and use a timestamp mode with timestamp.delay.interval.ms above your longest transaction plus the replication lag.`,
  )
}

async function isReplica(database: Database, isPolled: (table: TableName) => boolean): Promise<boolean> {
  const hasRows = async (sql: string) => (await database.query(sql, [])).length > 0
  if (database.dialect === 'sqlite') return false
  if (database.dialect !== 'postgres') return hasRows(MYSQL_REPLICA)
  if (await hasRows('SELECT 1 WHERE pg_is_in_recovery()')) return true
  return (await database.query(SUBSCRIBED_TABLES, [])).some((row) => isPolled(row.map(String)))
}
