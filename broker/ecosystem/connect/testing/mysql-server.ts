/** Starts a real MariaDB or MySQL on loopback, for tests. */
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { openPortRelay } from '../../../system/http/port-relay.ts'
import { scaleTimeout } from '../../../testing/time-limits.ts'
import { connectToMysql } from '../connectors/mysql/mysql-client.ts'

const PASSWORD = 'maria-secret-1'
const START_TIMEOUT_MS = scaleTimeout(90_000)
const START_POLL_MS = 100
const env = { ...process.env, PATH: `${process.env['PATH']}${path.delimiter}/usr/sbin` }

/** True if the server is installed. */
export const HAS_MARIADB = spawnSync('mariadbd', ['--version'], { env }).status === 0

/** MySQL's server program, which cannot be installed beside Debian's MariaDB. */
export const MYSQLD = process.env['LOUPE_MYSQLD']

/** The result of `startMysql`. */
export type MysqlServer = Awaited<ReturnType<typeof startMysql>>

/** Starts a server with a binary log, the user `loupe` and the database `shop`. */
export async function startMysql(product: 'MariaDb' | 'MySql') {
  const isMariaDb = product === 'MariaDb'
  const program = isMariaDb ? 'mariadbd' : (MYSQLD ?? 'mysqld')
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-mysql-'))
  const shared = [
    '--no-defaults',
    `--datadir=${folder}/data`,
    `--tmpdir=${folder}`,
    `--user=${os.userInfo().username}`,
    ...(isMariaDb
      ? ['--innodb-log-file-size=64M']
      : ['--mysqlx=OFF', '--performance-schema=OFF', '--sync-binlog=0']),
  ]
  await promisify(execFile)(
    isMariaDb ? 'mariadb-install-db' : program,
    [...shared, isMariaDb ? '--skip-test-db' : '--initialize-insecure'],
    { env },
  )
  fs.writeFileSync(
    path.join(folder, 'init.sql'),
    `SET sql_log_bin = 0;
    CREATE USER IF NOT EXISTS loupe@'127.0.0.1' IDENTIFIED BY '${PASSWORD}';
    GRANT ALL ON *.* TO loupe@'127.0.0.1' WITH GRANT OPTION;
    CREATE DATABASE IF NOT EXISTS shop CHARACTER SET utf8mb4;\n`,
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
      allowPublicKeyRetrieval: true,
    }
    const session = await connectToMysql(address, { signal: new AbortController().signal })
    try {
      for (const statement of statements.slice(0, -1)) await session.query(statement)
      return await session.query(statements.at(-1) ?? '')
    } finally {
      await session.close()
    }
  }
  let child: ChildProcess
  const start = async () => {
    const options = `port=${port} bind-address=127.0.0.1 skip-name-resolve log-bin=log binlog-format=ROW binlog-row-metadata=FULL server-id=7
      innodb-flush-log-at-trx-commit=2 max-allowed-packet=64M`
    const files = [`--socket=${folder}/socket`, `--init-file=${folder}/init.sql`]
    child = spawn(program, [...shared, ...files, ...options.split(/\s+/).map((option) => `--${option}`)], {
      env,
      stdio: 'ignore',
    })
    for (let waitedMs = 0; ; waitedMs += START_POLL_MS) {
      try {
        await query('SELECT 1')
        return
      } catch (error) {
        if (waitedMs > START_TIMEOUT_MS || child.exitCode !== null) throw error
        await sleep(START_POLL_MS)
      }
    }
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
      'connection.url': `jdbc:${product.toLowerCase()}://127.0.0.1:${port}/shop`,
      'connection.user': 'loupe',
      'connection.password': PASSWORD,
    },
    captureConfig: {
      'connector.class': `io.debezium.connector.${product.toLowerCase()}.${product}Connector`,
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
