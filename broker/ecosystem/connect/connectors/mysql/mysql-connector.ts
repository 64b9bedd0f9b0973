/** Change capture from MySQL and MariaDB, with the settings and events of Debezium. */
import { ConnectError } from '../../../../serde/model/data-error.ts'
import { ConfigError } from '../../errors.ts'
import type { Finding, PluginContext, SourcePlugin } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { captureSettings, checkCaptureSettings, createNameFilter } from '../debezium/capture-settings.ts'
import { readBinlog } from './binlog-stream.ts'
import { MysqlCapture } from './mysql-capture.ts'
import { MysqlChanges } from './mysql-changes.ts'
import { connectToMysql, type MysqlAddress, type MysqlSession } from './mysql-client.ts'
import { readLogEnd, readSnapshot } from './mysql-snapshot.ts'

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
  ...captureSettings(3_306),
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
    doc: 'Whether TLS is used and verified.',
  },
  {
    name: 'database.include.list',
    type: 'LIST',
    importance: 'HIGH',
    group: 'Tables',
    doc: 'Patterns for the databases to capture. Default: all.',
  },
  {
    name: 'database.exclude.list',
    type: 'LIST',
    group: 'Tables',
    doc: 'Patterns for the databases to leave out.',
  },
  {
    name: 'bigint.unsigned.handling.mode',
    default: 'long',
    choices: ['long', 'precise'],
    group: 'Events',
    doc: 'With long, a value above 2^63 fails the task.',
  },
  ...withoutEffect(`schema.history.internal schema.history.internal.kafka.topic schema.history.internal.kafka.bootstrap.servers
    schema.history.internal.store.only.captured.tables.ddl schema.history.internal.skip.unparseable.ddl connect.timeout.ms
    connect.keep.alive database.allowPublicKeyRetrieval min.row.count.to.stream.results binlog.buffer.size`),
  ...refused(`include.schema.changes=false include.query=false time.precision.mode=adaptive_time_microseconds
    database.connectionTimeZone=UTC gtid.source.includes gtid.source.excludes database.ssl.keystore database.ssl.truststore
    database.whitelist database.blacklist`),
]

/** The plugins. */
export const MYSQL_CONNECTORS: readonly SourcePlugin[] = ['MySql', 'MariaDb'].map((product) => ({
  type: 'source',
  name: `io.debezium.connector.${product.toLowerCase()}.${product}Connector`,
  config: SETTINGS,
  supportsExactlyOnce: true,
  inspect: (settings, context) => withSession(settings, context, inspectServer),
  validate: async (settings, context) => {
    checkCaptureSettings(settings)
    createNameFilter(settings, 'database')
    await withSession(settings, context, requireLog).catch((cause: Error) =>
      Promise.reject(new ConfigError('database.hostname', cause.message, { cause })),
    )
  },
  checkOffset: (_, { file, pos }) => {
    if (typeof file !== 'string' || typeof pos !== 'number')
      throw new ConnectError('The offset needs a file and a pos.')
  },
  async *read(settings, context) {
    const session = await connectToMysql(readAddress(settings), context.signal)
    try {
      const capture = new MysqlCapture(session, { settings, context, connector: product.toLowerCase() })
      if (context.isPreview) return yield* readSnapshot(capture)
      await requireLog(session)
      const mode = settings.text('snapshot.mode')
      const { file, pos, snapshot, rows_done: rowsDone = 0 } = context.storedOffset(capture.partition) ?? {}
      const files = (await session.query('SHOW BINARY LOGS')).map(([name]) => String(name))
      const isStored = typeof file === 'string' && snapshot === undefined && mode !== 'always'
      if (isStored && !files.includes(file) && mode !== 'when_needed')
        throw new ConnectError(
          `The server has deleted the log ${file}, so changes are missing. Reset the offsets for a new snapshot, or set snapshot.mode=when_needed.`,
        )
      const stored = isStored && files.includes(file) ? { file, pos: Number(pos) } : null
      const skipsSnapshot = mode === 'no_data' || mode === 'never'
      const position = stored ?? (skipsSnapshot ? await readLogEnd(session) : yield* readSnapshot(capture))
      if (mode === 'initial_only') return undefined
      const serverId = Number((await session.query('SELECT @@server_id'))[0]?.[0])
      const changes = new MysqlChanges(capture, {
        ...position,
        serverId,
        rowCount: stored === null ? 0 : Number(rowsDone),
      })
      for await (const events of readBinlog(capture, readAddress(settings), position)) {
        const batch = await changes.handle(events)
        if (batch !== null) yield batch
      }
      return undefined
    } finally {
      await session.close()
    }
  },
}))

function readAddress(settings: Settings): MysqlAddress {
  return {
    host: settings.text('database.hostname'),
    port: settings.number('database.port'),
    database: '',
    user: settings.text('database.user'),
    password: settings.text('database.password'),
    sslMode: SSL_MODES[settings.text('database.ssl.mode')] ?? 'prefer',
  }
}

async function withSession<Result>(
  settings: Settings,
  { signal }: PluginContext,
  work: (session: MysqlSession) => Promise<Result>,
): Promise<Result> {
  const session = await connectToMysql(readAddress(settings), signal)
  return work(session).finally(() => session.close())
}

async function inspectServer(session: MysqlSession): Promise<Finding[]> {
  const values = new Map(
    (await session.query(`SHOW GLOBAL VARIABLES LIKE '%bin%'`)).map(([name, value]) => [name, value]),
  )
  return Object.entries(REQUIRED_VARIABLES).map(([name, wanted]) => {
    const text = `${name} is ${String(values.get(name) ?? 'not available')}.`
    const fix =
      name === 'log_bin'
        ? 'Start the server with --log-bin.'
        : `Run SET GLOBAL ${name} = ${wanted}, and put it into the server's configuration.`
    return values.get(name) === wanted ? { level: 'ok', text } : { level: 'error', text, fix }
  })
}

async function requireLog(session: MysqlSession): Promise<void> {
  const problem = (await inspectServer(session)).find(({ level }) => level === 'error')
  if (problem !== undefined) throw new ConnectError(`${problem.text} ${problem.fix}`)
}
