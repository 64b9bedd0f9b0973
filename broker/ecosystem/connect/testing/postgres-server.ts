/** Starts a real PostgreSQL on loopback, for tests and benchmarks. */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { openPortRelay } from '../../../system/http/port-relay.ts'
import { connectToPostgres } from '../connectors/postgres/postgres-client.ts'

/** The folder with `initdb`, or null. Debian does not put it on the PATH. */
export const POSTGRES_BIN = process.env['LOUPE_POSTGRES_BIN'] ?? findPrograms()

/** The password of the user `postgres`. */
export const POSTGRES_PASSWORD = 'pg-secret-1'

/** The result of `startPostgres`. */
export type PostgresServer = Awaited<ReturnType<typeof startPostgres>>

/** Starts a server with `wal_level=logical`. As root, it runs as the user `postgres`. */
export async function startPostgres() {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-postgres-'))
  const readId = (flag: string) => Number(execFileSync('id', [flag, 'postgres']))
  const owner = process.getuid?.() === 0 ? { uid: readId('-u'), gid: readId('-g') } : null
  if (owner !== null) fs.chownSync(folder, owner.uid, owner.gid)
  const run = (program: string, args: readonly string[]) =>
    promisify(execFile)(path.join(POSTGRES_BIN ?? '', program), args, { ...owner, cwd: folder })
  fs.writeFileSync(path.join(folder, 'password'), POSTGRES_PASSWORD)
  await run('initdb', [
    '-D',
    'data',
    '-U',
    'postgres',
    '-E',
    'UTF8',
    '--locale=C',
    '--auth=scram-sha-256',
    '--pwfile=password',
    '--no-sync',
  ])
  const relay = await openPortRelay(0, async () => null)
  await relay.stop()
  const { port } = relay
  const start = (walLevel = 'logical') =>
    run('pg_ctl', [
      'start',
      '-w',
      '-D',
      'data',
      '-l',
      'log',
      '-o',
      `-p ${port} -h 127.0.0.1 -k ${folder} -c wal_level=${walLevel} -c fsync=off -c max_prepared_transactions=2`,
    ])
  /** Ends the server without a clean shutdown, as a crash would. */
  const kill = () => run('pg_ctl', ['stop', '-D', 'data', '-m', 'immediate'])
  await start()
  return {
    port,
    start,
    kill,
    /** The standby has no primary. */
    restartAsStandby: async () => {
      await run('pg_ctl', ['stop', '-D', 'data'])
      fs.writeFileSync(path.join(folder, 'data', 'standby.signal'), '')
      await start()
    },
    /** Runs one statement and returns its rows as text, or runs a script. */
    query: async (text: string, database = 'postgres') => {
      const address = {
        host: '127.0.0.1',
        port,
        database,
        user: 'postgres',
        password: POSTGRES_PASSWORD,
        sslMode: 'disable',
      }
      const session = await connectToPostgres(address, { signal: new AbortController().signal })
      return session.query(text).finally(() => session.close())
    },
    /** The settings of Debezium's connector for a database. */
    captureConfig: (database: string) => ({
      'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
      'database.hostname': '127.0.0.1',
      'database.port': String(port),
      'database.user': 'postgres',
      'database.password': POSTGRES_PASSWORD,
      'database.dbname': database,
      'plugin.name': 'pgoutput',
    }),
    stop: async () => {
      await kill()
      fs.rmSync(folder, { recursive: true, force: true })
    },
  }
}

function findPrograms(): string | null {
  const debianFolder = '/usr/lib/postgresql'
  const versions = fs.existsSync(debianFolder) ? fs.readdirSync(debianFolder) : []
  const folders = [
    ...versions.map((version) => path.join(debianFolder, version, 'bin')),
    spawnSync('pg_config', ['--bindir'], { encoding: 'utf8' }).stdout?.trim() ?? '',
  ]
  return folders.find((folder) => folder !== '' && fs.existsSync(path.join(folder, 'initdb'))) ?? null
}
