/** The three database servers behind one interface, for generated workloads. */
import { connectToPostgres } from '../../connectors/postgres/postgres-client.ts'
import type { Config } from '../../settings.ts'
import { HAS_MARIADB, MYSQLD, startMysql } from '../mysql-server.ts'
import { POSTGRES_BIN, POSTGRES_PASSWORD, startPostgres } from '../postgres-server.ts'
import type { Dialect } from './dialect.ts'
import { MARIADB_DIALECT, MYSQL_DIALECT } from './mysql-dialect.ts'
import { EXTENSION_TYPES, POSTGRES_SETUP, postgresDialect } from './postgres-dialect.ts'

/** A started server. A space is a schema of PostgreSQL, or a database of MySQL. */
export interface WorkloadServer {
  readonly dialect: Dialect
  /** An expression for the local time in Tokyo. */
  readonly nowInTokyo: string
  createSpace(space: string): Promise<unknown>
  dropSpace(space: string): Promise<unknown>
  /** Runs the statements in one session, and returns the rows of the last. */
  run(space: string, statements: readonly string[]): Promise<readonly (readonly unknown[])[]>
  /** Connectors that run at the same time need different ids. */
  captureConfig(space: string, id: number): Config
  jdbcUrl(space: string): string
  dropConnections(): Promise<unknown>
  crashAndStart(): Promise<unknown>
  stop(): Promise<void>
}

/** `skipReason` is null if the server is installed. */
export const WORKLOAD_SERVERS = [
  {
    name: 'PostgreSQL',
    skipReason: POSTGRES_BIN === null ? 'PostgreSQL is not installed' : null,
    start: openPostgres,
  },
  {
    name: 'MariaDB',
    skipReason: HAS_MARIADB ? null : 'MariaDB is not installed',
    start: () => openMysql('MariaDb'),
  },
  {
    name: 'MySQL',
    skipReason: MYSQLD === undefined ? 'LOUPE_MYSQLD is not set' : null,
    start: () => openMysql('MySql'),
  },
]

const CAPTURE_ALL = { 'skipped.operations': 'none', 'message.key.columns': '.*_keyless:n' }

async function openPostgres(): Promise<WorkloadServer> {
  const server = await startPostgres()
  const extensions = (await server.query('SELECT name FROM pg_available_extensions ORDER BY 1'))
    .map(String)
    .filter((name) => name in EXTENSION_TYPES)
  await server.query([POSTGRES_SETUP, ...extensions.map((name) => `CREATE EXTENSION ${name}`)].join(';'))
  const address = {
    host: '127.0.0.1',
    port: server.port,
    database: 'postgres',
    user: 'postgres',
    password: POSTGRES_PASSWORD,
    sslMode: 'disable',
  }
  const open = () => connectToPostgres(address, { signal: new AbortController().signal })
  // One session serves all steps, because a login costs more than a step.
  let session = await open()
  return {
    dialect: postgresDialect(extensions),
    nowInTokyo: `clock_timestamp() AT TIME ZONE 'Asia/Tokyo'`,
    createSpace: (space) => session.query(`CREATE SCHEMA ${space}`),
    dropSpace: (space) => session.query(`DROP SCHEMA ${space} CASCADE`),
    run: async (space, statements) => {
      let rows = await session.query(`RESET ALL; SET TimeZone = 'UTC'; SET search_path = ${space}, public`)
      for (const statement of statements) rows = await session.query(statement)
      return rows
    },
    captureConfig: (space, id) => ({
      ...server.captureConfig('postgres'),
      ...CAPTURE_ALL,
      'table.include.list': `${space}[.]c.*`,
      'slot.name': `slot${id}`,
      'publish.via.partition.root': 'true',
    }),
    jdbcUrl: (space) =>
      `jdbc:postgresql://127.0.0.1:${server.port}/postgres?user=postgres&password=${POSTGRES_PASSWORD}&currentSchema=${space}`,
    dropConnections: () =>
      session.query(
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'Loupe Connect' AND pid <> pg_backend_pid()`,
      ),
    crashAndStart: async () => {
      await server.kill()
      await server.start()
      session = await open()
    },
    stop: server.stop,
  }
}

async function openMysql(product: 'MariaDb' | 'MySql'): Promise<WorkloadServer> {
  const server = await startMysql(product)
  const {
    'connection.url': url,
    'connection.user': user,
    'connection.password': password,
  } = server.jdbcConfig
  return {
    dialect: product === 'MySql' ? MYSQL_DIALECT : MARIADB_DIALECT,
    nowInTokyo: 'NOW(3) + INTERVAL 9 HOUR',
    createSpace: (space) => server.query(`CREATE DATABASE ${space} CHARACTER SET utf8mb4`),
    dropSpace: (space) => server.query(`DROP DATABASE ${space}`),
    run: (space, statements) =>
      server.query(`USE ${space}`, `SET sql_mode = 'STRICT_ALL_TABLES,NO_BACKSLASH_ESCAPES'`, ...statements),
    captureConfig: (space, id) => ({
      ...server.captureConfig,
      ...CAPTURE_ALL,
      'database.include.list': space,
      'table.include.list': `${space}[.]c.*`,
      'database.server.id': String(1_000 + id),
      'bigint.unsigned.handling.mode': 'precise',
    }),
    jdbcUrl: (space) => `${url.replace(/shop$/, space)}?user=${user}&password=${password}`,
    dropConnections: async () => {
      for (const [id] of await server.query(
        `SELECT id FROM information_schema.processlist WHERE user = '${user}'`,
      ))
        await server.query(`KILL ${String(id)}`).catch(() => null) // it can have ended
    },
    crashAndStart: async () => {
      // MyISAM and Aria would need a repair.
      const tables = await server.query(
        `SELECT concat(table_schema, '.', table_name) FROM information_schema.tables WHERE table_name RLIKE '_(myisam|aria)$'`,
      )
      await server.query(`FLUSH TABLES ${tables.join(', ')}`, 'FLUSH ENGINE LOGS')
      await server.kill()
      await server.start()
    },
    stop: server.stop,
  }
}
