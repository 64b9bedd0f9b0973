/** Starts a real MariaDB on loopback, for tests. */
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { vi } from 'vitest'
import { openPortRelay } from '../../../http/port-relay.ts'
import { connectToMysql } from '../connectors/mysql/mysql-client.ts'
import { SOON } from './connect-fixture.ts'

const PASSWORD = 'maria-secret-1'
const env = { ...process.env, PATH: `${process.env['PATH']}${path.delimiter}/usr/sbin` }

/** True if the server is installed. */
export const HAS_MARIADB = spawnSync('mariadbd', ['--version'], { env }).status === 0

/** The result of `startMariaDb`. */
export type MariaDbServer = Awaited<ReturnType<typeof startMariaDb>>

/** Starts a server with a binary log, the user `loupe` and the database `shop`. */
export async function startMariaDb() {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-mariadb-'))
  const shared = [
    '--no-defaults',
    `--datadir=${folder}/data`,
    `--user=${os.userInfo().username}`,
    '--innodb-log-file-size=16M',
  ]
  await promisify(execFile)('mariadb-install-db', [...shared, '--skip-test-db'], { env })
  fs.writeFileSync(
    path.join(folder, 'init.sql'),
    `SET sql_log_bin = 0;\nGRANT ALL ON *.* TO loupe@'127.0.0.1' IDENTIFIED BY '${PASSWORD}';\nCREATE DATABASE IF NOT EXISTS shop CHARACTER SET utf8mb4;\n`,
  )
  const relay = await openPortRelay(0, async () => null)
  await relay.stop()
  const { port } = relay
  const query = async (...statements: string[]) => {
    const address = {
      host: '127.0.0.1',
      port,
      database: 'shop',
      user: 'loupe',
      password: PASSWORD,
      sslMode: 'disable',
    }
    const session = await connectToMysql(address, new AbortController().signal)
    try {
      for (const statement of statements.slice(0, -1)) await session.query(statement)
      return await session.query(statements.at(-1) ?? '')
    } finally {
      await session.close()
    }
  }
  let child: ChildProcess
  const start = async () => {
    const options = `port=${port} bind-address=127.0.0.1 skip-name-resolve log-bin=log binlog-format=ROW binlog-row-metadata=FULL server-id=7`
    const files = [`--socket=${folder}/socket`, `--init-file=${folder}/init.sql`]
    child = spawn('mariadbd', [...shared, ...files, ...options.split(' ').map((option) => `--${option}`)], {
      env,
      stdio: 'ignore',
    })
    await vi.waitFor(() => query('SELECT 1'), SOON)
  }
  const kill = async () => {
    if (child.kill('SIGKILL')) await once(child, 'exit')
  }
  await start()
  return {
    start,
    kill,
    /** Runs the statements on one connection, and returns the rows of the last. */
    query,
    jdbcConfig: {
      'connection.url': `jdbc:mariadb://127.0.0.1:${port}/shop`,
      'connection.user': 'loupe',
      'connection.password': PASSWORD,
    },
    captureConfig: {
      'connector.class': 'io.debezium.connector.mariadb.MariaDbConnector',
      'database.hostname': '127.0.0.1',
      'database.port': String(port),
      'database.user': 'loupe',
      'database.password': PASSWORD,
    },
    stop: async () => {
      await kill()
      fs.rmSync(folder, { recursive: true, force: true })
    },
  }
}
