/** Checks that a database is ready for change capture, and reports the WAL that the slot retains. */

import { MIB } from '../../../../base/index.ts'
import { formatNames } from '../../../../data/index.ts'
import type { Finding } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { findIdlePatterns, MAX_CATALOG_COLUMNS } from '../debezium/idle-patterns.ts'
import { type PostgresSession, quoteIdentifier } from './postgres-client.ts'
import { listTables, planPublication, selectCaptured } from './postgres-publication.ts'

/** More retained WAL than this is a warning. It equals the default of `max_wal_size`. */
const WAL_WARNING_BYTES = 1_024 * MIB
const MAX_NAMED_TABLES = 5

const FACTS = `SELECT current_setting('wal_level'), rolsuper,
    rolreplication OR EXISTS (SELECT FROM pg_roles r WHERE r.rolname = 'rds_replication' AND pg_has_role(r.oid, 'member')),
    current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots),
    (SELECT puballtables FROM pg_publication WHERE pubname = $1) FROM pg_roles WHERE rolname = current_user`

const SLOT = `SELECT plugin, database, active, pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, restart_lsn)
  FROM pg_replication_slots WHERE slot_name = $1`

const ALL_COLUMNS = `SELECT nspname, relname, attname FROM pg_namespace n LEFT JOIN pg_class c ON relnamespace = n.oid AND relkind IN ('r', 'p')
  LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped LIMIT ${MAX_CATALOG_COLUMNS}`

/** Changes nothing. */
export async function checkPostgres(session: PostgresSession, settings: Settings): Promise<Finding[]> {
  const [publication, slot, user] = ['publication.name', 'slot.name', 'database.user'].map((name) =>
    settings.text(name),
  )
  const [[walLevel, isSuperUser, canReplicate, freeSlots, hasAllTables = null] = []] = await session.query(
    FACTS,
    [publication],
  )
  const [slotRow] = await session.query(SLOT, [slot])
  const allTables = (await listTables(session, settings)).filter(({ isNamedInStream }) => isNamedInStream)
  const tables = selectCaptured(allTables, settings)
  const mode = settings.text('publication.autocreate.mode')
  const publishesAll = hasAllTables === null ? mode === 'all_tables' : hasAllTables === 't'
  const keyless = (publishesAll ? allTables : tables)
    .filter(({ hasIdentity }) => !hasIdentity)
    .map(({ schema, name }) => `${schema}.${name}`)
  const findings: Finding[] = [
    walLevel === 'logical'
      ? { level: 'ok', text: 'wal_level is logical.' }
      : {
          level: 'error',
          setting: 'database.hostname',
          text: `wal_level is ${walLevel}, but change capture needs logical.`,
          fix: "Run ALTER SYSTEM SET wal_level = 'logical', and restart PostgreSQL.",
        },
    isSuperUser === 't' || canReplicate === 't'
      ? { level: 'ok', text: `${user} may replicate.` }
      : {
          level: 'error',
          setting: 'database.user',
          text: `${user} may not replicate.`,
          fix: `Run ALTER ROLE ${quoteIdentifier(user ?? '')} REPLICATION.`,
        },
    tables.length > 0
      ? { level: 'ok', text: `${tables.length} of ${allTables.length} tables are captured.` }
      : {
          level: 'warning',
          setting: 'table.include.list',
          text: 'No table matches.',
          fix: 'A pattern must match the schema too, as in public.orders.',
        },
    describeSlot(slotRow, { settings, hasFreeSlot: Number(freeSlots) > 0 }),
  ]
  if (hasAllTables === null && mode === 'disabled')
    findings.push({
      level: 'error',
      setting: 'publication.name',
      text: `The publication ${publication} does not exist.`,
      fix: 'Create it, or change publication.autocreate.mode.',
    })
  if (hasAllTables === null && mode === 'all_tables' && isSuperUser !== 't')
    findings.push({
      level: 'warning',
      setting: 'publication.autocreate.mode',
      text: 'Usually only a superuser can publish all tables.',
      fix: `If ${user} owns the tables, set publication.autocreate.mode to filtered. Otherwise, ask an administrator to run: ${await planPublication(session, settings)}`,
    })
  if (keyless.length > 0)
    findings.push({
      level: 'warning',
      text: `While they are published, PostgreSQL refuses updates and deletes of tables without a key: ${formatNames(keyless, { maxCount: MAX_NAMED_TABLES })}.`,
      fix: 'Add a primary key or REPLICA IDENTITY FULL, or leave them out with table.exclude.list and publication.autocreate.mode=filtered.',
    })
  return [...findings, ...(await findIdlePostgresPatterns(session, settings))]
}

/** Returns a finding for each mask or exclusion that matches nothing. Every user can read the whole catalog. */
export function findIdlePostgresPatterns(session: PostgresSession, settings: Settings): Promise<Finding[]> {
  return findIdlePatterns(settings, {
    systemSchemas: ['pg_catalog', 'information_schema'],
    readColumns: () => session.query(ALL_COLUMNS),
    isCompleteFor: async () => true,
  })
}

function describeSlot(
  row: readonly (string | null)[] | undefined,
  { settings, hasFreeSlot }: { settings: Settings; hasFreeSlot: boolean },
): Finding {
  const setting = 'slot.name'
  const slot = settings.text(setting)
  if (row === undefined)
    return hasFreeSlot
      ? { level: 'ok', text: `The slot ${slot} does not exist yet; the connector creates it.` }
      : {
          level: 'error',
          setting,
          text: 'No replication slot is free.',
          fix: 'Drop an unused slot, or raise max_replication_slots.',
        }
  const [plugin, database, isActive, retainedText] = row
  if (plugin !== 'pgoutput' || database !== settings.text('database.dbname'))
    return {
      level: 'error',
      setting,
      text: `The slot ${slot} belongs to the database ${database} and the plugin ${plugin}.`,
      fix: 'Choose another slot.name.',
    }
  const retainedBytes = Number(retainedText)
  const size = retainedBytes < MIB ? 'less than 1' : (retainedBytes / MIB).toFixed(1)
  const text = `The slot ${slot} is ${isActive === 't' ? 'in use' : 'idle'}, and retains ${size} MiB of WAL.`
  return retainedBytes < WAL_WARNING_BYTES
    ? { level: 'ok', text, retainedBytes }
    : {
        level: 'warning',
        text,
        retainedBytes,
        fix: 'Let the connector catch up, or drop the slot before it fills the disk.',
      }
}
