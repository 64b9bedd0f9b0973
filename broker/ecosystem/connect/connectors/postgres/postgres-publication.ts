/** Finds the tables of a connector, publishes them, and names those whose changes the stream will not contain. */

import { fieldsOf } from '../../../../base/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { TRACE_PHRASES } from '../../../../model/index.ts'
import type { Settings } from '../../settings.ts'
import { createTableFilter, quoteTableName, type TableName } from './postgres-catalog.ts'
import { type PostgresSession, quoteIdentifier } from './postgres-client.ts'

/** Older servers lack some columns, so those are read through JSON. */
const TABLES = `WITH published AS (SELECT schemaname, tablename, to_jsonb(t) ->> 'rowfilter' AS filter FROM pg_publication_tables t WHERE pubname = $1)
  SELECT c.oid, n.nspname, c.relname, c.relkind, c.relpersistence, c.relreplident = 'f' OR EXISTS (
      SELECT FROM pg_index i WHERE i.indrelid = c.oid AND (i.indisreplident OR i.indisprimary AND i.indimmediate AND c.relreplident = 'd')),
    (SELECT inhparent FROM pg_inherits WHERE inhrelid = c.oid AND c.relispartition), p.tablename, p.filter, row_security_active(c.oid)
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace LEFT JOIN published p ON (p.schemaname, p.tablename) = (n.nspname, c.relname)
  WHERE c.relkind IN ('r', 'p', 'f', 'm', 'v') AND c.relpersistence <> 't' AND n.nspname NOT IN ('pg_catalog', 'information_schema') ORDER BY 2, 3`

const PUBLICATION = `SELECT puballtables, to_jsonb(p) ->> 'pubviaroot', pubinsert AND pubupdate AND pubdelete FROM pg_publication p WHERE pubname = $1`
const GENERATED_COLUMNS_VERSION = 180_000
const INSUFFICIENT_PRIVILEGE = '42501'

/** A table, or something like it. */
export interface ListedTable extends TableName {
  readonly kind: 'table' | 'unlogged' | 'partitioned' | 'derived'
  /** Without an identity, PostgreSQL refuses updates and deletes of a published table. */
  readonly hasIdentity: boolean
  readonly isPublished: boolean
  readonly rowFilter: string | null
  readonly hidesRows: boolean
  /** True if its rows travel under its own name, and not under that of its partitions or its parent. */
  readonly isNamedInStream: boolean
  /** The partitioned tables that contain it. */
  readonly ancestorOids: readonly number[]
}

/** Lists all tables, whatever the filters are. */
export async function listTables(session: PostgresSession, settings: Settings): Promise<ListedTable[]> {
  const publication = [settings.text('publication.name')]
  const [[, viaRoot = String(settings.flag('publish.via.partition.root'))] = []] = await session.query(
    PUBLICATION,
    publication,
  )
  const rows = await session.query(TABLES, publication)
  const parents = new Map(rows.map((row) => [Number(row[0]), Number(row[6])]))
  const ancestorsOf = (oid: number): number[] => {
    const parent = parents.get(oid)
    return parent ? [parent, ...ancestorsOf(parent)] : []
  }
  return rows.map(
    ([
      oid,
      schema,
      name,
      kind,
      persistence,
      hasIdentity,
      parent,
      published,
      rowFilter = null,
      hidesRows,
    ]) => ({
      oid: Number(oid),
      schema: schema ?? '',
      name: name ?? '',
      kind:
        kind === 'r'
          ? persistence === 'p'
            ? 'table'
            : 'unlogged'
          : kind === 'p'
            ? 'partitioned'
            : 'derived',
      hasIdentity: hasIdentity === 't',
      isPublished: published !== null,
      rowFilter,
      hidesRows: hidesRows === 't',
      isNamedInStream:
        published !== null ||
        (viaRoot === 'true' ? parent === null && (kind === 'r' || kind === 'p') : kind === 'r'),
      ancestorOids: ancestorsOf(Number(oid)),
    }),
  )
}

/** Keeps the tables that have a topic. */
export function selectCaptured(tables: readonly ListedTable[], settings: Settings): ListedTable[] {
  return tables.filter(({ isNamedInStream }) => isNamedInStream).filter(createTableFilter(settings))
}

/** Applies `publication.autocreate.mode`. */
export async function preparePublication(session: PostgresSession, settings: Settings): Promise<void> {
  const name = settings.text('publication.name')
  const statement = await planPublication(session, settings)
  if (statement === null) return
  if (settings.text('publication.autocreate.mode') === 'disabled')
    throw new ConnectError(
      `The publication ${name} does not exist. ${TRACE_PHRASES.needsAdministrator}${statement}`,
    )
  await session.query(statement).catch(async (cause: unknown) => {
    // Another connector can have been first.
    if ((await planPublication(session, settings)) !== statement) return preparePublication(session, settings)
    if (fieldsOf(fieldsOf(cause)['cause'])['code'] !== INSUFFICIENT_PRIVILEGE) throw cause
    const problem = `The publication ${name} ${statement.startsWith('CREATE') ? 'does not exist, and the user may not create it' : 'lacks tables, and the user may not add them'}.`
    throw new ConnectError(`${problem} ${TRACE_PHRASES.needsAdministrator}${statement}`, { cause })
  })
}

/** Returns the statement that creates or completes the publication, or null if none is needed. */
export async function planPublication(session: PostgresSession, settings: Settings): Promise<string | null> {
  const mode = settings.text('publication.autocreate.mode')
  const name = settings.text('publication.name')
  const [existing] = await session.query(PUBLICATION, [name])
  if (existing !== undefined && (mode !== 'filtered' || existing[0] === 't')) return null
  const tables = selectCaptured(await listTables(session, settings), settings)
    .filter(({ isPublished, kind }) => !isPublished && kind !== 'unlogged')
    .map((table) => `ONLY ${quoteTableName(table)}`)
    .join(', ')
  // Debezium replaces the list. Loupe only adds to it, because connectors often share the default name.
  if (existing !== undefined)
    return tables === '' ? null : `ALTER PUBLICATION ${quoteIdentifier(name)} ADD TABLE ${tables}`
  const version = Number(await session.query('SHOW server_version_num'))
  const options = [
    ...(settings.flag('publish.via.partition.root') ? ['publish_via_partition_root = true'] : []),
    ...(version >= GENERATED_COLUMNS_VERSION ? ['publish_generated_columns = stored'] : []),
  ].join(', ')
  const scope = mode === 'all_tables' ? ' FOR ALL TABLES' : tables && ` FOR TABLE ${tables}`
  return `CREATE PUBLICATION ${quoteIdentifier(name)}${scope}${options && ` WITH (${options})`}`
}

/** Describes what the settings ask for, but PostgreSQL will not send. */
export async function findMissingChanges(session: PostgresSession, settings: Settings): Promise<string[]> {
  const publication = settings.text('publication.name')
  const [[hasAllTables, , hasAllOperations] = []] = await session.query(PUBLICATION, [publication])
  const tables = await listTables(session, settings)
  const captured = selectCaptured(tables, settings)
  const capturedOids = new Set(captured.map(({ oid }) => oid))
  const coveredOids = new Set(captured.flatMap(({ ancestorOids }) => ancestorOids))
  const parentOids = new Set(tables.flatMap(({ ancestorOids }) => ancestorOids))
  const describe = (table: ListedTable): string | null => {
    const id = `${table.schema}.${table.name}`
    if (table.kind === 'derived')
      return settings.list('table.include.list').some((pattern) => pattern.replaceAll('\\', '') === id)
        ? `${id} is a view or a foreign table, which cannot be captured.`
        : null
    if (table.kind === 'unlogged') return `The table ${id} is unlogged, so its changes are not captured.`
    if (table.rowFilter !== null) return `The publication ${publication} has only some rows of ${id}.`
    if (table.isNamedInStream)
      return table.isPublished || hasAllTables === 't'
        ? null
        : `The publication ${publication} lacks ${id}, so its changes are not captured.`
    if (coveredOids.has(table.oid) || table.ancestorOids.some((oid) => capturedOids.has(oid))) return null
    if (table.kind === 'table')
      return `The partition ${id} is published under the name of its parent, which is not captured.`
    return parentOids.has(table.oid)
      ? `The table ${id} is published under the names of its partitions, which are not captured. Include them, or use a publication with publish_via_partition_root.`
      : null
  }
  return [
    ...(hasAllOperations === 'f'
      ? [`The publication ${publication} leaves out inserts, updates or deletes.`]
      : []),
    ...tables.filter(createTableFilter(settings)).flatMap((table) => describe(table) ?? []),
  ]
}
