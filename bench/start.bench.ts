/**
 * Starts the built cluster command, and measures the time until three brokers accept requests and the idle memory use.
 */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { type Metric, median } from './metric.ts'

const bundle = path.resolve(import.meta.dirname, '../dist/main/cluster.js')
const RUNS = 5
const IDLE_MS = 3_000

export async function run(): Promise<readonly Metric[] | null> {
  const readyMs: number[] = []
  const wallMs: number[] = []
  const idleMb: number[] = []
  for (let index = 0; index < RUNS; index += 1) {
    const startedAt = performance.now()
    const child = spawn(process.execPath, [bundle, '--port', '0', '--ephemeral'], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const line = await new Promise<string>((resolve) =>
      child.stdout.once('data', (chunk) => resolve(String(chunk))),
    )
    wallMs.push(performance.now() - startedAt)
    const output: unknown = JSON.parse(line)
    if (typeof output === 'object' && output !== null && 'readyMs' in output)
      readyMs.push(Number(output.readyMs))
    await new Promise((resolve) => setTimeout(resolve, IDLE_MS))
    const residentSize = residentMb(child.pid)
    if (residentSize !== null) idleMb.push(residentSize)
    const whenExited = new Promise((resolve) => child.once('exit', resolve))
    child.kill('SIGTERM')
    await whenExited
  }
  return [
    {
      metric: 'npm run cluster, 3 brokers: time until the brokers accept requests (median of 5)',
      unit: 'ms',
      value: median(readyMs),
    },
    {
      metric: 'npm run cluster, 3 brokers: time until the JSON line is printed (median of 5)',
      unit: 'ms',
      value: median(wallMs),
    },
    ...(idleMb.length === 0
      ? []
      : [
          {
            metric: 'npm run cluster, 3 brokers: resident memory of the idle process (median of 5)',
            unit: 'MB' as const,
            value: median(idleMb),
          },
        ]),
  ]
}

/** Resident memory from /proc; null on systems other than Linux. */
function residentMb(pid: number | undefined): number | null {
  try {
    const [, kib] = /VmRSS:\s+(\d+) kB/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
    return kib === undefined ? null : (Number(kib) * 1_024) / 1_000_000
  } catch {
    return null // not Linux
  }
}
