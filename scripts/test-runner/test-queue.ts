/**
 * The one queue of a test run. Static checks and batches of test files are its jobs. A few run at a time, the longest
 * first, so that no long job is left for the end while the other cores are idle.
 *
 * The expected times come from `test-times.json`, and not from the last run on this machine. So one commit always has
 * the same batches in the same order.
 */

import os from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import type { TestReport } from './test-reports.ts'
import KEPT_SECONDS from './test-times.json' with { type: 'json' }

/** Each slot has its own range of ports (`e2e/ui/fixtures.ts`). More would reach the ports that the system hands out. */
const MAX_SLOTS = 8

/** More slots than cores, because a test with a cluster waits for about half of its time. */
export const SLOT_COUNT = Math.min(MAX_SLOTS, os.availableParallelism() + 2)

/** The cores have time left if this much of one core was idle during the window. */
const MIN_IDLE_CORES = 0.3
const IDLE_WINDOW_MS = 2_000

/**
 * A job is killed after this multiple of its usual time, so that one hang cannot use up the time of the whole run. The
 * minimum lets a short job start its programs on a busy machine, and lets a wait in its tests fail with its own message.
 */
const CAP_FACTOR = 3
const MIN_CAP_SECONDS = 240

export interface Job {
  readonly name: string
  readonly expectedSeconds: number
  /** No other running job has the same `slot`, a number from 0. */
  readonly run: (slot: number) => Promise<TestReport>
}

export interface Batch {
  readonly files: readonly string[]
  readonly expectedSeconds: number
}

/** Returns the kept time of a test file or a job. Those that take under two seconds are not kept. */
export function findKeptSeconds(name: string): number | undefined {
  const secondsByName: Readonly<Record<string, number>> = KEPT_SECONDS
  return secondsByName[name]
}

export function computeCapSeconds(expectedSeconds: number): number {
  return Math.max(MIN_CAP_SECONDS, CAP_FACTOR * expectedSeconds)
}

/**
 * Packs the files into batches of at most `maxSeconds`; a longer file is a batch of its own. Neighbours stay together,
 * because they import the same modules, and a batch loads each module once.
 */
export function packFiles(
  files: readonly string[],
  secondsOf: (file: string) => number,
  maxSeconds: number,
): Batch[] {
  const batches: { files: string[]; expectedSeconds: number }[] = []
  for (const file of files) {
    const seconds = secondsOf(file)
    const batch = batches.find(({ expectedSeconds }) => expectedSeconds + seconds <= maxSeconds)
    if (batch === undefined) batches.push({ files: [file], expectedSeconds: seconds })
    else {
      batch.files.push(file)
      batch.expectedSeconds += seconds
    }
  }
  return batches
}

export function sortLongestFirst(jobs: readonly Job[]): Job[] {
  return jobs.toSorted((a, b) => b.expectedSeconds - a.expectedSeconds)
}

/**
 * Returns the jobs of this machine, longest first. With the shard `2/3`, it is the second of three machines, which get
 * about the same expected time. @throws RangeError for another text.
 */
export function selectShard(jobs: readonly Job[], shard = process.env['LOUPE_SHARD'] || '1/1'): Job[] {
  const [position = 0, count = 0] = /^(\d{1,2})\/(\d{1,2})$/.exec(shard)?.slice(1).map(Number) ?? []
  if (position < 1 || position > count)
    throw new RangeError(`LOUPE_SHARD is ${shard}. Use a value such as 2/3.`)
  const loads = Array.from({ length: count }, () => 0)
  return sortLongestFirst(jobs).filter(({ expectedSeconds }) => {
    const leastLoad = Math.min(...loads)
    const index = loads.indexOf(leastLoad)
    loads[index] = leastLoad + expectedSeconds
    return index === position - 1
  })
}

/**
 * Runs the jobs in their order. A failed job does not stop the others. Each core gets one job. A further job starts only if
 * the cores have time left, because a test that is slowed down also pays longer for the timers of its cluster and its page.
 */
export async function runQueue(
  jobs: Iterable<Job>,
  { slotCount = SLOT_COUNT, coreCount = os.availableParallelism(), hasSpareTime = measureSpareTime } = {},
): Promise<TestReport[]> {
  const reports: TestReport[] = []
  const runsBySlot = new Map<number, Promise<void>>()
  const waitForRoom = async () => {
    while (runsBySlot.size >= Math.min(coreCount, slotCount)) {
      const spareTime = runsBySlot.size < slotCount ? [hasSpareTime()] : []
      if ((await Promise.race([...runsBySlot.values(), ...spareTime])) === true) return
    }
  }
  for (const job of jobs) {
    let slot = 0
    while (runsBySlot.has(slot)) slot += 1
    const run = job.run(slot).then((report) => {
      reports.push(report)
      runsBySlot.delete(slot)
    })
    runsBySlot.set(slot, run)
    await waitForRoom()
  }
  await Promise.all(runsBySlot.values())
  return reports
}

async function measureSpareTime(): Promise<boolean> {
  const readIdleMs = () => os.cpus().reduce((sum, { times }) => sum + times.idle, 0)
  const earlierIdleMs = readIdleMs()
  await sleep(IDLE_WINDOW_MS)
  return readIdleMs() - earlierIdleMs >= MIN_IDLE_CORES * IDLE_WINDOW_MS
}
