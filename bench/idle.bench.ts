/** Measures the CPU time that an idle cluster (three brokers and one controller) uses in 30 seconds. */
import { startCluster } from '#broker'
import type { Metric } from './metric.ts'

const SETTLE_MS = 2_000
const MEASUREMENT_MS = 30_000

const sleep = (durationMs: number) => new Promise<void>((resolve) => void setTimeout(resolve, durationMs))

export async function run(): Promise<readonly Metric[]> {
  const cluster = await startCluster({ brokers: 3 })
  await sleep(SETTLE_MS)
  const previousUsage = process.cpuUsage()
  await sleep(MEASUREMENT_MS)
  const { user, system } = process.cpuUsage(previousUsage)
  await cluster.stop()
  const value = (user + system) / 1_000 / (MEASUREMENT_MS / 1_000)
  return [{ metric: '3 brokers and a controller, idle', unit: 'CPU-ms/s', value }]
}
