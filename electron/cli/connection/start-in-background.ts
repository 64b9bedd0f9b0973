/** Starts the cluster of a project while the app is closed, as `docker compose up --detach` does. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { waitUntil } from '#broker/base'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'

const START_WAIT = { timeoutMs: 300_000, intervalMs: 25, maxIntervalMs: 250 }

/** Resolves when `loupe cluster` is ready. Its output goes to `output.log` beside the data. @throws AppError with that output. */
export async function startInBackground(
  { settings: { name }, dataDirectory }: LocalClusterStatus,
  { home, signal }: { readonly home: string; readonly signal: AbortSignal },
): Promise<void> {
  const logFile = path.join(dataDirectory, '..', 'output.log')
  const log = fs.openSync(logFile, 'w', 0o600)
  const child = spawn(process.execPath, [process.argv[1] ?? '', 'cluster', `--project=${name}`], {
    detached: true,
    windowsHide: true,
    stdio: ['ignore', log, log],
    // A command that npm has started would end with this process.
    env: { ...process.env, LOUPE_HOME: home, npm_lifecycle_event: undefined },
  })
  fs.closeSync(log)
  await once(child, 'spawn')
  child.unref()
  const readLog = () => fs.readFileSync(logFile, 'utf8')
  const isReady = () => /^\{.*\n/m.test(readLog())
  const hasEnded = () => (child.exitCode ?? child.signalCode) !== null
  try {
    await waitUntil(() => hasEnded() || isReady(), { ...START_WAIT, clock: systemRuntime.clock, signal })
    if (!isReady())
      throw new AppError(
        'cluster-error',
        `${name} did not start. ${readLog()
          .replaceAll(/^loupe: /gm, '')
          .trim()}`,
      )
  } catch (error) {
    child.kill()
    throw error
  }
}
