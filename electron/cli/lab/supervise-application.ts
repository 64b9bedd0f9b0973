/** Runs the user's application for `loupe clients survive --command`, and kills it when the run asks for a crash. */

import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitUntil } from '#broker/base'
import { systemClock } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ReachedLab } from './reach-lab.ts'

const POLL_INTERVAL_MS = 100

interface Options {
  readonly command: string
  readonly client: string
  readonly clients: ReachedLab['clients']
  /** How long the application can take to connect. */
  readonly timeoutMs: number
  readonly signal: AbortSignal
}

/** Starts the application, calls `run` once it has connected, and ends it afterwards. */
export async function superviseApplication<Result>(
  options: Options,
  run: () => Promise<Result>,
): Promise<Result> {
  const { command, client, clients, signal } = options
  // Until all its clients have connected, the application can have another name, and only `describe` finds it.
  const isConnected = async () =>
    (await clients.list()).clients.some(({ isOwn, connectionCount }) => !isOwn && connectionCount > 0) &&
    clients.describe(client).then(
      ({ connectionCount }) => connectionCount > 0,
      () => false, // it has not connected yet, and `list` has reported any other failure
    )
  if (await isConnected())
    throw new AppError(
      'invalid-input',
      `${client} is already running. Stop it, so that --command can start it.`,
    )
  // Its output goes to stderr, because stdout has the report. A process group lets a kill reach what the shell starts.
  const start = () =>
    spawn(command, { shell: true, stdio: ['ignore', 2, 2], detached: process.platform !== 'win32' })
  let child = start()
  const killOnExit = () => kill(child)
  process.once('exit', killOnExit)
  try {
    const hasStarted = async () => {
      if (await isConnected()) return true
      if (child.exitCode === null) return false
      throw new AppError(
        'invalid-input',
        `The command ended with code ${child.exitCode} before ${client} connected.`,
      )
    }
    const limits = { clock: systemClock, timeoutMs: options.timeoutMs, intervalMs: POLL_INTERVAL_MS, signal }
    if (!(await waitUntil(hasStarted, limits)))
      throw new AppError(
        'timeout',
        `The command is running, but no client named ${client} has connected. See loupe clients.`,
      )
    const running = run().then((result) => ({ result }))
    for (;;) {
      const ended = await Promise.race([running, sleep(POLL_INTERVAL_MS, null)])
      if (ended !== null) return ended.result
      if (!(await clients.runs(client))[0]?.isCrashDue) continue
      const whenDead = child.exitCode === null && child.signalCode === null ? once(child, 'exit') : null
      kill(child)
      await whenDead
      await clients.confirmCrash(client)
      child = start()
    }
  } finally {
    process.off('exit', killOnExit)
    kill(child)
  }
}

function kill({ pid }: ChildProcess): void {
  if (pid === undefined) return
  try {
    if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'])
    else process.kill(-pid, 'SIGKILL')
  } catch {
    // It has already ended.
  }
}
