/** Measures the share of a broker's CPU profile that observing its clients takes. It runs for about a minute. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import type { Profiler } from 'node:inspector'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { startCluster } from '#broker/launch'
import type { Metric } from '../metric.ts'
import { profileWorker, RETENTION_CONFIGS, shareOfProfile } from '../profile-worker.ts'
import { runProcess } from './kcat-load.ts'

/** Each load runs twice: first to warm up V8, and then under the profiler. */
const LOAD_MS = 4_000
const RECORD_COUNT = 100_000
const LOADS = [
  { name: 'default batches', args: [], budget: { budget: 3 } },
  { name: 'batches of 16 KB', args: ['-X', 'batch.size=16384'], budget: {} },
]

export async function run(): Promise<readonly Metric[] | null> {
  if (spawnSync('kcat', ['-V']).status !== 0) return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const file = path.join(folder, 'records.txt')
  fs.writeFileSync(
    file,
    Array.from({ length: RECORD_COUNT }, (_, index) => `key${index}:${'x'.repeat(1_000)}\n`).join(''),
  )
  try {
    return [...(await measure(file, false)), ...(await measure(file, true))]
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

async function measure(file: string, keepRequests: boolean): Promise<Metric[]> {
  const cluster = await startCluster({
    brokers: 1,
    combined: true,
    keepRequests,
    configs: { ...RETENTION_CONFIGS, 'num.partitions': 3 },
  })
  const label = keepRequests ? 'observing and keeping requests' : 'observing'
  const target = ['-b', cluster.bootstrap, '-t', 'load']
  const metrics: Metric[] = []
  try {
    for (const { name, args, budget } of LOADS) {
      const generateLoad = async () => {
        for (const endMs = performance.now() + LOAD_MS; performance.now() < endMs;) {
          await runProcess('kcat', ['-P', '-K:', ...target, ...args], file)
          await runProcess(
            'kcat',
            ['-C', '-q', '-e', '-o', '-15000', '-X', 'fetch.wait.max.ms=10', ...target],
            null,
          )
        }
      }
      await generateLoad()
      const value = shareOfProfile(await profileWorker(generateLoad), isObserving)
      if (value === 0) throw new TypeError('the profile names no source file: unset LOUPE_BUNDLED_WORKERS')
      metrics.push({ metric: `${label}, ${name}`, unit: '%', value, ...budget })
    }
    await sleep(LOAD_MS / 2) // the last report leaves at the end of its second
    const idleProfile = await profileWorker(() => sleep(LOAD_MS))
    return [
      ...metrics,
      { metric: `${label}, idle`, unit: '%', value: shareOfProfile(idleProfile, isObserving), budget: 0 },
    ]
  } finally {
    await cluster.stop()
  }
}

/** `ObservedCall.handle` only calls the handler. */
function isObserving({ url, functionName }: Profiler.ProfileNode['callFrame']): boolean {
  return url.includes('broker/server/applications/') && functionName !== 'handle'
}
