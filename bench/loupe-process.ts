/** Runs a build of Loupe in its own process, and reads its cost from `/proc`, which needs Linux. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '#broker/base/assert'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { contract } from '#contract'
import { createClient } from '#contract/client'
import { connectToHost } from '../electron/host/web-socket-transport.ts'
import type { Metric } from './metric.ts'

export const CHECKOUT = path.resolve(import.meta.dirname, '..')
/** Another built checkout, to compare with in the same run. */
export const BASELINE = process.env['LOUPE_BENCH_BASELINE']

/** The unit of the CPU times in `/proc/PID/stat`. */
const CLOCK_TICK_MS = 10

export interface Build {
  readonly checkout: string
  /** A temporary folder, which is also the data directory. */
  readonly folder: string
  readonly nodeFlags?: readonly string[]
}

export interface LoupeProcess {
  readonly pid: number | undefined
  readonly firstLine: string
  /** The bootstrap servers of `cluster`. */
  readonly bootstrap: string
  /** The client is closed with the process. */
  readonly openClient: () => KafkaClient
}

/** Measures this checkout in a new folder. Returns null on systems other than Linux. */
export async function withBuild(
  measure: (build: Build) => Promise<readonly Metric[]>,
): Promise<readonly Metric[] | null> {
  if (process.platform !== 'linux') return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  // Deleting many files slows the file system down, so that waits until all results are printed.
  process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true }))
  return measure({ checkout: CHECKOUT, folder })
}

function importLauncher(checkout: string): Promise<{
  readonly LONG_RUNNING_NODE_FLAGS: readonly string[]
  readonly withFewArenas?: (env: NodeJS.ProcessEnv) => NodeJS.ProcessEnv
}> {
  return import(path.join(checkout, 'electron/launcher/run-program.mjs'))
}

/** The arguments with which the launcher of a checkout starts Node. */
export async function nodeArguments(checkout: string, bundle: string): Promise<readonly string[]> {
  const launcher = await importLauncher(checkout)
  return [...launcher.LONG_RUNNING_NODE_FLAGS, path.join(checkout, `dist/main/${bundle}.js`)]
}

/** The environment with which it does so. */
export async function nodeEnvironment(checkout: string): Promise<NodeJS.ProcessEnv> {
  return (await importLauncher(checkout)).withFewArenas?.(process.env) ?? process.env
}

/** Runs a command such as `cluster --port 0` from its first line of output until `use` ends. Then stops it cleanly. */
export async function withLoupe<Result>(
  { checkout, folder, nodeFlags = [] }: Build,
  command: string,
  use: (loupe: LoupeProcess) => Promise<Result>,
): Promise<Result> {
  const [bundle = '', ...flags] = command.split(' ')
  const args = [...nodeFlags, ...(await nodeArguments(checkout, bundle)), ...flags, '--data-dir', folder]
  const child = spawn(process.execPath, args, {
    env: await nodeEnvironment(checkout),
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const whenExited = once(child, 'exit')
  const clients: KafkaClient[] = []
  try {
    const [line] = await Promise.race([once(child.stdout, 'data'), whenExited])
    if (!Buffer.isBuffer(line)) throw new TypeError(`${command} did not start`)
    const bootstrap = /"bootstrap":"(.*?)"/.exec(String(line))?.[1] ?? ''
    const openClient = () => {
      const client = new KafkaClient({
        bootstrapServers: bootstrap.split(','),
        clientId: 'bench',
        runtime: systemRuntime,
        requestTimeoutMs: 60_000,
      })
      clients.push(client)
      return client
    }
    return await use({ pid: child.pid, firstLine: String(line), bootstrap, openClient })
  } finally {
    for (const client of clients) await client.close()
    child.kill('SIGTERM')
    await whenExited
  }
}

/** Returns a client of the contract for the app of `headless`. */
export async function connectToApp({ firstLine }: LoupeProcess) {
  const [, port, token = ''] = /:(\d+)\/#token=(\S+)/.exec(firstLine) ?? []
  const transport = await connectToHost({ port: Number(port), token })
  assert(transport !== null, 'the app listens')
  return createClient(contract, transport).client
}

export function readCpuMs({ pid }: { readonly pid?: number | undefined }): number {
  // After the process name, the 12th and 13th fields are the user time and the system time.
  const fields = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? []
  return (Number(fields[11]) + Number(fields[12])) * CLOCK_TICK_MS
}

/** Like `readCpuMs`, but exact to a nanosecond. It leaves out threads that have ended, so it suits only a steady server. */
export function readThreadCpuMs({ pid }: { readonly pid?: number | undefined }): number {
  const readNs = (thread: string) => {
    try {
      return Number.parseFloat(fs.readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'))
    } catch {
      return 0 // the thread has just ended
    }
  }
  return fs.readdirSync(`/proc/${pid}/task`).reduce((sumNs, thread) => sumNs + readNs(thread), 0) / 1_000_000
}

/** Returns the CPU milliseconds per second; 1,000 is one core. */
export async function measureCpuRate(loupe: LoupeProcess, durationMs: number): Promise<number> {
  const beforeMs = readCpuMs(loupe)
  await sleep(durationMs)
  return (1_000 * (readCpuMs(loupe) - beforeMs)) / durationMs
}
