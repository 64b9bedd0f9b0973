/** Starts real storage servers for one test. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { AwsClient } from 'aws4fetch'
import { expect, onTestFinished } from 'vitest'
import { openPortRelay } from '../system/http/port-relay.ts'
import { scaleTimeout } from './time-limits.ts'

/** A conda environment with `minio-server` and `opensearch`. */
export const SERVERS = process.env['LOUPE_STORAGE_SERVERS']
/** The options for polling a server that starts. */
export const SERVER_START = { timeout: scaleTimeout(180_000), interval: 500 }

/** Returns a port that nothing listens on. */
export async function freePort(): Promise<number> {
  const relay = await openPortRelay(0, async () => null)
  await relay.stop()
  return relay.port
}

/** OpenSearch refuses to run as root. */
export function startServer(
  program: string,
  prepare: (folder: string) => { args: string[]; env: Record<string, string> },
): void {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), `loupe-${program}-`))
  const { args, env } = prepare(folder)
  const owner = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null
  if (owner !== null) spawnSync('chown', ['-R', `${owner.uid}`, folder])
  const child = spawn(path.join(SERVERS ?? '', 'bin', program), args, {
    ...owner,
    cwd: folder,
    env: { PATH: process.env['PATH'], HOME: folder, ...env },
    stdio: 'ignore',
  })
  onTestFinished(async () => {
    if (child.kill('SIGKILL')) await once(child, 'exit')
    fs.rmSync(folder, { recursive: true, force: true })
  })
}

/** Starts MinIO with the empty bucket `lake`. */
export async function startMinio() {
  const url = `http://127.0.0.1:${await freePort()}`
  const login = { accessKeyId: 'loupe', secretAccessKey: 's3-secret-1' }
  startServer('minio', (folder) => ({
    args: ['server', folder, `--address=${new URL(url).host}`],
    env: {
      MINIO_ROOT_USER: login.accessKeyId,
      MINIO_ROOT_PASSWORD: login.secretAccessKey,
      MINIO_BROWSER: 'off',
      MINIO_UPDATE: 'off',
    },
  }))
  const s3 = new AwsClient({ ...login, service: 's3', retries: 0 })
  await expect
    .poll(async () => (await s3.fetch(`${url}/lake`, { method: 'PUT' })).status, SERVER_START)
    .toBe(200)
  return { url, login, s3 }
}
