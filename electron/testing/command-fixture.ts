/** Runs the `loupe` command against a real cluster, with a data directory of its own. */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { silentLogger } from '#broker/base/logger'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { createHeadlessPlatform } from '../platform/headless/headless-platform.ts'
import { createApp } from '../wiring/create-app.ts'
import { commandScript } from './command-script.ts'
import { runInProcess } from './run-in-process.ts'

export interface CommandResult {
  readonly status: number | null
  readonly stdout: string
  readonly stderr: string
}

export function createCommandFixture(script = commandScript('loupe')) {
  // The space checks that no path is split.
  const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe command '))
  // A busy machine must not cut off the clean end of an interrupted command.
  const env = { ...process.env, LOUPE_HOME: dataDirectory, LOUPE_STOP_TIMEOUT_MS: String(WAIT_TIMEOUT_MS) }
  const start = (args: readonly string[], cwd = dataDirectory) => {
    const child = spawn(process.execPath, [script, ...args], { env, cwd })
    const output = { stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => (output[name] += text))
    child.stdin.on('error', () => {}) // a command can end without reading its input
    const result = new Promise<CommandResult>((resolve) =>
      child.on('close', (status) => resolve({ status, ...output })),
    )
    return { child, output, result }
  }
  return {
    dataDirectory,
    env,
    script,
    start,
    /** Runs the command in a process of its own. */
    run: (args: readonly string[], input: string | Buffer = '') => {
      const { child, result } = start(args)
      child.stdin.end(input)
      return result
    },
    /** Runs the command in the test's process, which is several times faster than `run`. With `startApp`, it also shares the app's threads. */
    call: async (args: readonly string[], input: string | Buffer = '') => {
      const { exitCode: status, ...output } = await runInProcess(args, { input, cwd: dataDirectory, env })
      return { status, ...output }
    },
    /** Starts the services of the app, without its local cluster. */
    startApp: async (logger = silentLogger, sampleIntervalMs?: number) => {
      const platform = createHeadlessPlatform({ dataDirectory, notice: null })
      const app = await createApp({
        platform,
        logger,
        isDemoAllowed: false,
        printNotice: () => {},
        brokerCount: 1,
        clusterPort: 0,
        sampleIntervalMs,
      })
      await app.openCommandEndpoint()
      return app
    },
    remove: () => fs.rmSync(dataDirectory, { recursive: true, force: true }),
  }
}
