/** Change capture from MySQL and MariaDB, with the settings and events of Debezium. */
import { ConnectError } from '../../../../data/serde/index.ts'
import { JAVA_DIFFERENCES } from '../../checks/java-differences.ts'
import { ConfigError, UnsupportedError } from '../../errors.ts'
import type { Finding, PluginContext, SourcePlugin } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { captureSettings, checkCaptureSettings, createNameFilter } from '../debezium/capture-settings.ts'
import { MASK_SETTING } from '../debezium/column-masks.ts'
import { findIdlePatterns, MAX_CATALOG_COLUMNS } from '../debezium/idle-patterns.ts'
import { Signals } from '../debezium/signals.ts'
import { TableSnapshots } from '../debezium/table-snapshots.ts'
import { type BinlogPosition, readBinlog } from './binlog/binlog-stream.ts'
import { seesAllColumns, warnOfHiddenTables } from './missing-rights.ts'
import { createMysqlTableFilter, MysqlCapture } from './mysql-capture.ts'
import { isMariaDbServer, listMysqlTables } from './mysql-catalog.ts'
import { MysqlChanges } from './mysql-changes.ts'
import { connectToMysql, type MysqlAddress, type MysqlSession } from './mysql-client.ts'
import { readSnapshot } from './mysql-snapshot.ts'
import { findStart, warnOfUnloggedChanges } from './mysql-start.ts'
import { createMysqlTableReader } from './mysql-table-reader.ts'

/** With FULL metadata, the log names the columns as they were, so no history of schemas is needed. */
const REQUIRED_VARIABLES = {
  log_bin: 'ON',
  binlog_format: 'ROW',
  binlog_row_image: 'FULL',
  binlog_row_metadata: 'FULL',
}

const SSL_MODES: Readonly<Record<string, string>> = {
  preferred: 'prefer',
  disabled: 'disable',
  disable: 'disable',
  required: 'require',
  trust: 'require',
  verify_ca: 'verify-ca',
  'verify-ca': 'verify-ca',
  verify_identity: 'verify-full',
  'verify-full': 'verify-full',
}

const SETTINGS: readonly SettingDefinition[] = [
  ...captureSettings(3_306, ['minimal', 'minimal_percona', 'extended', 'none']),
  {
    name: 'database.server.id',
    type: 'LONG',
    required: true,
    min: 1,
    group: 'Database',
    doc: 'A number that neither the server nor any other replica has.',
  },
  {
    name: 'database.ssl.mode',
    default: 'preferred',
    choices: Object.keys(SSL_MODES),
    group: 'Database',
    doc: 'preferred uses TLS if the server has it, and required insists on it. Only verify_ca and verify_identity check the certificate.',
  },
  {
    name: 'database.include.list',
    formerName: 'database.whitelist',
    type: 'LIST',
    importance: 'HIGH',
    group: 'Tables',
    doc: 'Patterns for the databases to capture. Default: all.',
  },
  {
    name: 'database.exclude.list',
    formerName: 'database.blacklist',
    type: 'LIST',
    group: 'Tables',
    doc: 'Patterns for the databases to leave out.',
  },
  {
    name: 'bigint.unsigned.handling.mode',
    default: 'long',
    choices: ['long', 'precise'],
    group: 'Events',
    doc: 'The type of BIGINT UNSIGNED. With long, a value from 2^63 on fails the task; precise makes it a decimal.',
  },
  {
    name: 'database.allowPublicKeyRetrieval',
    type: 'BOOLEAN',
    default: 'false',
    group: 'Database',
    doc: 'Lets a login without TLS encrypt the password with a key that the server sends. Use it only in a network that you trust.',
  },
  {
    name: 'include.schema.changes',
    type: 'BOOLEAN',
    default: 'false',
    group: 'Events',
    doc: "Writes the DDL of the captured tables to the topic that is named like topic.prefix. Debezium's default is true.",
  },
  {
    name: 'time.precision.mode',
    default: 'adaptive_time_microseconds',
    choices: ['adaptive_time_microseconds', 'connect'],
    group: 'Events',
    doc: "With connect, dates and times get Connect's own types, which more sinks understand, but which keep only milliseconds.",
  },
  ...withoutEffect(`schema.history.internal schema.history.internal.kafka.topic schema.history.internal.kafka.bootstrap.servers
    schema.history.internal.store.only.captured.tables.ddl schema.history.internal.skip.unparseable.ddl connect.timeout.ms
    connect.keep.alive min.row.count.to.stream.results binlog.buffer.size database.connectionTimeZone database.serverTimezone
    database.history database.history.kafka.topic database.history.kafka.bootstrap.servers`),
  ...refused(
    `include.query=false gtid.source.includes gtid.source.excludes database.ssl.keystore database.ssl.truststore`,
  ),
]

/** The plugins. */
export const MYSQL_CONNECTORS: readonly SourcePlugin[] = ['MySql', 'MariaDb'].map((product) => ({
  type: 'source',
  name: `io.debezium.connector.${product.toLowerCase()}.${product}Connector`,
  config: SETTINGS,
  supportsExactlyOnce: true,
  clientSettings: MASK_SETTING,
  inspect: (settings, context) =>
    withSession(settings, context, async (session) => [
      ...(await inspectServer(session)),
      ...(await findIdleMysqlPatterns(session, settings)),
    ]),
  validate: async (settings, context) => {
    checkCaptureSettings(settings)
    createNameFilter(settings, 'database')
    if (settings.number('database.server.id') >= 2 ** 32)
      throw new ConfigError('database.server.id', 'The setting database.server.id must be below 4294967296.')
    await withSession(settings, context, requireLog).catch((cause: Error) =>
      Promise.reject(new ConfigError('database.hostname', cause.message, { cause })),
    )
  },
  listTables: (settings, context) =>
    withSession(settings, context, (session) => listCapturedIds(session, settings)),
  checkOffset: (_, { file, pos }) => {
    if (typeof file !== 'string' || typeof pos !== 'number')
      throw new ConnectError('The offset needs a file and a pos.')
  },
  async *read(settings, context) {
    const session = await connectToMysql(readAddress(settings), context)
    try {
      const capture = new MysqlCapture(session, { settings, context, connector: product.toLowerCase() })
      for (const { text } of await findIdleMysqlPatterns(session, settings)) context.warn(text)
      if (product === 'MySql' && (await isMariaDbServer(session)))
        context.warn(JAVA_DIFFERENCES.mariaDbServer.text)
      if (context.isPreview) return yield* readSnapshot(capture, null)
      await requireLog(session)
      const serverId = settings.number('database.server.id')
      const snapshots = new TableSnapshots(settings, context, createMysqlTableReader(capture))
      const signals = new Signals(capture, snapshots, () => listCapturedIds(session, settings))
      capture.events.onSignal = (row) => signals.addRow(row)
      const isContinued =
        context.storedOffset(capture.partition) !== null && settings.text('snapshot.mode') !== 'always'
      await snapshots.start(isContinued, { ignoresOffset: !isContinued })
      const openLog = (position: BinlogPosition) =>
        readBinlog(
          readAddress(settings),
          { ...position, serverId },
          { ...context, isBusy: () => snapshots.isBusy },
        )
      await warnOfHiddenTables(capture)
      const start = yield* findStart(capture, openLog)
      if (settings.text('snapshot.mode') === 'initial_only') return undefined
      await warnOfUnloggedChanges(capture)
      const changes = new MysqlChanges(capture, start, { snapshots, signals })
      for await (const packets of openLog(start)) yield* changes.read(packets)
      return undefined
    } finally {
      await session.close()
    }
  },
}))

async function listCapturedIds(session: MysqlSession, settings: Settings): Promise<string[]> {
  return (await listMysqlTables(session))
    .filter(createMysqlTableFilter(settings))
    .map((path) => path.join('.'))
}

function findIdleMysqlPatterns(session: MysqlSession, settings: Settings): Promise<Finding[]> {
  return findIdlePatterns(settings, {
    systemSchemas: ['mysql', 'sys', 'information_schema', 'performance_schema'],
    readColumns: () =>
      session.query(
        `SELECT schema_name, table_name, column_name FROM information_schema.schemata
          LEFT JOIN information_schema.columns ON table_schema = schema_name LIMIT ${MAX_CATALOG_COLUMNS}`,
      ),
    isCompleteFor: (pattern) => seesAllColumns(session, settings, pattern),
  })
}

function readAddress(settings: Settings): MysqlAddress {
  return {
    host: settings.text('database.hostname'),
    port: settings.number('database.port'),
    database: '',
    user: settings.text('database.user'),
    password: settings.text('database.password'),
    sslMode: SSL_MODES[settings.text('database.ssl.mode')] ?? 'prefer',
    allowPublicKeyRetrieval: settings.flag('database.allowPublicKeyRetrieval'),
    queryTimeoutMs: settings.number('database.query.timeout.ms'),
  }
}

async function withSession<Result>(
  settings: Settings,
  context: PluginContext,
  work: (session: MysqlSession) => Promise<Result>,
): Promise<Result> {
  const session = await connectToMysql(readAddress(settings), context)
  return work(session).finally(() => session.close())
}

async function inspectServer(session: MysqlSession): Promise<Finding[]> {
  const values = new Map(
    (await session.query(`SHOW GLOBAL VARIABLES LIKE '%bin%'`)).map(([name, value]) => [name, value]),
  )
  const isMariaDb = await isMariaDbServer(session)
  return Object.entries(REQUIRED_VARIABLES).map(([name, wanted]) => {
    const text = `${name} is ${String(values.get(name) ?? 'not available')}.`
    const statement = isMariaDb
      ? `Run SET GLOBAL ${name} = ${wanted}, and put it into the server's configuration.`
      : `Run SET PERSIST ${name} = ${wanted}.`
    const fix = name === 'log_bin' ? 'Start the server with --log-bin.' : statement
    const isBuiltInOnly = name === 'binlog_row_metadata' && { isBuiltInOnly: true }
    return {
      text,
      ...isBuiltInOnly,
      ...(values.get(name) === wanted ? { level: 'ok' } : { level: 'error', fix }),
    }
  })
}

async function requireLog(session: MysqlSession): Promise<void> {
  const problem = (await inspectServer(session)).find(({ level }) => level === 'error')
  if (problem === undefined) return
  const message = `${problem.text} ${problem.fix}`
  if (problem.isBuiltInOnly !== true) throw new ConnectError(message)
  // Java's MySqlConnector refuses MariaDB.
  const originalClass = (await isMariaDbServer(session)) ? 'MariaDbConnector' : undefined
  throw new UnsupportedError('connector.class', message, originalClass)
}
