/**
 * Starts the bundled script that `npm run cluster` runs. Measures the idle memory use, and the time until three brokers
 * accept requests.
 */
import { spawn } from 'node:child_process'
import path from 'node:path'
import { type Metric, median, readResidentMemoryMb } from '../metric.ts'

const bundlePath = path.resolve(import.meta.dirname, '../../dist/main/cluster.js')
const RUN_COUNT = 5
const IDLE_MS = 3_000

export async function run(): Promise<readonly Metric[] | null> {
  const readyTimesMs: number[] = []
  const jsonLineTimesMs: number[] = []
  const idleMemorySamplesMb: number[] = []
  for (let index = 0; index < RUN_COUNT; index += 1) {
    const startedAtMs = performance.now()
    const child = spawn(process.execPath, [bundlePath, '--port', '0', '--ephemeral'], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const line = await new Promise<string>((resolve) =>
      child.stdout.once('data', (chunk) => resolve(String(chunk))),
    )
    jsonLineTimesMs.push(performance.now() - startedAtMs)
    const output: unknown = JSON.parse(line)
    if (typeof output === 'object' && output !== null && 'readyMs' in output)
      readyTimesMs.push(Number(output.readyMs))
    await new Promise((resolve) => setTimeout(resolve, IDLE_MS))
    const residentMemoryMb = readResidentMemoryMb(child.pid)
    if (residentMemoryMb !== null) idleMemorySamplesMb.push(residentMemoryMb)
    const whenExited = new Promise((resolve) => child.once('exit', resolve))
    child.kill('SIGTERM')
    await whenExited
  }
  return [
    {
      metric: 'npm run cluster, 3 brokers: time until the brokers accept requests (median of 5)',
      unit: 'ms',
      value: median(readyTimesMs),
    },
    {
      metric: 'npm run cluster, 3 brokers: time until the JSON line is printed (median of 5)',
      unit: 'ms',
      value: median(jsonLineTimesMs),
    },
    ...(idleMemorySamplesMb.length === 0
      ? []
      : [
          {
            metric: 'npm run cluster, 3 brokers: resident memory of the idle process (median of 5)',
            unit: 'MB' as const,
            value: median(idleMemorySamplesMb),
          },
        ]),
  ]
}
