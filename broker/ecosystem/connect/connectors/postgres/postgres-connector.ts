/** Debezium's PostgresConnector: a snapshot of the tables, and then their changes from a `pgoutput` slot. */

import { delay, describeError, fieldsOf } from '../../../../base/index.ts'
import { UNAVAILABLE_VALUE } from '../../../../data/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { ConfigError } from '../../errors.ts'
import type { OffsetFields, PluginContext, SourceBatch, SourcePlugin } from '../../plugin.ts'
import { refused, type Settings, withoutEffect } from '../../settings.ts'
import { captureSettings, checkCaptureSettings } from '../debezium/capture-settings.ts'
import { ChangeEvents } from '../debezium/change-events.ts'
import { MASK_SETTING } from '../debezium/column-masks.ts'
import { Signals } from '../debezium/signals.ts'
import { TableSnapshots } from '../debezium/table-snapshots.ts'
import { readPem } from '../jdbc/jdbc-url.ts'
import { type Capture, SOURCE_SCHEMA, toCommitOffset } from './postgres-capture.ts'
import { PostgresCatalog } from './postgres-catalog.ts'
import { ChangeReader, readLsn } from './postgres-changes.ts'
import { checkPostgres, findIdlePostgresPatterns } from './postgres-check.ts'
import {
  connectToPostgres,
  type PostgresAddress,
  type PostgresSession,
  quoteIdentifier,
  type TextRow,
} from './postgres-client.ts'
import { listTables, preparePublication, selectCaptured } from './postgres-publication.ts'
import { readSnapshot } from './postgres-snapshot.ts'
import { createPostgresTableReader } from './postgres-table-reader.ts'
import { parseLsn } from './postgres-text.ts'
import { ReplicationStream } from './replication-stream.ts'

/** A slot stays in use for a moment after its task has stopped. */
const MAX_DROP_ATTEMPTS = 10
const DROP_RETRY_DELAY_MS = 300

/** The setting to which a login error belongs, by SQL state. */
const SETTINGS_BY_STATE: Readonly<Record<string, string>> = {
  '28P01': 'database.password',
  '28000': 'database.user',
  '3D000': 'database.dbname',
}

/** The plugin. */
export const postgresConnector: SourcePlugin = {
  type: 'source',
  name: 'io.debezium.connector.postgresql.PostgresConnector',
  supportsExactlyOnce: true,
  clientSettings: MASK_SETTING,
  config: [
    ...captureSettings(5_432, ['shared', 'none']),
    {
      name: 'database.dbname',
      required: true,
      group: 'Connection',
      doc: 'The database to capture. Each database of a server needs its own connector.',
    },
    {
      name: 'database.sslmode',
      default: 'prefer',
      choices: ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'],
      group: 'Connection',
      doc: 'prefer uses TLS if the server has it, and require insists on it. Only verify-ca and verify-full check the certificate.',
    },
    {
      name: 'database.sslrootcert',
      group: 'Connection',
      doc: 'A PEM file with the trusted certificates, in an allowed folder.',
    },
    { name: 'database.sslcert', group: 'Connection', doc: "A PEM file with the client's certificate." },
    { name: 'database.sslkey', group: 'Connection', doc: "A PEM file with the client's key." },
    { name: 'database.sslpassword', type: 'PASSWORD', group: 'Connection', doc: 'The password of that key.' },
    {
      name: 'plugin.name',
      default: 'pgoutput',
      choices: ['pgoutput'],
      group: 'Replication',
      doc: 'The output plugin. Set it for a Java worker, whose default is decoderbufs.',
    },
    {
      name: 'slot.name',
      default: 'debezium',
      importance: 'MEDIUM',
      group: 'Replication',
      doc: 'The replication slot, in which PostgreSQL keeps changes until Kafka has them. Each connector needs its own.',
    },
    {
      name: 'publication.name',
      default: 'dbz_publication',
      group: 'Replication',
      doc: 'The publication, which tells PostgreSQL the tables whose changes it sends. Connectors can share one.',
    },
    {
      name: 'publication.autocreate.mode',
      default: 'all_tables',
      choices: ['all_tables', 'filtered', 'no_tables', 'disabled'],
      importance: 'MEDIUM',
      group: 'Replication',
      doc: 'What a missing publication gets: all tables (needs a superuser), only the captured ones (filtered), or none. With disabled, it must exist.',
    },
    {
      name: 'publish.via.partition.root',
      type: 'BOOLEAN',
      default: 'false',
      group: 'Replication',
      doc: 'Whether a new publication sends the rows of all partitions under the name of their table, and so to one topic.',
    },
    {
      name: 'schema.include.list',
      formerName: 'schema.whitelist',
      type: 'LIST',
      group: 'Tables',
      doc: 'Patterns for the schemas to capture.',
    },
    {
      name: 'schema.exclude.list',
      formerName: 'schema.blacklist',
      type: 'LIST',
      group: 'Tables',
      doc: 'Patterns for the schemas to leave out.',
    },
    {
      name: 'time.precision.mode',
      default: 'adaptive',
      choices: ['adaptive', 'adaptive_time_microseconds', 'connect'],
      group: 'Events',
      doc: 'adaptive keeps all digits of each column. With connect, dates and times get the types that most sinks understand, with only milliseconds.',
    },
    {
      name: 'interval.handling.mode',
      default: 'numeric',
      choices: ['numeric', 'string'],
      group: 'Events',
      doc: 'numeric gives microseconds, and counts a month as 30.4375 days. string is exact, as in P1Y2M3DT4H5M6S.',
    },
    {
      name: 'hstore.handling.mode',
      default: 'json',
      choices: ['json', 'map'],
      group: 'Events',
      doc: 'Whether an hstore becomes JSON text or a map.',
    },
    {
      name: 'money.fraction.digits',
      type: 'INT',
      default: '2',
      min: 0,
      group: 'Events',
      doc: 'The digits after the point in the currency of the server (lc_monetary).',
    },
    {
      name: 'unavailable.value.placeholder',
      default: UNAVAILABLE_VALUE,
      group: 'Events',
      doc: 'Stands for a large value that did not change.',
    },
    {
      name: 'snapshot.isolation.mode',
      choices: ['serializable', 'repeatable_read'],
      group: 'Tables',
      doc: 'The first snapshot is always one read-only transaction with REPEATABLE READ.',
    },
    ...withoutEffect('slot.max.retries slot.retry.delay.ms status.update.interval.ms schema.refresh.mode'),
    ...refused(`slot.drop.on.stop=false slot.stream.params slot.failover=false replica.identity.autoset.values
      xmin.fetch.interval.ms=0 flush.lsn.source=true message.prefix.include.list`),
  ],
  async validate(settings, context) {
    checkCaptureSettings(settings)
    if (!/^[a-z\d_]{1,63}$/.test(settings.text('slot.name')))
      throw new ConfigError(
        'slot.name',
        'The setting slot.name may contain only small letters, digits and underscores.',
      )
    const findings = await withSession(settings, context, (session) =>
      checkPostgres(session, settings),
    ).catch((error: unknown) => {
      if (error instanceof ConfigError) throw error
      const state = fieldsOf(error instanceof Error ? error.cause : null)['code']
      throw new ConfigError(SETTINGS_BY_STATE[String(state)] ?? 'database.hostname', describeError(error))
    })
    // Java accepts a mask that matches nothing, so only the app refuses such a mistake.
    const problem = findings.find(({ level, isMistake }) => level === 'error' && !isMistake)
    if (problem !== undefined)
      throw new ConfigError(problem.setting ?? 'database.hostname', `${problem.text} ${problem.fix}`)
  },
  inspect: (settings, context) =>
    withSession(settings, context, (session) => checkPostgres(session, settings)),
  release: (settings, context) =>
    withSession(settings, context, async (session) => {
      const drop =
        'SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = $1 AND database = current_database()'
      for (let attempt = 1; ; attempt += 1) {
        try {
          await session.query(drop, [settings.text('slot.name')])
          return
        } catch (error) {
          if (attempt === MAX_DROP_ATTEMPTS) throw error
          await delay(context.clock, DROP_RETRY_DELAY_MS, context.signal)
        }
      }
    }),
  listTables: (settings, context) =>
    withSession(settings, context, (session) => listCapturedIds(session, settings)),
  checkOffset: (partition, offset) => {
    if (typeof partition['server'] !== 'string' || readLsn(offset, 'lsn') === null)
      throw new ConnectError('The partition needs a server, and the offset an lsn.')
  },
  async *read(settings, context) {
    checkCaptureSettings(settings)
    const session = await connectToPostgres(readAddress(settings, context), context)
    try {
      const events = new ChangeEvents(settings, {
        context,
        connectorName: 'postgresql',
        sourceSchema: SOURCE_SCHEMA,
      })
      const capture = {
        settings,
        context,
        session,
        events,
        catalog: new PostgresCatalog(session, settings, events),
        partition: { server: settings.text('topic.prefix') },
      }
      for (const { text } of await findIdlePostgresPatterns(session, settings)) context.warn(text)
      if (context.isPreview || settings.text('snapshot.mode') === 'initial_only') {
        if (!hasSnapshot(context.storedOffset(capture.partition))) {
          if (!context.isPreview)
            await delay(context.clock, settings.number('snapshot.delay.ms'), context.signal)
          yield* readSnapshot(capture, { name: null, lsn: 0 })
        }
      } else yield* captureChanges(capture)
    } finally {
      await session.close()
    }
  },
}

async function* captureChanges(capture: Capture): AsyncGenerator<SourceBatch> {
  const { settings, context, session, partition } = capture
  const [slot = '', publication = '', mode] = ['slot.name', 'publication.name', 'snapshot.mode'].map((name) =>
    settings.text(name),
  )
  let offset = context.storedOffset(partition)
  // The publication must be older than the slot's first change.
  await preparePublication(session, settings)
  const [slotRow] = await session.query(
    'SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = $1',
    [slot],
  )
  const gap = offset === null ? null : await findGap(capture, slotRow, offset)
  if (gap !== null) {
    capture.events.problems.reportGap(gap, mode === 'always' || !hasSnapshot(offset))
    offset = null
  }
  const isSnapshotDue =
    mode === 'always' ||
    (!hasSnapshot(offset) && mode !== 'no_data' && mode !== 'never' && mode !== 'schema_only')
  if (isSnapshotDue) await delay(context.clock, settings.number('snapshot.delay.ms'), context.signal)
  const snapshots = new TableSnapshots(settings, context, createPostgresTableReader(capture))
  const signals = new Signals(capture, snapshots, () => listCapturedIds(session, settings))
  capture.events.onSignal = (row) => signals.addRow(row)
  await snapshots.start(offset !== null && mode !== 'always', {
    ignoresOffset: offset === null && gap === null,
  })
  const replication = await connectToPostgres(readAddress(settings, context), {
    ...context,
    isReplication: true,
  })
  let stream: ReplicationStream | null = null
  try {
    const [created] =
      slotRow === undefined
        ? await replication.query(
            `CREATE_REPLICATION_SLOT ${quoteIdentifier(slot)} LOGICAL pgoutput EXPORT_SNAPSHOT`,
          )
        : []
    const lsn =
      (hasSnapshot(offset) ? readLsn(offset, 'lsn_commit', 'lsn') : null) ??
      parseLsn(created?.[1] ?? slotRow?.[0])
    if (isSnapshotDue) {
      // With an older slot, the stream repeats changes that the snapshot contains. Starting later could lose a delete.
      yield* readSnapshot(capture, { name: created?.[2] ?? null, lsn })
      offset = null
    } else if (offset === null)
      yield { records: [], partition, offset: toCommitOffset({ lsn, transactionId: null, timeMicros: 0 }) }
    const startedStream = new ReplicationStream(replication, context.clock, { slot, publication, lsn })
    stream = startedStream
    context.onCommitted((committed) => startedStream.confirm(readLsn(committed, 'lsn_commit') ?? lsn))
    yield* new ChangeReader(
      { ...capture, snapshots, signals },
      {
        lsn,
        offset: offset?.['snapshot'] === undefined ? offset : null,
      },
    ).read(startedStream)
  } finally {
    stream?.close()
    await replication.close()
  }
}

async function listCapturedIds(session: PostgresSession, settings: Settings): Promise<string[]> {
  return selectCaptured(await listTables(session, settings), settings).map(
    ({ schema, name }) => `${schema}.${name}`,
  )
}

function hasSnapshot(offset: Readonly<Record<string, unknown>> | null): boolean {
  return offset !== null && (offset['snapshot'] === undefined || offset['snapshot_completed'] === true)
}

/** PostgreSQL would start at the position of the slot without a word. */
async function findGap(
  { session, settings }: Capture,
  slotRow: TextRow | undefined,
  offset: OffsetFields | null,
): Promise<string | null> {
  const slot = settings.text('slot.name')
  if (slotRow === undefined) return `The slot ${slot} no longer exists`
  const storedLsns = ['lsn_commit', 'lsn'].flatMap((name) => readLsn(offset, name) ?? [])
  if (storedLsns.every((lsn) => parseLsn(slotRow[0]) > lsn))
    return `The slot ${slot} was made again, or another reader has advanced it`
  const [[end] = []] = await session.query(
    'SELECT CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_insert_lsn() END',
  )
  return end && storedLsns.every((lsn) => lsn > parseLsn(end))
    ? 'The database was restored or replaced'
    : null
}

async function withSession<Result>(
  settings: Settings,
  context: PluginContext,
  run: (session: PostgresSession) => Promise<Result>,
): Promise<Result> {
  const session = await connectToPostgres(readAddress(settings, context), context)
  return run(session).finally(() => session.close())
}

function readAddress(settings: Settings, context: PluginContext): PostgresAddress {
  const files = Object.entries({
    ca: 'database.sslrootcert',
    cert: 'database.sslcert',
    key: 'database.sslkey',
  }).flatMap(([part, name]) =>
    settings.text(name) === ''
      ? []
      : [
          [
            part,
            readPem(
              context.allowPath(name, settings.text(name)),
              part,
              settings.text('database.sslpassword'),
            ),
          ],
        ],
  )
  return {
    host: settings.text('database.hostname'),
    port: settings.number('database.port'),
    database: settings.text('database.dbname'),
    user: settings.text('database.user'),
    password: settings.text('database.password'),
    queryTimeoutMs: settings.number('database.query.timeout.ms'),
    sslMode: settings.text('database.sslmode'),
    certificates: { ...Object.fromEntries(files), passphrase: settings.text('database.sslpassword') },
  }
}
